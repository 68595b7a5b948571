name: subscribe-own
versions: [2, 3]
keep: [port, instanceId]
# A connection that publishes and subscribes gets its own changes; first subscribe of a known service; unknown service never created.
steps:
  - {conn: a}
  - {grpc: InstanceRequest, conn: a, body: {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, type: registerInstance, instance: {ip: 127.0.0.1, port: 1, clusterName: DEFAULT}}}
  - {wait: 1}
  - {grpc: SubscribeServiceRequest, conn: a, body: &s {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, subscribe: true, clusters: ''}}
  - pushes: {conn: a, for: 1.5}
  - {grpc: SubscribeServiceRequest, conn: a, body: {<<: *s, subscribe: false}}
  - {grpc: SubscribeServiceRequest, conn: a, body: {<<: *s, subscribe: false}}
  - {grpc: SubscribeServiceRequest, conn: a, body: {<<: *s, serviceName: 'other${uid}', subscribe: false}}
  - pushes: {conn: a, for: 1.5}
