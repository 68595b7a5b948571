name: gates-v1
about: which v1 naming routes the 3.x line still answers by default, and the 410 of the rest
versions: [3]
keep: [instanceId, port, clientId]
steps:
  - {http: GET /nacos/v1/ns/instance}
  - {http: PUT /nacos/v1/ns/instance}
  - {http: PATCH /nacos/v1/ns/instance}
  - {http: GET /nacos/v1/ns/instance/statuses}
  - {http: PUT /nacos/v1/ns/instance/metadata/batch}
  - {http: DELETE /nacos/v1/ns/instance/metadata/batch}
  - {http: POST /nacos/v1/ns/service}
  - {http: PUT /nacos/v1/ns/service}
  - {http: DELETE /nacos/v1/ns/service}
  - {http: GET /nacos/v1/ns/service}
  - {http: GET /nacos/v1/ns/service/list}
  - {http: GET /nacos/v1/ns/service/names}
  - {http: GET /nacos/v1/ns/service/subscribers}
  - {http: GET /nacos/v1/ns/service/selector/types}
  - {http: PUT /nacos/v1/ns/cluster}
  - {http: PUT /nacos/v1/ns/health}
  - {http: PUT /nacos/v1/ns/health/instance}
  - {http: GET /nacos/v1/ns/health/checkers}
  - {http: GET /nacos/v1/ns/health/server}
  - {http: GET /nacos/v1/ns/catalog/service}
  - {http: GET /nacos/v1/ns/catalog/instances}
  - {http: GET /nacos/v1/ns/catalog/services}
  - {http: GET /nacos/v1/ns/operator/switches}
  - {http: GET /nacos/v1/ns/ops/switches}
  - {http: PUT /nacos/v1/ns/operator/switches}
  - {http: GET /nacos/v1/ns/operator/metrics}
  - {http: GET /nacos/v1/ns/operator/push/state}
  - {http: GET /nacos/v1/ns/operator/distro/client}
  - {http: PUT /nacos/v1/ns/operator/log}
  - {http: GET /nacos/v1/ns/operator/servers}
