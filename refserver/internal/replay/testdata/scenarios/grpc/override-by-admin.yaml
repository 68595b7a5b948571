name: override-by-admin
versions: [2, 3]
keep: [port, instanceId]
# Weight, enabled and metadata set by an administrator override what the gRPC client published, as pushed and as queried; they survive a re-register.
steps:
  - {conn: a}
  - {grpc: InstanceRequest, conn: a, body: &r {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, type: registerInstance, instance: {ip: 127.0.0.1, port: 1, clusterName: DEFAULT, weight: 3, metadata: {k: own, j: '1'}}}}
  - {wait: 1}
  - {grpc: SubscribeServiceRequest, conn: a, body: {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, subscribe: true, clusters: ''}}
  - pushes: {conn: a, for: 1.5}
  - {http: PUT /nacos/v1/ns/instance, query: {serviceName: 's${uid}', ip: 127.0.0.1, port: 1, weight: 7, enabled: 'true', ephemeral: 'true', metadata: '{"k":"admin"}'}, versions: [2]}
  - {http: PUT /nacos/v3/admin/ns/instance, query: {serviceName: 's${uid}', ip: 127.0.0.1, port: 1, weight: 7, enabled: 'true', ephemeral: 'true', metadata: '{"k":"admin"}'}, versions: [3]}
  - pushes: {conn: a, for: 2}
  - {grpc: ServiceQueryRequest, conn: a, body: &q {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP}}
  - {grpc: InstanceRequest, conn: a, body: {<<: *r, instance: {ip: 127.0.0.1, port: 1, clusterName: DEFAULT, weight: 5, metadata: {k: own2, n: new}}}}
  - pushes: {conn: a, for: 1.5}
  - {http: PUT /nacos/v1/ns/instance, query: {serviceName: 's${uid}', ip: 127.0.0.1, port: 1, weight: 7, enabled: 'false', ephemeral: 'true'}, versions: [2]}
  - {http: PUT /nacos/v3/admin/ns/instance, query: {serviceName: 's${uid}', ip: 127.0.0.1, port: 1, weight: 7, enabled: 'false', ephemeral: 'true'}, versions: [3]}
  - pushes: {conn: a, for: 2}
  - {grpc: InstanceRequest, conn: a, body: {<<: *r, type: deregisterInstance}}
  - {wait: 1}
  - {grpc: InstanceRequest, conn: a, body: *r}
  - pushes: {conn: a, for: 1.5}
