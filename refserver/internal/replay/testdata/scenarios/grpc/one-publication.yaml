name: one-publication
versions: [2, 3]
keep: [port, instanceId]
# One publication per connection and service: register replaces, deregister of anything removes, other connections are untouched.
steps:
  - {conn: a}
  - {conn: b}
  - {grpc: InstanceRequest, conn: a, body: &r {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, type: registerInstance, instance: {ip: 127.0.0.1, port: 1}}}
  - {grpc: InstanceRequest, conn: b, body: {<<: *r, instance: {ip: 127.0.0.9, port: 9}}}
  - {wait: 1}
  - {grpc: ServiceQueryRequest, conn: a, body: &q {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP}}
  - {grpc: InstanceRequest, conn: a, body: {<<: *r, instance: {ip: 127.0.0.2, port: 2}}}
  - {wait: 1}
  - {grpc: ServiceQueryRequest, conn: a, body: *q}
  - {grpc: InstanceRequest, conn: a, body: {<<: *r, type: deregisterInstance, instance: {ip: 127.0.0.9, port: 9}}}
  - {wait: 1}
  - {grpc: ServiceQueryRequest, conn: a, body: *q}
  - {grpc: InstanceRequest, conn: a, body: {<<: *r, instance: {ip: 127.0.0.9, port: 9, metadata: {from: a}}}}
  - {wait: 1}
  - {grpc: ServiceQueryRequest, conn: a, body: *q}
  - {close: b}
  - {wait: 1}
  - {grpc: ServiceQueryRequest, conn: a, body: *q}
