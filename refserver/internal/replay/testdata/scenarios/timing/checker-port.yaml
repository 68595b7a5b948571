name: checker-port
about: useInstancePort4Check=false sends the probes to checkPort
versions: [1, 2, 3]
successors: true
keep: [instanceId, port, clientId]
steps:
  - {serve: {as: c1, kind: closed}}
  - {serve: {as: s1, kind: tcp}}
  - {http: POST /nacos/v1/ns/service, query: {serviceName: 's-${uid}'}, versions: [1, 2]}
  - {http: POST /nacos/v3/admin/ns/service, query: {serviceName: 's-${uid}', ephemeral: 'false'}, versions: [3]}
  - {wait: 1.5}
  - {http: PUT /nacos/v1/ns/cluster, query: {clusterName: DEFAULT, serviceName: 's-${uid}', checkPort: '${s1.port}', useInstancePort4Check: 'false', healthChecker: '{"type":"TCP"}'}, versions: [1, 2]}
  - {http: PUT /nacos/v3/admin/ns/cluster, query: {clusterName: DEFAULT, serviceName: 's-${uid}', groupName: DEFAULT_GROUP, checkPort: '${s1.port}', useInstancePort4Check: 'false', healthChecker: '{"type":"TCP"}'}, versions: [3]}
  - {wait: 1.2}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: 127.0.0.1, port: '${c1.port}', ephemeral: 'false'}}
  - {wait: 1.5}
  - {watch: {http: GET /nacos/v1/ns/instance/statuses, query: {key: 'public##DEFAULT_GROUP@@s-${uid}'}, every: 0.5, for: 11, pick: '.ips | map(split("_")[-1])', tol: 4}, versions: [1, 2]}
  - {watch: {http: GET /nacos/v3/admin/ns/instance/list, query: {serviceName: 's-${uid}'}, every: 0.5, for: 11, pick: 'if $status == 200 then (.data | map(.healthy | tostring)) else $status end', tol: 4}, versions: [3]}
  - {served: s1}
  - {http: DELETE /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: 127.0.0.1, port: '${c1.port}', ephemeral: 'false'}}
