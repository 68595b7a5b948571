name: beat-restores
about: one beat makes an unhealthy instance healthy again; read lag of the flip
versions: [1, 2, 3]
successors: true
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {at: 22}
  - {http: PUT /nacos/v1/ns/instance/beat, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {watch: {http: GET /nacos/v1/ns/instance/statuses, query: {key: 'public##DEFAULT_GROUP@@s-${uid}'}, every: 0.1, for: 2, pick: '.ips | map(split(":")[-1]) | sort'}, versions: [1, 2]}
  - {watch: {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, every: 0.1, for: 2, pick: 'hosts | map("\(.port)_\(.healthy)") | sort'}, versions: [3]}
