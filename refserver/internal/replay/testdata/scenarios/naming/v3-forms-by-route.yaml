name: v3-forms-by-route
about: which routes of naming read the parameters of a form, alone and beside a query
versions: [3]
steps:
  - {id: service-post, http: POST /nacos/v3/admin/ns/service, form: {serviceName: 'f-${uid}'}}
  - {id: admin-post, http: POST /nacos/v3/admin/ns/instance, form: {serviceName: 'a-${uid}', ip: '${ip}', port: 8080}}
  - {id: mixed-post, http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}, form: {weight: 3}}
  - {id: illegal-post, http: POST /nacos/v3/client/ns/instance, query: {serviceName: 'i-${uid}', ip: '${ip}', port: 8080}, form: {clusterName: 'a,b'}}
  - {wait: 1.5}
  - {id: after-post, http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '.data | map(.weight)'}
  - {id: put, http: PUT /nacos/v3/admin/ns/instance, form: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, weight: 4}}
  - {wait: 1.5}
  - {id: after-put, http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '.data | map(.weight)'}
  - {id: console-put, base: console, http: PUT /v3/console/ns/instance, form: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, weight: 5}}
  - {id: console-post, base: console, http: POST /v3/console/ns/service, form: {serviceName: 'c-${uid}'}}
  - {id: delete, http: DELETE /nacos/v3/admin/ns/instance, form: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {wait: 1.5}
  - {id: after-delete, http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '.data | length'}
