name: v3-renewal
about: v3 renewals every 5 s keep the instance; it lapses afterwards; a late renewal restores it or reports it gone
versions: [3]
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {together: [[{wait: 2}, {beat: {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, heartBeat: 'true'}, every: 5, for: 21}}], [{watch: {http: GET /nacos/v3/admin/ns/instance/list, query: {serviceName: 's-${uid}'}, every: 0.25, for: 58, pick: 'if $status == 200 then (.data | map([.port, .healthy]) | sort) else [$status, .data] end', tol: 1.3}, versions: [3]}]]}
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, heartBeat: 'true'}}
