# The durable data that each cell begins with. No health check changes the instances.
namespaces:
  - { id: shop, name: Shop }
services:
  - name: orders
    protectThreshold: 0.3
    metadata: { team: shop }
    clusters:
      - { name: DEFAULT, checker: { type: NONE } }
    instances:
      - { ip: 127.62.0.1, port: 9, weight: 2, metadata: { zone: east } }
  - name: database
    namespace: shop
    group: STORAGE
    clusters:
      - { name: west, checker: { type: NONE } }
    instances:
      - { ip: 127.62.0.3, port: 9, cluster: west }
configs:
  - { dataId: orders.yaml, type: yaml, content: "limit: 100\n" }
  - { dataId: database.properties, namespace: shop, group: STORAGE, type: properties, tags: [storage], content: "pool=8\n" }
switches:
  - { entry: pushCacheMillis, value: "20000" }
users:
  - { name: clerk, password: clerk-password }
roles:
  - { role: readers, user: clerk }
permissions:
  - { role: readers, resource: "shop:*:*", action: r }
