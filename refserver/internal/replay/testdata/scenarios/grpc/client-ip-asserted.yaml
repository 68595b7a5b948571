name: client-ip-asserted
versions: [2, 3]
keep: [port, instanceId]
# metadata.clientIp is what the client says; the server shows it in its connection and client lists.
steps:
  - {conn: a, clientIp: 203.0.113.7, setup: {clientVersion: 'My-Client:v1', labels: {source: sdk, module: naming, AppName: my-app}}}
  - {grpc: InstanceRequest, conn: a, body: {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, type: registerInstance, instance: {ip: 127.0.0.1, port: 1}}}
  - {wait: 1}
  - {http: GET /nacos/v2/ns/client, query: {clientId: '${a.id}'}, versions: [2]}
  - {http: GET /nacos/v2/ns/client/publish/list, query: {clientId: '${a.id}'}, versions: [2]}
  - {http: GET /nacos/v3/admin/ns/client, query: {clientId: '${a.id}'}, versions: [3]}
  - {http: GET /nacos/v3/admin/ns/client/publish/list, query: {clientId: '${a.id}'}, versions: [3]}
  - {close: a}
  - {wait: 1}
  - {http: GET /nacos/v2/ns/client, query: {clientId: '${a.id}'}, versions: [2]}
  - {http: GET /nacos/v3/admin/ns/client, query: {clientId: '${a.id}'}, versions: [3]}
