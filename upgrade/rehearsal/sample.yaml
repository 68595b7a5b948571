# The data of a rehearsal without --snapshot: some of each kind that upgrades are known to lose.
namespaces:
  - id: sample
    name: Sample
services:
  - name: orders
    protectThreshold: 0.3
    metadata: { team: shop }
    instances:
      - { ip: 127.62.0.1, port: 9, weight: 2, metadata: { zone: east } }
      - { ip: 127.62.0.2, port: 9, enabled: false }
  - name: database
    namespace: sample
    group: STORAGE
    instances:
      - { ip: 127.62.0.3, port: 9, cluster: west }
configs:
  - dataId: orders.yaml
    type: yaml
    content: "limit: 100\n"
  - dataId: database.properties
    namespace: sample
    group: STORAGE
    type: properties
    content: "pool=8\n"
switches:
  - entry: pushCacheMillis
    value: "20000"
