name: gates-v2
about: which v2 naming routes the 3.x line still answers by default
versions: [3]
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v2/ns/instance}
  - {http: DELETE /nacos/v2/ns/instance}
  - {http: PUT /nacos/v2/ns/instance}
  - {http: PATCH /nacos/v2/ns/instance}
  - {http: GET /nacos/v2/ns/instance}
  - {http: GET /nacos/v2/ns/instance/list}
  - {http: PUT /nacos/v2/ns/instance/beat}
  - {http: GET /nacos/v2/ns/instance/statuses/x}
  - {http: PUT /nacos/v2/ns/instance/metadata/batch}
  - {http: POST /nacos/v2/ns/service}
  - {http: PUT /nacos/v2/ns/service}
  - {http: DELETE /nacos/v2/ns/service}
  - {http: GET /nacos/v2/ns/service}
  - {http: GET /nacos/v2/ns/service/list}
  - {http: GET /nacos/v2/ns/client/list}
  - {http: GET /nacos/v2/ns/client}
  - {http: GET /nacos/v2/ns/client/publish/list}
  - {http: GET /nacos/v2/ns/client/subscribe/list}
  - {http: GET /nacos/v2/ns/client/service/publisher/list}
  - {http: GET /nacos/v2/ns/client/service/subscriber/list}
  - {http: PUT /nacos/v2/ns/health}
  - {http: GET /nacos/v2/ns/operator/switches}
  - {http: GET /nacos/v2/ns/operator/metrics}
  - {http: PUT /nacos/v2/ns/operator/switches}
  - {http: GET /nacos/v2/ns/catalog/instances}
