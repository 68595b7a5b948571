name: push-isolated
versions: [2, 3]
keep: [port, instanceId]
# A subscriber that does not answer is retried alone; the others get one push per change.
steps:
  - {conn: bad, ack: false}
  - {conn: good}
  - {conn: p}
  - {grpc: SubscribeServiceRequest, conn: bad, body: &s {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, subscribe: true, clusters: ''}}
  - {grpc: SubscribeServiceRequest, conn: good, body: *s}
  - {wait: 1.5}
  - {grpc: InstanceRequest, conn: p, body: {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, type: registerInstance, instance: {ip: 127.0.0.1, port: 1, clusterName: DEFAULT}}}
  - {wait: 10}
  - pushes: {conn: good, for: 0.1, tol: 0.7}
  - pushes: {conn: bad, for: 0.1, tol: 1.2}
