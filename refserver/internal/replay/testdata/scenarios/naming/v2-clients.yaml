name: v2-clients
about: v2 client endpoints for HTTP clients
versions: [2]
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 'p-${uid}', ip: '${ip}', port: 8081, ephemeral: 'false'}}
  - {wait: 1.2}
  - {http: GET /nacos/v2/ns/client/list, pick: '.data | [any(.[]; endswith(":8080#true")), any(.[]; endswith(":8081#false"))]'}
  - {http: GET /nacos/v2/ns/client, query: {clientId: '${ip}:8080#true'}}
  - {http: GET /nacos/v2/ns/client, query: {clientId: nope}}
  - {http: GET /nacos/v2/ns/client/publish/list, query: {clientId: '${ip}:8080#true'}}
  - {http: GET /nacos/v2/ns/client/publish/list, query: {clientId: nope}}
  - {http: GET /nacos/v2/ns/client/subscribe/list, query: {clientId: '${ip}:8080#true'}}
  - {http: GET /nacos/v2/ns/client/service/publisher/list, query: {serviceName: 's-${uid}'}}
  - {http: GET /nacos/v2/ns/client/service/publisher/list, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: GET /nacos/v2/ns/client/service/subscriber/list, query: {serviceName: 's-${uid}'}}
  - {http: GET /nacos/v2/ns/client/service/publisher/list, query: {serviceName: 'nope-${uid}', ip: '${ip}', port: 8080}}
  - {http: DELETE /nacos/v2/ns/instance, query: {serviceName: 'p-${uid}', ip: '${ip}', port: 8081, ephemeral: 'false'}}
  - {wait: 0.3}
  - {http: GET /nacos/v2/ns/client/list, pick: '.data | [any(.[]; endswith(":8080#true")), any(.[]; endswith(":8081#false"))]'}
