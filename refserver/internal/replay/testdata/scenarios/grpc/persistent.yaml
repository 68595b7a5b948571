name: persistent
versions: [2, 3]
keep: []   # the instances point at the server itself, so that its health check succeeds
# Persistent instances over gRPC outlive the connection, can be removed by anybody, and exclude ephemeral ones.
steps:
  - {conn: a}
  - {grpc: PersistentInstanceRequest, conn: a, body: &p {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, type: registerInstance, instance: {ip: 127.0.0.1, port: "${httpPort}", clusterName: DEFAULT, ephemeral: false}}}
  - {wait: 1}
  - {grpc: ServiceQueryRequest, conn: a, body: &q {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, cluster: DEFAULT}}
  - {grpc: InstanceRequest, conn: a, body: {<<: *p, instance: {ip: 127.0.0.1, port: 1}}}
  - {grpc: BatchInstanceRequest, conn: a, body: {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, type: batchRegisterInstance, instances: [{ip: 127.0.0.1, port: 1}]}}
  - {grpc: InstanceRequest, conn: a, body: {<<: *p, type: deregisterInstance, instance: {ip: 127.0.0.1, port: "${httpPort}"}}}
  - {wait: 1}
  - {grpc: ServiceQueryRequest, conn: a, body: *q}
  - {close: a}
  - {conn: b}
  - {wait: 1}
  - {grpc: PersistentInstanceRequest, conn: b, body: {<<: *p, instance: {ip: 127.0.0.2, port: "${httpPort}", clusterName: DEFAULT, ephemeral: true}}}
  - {wait: 1}
  - {grpc: PersistentInstanceRequest, conn: b, body: {<<: *p, type: deregisterInstance}}
  - {wait: 1}
  - {grpc: ServiceQueryRequest, conn: b, body: {<<: *q, cluster: DEFAULT}}
  - {grpc: PersistentInstanceRequest, conn: b, body: {<<: *p, type: deregisterInstance}}
  - {grpc: PersistentInstanceRequest, conn: b, body: {<<: *p, type: deregisterInstance, instance: {ip: 127.0.0.2, port: "${httpPort}", clusterName: DEFAULT}}}
  - {wait: 1}
  - {grpc: ServiceQueryRequest, conn: b, body: {<<: *q, cluster: ''}}
  - {grpc: InstanceRequest, conn: b, body: {<<: *p, instance: {ip: 127.0.0.1, port: 1}}}
