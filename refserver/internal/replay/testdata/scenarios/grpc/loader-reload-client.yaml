name: loader-reload-client
versions: [2, 3]
keep: [port, instanceId]
# ConnectResetRequest to one connection, with and without a redirect address; the server does not close the connection.
steps:
  - {conn: a}
  - {http: 'GET /nacos/v2/core/loader/reloadClient', query: {connectionId: '${a.id}'}, versions: [2]}
  - {http: 'POST /nacos/v3/admin/core/loader/reloadClient', query: {connectionId: '${a.id}'}, versions: [3]}
  - pushes: {conn: a, for: 1}
  - {http: 'GET /nacos/v2/core/loader/reloadClient', query: {connectionId: '${a.id}', redirectAddress: '10.0.0.9:8848'}, versions: [2]}
  - {http: 'POST /nacos/v3/admin/core/loader/reloadClient', query: {connectionId: '${a.id}', redirectAddress: '10.0.0.9:8848'}, versions: [3]}
  - pushes: {conn: a, for: 1}
  - {http: 'GET /nacos/v2/core/loader/reloadClient', query: {connectionId: '${a.id}', redirectAddress: 'noport'}, versions: [2]}
  - {http: 'POST /nacos/v3/admin/core/loader/reloadClient', query: {connectionId: '${a.id}', redirectAddress: 'noport'}, versions: [3]}
  - pushes: {conn: a, for: 1}
  - {http: 'GET /nacos/v2/core/loader/reloadClient', query: {connectionId: nope}, versions: [2]}
  - {http: 'POST /nacos/v3/admin/core/loader/reloadClient', query: {connectionId: nope}, versions: [3]}
  - {http: 'GET /nacos/v2/core/loader/reloadClient', versions: [2]}
  - {http: 'POST /nacos/v3/admin/core/loader/reloadClient', versions: [3]}
  - {http: 'POST /nacos/v2/core/loader/reloadClient', query: {connectionId: nope}, versions: [2]}
  - {http: 'GET /nacos/v3/admin/core/loader/reloadClient', query: {connectionId: nope}, versions: [3]}
  - {wait: 4}
  - {grpc: HealthCheckRequest, conn: a}
