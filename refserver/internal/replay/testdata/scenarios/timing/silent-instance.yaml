name: silent-instance
about: an instance that never beats turns unhealthy, then disappears
versions: [1, 2, 3]
successors: true
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {watch: {http: GET /nacos/v1/ns/instance/statuses, query: {key: 'public##DEFAULT_GROUP@@s-${uid}'}, every: 0.25, for: 38, pick: '.ips | map(split(":")[-1]) | sort', tol: 6}, versions: [1, 2]}
  - {watch: {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, every: 0.25, for: 38, pick: 'hosts | map("\(.port)_\(.healthy)") | sort', tol: 6}, versions: [3]}
