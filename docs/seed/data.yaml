# A seed: the state that a server starts with. Use it with `nacos-tck serve --snapshot docs/seed/data.yaml` or refserver.WithSeed.
# Comments at the end of a line give the default. `nacos-tck serve --dump FILE` writes such a file.
#
# At every start these items overwrite what --data holds; other items stay. If the release line refuses one item, the server
# does not start and nothing is written.

namespaces:
  - id: dev
    name: Development
    description: shared by all teams

services:
  # Persistent instances stay until they are deregistered. With the checker NONE they keep the health that is given here.
  - name: orders
    namespace: dev # public
    group: DEFAULT_GROUP # the default
    protectThreshold: 0.5 # 0
    metadata: { owner: "team-a" }
    clusters:
      - name: DEFAULT
        checker: { type: NONE } # TCP, HTTP (path, headers, expectedCode), MYSQL (user, password, command)
    instances:
      - ip: 10.0.0.1
        port: 8080
        cluster: DEFAULT # the default
        weight: 2 # 1
        enabled: true # the default
        healthy: true # the default
        metadata: { version: "1.0" }
  # Ephemeral instances get no beats from the server: they are unhealthy after 15 s and removed after 30 s unless their
  # clients send beats.
  - name: web
    ephemeral: true
    instances:
      - ip: 10.0.0.2
        port: 80

configs:
  - dataId: application.yaml
    group: DEFAULT_GROUP # the default
    type: yaml # text
    tags: [shared, web]
    appName: web
    desc: common settings
    content: |
      server:
        port: 8080
  # A variant for clients with these addresses (beta, comma-separated) or with this tag (tag).
  - dataId: application.yaml
    beta: 10.0.0.7,10.0.0.8
    content: |
      server:
        port: 8081
  # The content of a file in the directory of the seed or below it.
  - namespace: dev
    dataId: database.properties
    type: properties
    file: database.properties

# A password is clear text (password) or a bcrypt hash (passwordHash), as in dumps.
users:
  - name: alice
    password: alices-password

roles:
  - role: developer
    user: alice

permissions:
  - role: developer
    resource: "dev:*:*"
    action: rw # r, w or rw

# Limits of configurations, of a namespace or of a group in the default namespace: number, and sizes in bytes.
capacities:
  - namespace: dev
    quota: 500 # 0 for the default of the server; so for maxSize, maxAggrCount and maxAggrSize

# Switches of naming, as in PUT /nacos/v1/ns/operator/switches.
switches:
  - entry: healthCheckTimes
    value: "5"
