name: v1-namespaces
about: namespaces that were never created, isolation of namespaces and groups
versions: [1, 2, '3.0', '3.1']
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, namespaceId: 'nsx-${uid}'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, groupName: gx}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}', namespaceId: 'nsx-${uid}'}, pick: '[.name, (.hosts | length)]'}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}', groupName: gx}, pick: '[.name, (.hosts | length)]'}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 'gx@@s-${uid}'}, pick: '[.name, (.hosts | length)]'}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 'gx@@s-${uid}', groupName: other}, pick: '[.name, (.hosts | length)]'}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}', namespaceId: public, groupName: gx}, pick: '[.name, (.hosts | length)]'}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}', namespaceId: '', groupName: gx}, pick: '[.name, (.hosts | length)]'}
  - {http: GET /nacos/v1/ns/service/list, query: {pageNo: 1, pageSize: 10, namespaceId: 'nsx-${uid}'}}
