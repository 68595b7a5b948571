name: list-pages
versions: [2, 3]
keep: [port, instanceId]
steps:
  - {conn: a}
  - {grpc: ServiceListRequest, conn: a, body: &l {namespace: 'n${uid}', groupName: DEFAULT_GROUP, serviceName: '', pageNo: 1, pageSize: 10, selector: null}}
  - {grpc: InstanceRequest, conn: a, body: &r {namespace: 'n${uid}', serviceName: s1, groupName: DEFAULT_GROUP, type: registerInstance, instance: {ip: 127.0.0.1, port: 1}}}
  - {wait: 0.6}
  - {grpc: ServiceListRequest, conn: a, body: *l}
  - {grpc: InstanceRequest, conn: a, body: {<<: *r, serviceName: s2, groupName: other}}
  - {wait: 0.6}
  - {grpc: ServiceListRequest, conn: a, body: *l}
  - {grpc: ServiceListRequest, conn: a, body: {<<: *l, groupName: other}}
  - {grpc: ServiceListRequest, conn: a, body: {<<: *l, groupName: nope}}
  - {grpc: ServiceListRequest, conn: a, body: {<<: *l, pageNo: 2}}
  - {grpc: ServiceListRequest, conn: a, body: {<<: *l, pageNo: 0}}
  - {grpc: ServiceListRequest, conn: a, body: {<<: *l, pageSize: 0}}
  - {grpc: InstanceRequest, conn: a, body: {<<: *r, type: deregisterInstance}}
  - {wait: 1}
  - {grpc: ServiceListRequest, conn: a, body: *l}
  - {grpc: SubscribeServiceRequest, conn: a, body: {namespace: 'n${uid}', serviceName: onlysub, groupName: DEFAULT_GROUP, subscribe: true, clusters: ''}}
  - {grpc: ServiceQueryRequest, conn: a, body: {namespace: 'n${uid}', serviceName: onlyquery, groupName: DEFAULT_GROUP}}
  - {wait: 1}
  - {grpc: ServiceListRequest, conn: a, body: *l}
