name: disabled-expires
about: a disabled instance is checked and removed like any other
versions: [1, 2]
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, enabled: 'false', metadata: '{"preserved.heart.beat.interval":"1000","preserved.heart.beat.timeout":"3000","preserved.ip.delete.timeout":"6000"}'}}
  - {watch: {http: GET /nacos/v1/ns/instance/statuses, query: {key: 'public##DEFAULT_GROUP@@s-${uid}'}, every: 0.25, for: 14, pick: '.ips | map(split(":")[-1]) | sort', tol: 1.0}}
