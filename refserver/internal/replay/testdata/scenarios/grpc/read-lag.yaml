name: read-lag
versions: [2, 3]
keep: [port, instanceId]
# Query and subscribe answers right after a register are served from a snapshot that the delayed push task refreshes.
steps:
  - {conn: a}
  - {grpc: InstanceRequest, conn: a, body: &r {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, type: registerInstance, instance: &i {ip: 127.0.0.1, port: 1}}}
  - {wait: 1}
  - {grpc: ServiceQueryRequest, conn: a, body: &q {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP}}
  - {conn: b, settle: 0.3}
  - {grpc: InstanceRequest, conn: b, body: {<<: *r, instance: {<<: *i, port: 2}}}
  - {grpc: ServiceQueryRequest, conn: a, body: *q}
  - {wait: 0.3}
  - {grpc: ServiceQueryRequest, conn: a, body: *q}
  - {wait: 0.7}
  - {grpc: ServiceQueryRequest, conn: a, body: {<<: *q, cluster: DEFAULT}}
