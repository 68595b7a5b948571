name: stream-half-close
versions: [2, 3]
keep: [port, instanceId]
# Ending the client half of the stream: the server ends its own half; instance and unary calls live on, and even a push (which can no longer be sent) does not remove the connection.
steps:
  - {conn: a}
  - {conn: o}
  - {grpc: InstanceRequest, conn: a, body: &r {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, type: registerInstance, instance: {ip: 127.0.0.1, port: 1, clusterName: DEFAULT}}}
  - {grpc: SubscribeServiceRequest, conn: a, body: {namespace: public, serviceName: 'w${uid}', groupName: DEFAULT_GROUP, subscribe: true, clusters: ''}}
  - {wait: 1.5}
  - {end: a}
  - pushes: {conn: a, for: 1}
  - {grpc: HealthCheckRequest, conn: a}
  - {grpc: ServiceQueryRequest, conn: o, body: &q {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP}}
  - {wait: 4}
  - {grpc: HealthCheckRequest, conn: a}
  - {grpc: ServiceQueryRequest, conn: o, body: *q}
  - {grpc: InstanceRequest, conn: o, body: {<<: *r, serviceName: 'w${uid}', instance: {ip: 127.0.0.7, port: 7}}}
  - {wait: 2}
  - {grpc: ServiceQueryRequest, conn: o, body: *q}
  - {grpc: HealthCheckRequest, conn: a}
