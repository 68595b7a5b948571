name: v3-clients-ops
about: v3 admin client and ops endpoints
versions: [3]
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {wait: 1.2}
  - {http: GET /nacos/v3/admin/ns/client/list, pick: '.data | any(.[]; endswith(":8080#true"))'}
  - {http: GET /nacos/v3/admin/ns/client, query: {clientId: '${ip}:8080#true'}}
  - {http: GET /nacos/v3/admin/ns/client/publish/list, query: {clientId: '${ip}:8080#true'}}
  - {http: GET /nacos/v3/admin/ns/client/subscribe/list, query: {clientId: '${ip}:8080#true'}}
  - {http: GET /nacos/v3/admin/ns/client/publish/list, query: {clientId: nope}}
  - {http: GET /nacos/v3/admin/ns/client/service/publisher/list, query: {serviceName: 's-${uid}'}}
  - {http: GET /nacos/v3/admin/ns/client/service/publisher/list, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: GET /nacos/v3/admin/ns/client/service/subscriber/list, query: {serviceName: 's-${uid}'}}
  - {http: GET /nacos/v3/admin/ns/service/subscribers, query: {serviceName: 's-${uid}'}}
  - {http: GET /nacos/v3/admin/ns/client/distro, query: {ip: 1.1.1.1, port: 1}, pick: '[$status, (.data | keys)]'}
  - {http: GET /nacos/v3/admin/ns/ops/metrics, pick: '.'}
  - {http: GET /nacos/v3/admin/ns/ops/metrics, query: {onlyStatus: 'false'}, pick: '.data | keys'}
  - {http: GET /nacos/v3/admin/ns/ops/switches, pick: '[.code, (.data | keys)]'}
  - {http: PUT /nacos/v3/admin/ns/ops/switches, query: {entry: pushCacheMillis, value: '1', debug: 'true'}}
  - {http: PUT /nacos/v3/admin/ns/ops/switches, query: {entry: nope, value: '1', debug: 'true'}}
  - {http: PUT /nacos/v3/admin/ns/ops/log, query: {logName: nope, logLevel: INFO}}
