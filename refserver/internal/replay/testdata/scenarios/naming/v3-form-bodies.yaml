name: v3-form-bodies
about: v3 parameters in form bodies
versions: [3]
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v3/client/ns/instance, form: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: '{"a":"x y"}'}}
  - {wait: 1.2}
  - {http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: PUT /nacos/v3/admin/ns/instance, form: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, weight: 3}}
  - {wait: 1.2}
  - {http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: DELETE /nacos/v3/client/ns/instance, form: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {wait: 1.2}
  - {http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's-${uid}'}}
