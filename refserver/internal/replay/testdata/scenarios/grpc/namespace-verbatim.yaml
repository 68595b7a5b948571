name: namespace-verbatim
versions: [2, 3]
keep: [port, instanceId]
# gRPC takes the namespace as it is: empty, public and unknown ids are three different places.
steps:
  - {conn: a}
  - {grpc: InstanceRequest, conn: a, body: &r {namespace: '', serviceName: 's${uid}', groupName: DEFAULT_GROUP, type: registerInstance, instance: {ip: 127.0.0.1, port: 1, clusterName: DEFAULT}}}
  - {grpc: InstanceRequest, conn: a, body: {<<: *r, namespace: public, instance: {ip: 127.0.0.2, port: 2, clusterName: DEFAULT}}}
  - {grpc: InstanceRequest, conn: a, body: {<<: *r, namespace: 'unknown-${uid}', instance: {ip: 127.0.0.3, port: 3, clusterName: DEFAULT}}}
  - {wait: 1}
  - {grpc: ServiceQueryRequest, conn: a, body: {namespace: '', serviceName: 's${uid}', groupName: DEFAULT_GROUP}}
  - {grpc: ServiceQueryRequest, conn: a, body: {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP}}
  - {grpc: ServiceQueryRequest, conn: a, body: {namespace: 'unknown-${uid}', serviceName: 's${uid}', groupName: DEFAULT_GROUP}}
  - {grpc: ServiceQueryRequest, conn: a, body: {serviceName: 's${uid}', groupName: DEFAULT_GROUP}}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's${uid}'}, versions: [2]}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's${uid}', namespaceId: 'unknown-${uid}'}, versions: [2]}
  - {http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's${uid}'}, versions: [3]}
  - {http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's${uid}', namespaceId: 'unknown-${uid}'}, versions: [3]}
  - {grpc: InstanceRequest, conn: a, body: {serviceName: 'null${uid}', groupName: DEFAULT_GROUP, type: registerInstance, instance: {ip: 127.0.0.4, port: 4, clusterName: DEFAULT}}}
  - {wait: 1}
  - {grpc: ServiceQueryRequest, conn: a, body: {serviceName: 'null${uid}', groupName: DEFAULT_GROUP}}
  - {grpc: ServiceQueryRequest, conn: a, body: {namespace: '', serviceName: 'null${uid}', groupName: DEFAULT_GROUP}}
  - {grpc: ServiceListRequest, conn: a, body: {namespace: 'unknown-${uid}', groupName: DEFAULT_GROUP, serviceName: '', pageNo: 1, pageSize: 5}}
