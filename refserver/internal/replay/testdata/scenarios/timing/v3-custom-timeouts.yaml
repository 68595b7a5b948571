name: v3-custom-timeouts
about: 'v3: preserved keys 1000, 3000, 6000'
versions: [3]
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: '{"preserved.heart.beat.interval":"1000","preserved.heart.beat.timeout":"3000","preserved.ip.delete.timeout":"6000"}'}}
  - {watch: {http: GET /nacos/v3/admin/ns/instance/list, query: {serviceName: 's-${uid}'}, every: 0.25, for: 14, pick: 'if $status == 200 then (.data | map([.port, .healthy]) | sort) else [$status, .data] end', tol: 1.0}, versions: [3]}
