name: timeout-changed-by-update
about: limits changed by a metadata update while the instance runs
versions: [1, 2]
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {wait: 1.2}
  - {http: PUT /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: '{"preserved.heart.beat.interval":"1000","preserved.heart.beat.timeout":"3000","preserved.ip.delete.timeout":"8000"}'}}
  - {watch: {http: GET /nacos/v1/ns/instance/statuses, query: {key: 'public##DEFAULT_GROUP@@s-${uid}'}, every: 0.25, for: 16, pick: '.ips | map(split(":")[-1]) | sort', tol: 1.3}, versions: [1, 2]}
  - {watch: {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, every: 0.25, for: 16, pick: '.hosts | map("\(.port)_\(.healthy)") | sort', tol: 1.3}, versions: [3]}
