name: v1-exclusive-kinds
about: ephemeral and persistent instances in one service
versions: [1, 2, '3.0', '3.1']
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8081, ephemeral: 'false'}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '.hosts | map([.port, .ephemeral]) | sort'}
  - {http: DELETE /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8082, ephemeral: 'false'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 'p-${uid}', ip: '${ip}', port: 8080, ephemeral: 'false'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 'p-${uid}', ip: '${ip}', port: 8081}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 'p-${uid}'}, pick: '.hosts | map([.port, .ephemeral]) | sort'}
  - {http: DELETE /nacos/v1/ns/instance, query: {serviceName: 'p-${uid}', ip: '${ip}', port: 8080, ephemeral: 'false'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 'p-${uid}', ip: '${ip}', port: 8081}}
  - {http: DELETE /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8081, ephemeral: 'false'}}
  - {http: DELETE /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8082, ephemeral: 'false'}}
