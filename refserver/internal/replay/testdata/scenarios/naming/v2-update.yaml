name: v2-update
about: v2 PUT, PATCH and batch metadata
versions: [2]
keep: [instanceId, port, clientId]
steps:
  - {http: PUT /nacos/v2/ns/instance, query: {serviceName: 'nope-${uid}', ip: '${ip}', port: 8080, metadata: a=1}}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: 'a=1,b=1', weight: 5}}
  - {wait: 1.2}
  - {http: PUT /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: 'b=2,c=3', weight: 2}}
  - {wait: 1.2}
  - {http: GET /nacos/v2/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: PATCH /nacos/v2/ns/instance, query: {serviceName: 'DEFAULT_GROUP@@s-${uid}', ip: '${ip}', port: 8080, weight: 7, enabled: 'true', metadata: '{"c":"4"}'}}
  - {wait: 1.2}
  - {http: GET /nacos/v2/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: PATCH /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, weight: 7, enabled: 'true', metadata: '{"c":"4"}'}}
  - {http: PATCH /nacos/v2/ns/instance, query: {serviceName: 'DEFAULT_GROUP@@s-${uid}', ip: '${ip}', port: 9999, weight: 7, enabled: 'true', metadata: '{"c":"4"}'}}
  - {http: PATCH /nacos/v2/ns/instance, query: {serviceName: 'DEFAULT_GROUP@@s-${uid}', ip: '${ip}', port: 8080, weight: abc, enabled: 'true', metadata: '{"c":"4"}'}, pick: 'if type == "object" and has("code") then [$status, .code, .data] else [$status, .] end'}
  - {http: PUT /nacos/v2/ns/instance/metadata/batch, query: {serviceName: 's-${uid}', metadata: '{"x":"1"}'}}
  - {wait: 1.2}
  - {http: GET /nacos/v2/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: DELETE /nacos/v2/ns/instance/metadata/batch, query: {serviceName: 's-${uid}', metadata: '{"x":"","a":""}'}}
  - {wait: 1.2}
  - {http: GET /nacos/v2/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: PUT /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 9999, metadata: z=1}}
  - {http: PUT /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, weight: 20000}}
  - {http: PUT /nacos/v2/ns/instance/metadata/batch, query: {serviceName: 's-${uid}', metadata: abc}}
  - {http: PUT /nacos/v2/ns/instance/metadata/batch, query: {serviceName: 'nope-${uid}', metadata: a=1}}
