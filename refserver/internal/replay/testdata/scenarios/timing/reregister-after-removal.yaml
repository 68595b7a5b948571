name: reregister-after-removal
about: a light beat after removal is 20404; a full beat brings the instance back
versions: [1, 2, 3]
successors: true
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: '{"preserved.heart.beat.interval":"1000","preserved.heart.beat.timeout":"1000","preserved.ip.delete.timeout":"2000","k":"v"}'}}
  - {wait: 9}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: PUT /nacos/v1/ns/instance/beat, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: PUT /nacos/v1/ns/instance/beat, query: {serviceName: 's-${uid}', beat: '{"ip":"${ip}","port":8080,"serviceName":"DEFAULT_GROUP@@s-${uid}","cluster":"DEFAULT","weight":2,"metadata":{"m":"2"}}'}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}}
