name: v1-booleans
about: 'lenient booleans: what counts as true for enabled, healthy, ephemeral; alias enable'
versions: [1, 2, '3.0', '3.1']
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 1, enabled: 'yes'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 2, enabled: '1'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 3, enabled: T}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 4, enable: 'false'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 5, enabled: 'true', enable: 'false'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 6, healthy: 'on'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 7, healthy: '0'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8, ephemeral: 'TRUE'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 9, enabled: 'off'}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/catalog/instances, query: {serviceName: 's-${uid}', clusterName: DEFAULT, pageNo: 1, pageSize: 20}, versions: [1, 2]}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}}
