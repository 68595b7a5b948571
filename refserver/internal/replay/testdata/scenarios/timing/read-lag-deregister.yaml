name: read-lag-deregister
about: deregistration becomes visible after the read lag
versions: [1, 2, 3]
successors: true
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: DELETE /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {watch: {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, every: 0.1, for: 1.5, pick: 'hosts | map([.port, .healthy]) | sort', tol: 4}}
