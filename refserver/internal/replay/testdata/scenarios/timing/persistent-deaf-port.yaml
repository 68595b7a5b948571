name: persistent-deaf-port
about: 'a port that accepts no connection: connect timeouts, three in a row'
versions: [1, 2, 3]
successors: true
keep: [instanceId, port, clientId]
steps:
  - {serve: {as: s1, kind: deaf}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: 127.0.0.1, port: '${s1.port}', ephemeral: 'false'}}
  - {wait: 1.5}
  - {watch: {http: GET /nacos/v1/ns/instance/statuses, query: {key: 'public##DEFAULT_GROUP@@s-${uid}'}, every: 0.25, for: 23, pick: '.ips | map(split("_")[-1])', tol: 12}, versions: [1, 2]}
  - {watch: {http: GET /nacos/v3/admin/ns/instance/list, query: {serviceName: 's-${uid}'}, every: 0.25, for: 23, pick: 'if $status == 200 then (.data | map(.healthy | tostring)) else $status end', tol: 12}, versions: [3]}
  - {http: DELETE /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: 127.0.0.1, port: '${s1.port}', ephemeral: 'false'}}
