name: two-tcp
versions: [2, 3]
keep: [port, instanceId]
# A unary call on another TCP connection is not matched to the set up connection.
steps:
  - {conn: a}
  - {conn: b, stream: false, setup: none}
  - {grpc: HealthCheckRequest, conn: a}
  - {grpc: HealthCheckRequest, conn: b}
  - {grpc: InstanceRequest, conn: b, body: {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, type: registerInstance, instance: {ip: 127.0.0.1, port: 1}}}
  - {grpc: ServerCheckRequest, conn: a}
