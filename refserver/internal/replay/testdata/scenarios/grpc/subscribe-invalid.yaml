name: subscribe-invalid
about: subscriptions and queries without the name of a service or a group
versions: [3]
steps:
  - {conn: a}
  - {id: blank-service, grpc: SubscribeServiceRequest, conn: a, body: {namespace: public, serviceName: ' ', groupName: g, subscribe: true}}
  - {id: no-service, grpc: SubscribeServiceRequest, conn: a, body: {namespace: public, groupName: g, subscribe: true}}
  - {id: empty-group, grpc: SubscribeServiceRequest, conn: a, body: {namespace: public, serviceName: 's${uid}', groupName: '', subscribe: true}}
  - {id: unsubscribe, grpc: SubscribeServiceRequest, conn: a, body: {namespace: public, serviceName: '', groupName: g, subscribe: false}}
  - {id: query, grpc: ServiceQueryRequest, conn: a, body: {namespace: public, serviceName: 's${uid}', groupName: ''}}
