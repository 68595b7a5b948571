name: v3-instance-basic
about: v3 client register, list, renewal, deregister; admin list and detail
versions: [3]
keep: [instanceId, port, clientId]
steps:
  - {http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: GET /nacos/v3/admin/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {wait: 1.2}
  - {http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: GET /nacos/v3/admin/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: GET /nacos/v3/admin/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, heartBeat: 'true'}}
  - {http: DELETE /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {wait: 1.2}
  - {http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: GET /nacos/v3/admin/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: GET /nacos/v3/admin/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: DELETE /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, heartBeat: 'true'}}
  - {wait: 1.2}
  - {http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's-${uid}'}}
