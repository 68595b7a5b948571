name: close-tcp
versions: [2, 3]
keep: [port, instanceId]
# Closing the TCP connection removes its instances; a subscriber learns it by a push about half a second later.
steps:
  - {conn: a}
  - {conn: o}
  - {grpc: SubscribeServiceRequest, conn: o, body: {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, subscribe: true, clusters: ''}}
  - {grpc: InstanceRequest, conn: a, body: {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, type: registerInstance, instance: {ip: 127.0.0.1, port: 1, clusterName: DEFAULT}}}
  - pushes: {conn: o, for: 2}
  - {close: a}
  - pushes: {conn: o, for: 2, tol: 0.6}
  - {grpc: ServiceQueryRequest, conn: o, body: {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP}}
