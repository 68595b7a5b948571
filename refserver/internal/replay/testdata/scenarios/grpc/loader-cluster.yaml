name: loader-cluster
versions: [2, 3]
keep: [port, instanceId]
# Smart reload on a single node. Needs a server of its own.
exclusive: true
steps:
  - {conn: a}
  - {http: 'GET /nacos/v2/core/loader/smartReloadCluster', versions: [2]}
  - {http: 'POST /nacos/v3/admin/core/loader/smartReloadCluster', versions: [3]}
  - {http: 'GET /nacos/v2/core/loader/smartReloadCluster', query: {loaderFactor: '0.2', force: 'true'}, versions: [2]}
  - {http: 'GET /nacos/v2/core/loader/smartReloadCluster', query: {loaderFactor: 'x'}, versions: [2]}
  - {http: 'POST /nacos/v3/admin/core/loader/smartReloadCluster', query: {loaderFactor: 'x'}, versions: [3]}
  - pushes: {conn: a, for: 4}
