name: checker-none
about: 'checker NONE: no probes, health as registered, manual writes'
versions: [1, 2, 3]
successors: true
keep: [instanceId, port, clientId]
steps:
  - {serve: {as: s1, kind: tcp}}
  - {http: POST /nacos/v1/ns/service, query: {serviceName: 's-${uid}'}, versions: [1, 2]}
  - {http: POST /nacos/v3/admin/ns/service, query: {serviceName: 's-${uid}', ephemeral: 'false'}, versions: [3]}
  - {wait: 1.5}
  - {http: PUT /nacos/v1/ns/cluster, query: {clusterName: DEFAULT, serviceName: 's-${uid}', checkPort: 80, useInstancePort4Check: 'true', healthChecker: '{"type":"NONE"}'}, versions: [1, 2]}
  - {http: PUT /nacos/v3/admin/ns/cluster, query: {clusterName: DEFAULT, serviceName: 's-${uid}', groupName: DEFAULT_GROUP, checkPort: 80, useInstancePort4Check: 'true', healthChecker: '{"type":"NONE"}'}, versions: [3]}
  - {wait: 1.2}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: 127.0.0.1, port: '${s1.port}', ephemeral: 'false'}}
  - {wait: 1.5}
  - {watch: {http: GET /nacos/v1/ns/instance/statuses, query: {key: 'public##DEFAULT_GROUP@@s-${uid}'}, every: 0.5, for: 11, pick: '.ips | map(split("_")[-1])', tol: 4}, versions: [1, 2]}
  - {watch: {http: GET /nacos/v3/admin/ns/instance/list, query: {serviceName: 's-${uid}'}, every: 0.5, for: 11, pick: 'if $status == 200 then (.data | map(.healthy | tostring)) else $status end', tol: 4}, versions: [3]}
  - {served: s1}
  - {http: PUT /nacos/v1/ns/health, query: {serviceName: 's-${uid}', ip: 127.0.0.1, port: '${s1.port}', healthy: 'false'}, versions: [1, 2]}
  - {http: PUT /nacos/v3/admin/ns/health/instance, query: {serviceName: 's-${uid}', ip: 127.0.0.1, port: '${s1.port}', healthy: 'false'}, versions: [3]}
  - {watch: {http: GET /nacos/v1/ns/instance/statuses, query: {key: 'public##DEFAULT_GROUP@@s-${uid}'}, every: 0.25, for: 2, pick: '.ips | map(split("_")[-1])', tol: 4}, versions: [1, 2]}
  - {watch: {http: GET /nacos/v3/admin/ns/instance/list, query: {serviceName: 's-${uid}'}, every: 0.25, for: 2, pick: 'if $status == 200 then (.data | map(.healthy | tostring)) else $status end', tol: 4}, versions: [3]}
  - {http: DELETE /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: 127.0.0.1, port: '${s1.port}', ephemeral: 'false'}}
