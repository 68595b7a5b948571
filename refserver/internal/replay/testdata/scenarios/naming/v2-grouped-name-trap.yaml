name: v2-grouped-name-trap
about: v2 registration with a grouped service name
versions: [2]
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 'DEFAULT_GROUP@@s-${uid}', ip: '${ip}', port: 8080, namespaceId: 'n-${uid}'}}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 'g1@@s-${uid}', ip: '${ip}', port: 8081, namespaceId: 'n-${uid}'}}
  - {wait: 1.2}
  - {http: GET /nacos/v2/ns/service/list, query: {namespaceId: 'n-${uid}'}}
  - {http: GET /nacos/v1/ns/catalog/services, query: {pageNo: 1, pageSize: 9, namespaceId: 'n-${uid}'}, pick: '.serviceList | map([.groupName, .name, .ipCount]) | sort'}
  - {http: GET /nacos/v2/ns/instance/list, query: {serviceName: 's-${uid}', namespaceId: 'n-${uid}'}}
  - {http: GET /nacos/v2/ns/instance/list, query: {serviceName: 'DEFAULT_GROUP@@s-${uid}', namespaceId: 'n-${uid}'}, pick: '.data | [.name, .groupName, (.hosts | length)]'}
