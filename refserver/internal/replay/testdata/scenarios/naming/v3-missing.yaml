name: v3-missing
about: missing parameters, wrong methods and unknown routes of the v3 API
versions: [3]
keep: [instanceId, port, clientId]
steps:
  - {http: DELETE /nacos/v3/client/ns/instance}
  - {http: GET /nacos/v3/client/ns/instance/list}
  - {http: GET /nacos/v3/client/ns/instance}
  - {http: PUT /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 1}}
  - {http: POST /nacos/v3/client/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: GET /nacos/v3/client/ns/nope}
  - {http: GET /nacos/v3/admin/ns/nope}
  - {http: PUT /nacos/v3/admin/ns/instance}
  - {http: PUT /nacos/v3/admin/ns/instance/partial}
  - {http: GET /nacos/v3/admin/ns/instance}
  - {http: GET /nacos/v3/admin/ns/instance/list}
  - {http: PUT /nacos/v3/admin/ns/instance/metadata/batch}
  - {http: PUT /nacos/v3/admin/ns/instance/metadata/batch, query: {serviceName: 's-${uid}'}}
  - {http: POST /nacos/v3/admin/ns/service}
  - {http: GET /nacos/v3/admin/ns/service}
  - {http: DELETE /nacos/v3/admin/ns/service}
  - {http: PUT /nacos/v3/admin/ns/service}
  - {http: PUT /nacos/v3/admin/ns/cluster}
  - {http: PUT /nacos/v3/admin/ns/cluster, query: {serviceName: 's-${uid}'}}
  - {http: PUT /nacos/v3/admin/ns/cluster, query: {serviceName: 's-${uid}', clusterName: DEFAULT}}
  - {http: PUT /nacos/v3/admin/ns/cluster, query: {serviceName: 's-${uid}', clusterName: DEFAULT, checkPort: 80}}
  - {http: PUT /nacos/v3/admin/ns/cluster, query: {serviceName: 's-${uid}', clusterName: DEFAULT, checkPort: 80, useInstancePort4Check: 'true'}}
  - {http: PUT /nacos/v3/admin/ns/health/instance}
  - {http: PUT /nacos/v3/admin/ns/health/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 1}}
  - {http: GET /nacos/v3/admin/ns/client}
  - {http: GET /nacos/v3/admin/ns/client, query: {clientId: nope}}
  - {http: GET /nacos/v3/admin/ns/service/subscribers}
  - {http: PUT /nacos/v3/admin/ns/ops/switches}
  - {http: GET /nacos/v3/admin/ns/client/distro}
  - {http: POST /nacos/v3/client/ns/instance, json: {serviceName: 's-${uid}', ip: 1.1.1.1, port: 1}}
  - {http: GET /nacos/v3/admin/ns/service/list, query: {pageNo: abc}, pick: 'if type == "object" and has("code") then [$status, .code, .data] else [$status, .] end'}
  - {http: GET /nacos/v3/admin/ns/ops/metrics/}
  - {http: DELETE /nacos/v3/admin/ns/instance/metadata/batch, query: {serviceName: 's-${uid}'}}
