name: register-query-deregister
versions: [2, 3]
keep: [port, instanceId]
steps:
  - {conn: a}
  - {grpc: InstanceRequest, conn: a, body: &r {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, type: registerInstance, instance: {ip: 127.0.0.1, port: 8080, weight: 1.0, healthy: true, enabled: true, ephemeral: true, clusterName: DEFAULT, metadata: {zone: a}}}}
  - {wait: 1}
  - {grpc: ServiceQueryRequest, conn: a, body: &q {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, cluster: '', healthyOnly: false, udpPort: 0}}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's${uid}'}, versions: [2]}
  - {http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's${uid}'}, versions: [3]}
  - {grpc: InstanceRequest, conn: a, body: {<<: *r, type: deregisterInstance}}
  - {wait: 1}
  - {grpc: ServiceQueryRequest, conn: a, body: *q}
  - {grpc: InstanceRequest, conn: a, body: {<<: *r, type: deregisterInstance}}
  - {grpc: InstanceRequest, conn: a, body: {<<: *r, serviceName: 'never${uid}', type: deregisterInstance}}
