name: protection-threshold
versions: [2, 3]
keep: [port, instanceId]
# A service with explicit metadata and a threshold: below it every instance is shown healthy, over gRPC and HTTP alike.
steps:
  - {conn: a}
  - {http: POST /nacos/v2/ns/service, form: {serviceName: 's${uid}', protectThreshold: '0.6', ephemeral: 'true'}, versions: [2]}
  - {http: POST /nacos/v3/admin/ns/service, query: {serviceName: 's${uid}', protectThreshold: '0.6', ephemeral: 'true'}, versions: [3]}
  - {wait: 1}
  - {grpc: SubscribeServiceRequest, conn: a, body: {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, subscribe: true, clusters: ''}}
  - {grpc: BatchInstanceRequest, conn: a, body: &r {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, type: batchRegisterInstance, instances: [{ip: 127.0.0.1, port: 1}, {ip: 127.0.0.2, port: 2, healthy: false}, {ip: 127.0.0.3, port: 3, healthy: false}]}}
  - pushes: {conn: a, for: 1.5}
  - {grpc: ServiceQueryRequest, conn: a, body: &q {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP}}
  - {grpc: ServiceQueryRequest, conn: a, body: {<<: *q, healthyOnly: true}}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's${uid}'}, versions: [2]}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's${uid}', healthyOnly: 'true'}, versions: [2]}
  - {http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's${uid}'}, versions: [3]}
  - {grpc: BatchInstanceRequest, conn: a, body: {<<: *r, instances: [{ip: 127.0.0.1, port: 1}, {ip: 127.0.0.2, port: 2}, {ip: 127.0.0.3, port: 3, healthy: false}]}}
  - pushes: {conn: a, for: 1.5}
