name: blank-service-name
profile: own
about: '2.x v2: a registration whose name is split into a blank one is accepted and breaks listings until the service is deleted'
versions: [2]
exclusive: true
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: '@@x', ip: '${ip}', port: 8080, namespaceId: 'n-${uid}'}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/service/names, query: {namespaceId: 'n-${uid}'}}
  - {http: GET /nacos/v1/ns/service/list, query: {pageNo: 1, pageSize: 9, namespaceId: 'n-${uid}'}}
  - {http: GET /nacos/v1/ns/catalog/services, query: {pageNo: 1, pageSize: 9, namespaceId: 'n-${uid}', serviceNameParam: x}}
  - {http: DELETE /nacos/v2/ns/instance, query: {serviceName: '@@x', ip: '${ip}', port: 8080, namespaceId: 'n-${uid}'}}
  - {wait: 1}
  - {http: DELETE /nacos/v2/ns/service, query: {serviceName: '', groupName: DEFAULT_GROUP, namespaceId: 'n-${uid}'}}
  - {wait: 0.5}
  - {http: GET /nacos/v1/ns/service/names, query: {namespaceId: 'n-${uid}'}}
