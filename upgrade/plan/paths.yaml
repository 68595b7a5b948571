# The upgrades that have run on real servers. "upgrade check" prints the rows of each step, and docs/reference/upgrade-paths.md is
# generated from them.
#
#   setup        conditions of rules.go
#   how          what else tells this run from the others
#   restarts     the new nodes were restarted one by one and then all together, and the data was compared again
#   recommended  needs restarts
- from: 1.4.8
  to: 2.0.4
  setup: &mysql [cluster, external database]
  how: after upgrade prepare, without the old Raft logs
  restarts: true
  result: All data was kept.
  recommended: true
  advice: Follow the runbook. With persistent writes, gRPC clients or empty services during the step, most runs left the cluster broken.
- from: 1.4.8
  to: 2.0.4
  setup: *mysql
  how: after a Raft snapshot, without upgrade prepare
  result: The settings of services were lost. All other data was kept.
  advice: Run upgrade prepare first.
- from: 1.4.8
  to: 2.0.4
  setup: *mysql
  how: with the old Raft logs
  restarts: true
  result: The upgrade seemed to work. After the next restart, naming answered 503 on every node.
  advice: Leave the Raft logs behind.
- from: 1.4.8
  to: 2.0.4
  setup: *mysql
  how: in containers, on to 2.5.1, with the old Raft logs
  result: All data was kept, with two options in JAVA_OPT. The images had the scripts and properties of nacos-docker, on another base system.
  advice: Leave the Raft logs behind, and rehearse with your images.
- from: 1.4.8
  to: 2.0.4
  setup: &derby [single server, embedded storage]
  result: Persistent instances and service settings were lost. Configurations, namespaces, accounts and switches were kept.
  advice: Only with snapshot restore, which brought all back.
- from: 1.4.8
  to: 2.2.3
  setup: *mysql
  result: Persistent instances, service settings and switches were lost.
  advice: Go through 2.0.4, or use snapshot restore.
- from: 1.4.8
  to: 2.5.1
  setup: *derby
  result: Naming data and switches were lost. Clients could read configurations, but publishing and searching failed.
  advice: &start-empty Start the new version empty, and use snapshot restore.
- from: 2.0.4
  to: 1.4.8
  setup: *mysql
  result: Durable data was kept only while double write was on. The instances of gRPC clients were lost, and a node can miss persistent
    writes made while it is down.
  advice: Only as a rollback, without persistent writes, and never after closing double write.
- from: 2.0.4
  to: 2.2.3
  setup: *derby
  result: Reading and publishing configurations failed.
  advice: *start-empty
- from: 2.0.4
  to: 2.5.1
  setup: *mysql
  how: after a Raft snapshot, without the old Raft logs
  restarts: true
  result: All data was kept. But nodes can list a persistent instance without an operator's update, also a disabled one, until upgrade repair.
  recommended: true
  advice: Follow the runbook. Run upgrade repair after each start of a node. Close double write and change the schema first.
    The table config_info_beta needs the column encrypted_data_key too,
    although the schema file of 2.5 lacks that table; without the column, a server with a beta does not start.
- from: 2.0.4
  to: 2.5.1
  setup: *mysql
  how: with the old Raft logs, after a restart of 2.0.4
  result: On every new node, a Raft group stopped with ERROR_TYPE_LOG, because RocksDB could not compact the old log.
  advice: Leave the Raft logs behind.
- from: 2.0.4
  to: 2.5.1
  setup: [single server, external database]
  result: The switches were lost, and all other data was kept.
  advice: Set the switches again with snapshot restore.
- from: 2.0.4
  to: 2.5.1
  setup: *derby
  result: Clients could read configurations, but publishing and searching failed.
  advice: *start-empty
- from: 2.3.2
  to: 3.1.0
  setup: &embedded [cluster, embedded storage]
  result: The first new node could not publish, and the second did not start.
  advice: Do not replace one node after the other.
- from: 2.5.1
  to: 3.0.3
  setup: *mysql
  result: All data was kept, except for the tags of configurations in the default namespace. The v1 and v2 APIs for administrators closed.
  advice: Rehearse it first, and give every node a server identity.
- from: 2.5.1
  to: 3.0.3
  setup: *embedded
  how: all nodes stopped at once
  result: All data was kept.
  advice: Rehearse it first.
- from: 2.5.1
  to: 3.2.2
  setup: *mysql
  result: All data was kept, except for the tags of configurations in the default namespace. HTTP v1 and v2 were gone.
  advice: Only if no client needs v1 or v2, and with a server identity on every node.
