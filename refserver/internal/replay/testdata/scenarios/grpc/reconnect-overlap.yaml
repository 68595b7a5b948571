name: reconnect-overlap
versions: [2, 3]
keep: [port, instanceId]
# A client that comes back on a new connection before the old one is noticed dead: both publications are listed until the old connection goes.
exclusive: true
steps:
  - {conn: old, proxy: true}
  - {grpc: InstanceRequest, conn: old, body: &r {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, type: registerInstance, instance: {ip: 127.0.0.1, port: 1, clusterName: DEFAULT, metadata: {c: old}}}}
  - {freeze: old}
  - {conn: new}
  - {grpc: InstanceRequest, conn: new, body: {<<: *r, instance: {ip: 127.0.0.1, port: 1, clusterName: DEFAULT, metadata: {c: new}}}}
  - {grpc: SubscribeServiceRequest, conn: new, body: {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, subscribe: true, clusters: ''}}
  - {wait: 15}
  - {grpc: HealthCheckRequest, conn: new}
  - pushes: {conn: new, for: 16, tol: 4.5}
