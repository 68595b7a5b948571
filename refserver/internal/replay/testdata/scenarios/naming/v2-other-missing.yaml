name: v2-other-missing
about: missing parameters of the other v2 operations, wrong methods, unknown routes
versions: [2]
keep: [instanceId, port, clientId]
steps:
  - {http: DELETE /nacos/v2/ns/instance}
  - {http: PUT /nacos/v2/ns/instance}
  - {http: PATCH /nacos/v2/ns/instance}
  - {http: PATCH /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 1}}
  - {http: GET /nacos/v2/ns/instance}
  - {http: GET /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}'}}
  - {http: GET /nacos/v2/ns/instance/list}
  - {http: GET /nacos/v2/ns/instance/list, query: {serviceName: ''}}
  - {http: GET /nacos/v2/ns/instance/list, query: {serviceName: 's-${uid}', port: abc}, pick: 'if type == "object" and has("code") then [$status, .code, .data] else [$status, .] end'}
  - {http: PUT /nacos/v2/ns/instance/beat}
  - {http: PUT /nacos/v2/ns/instance/beat, query: {serviceName: 's-${uid}', ip: '${ip}', port: 1}}
  - {http: PUT /nacos/v2/ns/instance/metadata/batch}
  - {http: PUT /nacos/v2/ns/instance/metadata/batch, query: {serviceName: 's-${uid}'}}
  - {http: POST /nacos/v2/ns/service}
  - {http: GET /nacos/v2/ns/service}
  - {http: PUT /nacos/v2/ns/service}
  - {http: DELETE /nacos/v2/ns/service}
  - {http: PUT /nacos/v2/ns/health}
  - {http: PUT /nacos/v2/ns/health, query: {healthy: 'true', serviceName: 's-${uid}', ip: '${ip}'}}
  - {http: GET /nacos/v2/ns/client}
  - {http: GET /nacos/v2/ns/client/publish/list}
  - {http: GET /nacos/v2/ns/client/service/publisher/list}
  - {http: PUT /nacos/v2/ns/operator/switches}
  - {http: GET /nacos/v2/ns/catalog/instances}
  - {http: POST /nacos/v2/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: GET /nacos/v2/ns/nope}
  - {http: GET /nacos/v2/ns/service/names}
  - {http: GET /nacos/v2/ns/service/subscribers, query: {serviceName: 's-${uid}'}}
  - {http: GET /nacos/v2/ns/instance/list/, query: {serviceName: 's-${uid}'}}
  - {http: POST /nacos/v2/ns/instance, json: {serviceName: 's-${uid}', ip: 1.1.1.1, port: 1}}
  - {http: GET /nacos/v2/ns/health/checkers}
