name: cluster-port
versions: [2, 3]
keep: [port, instanceId]
# An SDK client on the cluster port (client port + 1): client types are served there too.
steps:
  - {conn: a, port: cluster, setup: {abilityTable: {}}}
  - pushes: {conn: a, for: 0.5}
  - {grpc: HealthCheckRequest, conn: a}
  - {grpc: SubscribeServiceRequest, conn: a, body: {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, subscribe: true, clusters: ''}}
  - {grpc: InstanceRequest, conn: a, body: {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, type: registerInstance, instance: {ip: 127.0.0.1, port: 1, clusterName: DEFAULT}}}
  - pushes: {conn: a, for: 1.5}
  - {conn: b, port: cluster, stream: false, setup: none}
  - {grpc: HealthCheckRequest, conn: b}
  - {grpc: ServerLoaderInfoRequest, conn: b}
  - {grpc: NoSuchRequest, conn: b}
  - {grpc: ServerReloadRequest, conn: a, body: {reloadCount: 100000}}
  - {grpc: DistroDataRequest, conn: a, body: {}}
  - {grpc: ConfigChangeClusterSyncRequest, conn: a, body: {}}
  - {conn: c}
  - {grpc: ServiceQueryRequest, conn: c, body: {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP}}
