name: http-and-grpc
versions: [2, 3]
keep: [port, instanceId]
# The same service written over HTTP (v1/v2 client: address based client) and over gRPC: two publishers, both listed; each removes only its own.
steps:
  - {conn: a}
  - {grpc: InstanceRequest, conn: a, body: &r {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, type: registerInstance, instance: {ip: 127.0.0.1, port: 1, clusterName: DEFAULT, metadata: {by: grpc}}}}
  - {wait: 1}
  - {http: POST /nacos/v1/ns/instance, form: {serviceName: 's${uid}', ip: 127.0.0.2, port: 2}, versions: [2]}
  - {http: POST /nacos/v1/ns/instance, form: {serviceName: 's${uid}', ip: 127.0.0.1, port: 1, metadata: '{"by":"http"}'}, versions: [2]}
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's${uid}', ip: 127.0.0.2, port: 2}, versions: [3]}
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's${uid}', ip: 127.0.0.1, port: 1, metadata: '{"by":"http"}'}, versions: [3]}
  - {wait: 1}
  - {grpc: ServiceQueryRequest, conn: a, body: &q {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP}}
  - {http: DELETE /nacos/v1/ns/instance, query: {serviceName: 's${uid}', ip: 127.0.0.1, port: 1}, versions: [2]}
  - {http: DELETE /nacos/v3/client/ns/instance, query: {serviceName: 's${uid}', ip: 127.0.0.1, port: 1}, versions: [3]}
  - {wait: 1}
  - {grpc: ServiceQueryRequest, conn: a, body: *q}
  - {http: DELETE /nacos/v1/ns/instance, query: {serviceName: 's${uid}', ip: 127.0.0.1, port: 1}, versions: [2]}
  - {http: DELETE /nacos/v3/client/ns/instance, query: {serviceName: 's${uid}', ip: 127.0.0.1, port: 1}, versions: [3]}
  - {wait: 1}
  - {grpc: ServiceQueryRequest, conn: a, body: *q}
  - {grpc: InstanceRequest, conn: a, body: {<<: *r, type: deregisterInstance, instance: {ip: 127.0.0.2, port: 2}}}
  - {wait: 1}
  - {grpc: ServiceQueryRequest, conn: a, body: *q}
