name: silent-client
versions: [2, 3]
exclusive: true   # a dead client elsewhere delays the detection task of the whole server by 5 s
keep: [port, instanceId]
# A client that falls silent (TCP open, nothing forwarded): detection request after 20-23 s, removal 5 s later, list without it about 0.5 s after that.
steps:
  - {conn: a, proxy: true}
  - {grpc: InstanceRequest, conn: a, body: {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, type: registerInstance, instance: {ip: 127.0.0.1, port: 1, clusterName: DEFAULT}}}
  - {wait: 1}
  - {freeze: a}
  - together:
    - [{watch: {http: 'GET /nacos/v1/ns/instance/list', query: {serviceName: 's${uid}'}, every: 0.25, for: 36, tol: 4.5, pick: '.hosts | map(.healthy)'}, id: w, versions: [2]}, {watch: {http: 'GET /nacos/v3/client/ns/instance/list', query: {serviceName: 's${uid}'}, every: 0.25, for: 36, tol: 4.5, pick: '.data | map(.healthy)'}, id: w, versions: [3]}]
    - [{wire: {conn: a, for: 36, tol: 4.5}, id: x}]
  - {thaw: a}
  - pushes: {conn: a, for: 1}
