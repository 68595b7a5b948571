name: v2-instance-basic
about: v2 register, list, detail, statuses, catalog, deregister
versions: [2]
keep: [instanceId, port, clientId]
steps:
  - {http: GET /nacos/v2/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {wait: 1.2}
  - {http: GET /nacos/v2/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: GET /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: 'GET /nacos/v2/ns/instance/statuses/DEFAULT_GROUP@@s-${uid}'}
  - {http: 'GET /nacos/v2/ns/instance/statuses/public%23%23DEFAULT_GROUP@@s-${uid}'}
  - {http: GET /nacos/v2/ns/catalog/instances, query: {serviceName: 's-${uid}', pageNo: 1, pageSize: 10}}
  - {http: GET /nacos/v2/ns/catalog/instances, query: {serviceName: 'DEFAULT_GROUP@@s-${uid}', pageNo: 1, pageSize: 10}}
  - {http: DELETE /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {wait: 1.2}
  - {http: GET /nacos/v2/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: GET /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: DELETE /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: GET /nacos/v2/ns/catalog/instances, query: {serviceName: 'DEFAULT_GROUP@@s-${uid}', pageNo: 1, pageSize: 10}}
