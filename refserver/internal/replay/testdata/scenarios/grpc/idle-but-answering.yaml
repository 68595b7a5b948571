name: idle-but-answering
versions: [2, 3]
keep: [port, instanceId]
# Two idle connections fall due in the same detection run: the one that answers stays, the one that does not is removed 5 s later.
# (An answering connection that is alone in its run may be removed all the same: the server stops waiting before it has noted the answer.)
exclusive: true
steps:
  - together:
    - [{conn: d, ack: false, settle: 0.3}]
    - [{conn: a, settle: 0.3}]
  - {grpc: InstanceRequest, conn: d, body: &r {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, type: registerInstance, instance: {ip: 127.0.0.4, port: 4, clusterName: DEFAULT}}}
  - {grpc: InstanceRequest, conn: a, body: {<<: *r, instance: {ip: 127.0.0.1, port: 1, clusterName: DEFAULT}}}
  - together:
    - [{pushes: {conn: a, for: 32, tol: 4.5}, id: a}]
    - [{pushes: {conn: d, for: 32, tol: 4.5}, id: d}]
  - {grpc: ServiceQueryRequest, conn: a, body: {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP}}
  - {grpc: HealthCheckRequest, conn: d}
