name: switch-check
profile: own
about: switch check=false stops flips and removal, true resumes them
versions: [1, 2, 3]
successors: true
exclusive: true
keep: [instanceId, port, clientId]
steps:
  - {http: PUT /nacos/v1/ns/operator/switches, query: {entry: check, value: 'false', debug: 'true'}, versions: [1, 2]}
  - {http: PUT /nacos/v3/admin/ns/ops/switches, query: {entry: check, value: 'false', debug: 'true'}, versions: [3]}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {watch: {http: GET /nacos/v1/ns/instance/statuses, query: {key: 'public##DEFAULT_GROUP@@s-${uid}'}, every: 0.25, for: 24, pick: '.ips | map(split(":")[-1]) | sort'}, versions: [1, 2]}
  - {watch: {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, every: 0.25, for: 24, pick: 'hosts | map("\(.port)_\(.healthy)") | sort'}, versions: [3]}
  - {http: PUT /nacos/v1/ns/operator/switches, query: {entry: check, value: 'true', debug: 'true'}, versions: [1, 2]}
  - {http: PUT /nacos/v3/admin/ns/ops/switches, query: {entry: check, value: 'true', debug: 'true'}, versions: [3]}
  - {watch: {http: GET /nacos/v1/ns/instance/statuses, query: {key: 'public##DEFAULT_GROUP@@s-${uid}'}, every: 0.25, for: 7.5, pick: '.ips | map(split(":")[-1]) | sort', tol: 6}, versions: [1, 2]}
  - {watch: {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, every: 0.25, for: 7.5, pick: 'hosts | map("\(.port)_\(.healthy)") | sort', tol: 6}, versions: [3]}
