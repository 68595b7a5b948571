name: flag-empty-service
profile: flags
about: empty services are removed after 3 s here
versions: [2]
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, groupName: 'g-${uid}'}}
  - {wait: 1}
  - {http: DELETE /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, groupName: 'g-${uid}'}}
  - {watch: {http: GET /nacos/v1/ns/service/list, query: {pageNo: 1, pageSize: 9, groupName: 'g-${uid}'}, every: 0.25, for: 8, pick: '.count', tol: 1.6}}
