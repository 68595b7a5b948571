area: redo
about: >-
  Clients that lose their connection restore their instances and subscriptions on a new one. These requirements say what a server
  must do for that.
variants: [grpc]

requirements:

  - section: Old and new connection
    id: naming.redo.old-connection-removed
    description: An instance that a client has registered again on a new connection must stay listed when the server removes the old one.
    violation: An instance registered again is lost or listed twice when its old connection is removed
    expected: always listed, and at the end once
    tier: core
    sources:
      - nacos 2.5.1 naming/core/v2/client/manager/impl/ConnectionBasedClientManager.java:99
      - measured on 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.redo.uninterrupted
    description: An instance that a client registers on a new connection right after it has closed the old one should stay listed.
    violation: An instance briefly disappears when its client reconnects and registers again at once
    expected: "always listed, although the new registration comes 0.2 s after the close"
    sources:
      - nacos 2.5.1 naming/push/v2/PushConstants.java:24
      - measured on 2.0.3, 2.5.1 and 3.1.0

  - section: Restored data
    id: naming.redo.registration-restored
    description: A client must be able to register its instance again after it has lost its connection, after a restart of the server, and after a reset.
    violation: An instance that registers again after a reconnection is not listed exactly once in time
    expected: "listed once, {window} after the registration"
    window: (0s, 0.65s]
    tier: core
    variants: [grpc-lost-connection, grpc-restart, grpc-reset]
    sources:
      - spec runtime-push-reconnect §3
      - nacos 2.5.1 naming/core/v2/client/manager/impl/ConnectionBasedClientManager.java:60
      - measured on 2.5.1 and 3.0.3

  - id: naming.redo.batch-restored
    description: A client must be able to register its batch again after it has lost its connection.
    violation: A batch that registers again after a reconnection is not listed exactly once in time
    lines:
      "2.0": {notApplicable: this line has no batches}
      2.1.1: {expected: "both instances listed once, {window} after the registration", window: "(0s, 0.65s]"}
    sources:
      - spec runtime-push-reconnect §5
      - nacos 2.5.1 naming/core/v2/service/impl/EphemeralClientOperationServiceImpl.java:77
      - measured on 2.5.1 and 3.0.3

  - id: naming.redo.subscription-restored
    description: A client must be able to subscribe again after it has lost its connection, after a restart of the server, and after a reset.
    violation: A client that subscribes again after a reconnection gets no push in time
    expected: "pushes {window} after a change"
    window: (0s, 0.65s]
    tier: core
    variants: [grpc-lost-connection, grpc-restart, grpc-reset]
    sources:
      - spec runtime-push-reconnect §3
      - nacos 2.5.1 naming/core/v2/index/ClientServiceIndexesManager.java:99
      - measured on 2.5.1 and 3.0.3

  - section: Client libraries
    id: naming.redo.application-restores
    description: An application with nacos-sdk-go should have its instance and its subscription back after it has lost its connection, after a restart of the server, and after a reset.
    violation: After a lost connection, nacos-sdk-go does not regain its instance or subscription in time
    lines:
      "2.0": {expected: "back {window} after the server can be reached; the reset is not tested, because the server cannot show the connection of an application", window: "(0s, 10s]", exceptChecks: [grpc-reset]}
      2.2.0: {expected: "back {window} after the server can be reached, or after the reset", window: "(0s, 10s]"}
    tier: core
    variants: [grpc-lost-connection, grpc-restart, grpc-reset]
    sources:
      - spec runtime-push-reconnect §5
      - spec client-local-cache-redo §6
      - nacos-sdk-go v2.3.5 clients/naming_client/naming_grpc/connection_event_listener.go:45
      - measured on 2.0.3, 2.5.1 and 3.1.0

  - id: naming.redo.persistent-not-restored
    description: A client should not restore persistent instances, because the server keeps them.
    lines:
      "1.4": {notApplicable: this line has no gRPC API}
      "2.0": {expected: no registration}
    notTested: nacos-sdk-go registers persistent instances over HTTP, so it never restores them.
    sources:
      - spec client-local-cache-redo §7
      - measured on 2.5.1

  - id: naming.redo.periodic-comparison
    description: A client may compare its lists with those of the server from time to time.
    expected: every 60 s in the Java client 2.0.4, on request in later ones
    notTested: It is a rule for client libraries, which the server cannot influence.
    imprecise:
      statement: The comparison is optional and switched off.
      servers: They get these queries from every Java client 2.0.4. The statement holds for 2.5.1 and later.
    sources:
      - source of the Java clients 2.0.4, 2.5.1 and 3.0.3

  - id: naming.redo.client-policies
    description: A client may choose when it checks its connection, repeats requests, reconnects and restores its data, and whether it caches empty lists.
    lines:
      "1.4": {notApplicable: this line has no gRPC API}
      "2.0": {expected: the Java client restores its data up to 3 s after it has reconnected and accepts empty lists; nacos-sdk-go restores it at once and ignores them}
    notTested: It is a rule for client libraries, which the server cannot influence.
    sources:
      - source of the Java client 2.5.1 and of nacos-sdk-go v2.3.5
