name: silent-client-180s
about: a long delete timeout does not keep a silent 2.x client beyond 180 s; unhealthy from the beat timeout on
versions: [1, 2, '3.0', '3.1']
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: preserved.ip.delete.timeout=600000}}
  - {watch: {http: GET /nacos/v1/ns/instance/statuses, query: {key: 'public##DEFAULT_GROUP@@s-${uid}'}, every: 0.5, for: 192, pick: '.ips | map(split(":")[-1]) | sort', tol: 6}, versions: [1, 2]}
  - {watch: {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, every: 0.5, for: 192, pick: '.hosts | map("\(.port)_\(.healthy)") | sort', tol: 6}, versions: [3]}
