name: setup-twice
versions: [2, 3]
keep: [port, instanceId]
# A second Setup on a set up connection is acknowledged again but changes nothing: version, labels and so the (missing) naming client stay.
steps:
  - {conn: a, setup: {clientVersion: 'First:v1', labels: {source: sdk}, abilityTable: {}}}
  - pushes: {conn: a, for: 0.1}
  - stream: {conn: a, type: ConnectionSetupRequest, body: {clientVersion: 'Second:v2', tenant: '', labels: {source: sdk, module: naming}, abilityTable: {}}}
  - pushes: {conn: a, for: 1}
  - {grpc: InstanceRequest, conn: a, body: &r {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, type: registerInstance, instance: {ip: 127.0.0.1, port: 1}}}
  - {conn: b, setup: {clientVersion: 'First:v1', labels: {source: sdk, module: naming, AppName: one}}}
  - {grpc: InstanceRequest, conn: b, body: *r}
  - stream: {conn: b, type: ConnectionSetupRequest, body: {clientVersion: 'Second:v2', tenant: '', labels: {source: sdk, module: config, AppName: two}}}
  - {wait: 1}
  - {grpc: InstanceRequest, conn: b, body: *r}
  - {http: GET /nacos/v2/ns/client, query: {clientId: '${b.id}'}, versions: [2]}
  - {http: GET /nacos/v3/admin/ns/client, query: {clientId: '${b.id}'}, versions: [3]}
