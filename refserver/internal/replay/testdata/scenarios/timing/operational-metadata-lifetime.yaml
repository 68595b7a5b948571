name: operational-metadata-lifetime
about: operator-written metadata survives deregistration for about a minute
versions: [1, 2, 3]
successors: true
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: a=1}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8081, metadata: a=1}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8099}}
  - {wait: 1.2}
  - {http: PUT /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: o=1, weight: 3}, versions: [1, 2]}
  - {http: PUT /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8081, metadata: o=1}, versions: [1, 2]}
  - {http: PUT /nacos/v3/admin/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: '{"o":"1"}', weight: 3}, versions: [3]}
  - {http: PUT /nacos/v3/admin/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8081, metadata: '{"o":"1"}'}, versions: [3]}
  - {wait: 1.2}
  - {http: DELETE /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: DELETE /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8081}}
  - {together: [[{beat: {http: PUT /nacos/v1/ns/instance/beat, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8099}, every: 5, for: 85}}], [{wait: 50}, {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: a=2}}, {wait: 1.2}, {watch: {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, every: 0.25, for: 0.05, pick: 'hosts | map([.port, .weight, (.metadata | to_entries | map([.key, .value]))]) | sort', tol: 4}}], [{wait: 72}, {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8081, metadata: a=2}}, {wait: 1.2}, {watch: {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, every: 0.25, for: 0.05, pick: 'hosts | map([.port, .weight, (.metadata | to_entries | map([.key, .value]))]) | sort', tol: 4}}]]}
