name: before-setup
versions: [2, 3]
keep: [port, instanceId]
# Which answers a connection gets before (or without) setup; order of the checks.
steps:
  - {conn: a, stream: false, setup: none}
  - {grpc: ServerCheckRequest, conn: a}
  - {grpc: ServerCheckRequest, conn: a, rawBody: 'not json'}
  - {grpc: ServerCheckRequest, conn: a, rawBody: ''}
  - {grpc: HealthCheckRequest, conn: a}
  - {grpc: HealthCheckRequest, conn: a, rawBody: '{'}
  - {grpc: InstanceRequest, conn: a, body: {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, type: registerInstance, instance: {ip: 127.0.0.1, port: 1}}}
  - {grpc: ServiceQueryRequest, conn: a, body: {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP}}
  - {grpc: ServiceListRequest, conn: a, body: {}}
  - {grpc: SubscribeServiceRequest, conn: a, body: {}}
  - {grpc: BatchInstanceRequest, conn: a, body: {}}
  - {grpc: PersistentInstanceRequest, conn: a, body: {}}
  - {grpc: ConfigQueryRequest, conn: a, body: {}}
  - {grpc: NoSuchRequest, conn: a, body: {}}
  - {grpc: healthCheckRequest, conn: a, body: {}}
  - {grpc: '', conn: a, body: {}}
  - {grpc: ConnectionSetupRequest, conn: a, body: {clientVersion: x, labels: {source: sdk, module: naming}}}
  - {grpc: PushAckRequest, conn: a, body: {}}
  - {grpc: SetupAckRequest, conn: a, body: {}}
  - {grpc: ClientDetectionRequest, conn: a, body: {}}
  - {grpc: ConnectResetRequest, conn: a, body: {}}
  - {grpc: NotifySubscriberRequest, conn: a, body: {}}
  - {grpc: HealthCheckResponse, conn: a, body: {}}
  - {grpc: DistroDataRequest, conn: a, body: {}}
  - {grpc: MemberReportRequest, conn: a, body: {}}
  - {grpc: ServerLoaderInfoRequest, conn: a, body: {}}
  - {grpc: ServerReloadRequest, conn: a, body: {}}
  - {grpc: ConfigChangeClusterSyncRequest, conn: a, body: {}}
