area: invariants
about: >-
  These rules hold in every scenario. Each variant reads the recording of the scenario of that name; a scenario without pushes, or without
  a value that could change, has no variant.

requirements:

  - id: client.invariants.pushes-answered
    description: A client must answer each push over gRPC, whatever data it has and whatever the application does.
    violation: The client leaves a push unanswered, and may have lost its data
    expected: >-
      an answer with the id of the push and result code 200. It is missing if it has not come {window} after the push, on a connection
      that no fault has hit and before any close
    window: (0s, 10s]
    variants: [
      auth-identity, auth-login-failures, cache-disk, cache-naming-failover, cache-outage, cache-snapshot, concurrency-flapping,
      config-change-during-listen, config-changes, config-read-errors, config-unusual, connection-address-list,
      connection-address-server, connection-address-server-down, connection-calls-in-outage, connection-context-path,
      connection-dead-first-server, connection-dead-redirect, connection-effects-config, connection-effects-naming,
      connection-failing-server, connection-failover, connection-forgotten, connection-idle, connection-login-refused,
      connection-long-outage, connection-outage, connection-pushes, connection-redirect, connection-repeated-cuts, connection-reset,
      connection-scheme, connection-silence, connection-starting, connection-stream-end, connection-unavailable,
      connection-unknown-fields, connection-unknown-name, connection-unknown-type, discovery-changes, discovery-clusters,
      discovery-empty, discovery-never-filled, discovery-selection, discovery-unusual, lifecycle-arguments, lifecycle-close,
      lifecycle-close-in-outage, lifecycle-exit, lifecycle-exit-without-close, lifecycle-isolation, lifecycle-state-errors,
      lifecycle-state-forbidden, lifecycle-state-missing, lifecycle-state-outage, lifecycle-state-reconnected,
      lifecycle-state-withdrawn, listeners-adding, listeners-calling, listeners-removal, listeners-throwing, redo-cut,
      redo-error-response, redo-fuzzy-watches, redo-stored, redo-typed-error, redo-withdrawn,
    ]
    sources:
      - nacos 2.5.1 common/remote/client/grpc/GrpcClient.java:255

  - id: client.invariants.value-stays
    description: Once a read or a listener has the present list or content, a client must show no other until something changes it.
    violation: The client goes back to other data although nothing has changed
    expected: >-
      the same value until a server sends another one, a failover begins or ends, or a fault begins. In the first 5 s after a change,
      an earlier value may show once more
    variants: [
      auth-identity, auth-login-failures, cache-config-failover, cache-disk, cache-naming-failover, cache-outage, cache-snapshot,
      concurrency-flapping, config-change-during-listen, config-changes, config-lost-notification, config-read-errors, config-unusual,
      connection-address-list, connection-address-server, connection-address-server-down, connection-calls-in-outage,
      connection-context-path, connection-dead-first-server, connection-dead-redirect, connection-effects-config,
      connection-failing-server, connection-failover, connection-first-calls, connection-forgotten, connection-idle,
      connection-login-refused, connection-long-outage, connection-outage, connection-pushes, connection-redirect,
      connection-repeated-cuts, connection-reset, connection-scheme, connection-silence, connection-starting, connection-stream-end,
      connection-unavailable, connection-unknown-fields, connection-unknown-name, connection-unknown-type, discovery-changes,
      discovery-clusters, discovery-empty, discovery-unusual, heartbeat-errors, heartbeat-eviction, heartbeat-idle, heartbeat-long-poll,
      heartbeat-lost-push, heartbeat-other-interval, heartbeat-udp, lifecycle-arguments, lifecycle-close, lifecycle-close-in-outage,
      lifecycle-exit, lifecycle-exit-without-close, lifecycle-isolation, lifecycle-state-errors, lifecycle-state-forbidden,
      lifecycle-state-outage, lifecycle-state-reconnected, lifecycle-state-withdrawn, listeners-adding, listeners-calling,
      listeners-removal, listeners-throwing, redo-cut, redo-error-response, redo-stored, redo-typed-error, redo-withdrawn,
    ]
    sources:
      - nacos 2.5.1 client/naming/cache/ServiceInfoHolder.java:140
      - nacos 2.5.1 client/config/impl/CacheData.java:323
