name: checker-mysql
about: MYSQL checker against a TCP endpoint that is no MySQL
versions: [1, 2, 3]
successors: true
keep: [instanceId, port, clientId]
steps:
  - {serve: {as: s1, kind: tcp}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: 127.0.0.1, port: '${s1.port}', ephemeral: 'false'}}
  - {wait: 1.2}
  - {http: PUT /nacos/v1/ns/cluster, query: {clusterName: DEFAULT, serviceName: 's-${uid}', checkPort: 80, useInstancePort4Check: 'true', healthChecker: '{"type":"MYSQL","user":"u","pwd":"p","cmd":"select 1"}'}, versions: [1, 2]}
  - {http: PUT /nacos/v3/admin/ns/cluster, query: {clusterName: DEFAULT, serviceName: 's-${uid}', groupName: DEFAULT_GROUP, checkPort: 80, useInstancePort4Check: 'true', healthChecker: '{"type":"MYSQL","user":"u","pwd":"p","cmd":"select 1"}'}, versions: [3]}
  - {watch: {http: GET /nacos/v1/ns/instance/statuses, query: {key: 'public##DEFAULT_GROUP@@s-${uid}'}, every: 0.25, for: 14, pick: '.ips | map(split("_")[-1])', tol: 7}, versions: [1, 2]}
  - {watch: {http: GET /nacos/v3/admin/ns/instance/list, query: {serviceName: 's-${uid}'}, every: 0.25, for: 14, pick: 'if $status == 200 then (.data | map(.healthy | tostring)) else $status end', tol: 7}, versions: [3]}
  - {served: s1}
  - {http: DELETE /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: 127.0.0.1, port: '${s1.port}', ephemeral: 'false'}}
