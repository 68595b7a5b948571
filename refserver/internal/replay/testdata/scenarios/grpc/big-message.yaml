name: big-message
versions: [2, 3]
keep: [port, instanceId]
# The inbound limit is 10 MiB per message; a bigger one fails on the gRPC level and the connection lives on.
steps:
  - {conn: a}
  - {grpc: HealthCheckRequest, conn: a, rawBody: '{"requestId":"${rep:x:10485000}"}'}
  - {grpc: HealthCheckRequest, conn: a, rawBody: '{"requestId":"${rep:x:10486000}"}'}
  - {grpc: HealthCheckRequest, conn: a}
  - pushes: {conn: a, for: 0.5}
