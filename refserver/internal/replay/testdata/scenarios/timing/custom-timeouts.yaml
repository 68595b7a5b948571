name: custom-timeouts
about: 'preserved keys: interval 1000, timeout 3000, delete 6000'
versions: [1, 2, '3.0', '3.1']
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: '{"preserved.heart.beat.interval":"1000","preserved.heart.beat.timeout":"3000","preserved.ip.delete.timeout":"6000"}'}}
  - {watch: {http: GET /nacos/v1/ns/instance/statuses, query: {key: 'public##DEFAULT_GROUP@@s-${uid}'}, every: 0.25, for: 14, pick: '.ips | map(split(":")[-1]) | sort', tol: 1.0}, versions: [1, 2]}
  - {watch: {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, every: 0.25, for: 14, pick: '.hosts | map("\(.port)_\(.healthy)") | sort', tol: 1.0}, versions: [3]}
