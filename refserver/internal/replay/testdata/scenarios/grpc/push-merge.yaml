name: push-merge
versions: [2, 3]
keep: [port, instanceId]
# Many changes within the delay make one push; a steady stream still yields pushes.
steps:
  - {conn: p}
  - {conn: s}
  - {grpc: SubscribeServiceRequest, conn: s, body: {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, subscribe: true, clusters: ''}}
  - pushes: {conn: s, for: 1.5}
  - {grpc: InstanceRequest, conn: p, body: &r {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, type: registerInstance, instance: {ip: 127.0.0.1, port: 1, clusterName: DEFAULT}}}
  - {grpc: InstanceRequest, conn: p, body: {<<: *r, instance: {ip: 127.0.0.1, port: 2, clusterName: DEFAULT}}}
  - {grpc: InstanceRequest, conn: p, body: {<<: *r, type: deregisterInstance}}
  - {grpc: InstanceRequest, conn: p, body: {<<: *r, instance: {ip: 127.0.0.1, port: 3, clusterName: DEFAULT}}}
  - pushes: {conn: s, for: 1.5, tol: 0.6}
  - {grpc: InstanceRequest, conn: p, body: {<<: *r, type: deregisterInstance}}
  - {grpc: InstanceRequest, conn: p, body: {<<: *r, instance: {ip: 127.0.0.1, port: 3, clusterName: DEFAULT}}}
  - pushes: {conn: s, for: 1.5, tol: 0.6}
