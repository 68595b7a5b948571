name: v3-update
about: v3 admin update, partial, batch metadata
versions: [3]
keep: [instanceId, port, clientId]
steps:
  - {http: PUT /nacos/v3/admin/ns/instance, query: {serviceName: 'nope-${uid}', ip: '${ip}', port: 8080, metadata: '{"a":"1"}'}}
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: '{"a":"1","b":"1"}', weight: 5, enabled: 'true'}}
  - {wait: 1.2}
  - {http: PUT /nacos/v3/admin/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: '{"b":"2","c":"3"}', weight: 2}}
  - {wait: 1.2}
  - {http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: PUT /nacos/v3/admin/ns/instance/partial, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: '{"c":"4"}'}}
  - {wait: 1.2}
  - {http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: PUT /nacos/v3/admin/ns/instance/partial, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, weight: 7}}
  - {wait: 1.2}
  - {http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: PUT /nacos/v3/admin/ns/instance/partial, query: {serviceName: 's-${uid}', ip: '${ip}', port: 9999, weight: 7}}
  - {http: PUT /nacos/v3/admin/ns/instance/partial, query: {serviceName: 'nope-${uid}', ip: '${ip}', port: 9999, weight: 7}}
  - {http: PUT /nacos/v3/admin/ns/instance/metadata/batch, query: {serviceName: 's-${uid}', metadata: '{"x":"1"}'}}
  - {wait: 1.2}
  - {http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: DELETE /nacos/v3/admin/ns/instance/metadata/batch, query: {serviceName: 's-${uid}', metadata: '{"x":"","a":""}'}}
  - {wait: 1.2}
  - {http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: PUT /nacos/v3/admin/ns/instance/metadata/batch, query: {serviceName: 's-${uid}', metadata: '{"x":"1"}', instances: '[bad'}, pick: '[$status, (if type == "string" then . else .message // "" end)[:40]]'}
  - {http: PUT /nacos/v3/admin/ns/instance/metadata/batch, query: {serviceName: 's-${uid}', metadata: '{"y":"1"}', instances: '[{"ip":"1.1.1.1","port":1}]'}}
  - {http: PUT /nacos/v3/admin/ns/instance/metadata/batch, query: {serviceName: 's-${uid}', metadata: abc}}
  - {http: PUT /nacos/v3/admin/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, enabled: 'false'}}
  - {wait: 1.2}
  - {http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: GET /nacos/v3/admin/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: GET /nacos/v3/admin/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: '{"b":"9"}', enabled: 'true'}}
  - {wait: 1.2}
  - {http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: PUT /nacos/v3/admin/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: '{"n":null,"m":"1"}'}}
  - {wait: 1.2}
  - {http: GET /nacos/v3/admin/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: PUT /nacos/v3/admin/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, weight: 20000}}
  - {http: PUT /nacos/v3/admin/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: abc}}
