name: flag-client-expiry
profile: flags
about: expireInstance=false keeps the unhealthy instance until the client expires (20 s here)
versions: [2]
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {watch: {http: GET /nacos/v1/ns/instance/statuses, query: {key: 'public##DEFAULT_GROUP@@s-${uid}'}, every: 0.25, for: 30, pick: '.ips | map(split(":")[-1]) | sort', tol: 6}}
