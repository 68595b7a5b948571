name: batch-register
versions: [2, 3]
keep: [port, instanceId]
steps:
  - {conn: a}
  - {grpc: BatchInstanceRequest, conn: a, body: &r {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, type: batchRegisterInstance, instances: [{ip: 127.0.0.1, port: 1}, {ip: 127.0.0.2, port: 2, clusterName: c2}]}}
  - {wait: 1}
  - {grpc: ServiceQueryRequest, conn: a, body: &q {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, cluster: DEFAULT}}
  - {grpc: ServiceQueryRequest, conn: a, body: {<<: *q, cluster: c2}}
  - {grpc: BatchInstanceRequest, conn: a, body: {<<: *r, instances: [{ip: 127.0.0.3, port: 3}]}}
  - {wait: 1}
  - {grpc: ServiceQueryRequest, conn: a, body: {<<: *q, cluster: ''}}
  - {grpc: InstanceRequest, conn: a, body: {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, type: registerInstance, instance: {ip: 127.0.0.4, port: 4}}}
  - {wait: 1}
  - {grpc: ServiceQueryRequest, conn: a, body: {<<: *q, cluster: ''}}
  - {grpc: BatchInstanceRequest, conn: a, body: {<<: *r, instances: []}}
  - {wait: 1}
  - {grpc: ServiceQueryRequest, conn: a, body: {<<: *q, cluster: ''}}
  - {grpc: BatchInstanceRequest, conn: a, body: *r}
  - {wait: 1}
  - {grpc: InstanceRequest, conn: a, body: {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, type: deregisterInstance, instance: {ip: 127.0.0.1, port: 1}}}
  - {wait: 1}
  - {grpc: ServiceQueryRequest, conn: a, body: {<<: *q, cluster: ''}}
