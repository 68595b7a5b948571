name: push-unacked
versions: [2, 3]
keep: [port, instanceId]
# A push that is not acknowledged is sent again about 6 s later with a new request id, as long as the connection lives.
steps:
  - {conn: s, ack: false}
  - {grpc: SubscribeServiceRequest, conn: s, body: {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, subscribe: true, clusters: ''}}
  - pushes: {conn: s, for: 15, tol: 1.2}
  - {grpc: HealthCheckRequest, conn: s}
  - {ackmode: {conn: s, mode: true}}
  - pushes: {conn: s, for: 9, tol: 1.5}
