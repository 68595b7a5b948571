name: beat-json-without-service
about: 'a full beat whose JSON names no service: answered as success; on 2.x+ it does not renew'
versions: [1, 2, '3.0', '3.1']
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {together: [[{beat: {http: PUT /nacos/v1/ns/instance/beat, query: {serviceName: 's-${uid}', beat: '{"ip":"${ip}","port":8080,"cluster":"DEFAULT"}'}, every: 5, for: 29}}], [{watch: {http: GET /nacos/v1/ns/instance/statuses, query: {key: 'public##DEFAULT_GROUP@@s-${uid}'}, every: 0.25, for: 33, pick: '.ips | map(split(":")[-1]) | sort', tol: 6}, versions: [1, 2]}, {watch: {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, every: 0.25, for: 33, pick: '.hosts | map("\(.port)_\(.healthy)") | sort', tol: 6}, versions: [3]}]]}
