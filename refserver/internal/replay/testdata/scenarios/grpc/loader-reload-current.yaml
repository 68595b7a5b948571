name: loader-reload-current
versions: [2, 3]
keep: [port, instanceId]
# Shedding down to a count: the next run of the 3 s task counts all connections but resets only those with source=sdk, once, and forgets the count. Needs a server of its own.
exclusive: true
steps:
  - {conn: a}
  - {conn: n, setup: {labels: {source: cluster}}}
  - {http: 'GET /nacos/v2/core/loader/reloadCurrent', query: {count: 1, redirectAddress: '10.0.0.9:8848'}, versions: [2]}
  - {http: 'POST /nacos/v3/admin/core/loader/reloadCurrent', query: {count: 1, redirectAddress: '10.0.0.9:8848'}, versions: [3]}
  - pushes: {conn: a, for: 8, tol: 4}
  - pushes: {conn: n, for: 0.1}
  - {http: 'GET /nacos/v2/core/loader/reloadCurrent', versions: [2]}
  - {http: 'POST /nacos/v3/admin/core/loader/reloadCurrent', versions: [3]}
  - {http: 'GET /nacos/v2/core/loader/reloadCurrent', query: {count: x}, versions: [2]}
  - {http: 'POST /nacos/v3/admin/core/loader/reloadCurrent', query: {count: x}, versions: [3]}
  - {grpc: HealthCheckRequest, conn: a}
  - {grpc: HealthCheckRequest, conn: n}
