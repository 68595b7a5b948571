name: body-errors
versions: [2, 3]
keep: [port, instanceId]
# Bodies that do not parse, on a registered connection.
steps:
  - {conn: a}
  - {grpc: HealthCheckRequest, conn: a, rawBody: ''}
  - {grpc: HealthCheckRequest, conn: a, rawBody: '{'}
  - {grpc: HealthCheckRequest, conn: a, rawBody: 'null'}
  - {grpc: HealthCheckRequest, conn: a, rawBody: '[]'}
  - {grpc: HealthCheckRequest, conn: a, rawBody: '"x"'}
  - {grpc: HealthCheckRequest, conn: a, rawBody: '7'}
  - {grpc: HealthCheckRequest, conn: a, rawBody: '{}xyz'}
  - {grpc: HealthCheckRequest, conn: a, rawBody: '{} {}'}
  - {grpc: HealthCheckRequest, conn: a, rawBody: "{'a':1}"}
  - {grpc: HealthCheckRequest, conn: a, rawBody: '{"headers":null}'}
  - {grpc: HealthCheckRequest, conn: a, headers: {x: y}, rawBody: '{"headers":null}'}
  - {grpc: HealthCheckRequest, conn: a, rawBody: '{"headers":[]}'}
  - {grpc: HealthCheckRequest, conn: a, rawBody: '{"headers":{"a":"b"},"requestId":5,"module":7,"nope":[1,{"x":null}]}'}
  - {grpc: InstanceRequest, conn: a, rawBody: ''}
  - {grpc: InstanceRequest, conn: a, rawBody: '{'}
  - {grpc: InstanceRequest, conn: a, rawBody: 'null'}
  - {grpc: InstanceRequest, conn: a, rawBody: '{"namespace":"public","serviceName":"s${uid}","groupName":"DEFAULT_GROUP","type":"registerInstance","instance":""}'}
  - {grpc: InstanceRequest, conn: a, rawBody: '{"namespace":"public","serviceName":"s${uid}","groupName":"DEFAULT_GROUP","type":"registerInstance","instance":[]}'}
  - {grpc: InstanceRequest, conn: a, rawBody: '{"namespace":"public","serviceName":"s${uid}","groupName":"DEFAULT_GROUP","type":"registerInstance","instance":{"ip":"10.0.0.1","port":"abc"}}'}
  - {grpc: InstanceRequest, conn: a, rawBody: '{"namespace":"public","serviceName":"s${uid}","groupName":"DEFAULT_GROUP","type":"registerInstance","instance":{"ip":"10.0.0.1","port":1,"weight":NaN}}'}
  - {grpc: ServiceQueryRequest, conn: a, rawBody: ''}
  - {grpc: SubscribeServiceRequest, conn: a, rawBody: 'xx'}
  - {wait: 1}
  - {grpc: ServiceQueryRequest, conn: a, body: {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP}}
