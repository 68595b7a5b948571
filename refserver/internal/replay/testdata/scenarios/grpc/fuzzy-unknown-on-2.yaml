name: fuzzy-unknown-on-2
versions: [2]
keep: [port, instanceId]
# Requests of 3.x on a 2.5.1 server.
steps:
  - {conn: a, setup: {abilityTable: {fuzzyWatch: true, lock: true}}}
  - {grpc: NamingFuzzyWatchRequest, conn: a, body: {}}
  - {grpc: ConfigFuzzyWatchRequest, conn: a, body: {}}
  - {grpc: LockOperationRequest, conn: a, body: {}}
  - {grpc: QueryMcpServerRequest, conn: a, body: {}}
  - {grpc: McpServerEndpointRequest, conn: a, body: {}}
