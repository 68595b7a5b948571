name: timeout-not-numeric
about: 'a delete timeout that is no number: ignored on 1.x, zero later'
versions: [1, 2, 3]
successors: true
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: preserved.ip.delete.timeout=abc}}
  - {watch: {http: GET /nacos/v1/ns/instance/statuses, query: {key: 'public##DEFAULT_GROUP@@s-${uid}'}, every: 0.25, for: 12, pick: '.ips | map(split(":")[-1]) | sort', tol: 1.0}, versions: [1, 2]}
  - {watch: {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, every: 0.25, for: 12, pick: 'hosts | map("\(.port)_\(.healthy)") | sort', tol: 1.0}, versions: [3]}
