name: push-nacked
versions: [2, 3]
keep: [port, instanceId]
# A push answered with a failure is sent again, twice (at once about 1 s later, and once more for the 5 s timer).
steps:
  - {conn: s, ack: fail}
  - {grpc: SubscribeServiceRequest, conn: s, body: {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, subscribe: true, clusters: ''}}
  - {wait: 1.0}
  - {ackmode: {conn: s, mode: true}}
  - pushes: {conn: s, for: 9, tol: 1.2}
