name: checker-switched
about: 'the checker changes from TCP on a closed port to NONE: health stays where it was'
versions: [1, 2, 3]
successors: true
keep: [instanceId, port, clientId]
steps:
  - {serve: {as: c1, kind: closed}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: 127.0.0.1, port: '${c1.port}', ephemeral: 'false'}}
  - {wait: 12}
  - {watch: {http: GET /nacos/v1/ns/instance/statuses, query: {key: 'public##DEFAULT_GROUP@@s-${uid}'}, every: 0.25, for: 0.05, pick: '.ips | map(split("_")[-1])', tol: 4}, versions: [1, 2]}
  - {watch: {http: GET /nacos/v3/admin/ns/instance/list, query: {serviceName: 's-${uid}'}, every: 0.25, for: 0.05, pick: 'if $status == 200 then (.data | map(.healthy | tostring)) else $status end', tol: 4}, versions: [3]}
  - {http: PUT /nacos/v1/ns/cluster, query: {clusterName: DEFAULT, serviceName: 's-${uid}', checkPort: 80, useInstancePort4Check: 'true', healthChecker: '{"type":"NONE"}'}, versions: [1, 2]}
  - {http: PUT /nacos/v3/admin/ns/cluster, query: {clusterName: DEFAULT, serviceName: 's-${uid}', groupName: DEFAULT_GROUP, checkPort: 80, useInstancePort4Check: 'true', healthChecker: '{"type":"NONE"}'}, versions: [3]}
  - {watch: {http: GET /nacos/v1/ns/instance/statuses, query: {key: 'public##DEFAULT_GROUP@@s-${uid}'}, every: 0.5, for: 9, pick: '.ips | map(split("_")[-1])', tol: 4}, versions: [1, 2]}
  - {watch: {http: GET /nacos/v3/admin/ns/instance/list, query: {serviceName: 's-${uid}'}, every: 0.5, for: 9, pick: 'if $status == 200 then (.data | map(.healthy | tostring)) else $status end', tol: 4}, versions: [3]}
  - {http: DELETE /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: 127.0.0.1, port: '${c1.port}', ephemeral: 'false'}}
