area: ops
about: >-
  How the server was started, its metrics, and the balance and limits of its connections. Liveness, readiness, the version and the
  switches of naming are in the area [operator](operator.md).

requirements:

  - section: State and metrics
    id: ops.start-mode
    description: The state of the server should say whether it runs alone or in a cluster.
    violation: The state of the server does not say whether it runs standalone or in a cluster
    expected: standalone or cluster, in startup_mode or standalone_mode
    variants: [v1, v3]
    sources: [&all "measured on 1.4.8, 2.5.1 and 3.0.3"]

  - id: ops.function-mode
    description: The server should serve each module that the function mode in its state does not exclude.
    violation: The server does not serve a module that its function mode includes
    expected: naming and configurations without a mode, otherwise the one that it names
    variants: [v1, v3]
    sources: [*all]

  - id: ops.metric-names
    description: A server that exposes metrics for Prometheus should have those that the official dashboard shows.
    violation: The metrics for Prometheus lack some that the official dashboard shows
    assumes: [nacos.functionMode]
    expected: nacos_monitor with configCount, getConfig, publish, longPolling, serviceCount, ipCount, totalPush and failedPush
    variants: [prometheus]
    sources: ["https://nacos.io/docs/v2/guide/admin/monitor-guide/", *all]

  - section: Connections
    id: ops.connections-counted
    description: The server should tell operators how many clients are connected to the cluster.
    violation: The server reports no connected clients while a client is connected
    expected: a positive total while a client is connected
    variants: [grpc]
    sources: [&grpc "measured on 2.5.1 and 3.0.3"]

  - id: ops.rebalanced
    description: The server should ask clients to reconnect when an operator reduces the number of its connections.
    violation: No client is asked in time to reconnect when an operator reduces the connections
    expected: a ConnectResetRequest {window} after the request
    window: "(0s, 10s]"
    variants: [grpc]
    defects:
      - id: rebalancing-ignored
        versions: ["2.2"]
        effect: A request to reduce the number of connections is acknowledged, and no client is moved.
        checks: [grpc]
        sources: ["measured on 2.2.3; in the source of 2.2.0 to 2.2.4 nothing reads the number"]
    sources: [spec remote-connection §8b, *grpc]

  - section: Limits for connections
    id: ops.connection-limit
    description: The server should reject a client beyond the limit that an operator has set for all clients, or for its application.
    violation: A client beyond the connection limit that an operator has set is served
    lines:
      "2.0": {expected: "no request is served, with the rule in the configuration nacos.internal.connection.limit.rule of the group nacos"}
      "2.2": &no-limits {notApplicable: "this line has no limits: its control plugin admits every client"}
      "2.5": &from-file
        notTested: >-
          The limit is countLimit in the file data/connection/limitRule, and holds only with nacos.plugin.control.manager.type=nacos.
          No request sets or shows it.
    variants: [grpc-total, grpc-application]
    sources: &limits [nacos 2.0.4 core/remote/ConnectionManager.java:168, "measured on 2.0.3, 2.1.2, 2.2.3, 2.5.1 and 3.0.3"]

  - id: ops.connection-limit-lowered
    description: The server should ask clients to reconnect when an operator sets a limit below their number.
    violation: No client is asked in time to reconnect when the connection limit drops below their number
    lines:
      "2.0": {expected: "a ConnectResetRequest {window} after the rule was published", window: "(0s, 10s]"}
      "2.2": *no-limits
      "2.5": {notApplicable: a limit concerns only new connections}
    variants: [grpc]
    sources: *limits

  - id: ops.connection-limit-raised
    description: The server should admit clients again when an operator raises the limit.
    violation: A new client is still rejected after an operator raises the connection limit
    lines: {"2.0": {expected: a new client is served}, "2.2": *no-limits, "2.5": *from-file}
    variants: [grpc]
    sources: *limits
