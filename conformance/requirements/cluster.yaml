area: cluster
about: >-
  Whether the nodes of a cluster agree while none of them fails. The checks write at every node and read at every node, so they
  need the nodes as a list: `--target a,b,c`. Those of configurations leave a history, and need `--destructive`.
variants: [grpc]

windows:
  synced: {"1.4": "(0s, 2.3s]", "2.0": "(0s, 3.2s]", "2.5": "(0s, 2.2s]"}
  applied: {"1.4": "(0s, 1.1s]"}

requirements:

  - section: Members
    id: naming.cluster.same-members
    description: All nodes must list the same members, and show them as UP.
    violation: The nodes list different members, or a member that is not UP
    expected: the same addresses at each node, all UP
    variants: [list]
    sources:
      - spec cluster-membership §2
      - nacos 2.5.1 core/cluster/ServerMemberManager.java:490
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.cluster.one-leader
    description: The member lists of all nodes should name one leader for each Raft group and term.
    violation: The member lists do not name exactly one leader for a Raft group and term
    expected: one leader in raftMetaData
    variants: [list]
    sources:
      - measured on 1.4.8, 2.5.1 and 3.0.3
    defects:
      - id: raft-read-taken-for-write
        versions: [1.4.1..1.4.3, 2.0.0..2.0.4]
        only: [cluster]
        simulatedIn: []
        effect: >-
          Hundreds of new services can stop Raft for good on a busy cluster, because followers take a read in the log for a write.
          A partition of the network can stop Raft in the same way.
        workaround: Keep the load low until all nodes have 2.1 or later. nacos-tck doctor names the stopped group, and its repair.
        sources: [measured on 2.0.4; ProtoMessageUtil.parse tells reads from writes since 1.4.4 and 2.1.0]

  - section: Ephemeral instances
    id: naming.cluster.registration-replicated
    description: All nodes must list an instance that has registered at the node that is responsible for it.
    violation: A registered instance is not listed on every node in time
    tier: core
    expected: "listed {window} after the registration"
    window: synced
    variants: [http, grpc]
    defects:
      - id: large-snapshot-not-loaded
        versions: [2.5.1]
        only: [cluster]
        fixUnknown: true
        simulatedIn: []
        effect: In a cluster with more than 10 MiB of instances, a node that starts serves empty lists for some seconds.
        scenario: large-snapshot
        chaos:
          - checks: [chaos.no-empty-list.large-snapshot]
            symptoms:
              - code: empty-after-start
        workaround: Give a node no clients until it lists the instances of the others. Since commit 8338344261, which follows 2.5.1,
          the property nacos.remote.client.grpc.maxinbound.message.size raises the limit.
        sources: [measured on 2.5.1]
      - id: grpc-instances-late-after-start
        severe: true
        versions: [2.0..2.2.0, 2.5.5..2.5, 3.3.0..]
        only: [cluster]
        simulatedIn: []
        effect: For about 10 s after its start, a node serves empty or partial lists of the instances that gRPC clients have registered at other nodes.
        scenario: restart
        chaos:
          - checks: [chaos.no-empty-list]
            symptoms:
              - code: empty-after-start
        workaround: Give a node no clients for 15 s after it is ready, and turn on the protection against empty lists in the clients.
        sources:
          - measured on 2.1.2, 2.5.5 and 3.3.2
          - the source of 2.0.0 to 2.2.0, where ClusterRpcClientProxy connects to a node only after its first report, so the first load fails
          - nacos c86ad06ac0 and 16e3fabb02 leave gRPC clients out of the data that a starting node loads
      - id: copy-expires-after-change
        versions: [2.1.2..2.2.4]
        only: [cluster]
        simulatedIn: []
        effect: Three minutes after a client has changed its registration, the other nodes lack its instances for some seconds.
        scenario: long-outage
        chaos:
          - checks: [chaos.live-instances, chaos.no-gaps]
            symptoms:
              - code: copy-expired
                where:
                  data: [ephemeral-instances]
                  given: [at-copy-expiry, was-right]
                  wrong: [missing]
                  nodes: some
          - checks: [chaos.read-back]
            symptoms:
              - code: copy-expired
                where:
                  data: [ephemeral-instances]
                  given: [at-copy-expiry]
                  wrong: [missing, clusterCount, ipCount, healthyInstanceCount]
                  nodes: some
        sources:
          - alibaba/nacos#10056
          - the source of 2.1.2 to 2.2.4, where DistroClientDataProcessor takes over a revision only with a batch of instances
    sources:
      - spec naming-ephemeral-distro-consistency §8
      - nacos 2.5.1 core/distributed/distro/DistroConstants.java:24
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.cluster.same-data
    description: All nodes must show the same weight, metadata and state of an instance.
    violation: A node shows the wrong weight, metadata or state of an instance
    tier: core
    expected: the data of the registration
    variants: [http, grpc, persistent]
    sources:
      - nacos 2.5.1 naming/consistency/ephemeral/distro/v2/DistroClientDataProcessor.java:139

  - id: naming.cluster.same-answers
    description: All nodes should give the same answers to the reads of the API, apart from their times and their own state.
    violation: A node answers a read unlike the node that has stored the data
    expected: the answers of the node that has acknowledged the write, 15 s after that write
    variants: [all]
    defects:
      - id: switches-not-loaded
        versions: [1.4..2.2]
        only: [cluster]
        simulatedIn: []
        effect: A node that loads a Raft snapshot ignores the switches in it, and has their defaults again.
        scenario: restart
        chaos:
          - checks: [chaos.read-back]
            symptoms:
              - code: switches-not-loaded
                where:
                  data: [switches]
                  fault: [start-from-snapshot, catch-up-by-snapshot]
                  wrong: [values, not-shown]
                  nodes: all
                  lasts: to-the-end
        workaround: Set the switches again after the start of a node.
        sources: [alibaba/nacos#10694]
      - id: switches-not-applied
        versions: [2.1.0..2.4.0]
        only: [cluster]
        simulatedIn: []
        effect: >-
          A cluster acknowledges a new value of a switch, such as pushVersion, and stores it. No node applies that value.
          Before 2.2.0, that happens only at a node that has started slowly.
        scenario: steady
        chaos:
          - checks: [chaos.read-back]
            symptoms:
              - code: switch-not-applied
                where:
                  data: [switches]
                  wrong: [not-shown]
                  lasts: to-the-end
        workaround: Send the switch to each node with debug=true, or start the nodes with nacos.naming.use-new-raft.first=true.
        sources:
          - measured on 2.1.2 and 2.3.2
          - the source of 2.1.0 to 2.1.2, where ClusterVersionJudgement notifies only observers that register within 5 s
          - the source of 2.2.0 to 2.4.0, where PersistentServiceProcessor.afterConstruct subscribes to changes only with that property
      - id: empty-service-expires-early
        versions: [2.0..2.3.1]
        only: [cluster]
        simulatedIn: []
        effect: A node that starts from a Raft snapshot drops an empty service after 30 s, and not after a minute.
        scenario: restart
        chaos:
          - checks: [chaos.read-back]
            symptoms:
              - code: expired-early
                where:
                  data: [services, persistent-instances, ephemeral-instances]
                  fault: [start-from-snapshot]
                  given: [may-expire, was-right]
                  wrong: [missing]
                  nodes: all
                  lasts: to-the-end
        sources: [alibaba/nacos#11838]
      - id: service-deleted-after-return
        versions: [2.0..2.1.2]
        only: [cluster]
        simulatedIn: []
        effect: >-
          If an instance creates a service again within a minute after that service has expired, and the service had settings, all nodes
          delete the service at the end of that minute. They then no longer list its instances.
        scenario: kill-all
        chaos:
          - checks: [chaos.read-back]
            symptoms:
              - code: deleted-after-return
                where:
                  data: [persistent-instances, ephemeral-instances]
                  writes: [create-service|update-service|update-cluster, register|register-persistent]
                  lastWrite: [register, register-persistent]
                  given: [created-again, was-right]
                  wrong: [missing]
                  nodes: all
                  lasts: to-the-end
        workaround: Register the instances again.
        sources: [measured on 2.1.2, alibaba/nacos#9586, "the source of 2.0.0 to 2.1.2, where nothing cancels the expiry of the settings"]
      - id: batch-not-copied
        versions: [2.1.1..2.3.0]
        only: [cluster]
        simulatedIn: []
        effect: If a client registers a batch of instances in place of a single instance, the other nodes never get that batch.
        scenario: steady
        chaos:
          - checks: [chaos.read-back]
            symptoms:
              - code: batch-not-copied
                where:
                  data: [ephemeral-instances]
                  writes: [register, register-batch]
                  given: [never-right]
                  wrong: [missing, extra]
                  nodes: some
                  lasts: to-the-end
        workaround: Deregister the single instance first.
        sources: [alibaba/nacos#11702]
      - id: removal-not-loaded
        versions: [2.0..2.2]
        only: [cluster]
        simulatedIn: []
        effect: A node that catches up by a Raft snapshot keeps listing the persistent instances that were deregistered meanwhile.
        scenario: pause
        chaos:
          - checks: [chaos.persistent-instances]
            symptoms:
              - code: removal-not-loaded
                where:
                  data: [persistent-instances]
                  fault: [catch-up-by-snapshot]
                  written: [just-before, during]
                  given: [other-nodes-right]
                  wrong: [extra]
                  lasts: to-the-end
          - checks: [chaos.read-back]
            symptoms:
              - code: removal-not-loaded
                where:
                  data: [persistent-instances]
                  lastWrite: [deregister, deregister-persistent]
                  fault: [catch-up-by-snapshot]
                  written: [just-before, during]
                  given: [never-right]
                  wrong: [extra, clusterCount, ipCount, healthyInstanceCount, triggerFlag]
                  lasts: to-the-end
        workaround: Restart that node.
        sources: [alibaba/nacos#10468]
      - id: update-lost-after-reconnection
        versions: [2.0..2.2]
        only: [cluster]
        simulatedIn: []
        effect: A minute after a gRPC client has reconnected, its instances lose the weight and metadata that an operator has set.
        scenario: steady
        chaos:
          - checks: [chaos.read-back]
            symptoms:
              - code: lost-after-reconnection
                where:
                  data: [ephemeral-instances]
                  writes: [update]
                  given: [new-connection]
                  wrong: [weight, enabled, metadata]
                  nodes: all
                  lasts: for-good
        workaround: Set the values again.
        sources: [alibaba/nacos#10975]
      - id: cluster-metadata-not-copied
        versions: ["1.4"]
        only: [cluster]
        simulatedIn: []
        effect: New metadata of an existing cluster of a service shows only at the node that has got the request.
        scenario: steady
        chaos:
          - checks: [chaos.read-back]
            symptoms:
              - code: cluster-metadata-not-copied
                where:
                  writes: [update-cluster]
                  given: [only-in-entries]
                  read: [get-service, describe-service]
                  wrong: [metadata]
                  nodes: all
                  lasts: for-good
        workaround: Send the change to each node.
        sources: ["measured on 1.4.8, whose class Cluster updates another field than it reads"]
      - id: failed-update-stays
        versions: ["1.4"]
        only: [cluster]
        effect: If Raft refuses new settings of a service or new metadata of an instance, the node that has got the request still shows them.
        scenario: partition
        chaos:
          - checks: [chaos.read-back]
            symptoms:
              - code: failed-update-stays
                where:
                  lastWrite: [update-partly, update-metadata, delete-metadata]
                  given: [on-1.x, write-failed]
                  wrong: [values]
                  nodes: some
                  lasts: for-good
              - code: failed-update-stays
                where:
                  lastWrite: [update-service, update-cluster]
                  given: [on-1.x, write-failed, at-writer]
                  wrong: [values]
                  lasts: for-good
        workaround: Repeat a failed update until it succeeds.
        sources: ["the source of 1.4.8, where ServiceController.update and ClusterController.update change the service before they store it"]
      - id: failed-metadata-acknowledged
        versions: ["1.4"]
        only: [cluster]
        simulatedIn: []
        effect: If Raft refuses a change of the metadata of persistent instances, the node still answers with the status 200.
        scenario: partition
        chaos:
          - checks: [chaos.read-back]
            symptoms:
              - code: failure-acknowledged
                where:
                  data: [persistent-instances]
                  lastWrite: [update-metadata, delete-metadata]
                  fault: [any]
                  written: [during, after]
                  given: [on-1.x, at-writer]
                  wrong: [metadata, not-shown]
                  nodes: some
                  lasts: for-good
        workaround: Check that the list "updated" in the answer has the instances.
        sources: [measured on 1.4.8, "the source of 1.4.8, InstanceController.batchOperateMetadata"]
      - id: naming-outdated-after-restart
        versions: ["1.4"]
        only: [cluster]
        simulatedIn: []
        effect: A node that restarts can keep its old switches, services and persistent instances, if they were changed while it was down.
        scenario: kill
        chaos:
          - checks: [chaos.read-back]
            symptoms:
              - code: outdated-after-start
                where:
                  data: [persistent-instances, services, switches]
                  fault: [restart]
                  written: [around-downtime, never]
                  given: [on-1.x]
                  wrong: [missing, extra, values]
                  nodes: all
                  lasts: for-good
              - code: outdated-after-start
                where:
                  data: [persistent-instances, services, switches]
                  fault: [restart]
                  given: [on-1.x, created-around-downtime]
                  wrong: [missing]
                  nodes: some
                  lasts: for-good
              - code: outdated-after-start
                where:
                  data: [persistent-instances]
                  lastWrite: [register, register-persistent]
                  fault: [restart]
                  written: [while-starting]
                  given: [on-1.x]
                  wrong: [not-shown]
                  lasts: to-the-end
        workaround: Change nothing while a node is down, or repeat those changes.
        sources: [measured on 1.4.8, "the source of 1.4.8, BasePersistentServiceProcessor.listenOldRaftClose"]
      - id: update-changes-health
        versions: ["1.4"]
        only: [cluster]
        simulatedIn: []
        effect: An update of a persistent instance stores it as healthy. A node shows that only after its restart, so the nodes then differ.
        scenario: kill
        chaos:
          - checks: [chaos.read-back]
            symptoms:
              - code: health-of-update
                where:
                  data: [persistent-instances]
                  writes: [update]
                  fault: [restart-of-any]
                  given: [on-1.x]
                  wrong: [healthy, valid, healthyInstanceCount]
                  nodes: all
                  lasts: for-good
        workaround: Send the parameter healthy with each update.
        sources: [measured on 1.4.8, "the source of 1.4.8, Cluster.updateIps"]
      - id: update-removes-cluster
        versions: ["1.4"]
        only: [cluster]
        simulatedIn: []
        effect: New settings of a service remove the clusters that the writing node does not know yet, with their instances, at the other nodes.
        scenario: steady
        chaos:
          - checks: [chaos.read-back]
            symptoms:
              - code: cluster-removed
                where:
                  data: [ephemeral-instances]
                  writes: [register, update-service]
                  given: [on-1.x]
                  wrong: [missing, extra, clusterCount, ipCount, healthyInstanceCount]
                  nodes: some
                  lasts: to-the-end
        workaround: Wait some seconds between the first registration in a cluster and an update of its service.
        sources: [measured on 1.4.8, "the source of 1.4.8, Service.remvDeadClusters"]
      - id: deleted-service-stays
        versions: ["1.4"]
        only: [cluster]
        simulatedIn: []
        effect: A node that was paused or cut off can keep a service that was deleted meanwhile.
        scenario: partition
        chaos:
          - checks: [chaos.read-back]
            symptoms:
              - code: service-kept
                where:
                  data: [services]
                  lastWrite: [delete-service]
                  fault: [cut-off]
                  written: [during]
                  given: [on-1.x, never-right]
                  wrong: [extra]
                  lasts: to-the-end
        workaround: Delete the service again through that node.
        sources: [measured on 1.4.8, "the source of 1.4.8, ServiceManager.onDelete"]
      - id: snapshot-keeps-deleted-service
        versions: [2.0..]
        only: [cluster]
        simulatedIn: []
        effect: A node that catches up by a Raft snapshot keeps a service that was deleted meanwhile, with default settings, until that empty service expires.
        scenario: pause
        chaos:
          - checks: [chaos.read-back]
            symptoms:
              - code: kept-after-snapshot
                where:
                  data: [services]
                  lastWrite: [delete-service]
                  fault: [catch-up-by-snapshot]
                  written: [in-snapshot]
                  given: [never-right]
                  wrong: [extra]
                  lasts: to-the-end
        workaround: Wait two minutes, or delete the service again through that node.
        sources: [measured on 2.5.1 and 3.2.2, NamingMetadataManager.loadServiceMetadataSnapshot removes no service from 2.0.0 to 3.3.2]
      - id: quota-not-copied
        versions: [2.0..]
        only: [cluster, embedded-storage]
        simulatedIn: []
        effect: With embedded storage, the quota of a namespace or a group changes only at the node that gets the request.
        scenario: steady
        chaos:
          - checks: [chaos.read-back]
            symptoms:
              - code: quota-not-copied
                where:
                  data: [quotas]
                  given: [at-other-node]
                  wrong: [missing, extra, values]
                  nodes: all
                  lasts: to-the-end
              - code: quota-not-copied
                where:
                  data: [quotas]
                  fault: [restart, catch-up-by-snapshot]
                  wrong: [missing, extra, values, not-shown]
                  nodes: all
                  lasts: to-the-end
        workaround: Send the quota to each node, or use an external database.
        sources: [measured on 2.5.1 and 3.2.2, "the source of 2.5.1, where TenantCapacityPersistService writes past Raft", the source of 3.3.2]
      - id: history-id-differs
        versions: [1.4..]
        only: [cluster, embedded-storage]
        simulatedIn: []
        effect: With embedded storage, each node numbers the rows of history itself. So a node may not find a row by the id that another node has listed.
        scenario: steady
        chaos:
          - checks: [chaos.read-back]
            symptoms:
              - code: history-id-differs
                where:
                  given: [at-other-node]
                  read: [get-history]
                  wrong: [missing, extra, values]
                  nodes: all
                  lasts: to-the-end
              - code: history-id-differs
                where:
                  fault: [restart, catch-up-by-snapshot]
                  read: [get-history]
                  wrong: [missing, extra, values]
                  nodes: all
                  lasts: to-the-end
        workaround: Read a row at the node that has listed it.
        sources: [measured on 2.5.1, "the schema for Derby, where the column nid is generated", the source of 3.3.2]
      - id: type-not-cached
        versions: [1.4..3.3.0-SNAPSHOT]
        only: [cluster, embedded-storage]
        fixUnknown: true
        simulatedIn: []
        effect: With embedded storage, nodes serve an imported or cloned configuration without its type, until they load it from the database again.
        scenario: steady
        chaos:
          - checks: [chaos.read-back]
            symptoms:
              - code: type-not-cached
                where:
                  writes: [import-config|clone-config]
                  read: [get-config, get-tagged, poll]
                  wrong: [contentType, header-Config-Type, header-Content-Type]
                  nodes: all
                  lasts: to-the-end
        workaround: Publish the configuration again.
        sources: [measured on 3.2.2, "the source of 2.2.3 to 3.3.0-SNAPSHOT, batchInsertOrUpdate"]
      - id: tag-returns-after-deletion
        versions: [1.4..]
        only: [cluster]
        effect: >-
          The deletion of a configuration removes its releases for a tag from the caches, but not from the database.
          Each node serves such a release again when it next loads the release, so the nodes differ.
        scenario: kill
        chaos:
          - checks: [chaos.read-back]
            symptoms:
              - code: tag-returns
                where:
                  writes: [publish-tagged, delete-config|delete-config-by-id]
                  read: [get-tagged]
                  wrong: [missing, extra]
                  nodes: all
                  lasts: to-the-end
              - code: tag-returns
                where:
                  writes: [publish-tagged, delete-config|delete-config-by-id, publish|import-config|clone-config]
                  read: [get-tagged]
                  wrong: [values]
                  nodes: all
                  lasts: to-the-end
        workaround: Delete the releases for a tag before their configuration.
        sources: [measured on 2.5.1, "the source of 2.5.1, ConfigCacheService.remove and DumpChangeGrayConfigWorker", the source of 3.3.2]
      - id: deleted-tag-still-served
        versions: [1.4..2.4.3]
        only: [cluster, embedded-storage]
        simulatedIn: []
        effect: >-
          With embedded storage, the nodes keep serving a release for a tag after its deletion. Each node drops that release only
          at its next start.
        scenario: steady
        chaos:
          - checks: [chaos.read-back]
            symptoms:
              - code: tag-still-served
                where:
                  lastWrite: [delete-tagged]
                  wrong: [not-shown]
                  lasts: to-the-end
              # The answer of the writer becomes the expected answer, although the writer still serves the release.
              - code: tag-still-served
                where:
                  lastWrite: [delete-tagged]
                  fault: [restart]
                  read: [get-tagged]
                  wrong: [missing]
                  nodes: all
                  lasts: to-the-end
        workaround: Restart the nodes after the deletion.
        sources: [measured on 2.1.2, "the source of 1.4.1 to 2.4.3, where onDeleteConfigTagInfo announces the deletion of a beta"]
      - id: tag-not-copied
        versions: [2.0..2.2]
        only: [cluster, external-storage]
        simulatedIn: []
        effect: >-
          With an external database, only the node that gets a release for a tag serves it. The other nodes load it at their next start,
          or after up to 6 hours.
        scenario: steady
        chaos:
          - checks: [chaos.read-back]
            symptoms:
              # The last write of an item can go to a node without the release. The node that has the release then has extra data.
              - code: tag-not-copied
                where:
                  data: [gray-releases]
                  given: [on-line-2.0-or-2.2, at-other-node, never-right]
                  read: [get-tagged]
                  wrong: [missing, extra, values]
                  nodes: some
                  lasts: to-the-end
        workaround: Send each release for a tag to every node.
        sources: [measured on 2.2.3, "the source of 2.0.4 to 2.2.4, where ConfigChangeClusterSyncRequestHandler ignores the tag"]
      - id: service-lost-in-replay
        versions: [2.0..]
        only: [cluster]
        simulatedIn: []
        effect: >-
          If a persistent service was deleted or has expired, and an instance then creates it again, a node that restarts or catches up
          can lack that service. The node replays the deletion and the registration from two Raft logs, in any order.
        scenario: kill-all
        chaos:
          - checks: [chaos.read-back]
            symptoms:
              - code: lost-in-replay
                where:
                  data: [persistent-instances]
                  lastWrite: [register, register-persistent]
                  fault: [restart]
                  written: [before, during]
                  given: [since-2.0, created-again]
                  wrong: [missing]
                  nodes: all
                  lasts: to-the-end
              - code: lost-in-replay
                where:
                  data: [persistent-instances]
                  lastWrite: [register, register-persistent]
                  fault: [cut-off]
                  written: [during]
                  given: [since-2.0, created-again]
                  wrong: [missing]
                  lasts: to-the-end
        workaround: Register the instance again.
        sources: [measured on 2.5.1, "the source of 2.5.1, ServiceMetadataProcessor.deleteServiceMetadata", the source of 3.3.2]
      - id: write-undone-after-start
        versions: [1.4..]
        only: [cluster]
        simulatedIn: []
        effect: >-
          A node that starts before all others loads their ephemeral instances 30 s later. On 2.0 and 2.1, each starting node does so,
          after 60 s. That load undoes the changes of instances which the node has acknowledged in the second before.
        scenario: kill-all
        chaos:
          - checks: [chaos.read-back]
            symptoms:
              - code: undone-by-load
                where:
                  data: [ephemeral-instances]
                  lastWrite: [register, register-batch, deregister, deregister-own]
                  given: [written-at-load]
                  wrong: [not-shown]
                  lasts: to-the-end
              - code: undone-by-load
                where:
                  data: [ephemeral-instances]
                  lastWrite: [update, update-partly, update-metadata, delete-metadata]
                  given: [on-1.x, written-at-load]
                  wrong: [not-shown]
                  lasts: to-the-end
        sources: [measured on 1.4.8 and 2.5.1, "the source of 2.5.1, DistroLoadDataTask and DistroClientDataProcessor.processSnapshot", the source of 3.3.2]
    sources:
      - measured on 1.4.8, 2.5.1 and 3.2.2

  - id: naming.cluster.deregistration-replicated
    description: All nodes must remove an instance that has deregistered.
    violation: A deregistered instance stays listed on a node for too long
    tier: core
    expected: "absent {window} after the deregistration"
    window: synced
    variants: [http, grpc]
    sources:
      - spec naming-ephemeral-distro-consistency §4
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.cluster.connection-end-replicated
    description: All nodes must remove the instances of a client that has closed its connection.
    violation: The instances of a closed connection stay listed on a node for too long
    tier: core
    expected: "absent {window} after the end of the connection"
    window: synced
    sources:
      - spec naming-ephemeral-distro-consistency §4
      - measured on 3.0.3

  - id: naming.cluster.unhealthy-replicated
    description: All nodes must show an instance without heartbeats as unhealthy.
    violation: A node does not show an instance without heartbeats as unhealthy on time
    tier: core
    lines:
      "1.4": {notTested: this line compares the health of instances in a separate task whose times were not measured}
      "2.0": {expected: "with a heartbeat timeout of 5 s, unhealthy {window} after the registration", window: "(5s, 12.7s]"}
    variants: [statuses]
    sources:
      - nacos 2.5.1 naming/healthcheck/heartbeat/UnhealthyInstanceChecker.java:73
      - measured on 2.5.1

  - id: naming.cluster.expiry-replicated
    description: All nodes must remove an instance without heartbeats.
    violation: A node does not remove an instance without heartbeats on time
    tier: core
    expected: "with a delete timeout of 14 s, absent {window} after the registration"
    window: "(14s, 21.7s]"
    variants: [statuses]
    sources:
      - nacos 2.5.1 naming/healthcheck/heartbeat/ExpiredInstanceChecker.java:76
      - measured on 1.4.8 and 2.5.1

  - id: naming.cluster.remote-change-pushed
    description: A node must notify its subscribers of an instance that has registered at another node.
    violation: A subscriber is not notified in time of an instance that registers at another node
    tier: core
    expected: "pushed {window} after the registration"
    window: synced
    sources:
      - nacos 2.5.1 naming/consistency/ephemeral/distro/v2/DistroClientDataProcessor.java:139

  - section: Ownership
    id: naming.cluster.writes-at-any-node
    description: A write over v1 must reach all nodes, also from a node that is not responsible for the instance.
    violation: A v1 write at a node not responsible for the instance does not reach all nodes in time
    tier: core
    expected: "shown {window} after the request"
    window: synced
    variants: [register-v1, deregister-v1]
    sources:
      - nacos 2.5.1 naming/web/NamingConfig.java:31
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.cluster.newer-writes-at-any-node
    description: A registration over v2 or v3 should reach all nodes, also from a node that is not responsible for the instance.
    violation: An instance that registers over v2 or v3 at another node than its owner stays at that node
    expected: "shown {window} after the request"
    window: synced
    variants: [v2, v3]
    defects:
      - id: only-v1-forwarded
        severe: true
        versions: [2.2.0..3.2.1]
        only: [cluster]
        effect: An instance that registers over v2 or v3 at a node that is not responsible for it never reaches the other nodes.
        checks: [v2, v3]
        scenario: any-node
        chaos:
          - checks: [chaos.any-node]
            symptoms:
              - code: not-forwarded
                where:
                  given: [never-right, not-written-here]
                  wrong: [missing]
                  nodes: some
                  lasts: to-the-end
        workaround: Let clients of HTTP use v1, or move them to gRPC.
    sources:
      - nacos 2.5.1 naming/web/NamingConfig.java:31
      - alibaba/nacos#15262
      - measured on 2.5.1, 3.0.3 and 3.2.2

  - id: naming.cluster.beats-at-any-node
    description: Heartbeats over v1 must keep an instance healthy on all nodes, whichever node receives them.
    violation: An instance that sends v1 heartbeats to any node does not stay healthy on all nodes
    tier: core
    expected: healthy for longer than its timeout
    variants: [v1]
    defects:
      - id: gaps-at-handover
        versions: [2.3.2..3.1.0]
        only: [cluster]
        fixUnknown: true
        effect: Instances with heartbeats can be unhealthy or missing for some seconds when a node leaves or joins, or a partition ends.
        scenario: partition
        chaos:
          - checks: [chaos.no-gaps]
            symptoms:
              - code: handover-gap
                where:
                  data: [http-instances]
                  fault: [restart-of-any, separation]
                  given: [began-in-recovery, within-limits]
                  wrong: [missing, unhealthy]
                  nodes: all
        workaround: The instances come back with their next beat. Move clients of HTTP to gRPC to avoid such gaps.
        sources: ["measured on 2.3.2, 2.5.1, 3.0.3 and 3.1.0"]
      - id: copy-not-repaired
        versions: [2.0..]
        only: [cluster]
        simulatedIn: []
        effect: >-
          After a partition, a live instance with heartbeats can stay missing or unhealthy at some nodes. Its expiry there does not change
          what the nodes compare.
        scenario: partition
        chaos:
          - checks: [chaos.live-instances, chaos.no-gaps]
            symptoms:
              - code: copy-not-repaired
                where:
                  data: [http-instances]
                  fault: [separation]
                  given: [began-in-recovery, was-right, never-repaired, some-node-right]
                  wrong: [missing, unhealthy]
                  nodes: some
                  lasts: to-the-end
        workaround: Register the instance again, or move its client to gRPC.
        sources:
          - nacos 2.5.1 naming/healthcheck/heartbeat/ExpiredInstanceChecker.java:78
          - measured on 2.5.1; the source of 2.0.0 to 3.3.2
    sources:
      - nacos 1.4.8 naming/web/DistroFilter.java:119
      - measured on 1.4.8 and 2.5.1

  - id: naming.cluster.one-owner
    description: Only one node should be responsible for an instance, and the others reject a write that was forwarded to them.
    violation: More than one node accepts a forwarded write of an instance, or one gives the wrong error
    expected: status 400 at all nodes but one
    variants: [v1]
    sources:
      - spec naming-ephemeral-distro-consistency §2
      - nacos 1.4.8 naming/web/DistroFilter.java:125
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.cluster.choice-of-owner
    description: The nodes may choose the responsible one by the service or by the address of an instance.
    lines:
      "1.4": {expected: by the service}
      "2.0": {expected: by the address}
    notTested: Every choice is valid. one-owner tests that the nodes agree.
    sources:
      - source of Nacos 1.4.8 and 2.5.1

  - section: Durable data
    id: naming.cluster.persistent-replicated
    description: Each node must accept writes of persistent instances and services, and show those of the others.
    violation: A write of a persistent instance or service does not reach every node in time
    tier: core
    expected: "shown {window} after the request"
    window: applied
    variants: [register, deregister, service]
    defects:
      - id: persistent-service-becomes-ephemeral
        versions: [2.1.1..]
        only: [cluster]
        simulatedIn: []
        effect: >-
          After an update of a persistent service or its instances, a node that restarts or catches up can take the service for ephemeral.
          That node then refuses persistent instances of the service. It depends on which Raft log the node replays first.
        scenario: rolling-restart
        chaos:
          - checks: [chaos.availability]
            symptoms:
              - code: became-ephemeral
                where:
                  data: [persistent-instances]
                  fault: [restart-of-any, separation]
                  given: [taken-for-ephemeral]
                  wrong: [failure]
                  nodes: all
                  lasts: to-the-end
          - checks: [chaos.read-back]
            symptoms:
              - code: became-ephemeral
                where:
                  data: [persistent-instances]
                  fault: [restart]
                  wrong: [ephemeral]
                  nodes: all
                  lasts: for-good
              - code: became-ephemeral
                where:
                  data: [persistent-instances]
                  fault: [cut-off]
                  written: [during, after]
                  wrong: [ephemeral]
                  lasts: for-good
        workaround: Restart the node that refuses persistent instances once more.
        sources: ["nacos 2.5.1 naming/core/v2/metadata/ServiceMetadataProcessor.java:127", measured on 2.5.1 and 3.2.2, InstanceMetadataProcessor creates the service since 2.1.1, the source of 3.3.2]
      - id: naming-hidden-after-data-loss
        versions: ["1.4"]
        only: [cluster]
        simulatedIn: []
        effect: A node that starts with an empty data directory can lack the switches, and the settings and persistent instances of a service, also after later writes.
        scenario: data-loss
        chaos:
          - checks: [chaos.metadata, chaos.persistent-instances]
            symptoms:
              - code: hidden-after-erase
                where:
                  data: [metadata, persistent-instances]
                  fault: [erase]
                  written: [before]
                  given: [began-in-recovery, other-nodes-right]
                  wrong: [missing]
                  lasts: to-the-end
              - code: hidden-after-erase
                where:
                  given: [service-forgotten]
                  wrong: [missing]
                  lasts: to-the-end
          - checks: [chaos.read-back]
            symptoms:
              - code: hidden-after-erase
                where:
                  data: [persistent-instances, services, switches]
                  fault: [erase]
                  wrong: [missing, values, not-shown]
                  lasts: for-good
        sources: [measured on 1.4.8; not seen on 2.5.1 and 3.2.2]
    sources:
      - spec naming-persistent-cp-consistency §6
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.cluster.writes-in-order
    description: A node must not show an older version of a persistent instance or a configuration after a newer one.
    violation: A node shows an older persistent instance or configuration after a newer one
    tier: core
    expected: versions that never decrease
    variants: [persistent, config]
    sources:
      - spec naming-persistent-cp-consistency §6
      - measured on 3.1.0

  - id: naming.cluster.config-replicated
    description: Each node must accept the publication and removal of a configuration, and serve those of the others.
    violation: The publication or removal of a configuration does not reach every node in time
    assumes: [nacos.functionMode]
    tier: core
    expected: "served {window} after the request"
    window: applied
    variants: [publish-remove]
    defects:
      - id: gray-release-stops-nodes
        versions: [2.5.0..2.5.1, 3.0.0..3.0.3]
        only: [cluster, embedded-storage]
        simulatedIn: []
        effect: A cluster with embedded storage cannot read a beta or another gray release, and its nodes do not start while one exists.
        scenario: beta-restart
        explore: [{differences: 'get-beta\..*\.outcome'}]
        workaround: Stop all betas on the old version, or go on to a release without the defect.
        sources: [measured on 2.5.1 and 2.5.2]
      - id: start-ends-in-deadlock
        versions: [2.3.0..2.5]
        only: [cluster, embedded-storage]
        fixUnknown: true
        simulatedIn: []
        effect: >-
          With embedded storage, a node stays at "Nacos is starting" for good if its first query fails.
          That can happen while the node replays a long Raft log.
        scenario: kill-all
        chaos:
          - checks: [chaos.availability]
            symptoms:
              - code: deadlock-in-start
        workaround: Let each node write a Raft snapshot before it restarts. Restart a node that hangs; that can take several attempts.
        sources: [thread dumps of 2.5.1, "ConfigOpFailureAspect, which came with 2.3.0 (9561db324d) and is the same in 2.5.5"]
      - id: start-ends-in-lost-wakeup
        versions: [1.4..]
        only: [cluster, embedded-storage]
        simulatedIn: []
        effect: >-
          With embedded storage, a starting node can miss the news that Raft has a leader, above all on a busy machine. It then stays at
          "Nacos is starting" until the next election.
        scenario: kill-all
        chaos:
          - checks: [chaos.availability]
            symptoms:
              - code: lost-wakeup-in-start
        workaround: Kill a node that hangs, and start it again.
        sources: [thread dumps of 2.5.1, "the source of 1.4.1 to 3.3.2, where JRaftServer starts a Raft group before it stores its routes"]
      - id: configurations-late-after-snapshot
        versions: [2.0..]
        only: [cluster, embedded-storage]
        simulatedIn: []
        effect: >-
          With embedded storage, a node that catches up by a Raft snapshot serves the changes of configurations that it has missed only after
          it has compared its cache with its database. Since 2.3.0 it tries that every 30 s, and often fails; before, it waits up to 6 hours.
        scenario: pause
        chaos:
          - checks: [chaos.configurations]
            symptoms:
              - code: late-after-snapshot
                where:
                  data: [configurations]
                  fault: [catch-up-by-snapshot]
                  written: [in-snapshot]
                  given: [never-right, other-nodes-right, still-stored]
                  wrong: [missing, extra, stale]
                  lasts: to-the-end
          - checks: [chaos.read-back]
            symptoms:
              - code: late-after-snapshot
                where:
                  data: [configurations]
                  fault: [catch-up-by-snapshot]
                  written: [in-snapshot]
                  given: [never-right, still-stored]
                  read: [get-config, poll]
                  wrong: [missing, extra, values]
                  lasts: to-the-end
        workaround: Give such a node no clients for some minutes, or restart it.
        sources:
          - measured on 2.3.2, whose logs show the failed comparisons
          - the source of 2.2.3 to 3.3.2, where DerbyLoadEvent renews no cache, and DumpChangeConfigWorker fails if a configuration is deleted meanwhile
      - id: gray-releases-not-loaded
        versions: [2.0..2.4.3, 3.0.0..3.1.2]
        only: [cluster, embedded-storage]
        simulatedIn: []
        effect: >-
          With embedded storage, a node that catches up by a Raft snapshot does not serve the changes of betas and of releases for a tag
          that it has missed, for up to 6 hours. In Nacos 3, that happens once any gray release has been deleted.
        scenario: pause
        chaos:
          - checks: [chaos.read-back]
            symptoms:
              - code: gray-not-loaded
                where:
                  data: [gray-releases]
                  fault: [catch-up-by-snapshot]
                  written: [in-snapshot]
                  given: [never-right, still-stored]
                  read: [get-tagged]
                  wrong: [missing, extra, values]
                  lasts: to-the-end
        workaround: Restart that node.
        sources:
          - measured on 2.3.2 and 3.1.2
          - the source of 2.2.3 to 2.4.3, where DumpService loads them only every 6 hours; 2.5.0 adds DumpChangeGrayConfigWorker
          - the source of 3.0.0 to 3.1.2, where that worker passes null to checkDeletedConfigGrayMigrateState in each later attempt
      - id: start-ends-without-leader
        versions: [2.0..2.2, 3.0..]
        only: [cluster, embedded-storage]
        simulatedIn: []
        effect: >-
          With embedded storage, a node ends in its start with "did not find the Leader node" or "operation failure" if its first query
          fails. That can happen while the node replays a long Raft log, or while the leader changes.
        scenario: kill
        chaos:
          - checks: [chaos.availability]
            symptoms:
              - code: no-leader-in-start
        workaround: Let each node write a Raft snapshot before it restarts, and let a service manager start a node again that has ended.
        sources: ["measured on 2.0.4, 2.1.2 and 3.3.2", "the source of 2.0.4 to 3.3.2, where EmbeddedDumpService does not retry after that error"]
      - id: snapshot-not-written
        severe: true
        versions: [2.1.1]
        only: [cluster]
        simulatedIn: []
        effect: >-
          A Raft snapshot with a persistent instance fails, and stops the Raft group of those instances. Each node writes a snapshot
          every 30 minutes. The default chaos scenarios ask for one only with --defects.
        scenario: restart
        sources: [alibaba/nacos#8931, "nacos 21b624e302; measured on 2.5.1 without that commit"]
      - id: snapshot-not-sent
        severe: true
        versions: [2.1.1..2.2.0]
        only: [cluster]
        simulatedIn: []
        effect: >-
          The leader cannot send a Raft snapshot, because a class of Netty is missing. So a node that has lost its data, or has been away
          for two snapshots, never catches up, and keeps serving its old data.
          The default chaos scenarios cause that only with --defects.
        scenario: pause
        sources: [measured on 2.1.2, sofastack/sofa-jraft#952, "the source of 2.1.1 to 2.2.0, which has JRaft 1.3.8 without Netty"]
      - id: notifications-end-with-node
        versions: [1.4..2.2]
        only: [cluster, external-storage]
        fixUnknown: true
        simulatedIn: []
        effect: If a node ends before it has told its peers of a changed configuration, they serve the old state for up to 6 hours.
        scenario: kill
        chaos:
          - checks: [chaos.configurations]
            symptoms:
              - code: not-notified
                where:
                  data: [configurations]
                  fault: [end-of-writer]
                  given: [at-other-node, never-right, some-node-right]
                  wrong: [missing, extra, stale]
                  nodes: some
                  lasts: to-the-end
          - checks: [chaos.read-back]
            symptoms:
              - code: not-notified
                where:
                  data: [configurations, gray-releases]
                  fault: [end-of-writer]
                  given: [at-other-node, never-right]
                  read: [get-config, get-tagged, poll]
                  wrong: [missing, extra, values]
                  nodes: some
                  lasts: to-the-end
        sources: ["the source of 1.4.8 and 2.0.4, AsyncNotifyService"]
      - id: interrupted-publication-completed-at-start
        versions: [3.0..3.2]
        only: [cluster, embedded-storage]
        simulatedIn: []
        effect: >-
          With embedded storage, a node that ends during the first publication of a configuration in the default namespace can complete
          that publication at its next start. The other nodes then store the configuration, but do not serve it for up to 6 hours.
        scenario: kill
        chaos:
          - checks: [chaos.configurations]
            symptoms:
              - code: completed-at-start
                where:
                  data: [configurations]
                  fault: [end-of-writer]
                  given: [write-failed, at-other-node, never-right, some-node-right, still-stored]
                  wrong: [missing]
                  nodes: some
                  lasts: to-the-end
        workaround: Repeat each publication that has failed.
        sources:
          - measured on 3.0.3
          - >-
            the source of 3.0.0 to 3.2.4, where a publication first writes a copy for the empty namespace. ConfigMigrateService makes the
            missing row from that copy at the start, and Derby dates it in 2010, so that DumpChangeConfigWorker never finds it
      - id: configurations-hidden-after-start
        versions: [1.4.1..1.4.2, 2.0.0..2.0.4, 2.3.0..]
        only: [cluster, embedded-storage]
        simulatedIn: []
        effect: A node that starts with many changes in the Raft log may not serve some configurations that its database has.
        scenario: kill-all
        chaos:
          - checks: [chaos.configurations]
            symptoms:
              - code: hidden-after-start
                where:
                  data: [configurations]
                  fault: [restart-of-majority]
                  written: [before]
                  given: [some-node-right, still-stored]
                  wrong: [missing]
                  nodes: some
                  lasts: to-the-end
              - code: hidden-after-start
                where:
                  data: [configurations]
                  fault: [restart]
                  written: [before, during]
                  given: [serves-earlier-writes, still-stored]
                  wrong: [missing]
                  lasts: to-the-end
          - checks: [chaos.read-back]
            symptoms:
              - code: hidden-after-start
                where:
                  data: [configurations, gray-releases]
                  fault: [restart-of-majority]
                  given: [created-before-start, still-stored]
                  read: [get-config, get-tagged, poll]
                  wrong: [missing]
                  nodes: some
                  lasts: to-the-end
              # In a rolling restart, several nodes can hide the same item. The rule covers only those that have restarted.
              - code: hidden-after-start
                where:
                  data: [configurations, gray-releases]
                  fault: [restart]
                  given: [created-before-start, serves-earlier-writes, still-stored]
                  read: [get-config, get-tagged, poll]
                  wrong: [missing]
                  nodes: some
                  lasts: to-the-end
        sources:
          - measured on 2.0.4, 2.3.2, 2.5.1, 2.5.5 and 3.0.3
          - the source of 1.4.1 to 2.2.4, where ConfigCacheService.dump looks for a missing file only since 1.4.3 and 2.1.0
          - the source of 2.3.0 to 3.3.2, where DumpService clears the files of the cache, and ConfigCacheService writes only a changed content
          - the source of 2.5.1, where EmbeddedDumpService does that once there is a leader, and so while each starting node replays its log
      - id: not-found-during-change
        versions: [3.0.0..]
        simulatedIn: []
        effect: A read over HTTP v3 answers that a configuration does not exist if the node needs more than 10 ms to store a change of it.
        scenario: steady
        chaos:
          - checks: [chaos.configurations]
            symptoms:
              - code: missing-during-change
                where:
                  given: [near-change, over-v3]
                  wrong: [missing]
                  nodes: all
                  lasts: one-read
        workaround: Repeat such a read, or read over gRPC.
        sources:
          - measured on 3.2.2; ConfigOpenApiController of 3.0.0 to 3.3.2
    sources:
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.cluster.remote-config-notified
    description: A node must notify its listeners of a configuration that was published at another node.
    violation: A listener is not notified in time of a configuration published at another node
    assumes: [nacos.functionMode]
    tier: core
    expected: "notified {window} after the publication"
    window: applied
    sources:
      - measured on 3.1.0

  - id: naming.cluster.one-compare-and-set
    description: Of several publications with the same casMd5 at different nodes, exactly one must succeed.
    violation: Publications with the same casMd5 at different nodes do not have exactly one winner
    assumes: [nacos.functionMode]
    tier: core
    lines:
      "2.0": {notApplicable: this line does not report conflicts with embedded storage}
      "2.5": {expected: "one success, whose content all nodes serve {window} later", window: "(0s, 1.1s]"}
    defects:
      - id: cas-loser-served
        severe: true
        versions: [2.0..3.3.0-SNAPSHOT]
        fixSource: The source suggests
        only: [cluster, embedded-storage]
        simulatedIn: []
        effect: In a cluster with embedded storage, nodes serve the content of a compare-and-set that has failed, and notify listeners of it.
        checks: [grpc]
        alsoFails: [config.cas-conflict.v1, config.cas-conflict.v2, config.cas-conflict.v3, config.cas-conflict.grpc,
          config.cas-one-winner.v1, config.cas-one-winner.v2, config.cas-one-winner.v3, config.cas-one-winner.grpc,
          config.cas-conflict-silent.listener-v1, config.cas-conflict-silent.listener-grpc]
        scenario: steady
        chaos:
          - checks: [chaos.compare-and-set]
            symptoms:
              - code: loser-served
        explore: [{differences: '(get-config|notifications)\..*', steps: 'publish\.\w+\([^)]*cas='}]
        workaround: Publish the configuration again.
        sources:
          - nacos 2.5.1 core/persistence/DistributedDatabaseOperateImpl.java:539
          - measured on 2.0.4, 2.3.2, 2.5.1, 2.5.2, 2.5.5, 3.0.3 and 3.2.2; 3.3.2 lacks it, because ffc8693815 fills the cache from the database
    sources:
      - measured on 3.1.0
