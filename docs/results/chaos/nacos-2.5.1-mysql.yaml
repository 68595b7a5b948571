target: Nacos 2.5.1, three nodes with MySQL
known:
  - checks: [chaos.no-empty-list.large-snapshot]
    reason: With more than 10 MiB of instances in the cluster, a node starts without them and serves empty lists.
