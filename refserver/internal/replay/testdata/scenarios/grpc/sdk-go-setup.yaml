name: sdk-go-setup
versions: [2, 3]
keep: [port, instanceId]
# The exchange a Go client makes: unknown clientAbilities, no ability table, requestId "" and zero values everywhere.
steps:
  - {conn: a, setup: {requestId: '', module: internal, clientVersion: 'Nacos-Go-Client:v2.3.5', tenant: '', labels: {source: sdk, module: naming}, clientAbilities: {}}}
  - {grpc: SubscribeServiceRequest, conn: a, headers: {app: ''}, body: {requestId: '', namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, subscribe: true, clusters: '', module: naming}}
  - {grpc: InstanceRequest, conn: a, body: {requestId: '', namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, module: naming, type: registerInstance, instance: {instanceId: '', ip: 127.0.0.1, port: 80, weight: 1, healthy: true, enabled: true, ephemeral: true, clusterName: '', serviceName: '', metadata: null, instanceHeartBeatInterval: 0, ipDeleteTimeout: 0, instanceHeartBeatTimeOut: 0}}}
  - pushes: {conn: a, for: 1.5}
  - {grpc: ServiceQueryRequest, conn: a, body: {requestId: '', namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, module: naming, cluster: '', healthyOnly: false, udpPort: 0}}
