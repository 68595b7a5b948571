area: push
about: >-
  How the server notifies subscribers of changes: over gRPC, and over UDP for clients of Nacos 1.x. Other areas test the gRPC
  pushes for their subjects: lifecycle those for registrations, heartbeat those for health, metadata those for updates.
variants: [udp]

windows:
  pushed: {"1.4": "(0s, 1.1s]", "2.0": "(0s, 0.65s]"}

requirements:

  - section: Changes
    id: naming.push.change-pushed
    description: The server must notify subscribers when an instance registers, is updated, becomes healthy or deregisters.
    violation: A registration, update, recovery or deregistration is not pushed to subscribers in time
    tier: core
    expected: "the current instances {window} after the request, and an empty list after the last deregistration"
    window: pushed
    variants: [registration-udp, update-udp, recovery-udp, deregistration-udp, persistent-udp, persistent-grpc]
    sources:
      - spec runtime-push-reconnect §2a
      - nacos 1.4.8 naming/push/PushService.java:125
      - nacos 2.5.1 naming/push/v2/task/PushDelayTask.java:57
      - measured on 1.4.8, 2.0.4 and 2.5.1

  - id: naming.push.unhealthy-pushed
    description: The server must notify subscribers over UDP when an instance becomes unhealthy for missing heartbeats.
    violation: UDP subscribers are not notified on time that an instance without heartbeats is unhealthy
    tier: core
    lines:
      "1.4": {expected: "with a heartbeat timeout of 3 s, pushed {window} after the last heartbeat", window: "(3s, 9.1s]"}
      "2.0": {expected: "with a heartbeat timeout of 3 s, pushed {window} after the last heartbeat", window: "(3s, 8.65s]"}
    sources:
      - nacos 1.4.8 naming/healthcheck/ClientBeatCheckTask.java:91
      - nacos 2.5.1 naming/healthcheck/heartbeat/UnhealthyInstanceChecker.java:73
      - measured on 1.4.8, 2.0.4 and 2.5.1

  - id: naming.push.removal-pushed
    description: The server must notify subscribers over UDP when it removes an instance for missing heartbeats.
    violation: UDP subscribers are not notified on time that an instance without heartbeats is removed
    tier: core
    lines:
      "1.4": {expected: "with a delete timeout of 9 s, pushed {window} after the last heartbeat", window: "(9s, 15.2s]"}
      "2.0": {expected: "with a delete timeout of 9 s, pushed {window} after the last heartbeat", window: "(9s, 14.65s]"}
    sources:
      - nacos 1.4.8 naming/healthcheck/ClientBeatCheckTask.java:118
      - nacos 2.5.1 naming/healthcheck/heartbeat/ExpiredInstanceChecker.java:76
      - measured on 1.4.8, 2.0.4 and 2.5.1

  - id: naming.push.changes-merged
    description: The server should send one push for several changes at once.
    violation: Several changes of a service at once do not lead to exactly one push in time
    expected: "one push with the result of three changes, {window} after the last one"
    window: pushed
    variants: [grpc, udp]
    sources:
      - nacos 1.4.8 naming/push/PushService.java:125
      - nacos 2.5.1 naming/push/v2/task/PushDelayTask.java:57
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.push.steady-changes-pushed
    description: The server must push changes of a service that changes again and again.
    violation: Subscribers get no push in time while a service keeps changing
    tier: core
    expected: "pushed {window} after the first of 15 changes in 3 s"
    window: pushed
    variants: [grpc, udp]
    sources:
      - nacos 1.4.8 naming/push/PushService.java:125
      - nacos 2.5.1 naming/push/v2/task/PushDelayTask.java:57
      - measured on 2.0.3, 2.3.2 and 3.1.0

  - id: naming.push.last-change-pushed
    description: After several changes in a row, subscribers must get the result of the last one.
    violation: The last of several changes in a row is not pushed to subscribers in time
    tier: core
    expected: "the last metadata {window} after its registration"
    window: pushed
    variants: [grpc, udp]
    sources:
      - spec runtime-push-reconnect §2a
      - measured on 2.0.3, 2.3.2 and 3.1.0

  - id: naming.push.newest-last
    description: The server must not push an older list after a newer one.
    violation: An older instance list is pushed after a newer one
    tier: core
    expected: the metadata of an instance that registers again and again never returns to an earlier version
    variants: [grpc, udp, repeated-grpc]
    sources:
      - spec runtime-push-reconnect §7
      - nacos 2.5.1 naming/push/v2/task/PushExecuteTask.java:57
      - measured on 2.0.3, 2.3.2 and 3.1.0

  - id: naming.push.times-increase
    description: The time of a pushed list must not be earlier than that of the list before, because clients ignore such a list.
    violation: The lastRefTime of a push is missing, or earlier than that of the push before
    tier: core
    expected: lastRefTime never decreases
    variants: [grpc, udp]
    sources:
      - nacos 2.5.1 naming/utils/ServiceUtil.java:246
      - measured on 2.0.3, 2.3.2 and 3.1.0

  - id: naming.push.own-changes-pushed
    description: The server must also notify the connection that has changed the service.
    violation: A subscriber is not notified in time of an instance that it has registered itself
    tier: core
    expected: "its own instance {window} after the registration"
    window: pushed
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/push/v2/task/PushExecuteTask.java:57
      - measured on 2.5.1 and 3.0.3

  - id: naming.push.unchanged-pushed
    description: The server may send a push when an instance registers again without a change.
    violation: Registering an instance again without a change causes no push in time, unlike in Nacos
    expected: "pushed {window} after the registration"
    window: pushed
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/core/v2/service/impl/EphemeralClientOperationServiceImpl.java:66
      - measured on 2.5.1 and 3.0.3

  - id: naming.push.additional-pushes
    description: The server may push an unchanged list after a change in another cluster, or after the first health checks of an instance.
    expected: a push with the same instances
    notTested: Clients ignore such a push, so sending and omitting it are both valid.
    sources:
      - source of Nacos 1.4.8 and 2.5.1

  - id: naming.push.delay-configured
    description: The property nacos.naming.push.pushTaskDelay should set the time from a change to its push.
    notTested: The property is read when the server starts.
    lines:
      "1.4": {notApplicable: the server has no such property}
      "2.5": {expected: "500 ms by default"}
    sources:
      - nacos 2.5.1 naming/constants/PushConstants.java:24

  - section: Acknowledgements
    id: naming.push.unacknowledged-repeated
    description: The server should repeat a push over gRPC that is not acknowledged, with the current instances.
    violation: An unacknowledged gRPC push is not repeated on time with the current instances
    lines:
      "2.0":
        expected: "pushed again {window} after the last push: the server waits 3 s for the acknowledgement, and 1 s more"
        window: "(2.7s, 4.2s]"
      2.0.1:
        expected: "pushed again {window} after the last push: the server waits 5 s for the acknowledgement, and 1 s more"
        window: "(4.7s, 6.2s]"
    variants: [grpc]
    defects:
      - id: unacknowledged-pushes-multiply
        versions: [2.0..]
        effect: >-
          Each push that is not acknowledged is repeated on its own, so a client that does not respond gets more pushes with every
          change.
    sources:
      - spec runtime-push-reconnect §4a
      - nacos 2.5.1 naming/push/v2/task/PushExecuteTask.java:148
      - measured on 2.5.1 and 3.0.3

  - id: naming.push.rejected-repeated
    description: The server should repeat a push over gRPC that the client rejects.
    violation: A gRPC push that the client rejects is not repeated on time
    expected: "pushed again {window} after the last push"
    window: "(0.7s, 1.2s]"
    variants: [grpc]
    defects:
      - id: rejected-push-repeated-twice
        versions: [2.0..]
        effect: A push that a client rejects is repeated twice, 1 s and 6 s later.
    sources:
      - nacos 2.5.1 naming/push/v2/task/PushExecuteTask.java:148
      - measured on 2.5.1 and 3.0.3

  - id: naming.push.repetitions-add-up
    description: The server may repeat each unacknowledged push over gRPC separately and without a limit, and a rejected one twice.
    lines:
      "1.4": {notApplicable: this line has no gRPC API}
      "2.0": {notTested: not verified against a real server of this line yet}
      "2.5": {expected: every 6 s for each push; after 1 s and 6 s for a rejected one}
    notTested: Each repetition contains the current list, so any number of them is valid.
    sources:
      - measured on 2.5.1 and 3.0.3

  - id: naming.push.datagram-repeated
    description: The server should repeat a push over UDP once if it is not acknowledged.
    violation: An unacknowledged UDP push is not repeated exactly once and on time
    expected: "pushed again {window} after the first time, and then no more"
    window: "(9.7s, 10.2s]"
    sources:
      - nacos 1.4.8 naming/push/PushService.java:599
      - nacos 2.5.1 naming/remote/udp/UdpConnector.java:133
      - measured on 1.4.8, 2.0.4 and 2.5.1

  - id: naming.push.outdated-not-repeated
    description: The server should not repeat a push over UDP after it has sent a newer list.
    violation: An outdated UDP push is repeated after a newer list, or the newer list is not pushed
    expected: no old list after a second change whose push was acknowledged
    defects:
      - id: outdated-datagram-repeated
        severe: true
        versions: [1.4..3.0]
        effect: >-
          When the acknowledgement of a push over UDP is lost, clients of Nacos 1.x get the old list again 10 s later and use it
          until they read the list the next time.
        checks: [udp]
    sources:
      - nacos 1.4.8 naming/push/PushService.java:599
      - nacos 2.5.1 naming/remote/udp/UdpConnector.java:151
      - measured on 2.0.3, 2.3.2 and 3.1.0

  - id: naming.push.acknowledged-not-repeated
    description: The server should not repeat a push that is acknowledged, even if other subscribers do not acknowledge it.
    violation: A subscriber that acknowledges its pushes does not get exactly one for each change
    expected: one push for each change
    variants: [grpc, udp]
    sources:
      - nacos 2.5.1 naming/push/v2/task/PushExecuteTask.java:148
      - nacos 2.5.1 naming/remote/udp/UdpConnector.java:183
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - section: Subscriptions
    id: naming.push.clusters-replaced
    description: A new subscription of a connection should replace the clusters of its earlier one.
    violation: A new subscription of a connection does not replace the clusters of its earlier one
    lines:
      "2.0": {notApplicable: pushes contain the instances of all clusters}
      2.1.2: {expected: "the instance of the new cluster {window} after the registration", window: pushed}
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/core/v2/client/AbstractClient.java:112
      - measured on 2.5.1 and 3.0.3

  - id: naming.push.new-subscription-pushed
    description: The first subscription after an unsubscription should cause a push.
    violation: Subscribing again after an unsubscription causes no push in time
    expected: "pushed {window} after the response"
    window: pushed
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/core/v2/index/ClientServiceIndexesManager.java:143
      - measured on 2.5.1 and 3.0.3

  - id: naming.push.first-datagram
    description: The server may send a push over UDP right after the first subscription.
    lines:
      "1.4": {expected: none}
      "2.0": {expected: one}
    notTested: The response contains the same list, so sending and omitting it are both valid.
    sources:
      - measured on 1.4.8 and 2.5.1

  - id: naming.push.repeated-unsubscription
    description: Unsubscribing must also succeed without a subscription, because clients repeat requests.
    violation: Unsubscribing without a subscription is an error
    tier: core
    expected: success
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/remote/rpc/handler/SubscribeServiceRequestHandler.java:71
      - measured on 2.5.1 and 3.0.3

  - id: naming.push.subscribed-clusters
    description: Pushes over UDP must contain only the instances of the subscribed clusters.
    violation: A UDP push is late or missing, or does not match the subscribed clusters
    tier: core
    expected: "the instance of the cluster {window} after a registration in another one"
    window: pushed
    sources:
      - nacos 1.4.8 naming/push/PushService.java:125
      - nacos 2.0.4 naming/push/v2/executor/PushExecutorUdpImpl.java:45
      - nacos 2.5.1 naming/push/v2/executor/PushExecutorUdpImpl.java:70
      - measured on 2.0.3, 2.3.2 and 3.1.0

  - id: naming.push.clusters-shared
    description: The server may send one datagram to all clients of a version, whatever clusters they have subscribed.
    notTested: This happens only while the switch defaultPushCacheMillis is 20000 or more.
    lines:
      "1.4": {expected: the instances of the clusters of the first client}
      "2.0": {notApplicable: every client gets its own clusters}
    sources:
      - nacos 1.4.8 naming/push/PushService.java:146

  - id: naming.push.polling-keeps-subscription
    description: A client that repeats its subscription over UDP every 10 s must be notified of changes.
    violation: A UDP subscriber is not notified in time although it keeps repeating its subscription
    tier: core
    expected: "pushed {window} after a change that comes 37 s after the first subscription"
    window: pushed
    sources:
      - nacos 1.4.8 naming/push/PushService.java:479
      - nacos 2.5.1 naming/core/v2/client/manager/impl/EphemeralIpPortClientManager.java:155
      - measured on 2.0.3, 2.3.2 and 3.1.0

  - id: naming.push.subscription-expires
    description: The server should not push over UDP to a client that no longer repeats its subscription.
    violation: A UDP subscriber still gets pushes long after it has stopped repeating its subscription
    expected: no push 37 s after the subscription; servers remember it for 10 s (1.4) or 30 to 35 s
    sources:
      - nacos 1.4.8 naming/push/PushService.java:479
      - nacos 2.5.1 naming/core/v2/client/manager/impl/EphemeralIpPortClientManager.java:155
      - measured on 1.4.8 and 2.5.1

  - section: Datagrams
    id: naming.push.datagram-content
    description: A push over UDP must contain the type dom, the instance list as text, and a number for the acknowledgement.
    violation: A UDP push has a wrong type, data or lastRefTime, or does not arrive in time
    tier: core
    expected: "JSON with type, data and lastRefTime {window} after a registration"
    window: pushed
    sources:
      - nacos 1.4.8 naming/push/PushService.java:304
      - nacos 2.5.1 naming/push/UdpPushService.java:180
      - measured on 1.4.8, 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.push.long-datagram-compressed
    description: The server should compress pushes over UDP of at least 1024 bytes with gzip.
    violation: A long UDP push is uncompressed, a short one is compressed, or either is late or missing
    tier: strict
    expected: "one instance uncompressed and nine compressed, {window} after the registrations"
    window: pushed
    sources:
      - nacos 1.4.8 naming/push/PushService.java:570
      - nacos 2.5.1 naming/push/UdpPushService.java:180
      - measured on 1.4.8, 2.0.4 and 2.5.1

  - id: naming.push.unknown-agent
    description: The server may leave clients with an unknown User-Agent without pushes over UDP.
    violation: A client with an unknown User-Agent gets pushes over UDP, unlike in Nacos
    lines:
      "1.4": {expected: no push to curl}
      "2.0": {notApplicable: every client with a UDP port gets pushes}
      2.0.2: {expected: no push to curl}
    sources:
      - nacos 1.4.8 naming/push/PushService.java:389
      - nacos 2.5.1 naming/push/UdpPushService.java:148
      - measured on 1.4.8, 2.0.4 and 2.5.1

  - id: naming.push.poll-interval
    description: An instance list should tell clients to read it again after 10 s, or sooner if they get no pushes.
    violation: An instance list tells a client the wrong polling interval in cacheMillis
    assumes: [defaultPushCacheMillis, defaultCacheMillis]
    lines:
      "1.4": {expected: "cacheMillis is 10000, and 3000 for clients without pushes", values: {milliseconds: "3000"}}
      "2.0": {expected: "cacheMillis is 10000, also for clients without pushes", values: {milliseconds: "10000"}}
    imprecise:
      statement: Clients of Nacos 1.x read their lists every 10 s.
      servers: Nacos 1.4 asks for 10 s only if it pushes to the client, and otherwise for 3 s.
    sources:
      - nacos 1.4.8 naming/controllers/InstanceController.java:672
      - nacos 2.5.1 naming/core/v2/index/ServiceStorage.java:96
      - measured on 1.4.8, 2.0.4 and 2.5.1
