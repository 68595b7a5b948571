name: setup-broken
versions: [2, 3]
keep: [port, instanceId]
# Setup messages that do not work: labels null, table of a wrong type, unparsable, other requests on the stream.
steps:
  - {conn: a, setup: none}
  - stream: {conn: a, type: ConnectionSetupRequest, rawBody: '{"clientVersion":"x","labels":null,"abilityTable":{}}'}
  - pushes: {conn: a, for: 1}
  - {grpc: HealthCheckRequest, conn: a}
  - {conn: b, setup: none}
  - stream: {conn: b, type: ConnectionSetupRequest, rawBody: '{"clientVersion":"x","labels":{"source":"sdk"},"abilityTable":{"a":"yes"}}'}
  - pushes: {conn: b, for: 1}
  - {grpc: HealthCheckRequest, conn: b}
  - {conn: c, setup: none}
  - stream: {conn: c, type: ConnectionSetupRequest, rawBody: '{'}
  - stream: {conn: c, type: NoSuchRequest, body: {}}
  - stream: {conn: c, type: HealthCheckRequest, body: {}}
  - stream: {conn: c, type: '', body: {}}
  - pushes: {conn: c, for: 1}
  - {grpc: HealthCheckRequest, conn: c}
  - stream: {conn: c, type: ConnectionSetupRequest, body: {clientVersion: x, labels: {source: sdk, module: naming}, abilityTable: {}}}
  - pushes: {conn: c, for: 1}
  - {grpc: HealthCheckRequest, conn: c}
