# The file for snapshot restore. Each new item has "restored" in a name.
namespaces:
  - { id: restored, name: Restored }
services:
  - name: restored-billing
    namespace: restored
    metadata: { team: billing }
    clusters:
      - { name: DEFAULT, checker: { type: NONE } }
    instances:
      - { ip: 127.62.0.6, port: 9 }
  # A slash keeps the nodes of some clusters from starting.
  - name: restored/slash
    clusters:
      - { name: DEFAULT, checker: { type: NONE } }
    instances:
      - { ip: 127.62.0.7, port: 9 }
configs:
  - { dataId: restored.yaml, namespace: restored, type: yaml, tags: [billing], content: "currency: EUR\n" }
  # So does a beta.
  - { dataId: restored.yaml, namespace: restored, beta: 127.62.0.8, content: "currency: CHF\n" }
  # The user has this configuration with another content, which must stay.
  - { dataId: orders.yaml, type: yaml, content: "limit: 1\n" }
users:
  - { name: restored-auditor, password: auditor-password }
