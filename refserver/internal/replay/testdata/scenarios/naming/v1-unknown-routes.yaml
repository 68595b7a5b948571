name: v1-unknown-routes
about: 'paths and methods outside the table: 501 before routing, trailing slash, removed endpoints'
versions: [1, 2, 3]
keep: [instanceId, port, clientId]
steps:
  - {http: GET /nacos/v1/ns/instances}
  - {http: POST /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: DELETE /nacos/v1/ns/service/list}
  - {http: GET /nacos/v1/ns/instance/list/, query: {serviceName: 's-${uid}'}}
  - {http: GET /nacos/v1/ns/nope}
  - {http: GET /nacos/v1/ns/api/allDomNames, versions: [2, 3]}
  - {http: GET /nacos/v1/ns/api/srvIPXT, query: {dom: 'nope-${uid}'}}
  - {http: GET /nacos/v1/ns/raft/leader, versions: [2, 3]}
  - {http: GET /nacos/v1/ns/distro/datums, versions: [2, 3]}
  - {http: GET /nacos/v1/ns/upgrade/ops/metrics}
  - {http: GET /nacos/v1/ns/catalog/rt/service, query: {serviceName: nope}}
  - {http: PUT /nacos/v1/ns/service/checksum, query: {serviceName: nope}}
  - {http: GET /nacos/v9/ns/instance}
  - {http: 'GET /v1/ns/instance/list?serviceName=x', pick: '$status'}
  - {http: HEAD /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: PUT /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: PATCH /nacos/v1/ns/service, query: {serviceName: 's-${uid}'}}
