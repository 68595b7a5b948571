name: subscribe-clusters
versions: [2, 3]
keep: [port, instanceId]
# A later subscribe of the same connection overwrites the cluster filter, without a push of its own.
steps:
  - {conn: p}
  - {conn: s}
  - {grpc: BatchInstanceRequest, conn: p, body: &r {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, type: batchRegisterInstance, instances: [{ip: 127.0.0.1, port: 1, clusterName: c1}, {ip: 127.0.0.2, port: 2, clusterName: c2}]}}
  - {wait: 1}
  - {grpc: SubscribeServiceRequest, conn: s, body: &s {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, subscribe: true, clusters: c1}}
  - pushes: {conn: s, for: 1.5}
  - {grpc: SubscribeServiceRequest, conn: s, body: {<<: *s, clusters: c2}}
  - pushes: {conn: s, for: 1.5}
  - {grpc: BatchInstanceRequest, conn: p, body: {<<: *r, instances: [{ip: 127.0.0.1, port: 1, clusterName: c1}]}}
  - pushes: {conn: s, for: 1.5}
  - {grpc: SubscribeServiceRequest, conn: s, body: {<<: *s, clusters: c1, subscribe: false}}
  - {grpc: BatchInstanceRequest, conn: p, body: *r}
  - pushes: {conn: s, for: 1.5}
