name: labels-module
versions: [2, 3]
keep: [port, instanceId]
# The label module decides whether naming writes work; reads work with any.
steps:
  - {conn: none, setup: {labels: {source: sdk}}}
  - {conn: config, setup: {labels: {source: sdk, module: config}}}
  - {conn: upper, setup: {labels: {source: sdk, module: NAMING}}}
  - {conn: ai, setup: {labels: {source: sdk, module: ai}}}
  - {conn: nosource, setup: {labels: {module: naming}}}
  - {grpc: InstanceRequest, conn: none, body: &r {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, type: registerInstance, instance: {ip: 127.0.0.1, port: 1}}}
  - {grpc: InstanceRequest, conn: none, body: {<<: *r, type: deregisterInstance}}
  - {grpc: InstanceRequest, conn: config, body: *r}
  - {grpc: InstanceRequest, conn: upper, body: *r}
  - {grpc: BatchInstanceRequest, conn: none, body: {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, type: batchRegisterInstance, instances: [{ip: 127.0.0.1, port: 1}]}}
  - {grpc: SubscribeServiceRequest, conn: none, body: &s {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, subscribe: true, clusters: ''}}
  - {grpc: SubscribeServiceRequest, conn: none, body: {<<: *s, subscribe: false}}
  - {grpc: ServiceQueryRequest, conn: none, body: {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP}}
  - {grpc: ServiceListRequest, conn: none, body: {namespace: 'n${uid}', groupName: DEFAULT_GROUP, serviceName: '', pageNo: 1, pageSize: 5}}
  - {grpc: InstanceRequest, conn: ai, body: {<<: *r, serviceName: 'ai${uid}'}}
  - {grpc: InstanceRequest, conn: nosource, body: {<<: *r, serviceName: 'ns${uid}'}}
  - {wait: 1}
  - {grpc: ServiceQueryRequest, conn: none, body: {namespace: public, serviceName: 'ai${uid}', groupName: DEFAULT_GROUP}}
  - {grpc: ServiceQueryRequest, conn: none, body: {namespace: public, serviceName: 'ns${uid}', groupName: DEFAULT_GROUP}}
  - {grpc: InstanceRequest, conn: none, body: {<<: *r, serviceName: 'ns${uid}', type: deregisterInstance}}
