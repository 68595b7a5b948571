name: subscribe-push
versions: [2, 3]
keep: [port, instanceId]
# Answer, then one push for the first subscription; pushes for register and deregister; none after unsubscribe.
steps:
  - {conn: p}
  - {conn: s, setup: {abilityTable: {}}}
  - pushes: {conn: s, for: 0.2}
  - {grpc: SubscribeServiceRequest, conn: s, body: &s {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, subscribe: true, clusters: ''}}
  - pushes: {conn: s, for: 2, tol: 0.6}
  - {grpc: InstanceRequest, conn: p, body: &r {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, type: registerInstance, instance: {ip: 127.0.0.1, port: 1, clusterName: DEFAULT}}}
  - pushes: {conn: s, for: 2, tol: 0.6}
  - {grpc: SubscribeServiceRequest, conn: s, body: *s}
  - pushes: {conn: s, for: 2}
  - {grpc: InstanceRequest, conn: p, body: {<<: *r, instance: {ip: 127.0.0.1, port: 1, clusterName: DEFAULT, metadata: {v: '2'}}}}
  - pushes: {conn: s, for: 2, tol: 0.6}
  - {grpc: InstanceRequest, conn: p, body: {<<: *r, instance: {ip: 127.0.0.1, port: 1, clusterName: DEFAULT, metadata: {v: '2'}}}}
  - pushes: {conn: s, for: 2, tol: 0.6}
  - {grpc: InstanceRequest, conn: p, body: {<<: *r, type: deregisterInstance}}
  - pushes: {conn: s, for: 2, tol: 0.6}
  - {grpc: SubscribeServiceRequest, conn: s, body: {<<: *s, subscribe: false}}
  - {grpc: InstanceRequest, conn: p, body: *r}
  - pushes: {conn: s, for: 2}
  - {grpc: SubscribeServiceRequest, conn: s, body: *s}
  - pushes: {conn: s, for: 2, tol: 0.6}
  - {close: p}
  - pushes: {conn: s, for: 2, tol: 0.6}
