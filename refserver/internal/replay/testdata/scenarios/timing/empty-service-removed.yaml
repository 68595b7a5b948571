name: empty-service-removed
about: a service is removed some time after its last instance left
versions: [1, 2, 3]
successors: true
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, groupName: 'g-${uid}'}}
  - {wait: 1.2}
  - {http: DELETE /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, groupName: 'g-${uid}'}}
  - {watch: {http: GET /nacos/v1/ns/service/list, query: {pageNo: 1, pageSize: 10, groupName: 'g-${uid}'}, every: 1, for: 170, pick: '.count // .data.totalCount', until: '. == 0', tol: 65}}
