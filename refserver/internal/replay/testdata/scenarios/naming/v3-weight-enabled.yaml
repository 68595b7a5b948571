name: v3-weight-enabled
about: v3 weights and disabled instances as listed
versions: [3]
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 9000, weight: '0'}}
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 9001, weight: '0.001'}}
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 9002, weight: '10000'}}
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 9003, weight: '0.5'}}
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 9010, enabled: 'false'}}
  - {wait: 1.2}
  - {http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '.data | map([.port, .weight]) | sort'}
  - {http: GET /nacos/v3/admin/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '.data | map([.port, .weight, .enabled]) | sort'}
