name: persistent-closed-port
about: the default probe is TCP on the instance port; a refused connection is unhealthy at the first probe, never removed
versions: [1, 2, 3]
successors: true
keep: [instanceId, port, clientId]
steps:
  - {serve: {as: c1, kind: closed}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: 127.0.0.1, port: '${c1.port}', ephemeral: 'false'}}
  - {wait: 12}
  - {watch: {http: GET /nacos/v1/ns/instance/statuses, query: {key: 'public##DEFAULT_GROUP@@s-${uid}'}, every: 0.25, for: 0.05, pick: '.ips | map(split("_")[-1])', tol: 4}, versions: [1, 2]}
  - {watch: {http: GET /nacos/v3/admin/ns/instance/list, query: {serviceName: 's-${uid}'}, every: 0.25, for: 0.05, pick: 'if $status == 200 then (.data | map(.healthy | tostring)) else $status end', tol: 4}, versions: [3]}
  - {wait: 32}
  - {watch: {http: GET /nacos/v1/ns/instance/statuses, query: {key: 'public##DEFAULT_GROUP@@s-${uid}'}, every: 0.25, for: 0.05, pick: '.ips | map(split("_")[-1])', tol: 4}, versions: [1, 2]}
  - {watch: {http: GET /nacos/v3/admin/ns/instance/list, query: {serviceName: 's-${uid}'}, every: 0.25, for: 0.05, pick: 'if $status == 200 then (.data | map(.healthy | tostring)) else $status end', tol: 4}, versions: [3]}
  - {http: DELETE /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: 127.0.0.1, port: '${c1.port}', ephemeral: 'false'}}
