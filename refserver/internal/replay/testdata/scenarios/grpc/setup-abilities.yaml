name: setup-abilities
versions: [2, 3]
keep: [port, instanceId]
# Ability negotiation: SetupAck only when abilityTable is present (even empty); a second Setup is acked again; labels are optional.
steps:
  - {conn: none, setup: {}}
  - pushes: {conn: none, for: 1}
  - {grpc: HealthCheckRequest, conn: none}
  - {conn: empty, setup: {abilityTable: {}}}
  - pushes: {conn: empty, for: 1}
  - {conn: full, setup: {abilityTable: {fuzzyWatch: true, lock: true, mcp: true, unknownAbility: true}}}
  - pushes: {conn: full, for: 1}
  - stream: {conn: full, type: ConnectionSetupRequest, body: {clientVersion: other, tenant: '', labels: {source: sdk, module: config}, abilityTable: {}}}
  - pushes: {conn: full, for: 1}
  - {grpc: HealthCheckRequest, conn: full}
  - {conn: nolabels, setup: {labels: null, abilityTable: {}, tenant: null, clientVersion: null}}
  - pushes: {conn: nolabels, for: 1}
  - {grpc: HealthCheckRequest, conn: nolabels}
