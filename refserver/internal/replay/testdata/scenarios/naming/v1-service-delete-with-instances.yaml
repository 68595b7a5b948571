name: v1-service-delete-with-instances
about: deleting a service that still has an ephemeral instance
versions: [1, 2]
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8081}}
  - {wait: 1.2}
  - {http: DELETE /nacos/v1/ns/service, query: {serviceName: 's-${uid}'}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: GET /nacos/v1/ns/service/list, query: {pageNo: 1, pageSize: 1, groupName: 'none-${uid}'}}
  - {http: DELETE /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: DELETE /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8081}}
  - {wait: 1.2}
  - {http: DELETE /nacos/v1/ns/service, query: {serviceName: 's-${uid}'}}
