name: stream-open-is-not-setup
versions: [2, 3]
keep: [port, instanceId]
# Opening the bi-stream alone registers nothing.
steps:
  - {conn: a, setup: none}
  - {wait: 1}
  - {grpc: HealthCheckRequest, conn: a}
  - {grpc: ServiceQueryRequest, conn: a, body: {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP}}
  - pushes: {conn: a, for: 0.5}
