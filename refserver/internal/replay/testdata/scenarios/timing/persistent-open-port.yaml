name: persistent-open-port
about: 'an open port: probes arrive, health stays true'
versions: [1, 2, 3]
successors: true
keep: [instanceId, port, clientId]
steps:
  - {serve: {as: s1, kind: tcp}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: 127.0.0.1, port: '${s1.port}', ephemeral: 'false'}}
  - {wait: 1.5}
  - {watch: {http: GET /nacos/v1/ns/instance/statuses, query: {key: 'public##DEFAULT_GROUP@@s-${uid}'}, every: 0.5, for: 24, pick: '.ips | map(split("_")[-1])', tol: 4}, versions: [1, 2]}
  - {watch: {http: GET /nacos/v3/admin/ns/instance/list, query: {serviceName: 's-${uid}'}, every: 0.5, for: 24, pick: 'if $status == 200 then (.data | map(.healthy | tostring)) else $status end', tol: 4}, versions: [3]}
  - {served: s1}
  - {http: DELETE /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: 127.0.0.1, port: '${s1.port}', ephemeral: 'false'}}
