name: v1-detail-errors
about: 'instance detail: unknown service, cluster, address'
versions: [1, 2]
keep: [instanceId, port, clientId]
steps:
  - {http: GET /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, clusterName: c1}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: GET /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, clusterName: c1}}
  - {http: GET /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, cluster: c1}}
  - {http: GET /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 1, clusterName: c1}}
  - {http: GET /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, clusterName: c2}}
  - {http: GET /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: abc, clusterName: c1}}
  - {http: GET /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: 1.1.1.1, port: 8080, clusterName: c1}}
  - {http: GET /nacos/v1/ns/instance/statuses, query: {key: 'DEFAULT_GROUP@@s-${uid}'}}
  - {http: GET /nacos/v1/ns/instance/statuses, query: {key: 'public##s-${uid}'}}
  - {http: GET /nacos/v1/ns/instance/statuses, query: {key: 'public##DEFAULT_GROUP@@nope-${uid}'}}
  - {http: GET /nacos/v1/ns/instance/statuses, query: {key: 'nope##DEFAULT_GROUP@@s-${uid}'}}
