# The scenarios of `nacos-tck chaos`. docs/reference/chaos-files.md describes the format.
scenarios:
  - name: steady
    description: Clients come and go without any fault.

  - name: kill
    description: The leader is killed and starts again.
    issues: [4705, 5385, 1873, 4906]
    reported: "1.1 to 1.4"
    steps:
      - {fault: kill, nodes: leader, for: 45s}

  - name: restart
    description: One node shuts down and starts again from a Raft snapshot.
    issues: [6967, 10209, 15236, 13518, 8633]
    reported: "1.4.2 to 2.5.1"
    reproduced: "3.1.0: live HTTP instances turn unhealthy and disappear while the node joins"
    steps:
      - {fault: raft-snapshot}
      - {fault: stop, nodes: follower, for: 10s}

  - name: rolling-restart
    description: One node after the other restarts, soon after the one before.
    issues: [8436, 15857, 7242]
    reported: "1.4.3 to 3.0.3"
    steps:
      - {fault: stop, nodes: each, for: 5s, then: 3s}

  - name: kill-all
    description: All nodes are killed at once and start again from Raft snapshots.
    issues: [7219, 10818, 6684, 11178]
    reported: "2.0.1"
    reproduced: "2.3.2: one node hangs in its start"
    workload: [all-data]
    steps:
      - {fault: raft-snapshot}
      - {fault: kill, nodes: all, for: 10s}

  - name: kill-majority
    description: A majority is killed and starts again at the same addresses.
    issues: [5776]
    steps:
      - {fault: kill, nodes: majority, for: 35s}

  - name: data-loss
    description: One node restarts without its data.
    issues: [7237]
    steps:
      - {fault: erase, nodes: follower, for: 10s}

  - name: pause
    description: The leader stops for longer than instances live, as in a long garbage collection, and catches up by a Raft snapshot.
    issues: [8090, 3853]
    reported: "1.x, 2.x"
    reproduced: "2.3.2: the node lacks live instances for seconds after it resumes"
    steps:
      - fault: pause
        nodes: leader
        for: 25s # until the others have taken over, and can write again
        during: # a snapshot truncates the log only up to the snapshot before it
          - {fault: raft-snapshot, then: 10s}
          - {fault: raft-snapshot, then: 10s}
          - {fault: raft-snapshot}

  - name: partition
    description: A minority is cut off until each side has removed the instances of the other.
    issues: [13048, 4510, 9184]
    reported: "1.3.0 to 2.x"
    reproduced: "2.3.2, 3.0.3, 3.1.0: live HTTP instances disappear after the partition"
    steps:
      - {fault: partition, nodes: minority, for: 45s}

  - name: one-way
    description: What one node sends is lost, but it receives.
    issues: [5020, 4624]
    reported: "1.4, 2.0"
    steps:
      - {fault: partition, nodes: follower, oneWay: true, for: 30s}

  - name: packet-loss
    description: The links of one node lose every fifth packet.
    issues: [5169]
    reported: "2.0.0"
    steps:
      - {fault: loss, nodes: follower, share: 0.2, for: 30s}

  - name: delay
    description: The links of the leader are slow.
    issues: [13825]
    steps:
      - {fault: delay, nodes: leader, by: 400ms, for: 30s}

  - name: reset
    description: The connections of all gRPC clients break, three times.
    issues: [11034, 11953]
    reported: "2.2.0"
    steps:
      - {fault: reset, nodes: all, then: 4s}
      - {fault: reset, nodes: all, then: 4s}
      - {fault: reset, nodes: all}

  - name: half-open
    description: The connections of all gRPC clients fall silent and stay open.
    issues: [10088, 11637]
    reported: "2.1"
    workload: [many-providers]
    steps:
      - {fault: half-open, nodes: all, for: 10s}

  - name: partition-leader
    description: The leader is cut off.
    issues: [3437, 3665]
    reported: "1.3, 1.4"
    steps:
      - {fault: partition, nodes: leader, for: 45s}

  - name: one-link
    description: Two nodes lose each other, but both reach the others.
    optional: true
    steps:
      - {fault: partition, nodes: 0, peers: 1, for: 30s}

  - name: partition-raft-port
    description: The leader is cut off at its Raft port only.
    issues: [12260]
    reported: "2.x"
    optional: true
    steps:
      - {fault: partition, nodes: leader, port: raft, for: 30s}

  - name: partition-grpc-port
    description: One node is cut off at the gRPC port for members only.
    issues: [6791, 7529]
    reported: "2.0"
    optional: true
    steps:
      - {fault: partition, nodes: follower, port: grpc, for: 30s}

  - name: partition-http-port
    description: One node is cut off at its main port only, so that forwarded beats are lost.
    optional: true
    steps:
      - {fault: partition, nodes: follower, port: http, for: 30s}

  - name: slow-peer
    description: The links of one node carry 4 kB per second.
    issues: [7375, 7506]
    optional: true
    steps:
      - {fault: throttle, nodes: follower, rate: 4000, for: 30s}

  - name: slow-join
    description: A node starts while the others cannot forward beats to it.
    issues: [4829, 15599]
    reported: "1.4.8"
    reproduced: "3.1.0: live HTTP instances turn unhealthy"
    optional: true
    steps:
      - {fault: partition, nodes: minority, port: http, during: [{fault: kill, nodes: minority, for: 20s, then: 30s}]}

  - name: snapshot-fails
    description: A node starts while it cannot reach the others.
    issues: [12012]
    reported: "2.x"
    optional: true
    steps:
      - {fault: partition, nodes: minority, during: [{fault: kill, nodes: minority, for: 5s, then: 20s}]}

  - name: remove-node
    description: One node is taken out of the member lists, keeps running with its clients, and is added again with a restart.
    issues: [9155, 7108, 8099]
    optional: true
    steps:
      - {fault: remove, nodes: follower, for: 60s}

  - name: add-node
    description: A new node starts without data, and the others learn of it only later.
    issues: [12727, 4877]
    optional: true
    steps:
      - {fault: remove, nodes: minority, during: [{fault: erase, nodes: minority, for: 20s, then: 40s}]}

  - name: new-address
    description: One node is killed, and returns with its data at another IP address.
    issues: [11645, 11950]
    optional: true
    steps:
      - {fault: new-address, nodes: follower, for: 10s}

  - name: long-outage
    description: One node stays down until the copies of its clients have expired.
    issues: [10693, 11602, 10909]
    reported: "2.1 to 2.5"
    steps:
      - {fault: kill, nodes: follower, for: 230s}

  - name: long-pause
    description: One node does nothing for two minutes.
    issues: [8090, 2408]
    reported: "1.x, 2.x"
    optional: true
    steps:
      - {fault: pause, nodes: follower, for: 120s}

  - name: after-partition
    description: After a partition, the cluster is watched until all copies have expired.
    issues: [1091, 1331, 7734, 8296, 9836]
    reported: "1.1.3 and later"
    optional: true
    steps:
      - {fault: partition, nodes: minority, for: 40s, then: 160s}

  - name: metadata-reset
    description: A client reconnects after an operator has changed its instance.
    issues: [10975, 11890]
    reported: "2.1.1 and later"
    optional: true
    workload: [overridden]
    steps:
      - {fault: reset, nodes: all, then: 60s}

  - name: any-node
    description: Clients of v2 and v3 register at nodes that do not own their instances.
    reproduced: "2.3.2, 3.0.3, 3.1.0: the instances never reach the other nodes"
    optional: true
    workload: [any-node]

  - name: full-disk
    description: The disk of one node is full for a while.
    issues: [11145, 10333, 8239]
    optional: true
    steps:
      - {fault: full-disk, nodes: follower, for: 30s}

  - name: clock-jump
    description: The clock of one node is ten minutes ahead for a while.
    issues: [13588, 8633]
    reported: "2.1.0"
    optional: true
    steps:
      - {fault: clock-jump, nodes: follower, by: 10m, for: 30s}

  - name: clock-back
    description: The clock of one node is a minute behind for a while.
    issues: [1529]
    optional: true
    steps:
      - {fault: clock-jump, nodes: follower, by: -1m, for: 30s}

  - name: file-limit
    description: One node can open no more files while the clients connect again.
    issues: [5898, 3071]
    reproduced: "2.5.1: the node answers that its configurations do not exist"
    optional: true
    steps:
      - {fault: file-limit, nodes: follower, during: [{fault: reset, nodes: all, then: 30s}]}

  - name: database-outage
    description: The database that the nodes share is down for a while.
    optional: true
    steps:
      - {fault: database-outage, nodes: all, for: 30s}

  - name: slow-database
    description: Each answer of the database takes five seconds.
    issues: [7267]
    optional: true
    steps:
      - {fault: slow-database, nodes: all, by: 5s, for: 40s}

  - name: read-only-database
    description: The database refuses changes for a while, as a replica does.
    issues: [12173]
    optional: true
    steps:
      - {fault: read-only-database, nodes: all, for: 30s}

  - name: start-without-database
    description: One node starts while the database is down.
    issues: [4970, 4957]
    optional: true
    steps:
      - {fault: database-outage, nodes: all, during: [{fault: kill, nodes: follower, for: 5s, then: 40s}]}

  - name: raft-snapshot
    description: All nodes are killed and start again from snapshots of their durable data.
    issues: [6684, 9231, 10300, 3588]
    reported: "2.0.1"
    optional: true
    workload: [all-data, raft-snapshot]
    steps:
      - {fault: kill, nodes: all, for: 5s}

  - name: large-snapshot
    description: One node restarts while the ephemeral data is too large for one message.
    issues: [12344, 13518]
    reported: "2.x"
    reproduced: "2.5.1: the node serves empty lists"
    optional: true
    workload: [many-instances]
    steps:
      - {fault: stop, nodes: follower, for: 5s}

  - name: unusual-content
    description: Listeners of contents with a byte order mark and other pitfalls for checksums, while a node restarts.
    issues: [13302, 2683]
    optional: true
    workload: [unusual-content]
    steps:
      - {fault: stop, nodes: follower, for: 5s}

  - name: locks
    description: Clients compete for a lock while one node after the other is cut off.
    issues: [12962, 15279]
    reported: "3.x"
    optional: true
    workload: [locks]
    steps:
      - {fault: partition, nodes: each, for: 25s, then: 10s}

  - name: beta-restart
    description: One node restarts while there is a beta configuration.
    reproduced: "2.5.1 with embedded storage: the beta cannot be read, and the node does not come back"
    optional: true
    workload: [beta]
    steps:
      - {fault: stop, nodes: follower, for: 5s}
