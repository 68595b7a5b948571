name: first-read
about: the very first read right after the first registration
versions: [1, 2, 3]
successors: true
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {wait: 0.05}
  - {watch: {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, every: 0.25, for: 1.2, pick: 'hosts | map([.port, .healthy]) | sort', tol: 4}}
