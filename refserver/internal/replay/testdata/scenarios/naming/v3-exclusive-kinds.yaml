name: v3-exclusive-kinds
about: 'v3: ephemeral and persistent instances in one service; what DELETE addresses'
versions: [3]
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8081, ephemeral: 'false'}}
  - {http: DELETE /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, ephemeral: 'false'}}
  - {wait: 1.2}
  - {http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '.data | map(.port)'}
  - {http: DELETE /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {wait: 1.2}
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8081, ephemeral: 'false'}}
  - {http: DELETE /nacos/v3/admin/ns/service, query: {serviceName: 's-${uid}'}}
  - {wait: 1.2}
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8081, ephemeral: 'false'}}
  - {wait: 1.2}
  - {http: DELETE /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8081}}
  - {wait: 1.2}
  - {http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '.data | map([.port, .ephemeral])'}
  - {http: DELETE /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8081, ephemeral: 'false'}}
  - {wait: 1.2}
  - {http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '.data | map(.port)'}
