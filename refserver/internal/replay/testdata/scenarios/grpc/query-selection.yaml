name: query-selection
versions: [2, 3]
keep: [port, instanceId]
# Cluster filter, healthyOnly, disabled instances, unknown service.
steps:
  - {conn: a}
  - {grpc: BatchInstanceRequest, conn: a, body: {namespace: public, serviceName: 's${uid}', groupName: g1, type: batchRegisterInstance, instances: [{ip: 127.0.0.1, port: 1, clusterName: c1}, {ip: 127.0.0.2, port: 2, clusterName: c2, healthy: false}, {ip: 127.0.0.3, port: 3, clusterName: c2, weight: 0}, {ip: 127.0.0.4, port: 4, clusterName: c1, enabled: false}, {ip: 127.0.0.5, port: 5, clusterName: c3, weight: 0.5, metadata: {a: b}}]}}
  - {wait: 1}
  - {grpc: ServiceQueryRequest, conn: a, body: &q {namespace: public, serviceName: 's${uid}', groupName: g1, cluster: '', healthyOnly: false}}
  - {grpc: ServiceQueryRequest, conn: a, body: {<<: *q, healthyOnly: true}}
  - {grpc: ServiceQueryRequest, conn: a, body: {<<: *q, cluster: c2}}
  - {grpc: ServiceQueryRequest, conn: a, body: {<<: *q, cluster: 'c1,c3'}}
  - {grpc: ServiceQueryRequest, conn: a, body: {<<: *q, cluster: ' c1 , c3 '}}
  - {grpc: ServiceQueryRequest, conn: a, body: {<<: *q, cluster: nope}}
  - {grpc: ServiceQueryRequest, conn: a, body: {<<: *q, groupName: DEFAULT_GROUP}}
  - {grpc: ServiceQueryRequest, conn: a, body: {<<: *q, serviceName: 'S${uid}'}}
  - {grpc: SubscribeServiceRequest, conn: a, body: {namespace: public, serviceName: 's${uid}', groupName: g1, subscribe: true, clusters: 'c1,c2'}}
  - pushes: {conn: a, for: 1.5}
