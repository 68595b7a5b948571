name: beats-keep-healthy
about: a beat every 5 s keeps the instance; it lapses afterwards
versions: [1, 2, 3]
successors: true
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {together: [[{wait: 2}, {beat: {http: PUT /nacos/v1/ns/instance/beat, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}, every: 5, for: 21}}], [{watch: {http: GET /nacos/v1/ns/instance/statuses, query: {key: 'public##DEFAULT_GROUP@@s-${uid}'}, every: 0.25, for: 60, pick: '.ips | map(split(":")[-1]) | sort', tol: 1.3}, versions: [1, 2]}, {watch: {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, every: 0.25, for: 60, pick: 'hosts | map("\(.port)_\(.healthy)") | sort', tol: 1.3}, versions: [3]}]]}
