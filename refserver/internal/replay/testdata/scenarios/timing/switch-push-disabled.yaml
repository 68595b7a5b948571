name: switch-push-disabled
profile: own
about: 'switch pushEnabled=false: queries stay live on 1.x, freeze later; enabling heals'
versions: [1, 2, 3]
successors: true
exclusive: true
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: 'hosts | map(.port) | sort'}
  - {http: PUT /nacos/v1/ns/operator/switches, query: {entry: pushEnabled, value: 'false', debug: 'true'}, versions: [1, 2]}
  - {http: PUT /nacos/v3/admin/ns/ops/switches, query: {entry: pushEnabled, value: 'false', debug: 'true'}, versions: [3]}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8081}}
  - {wait: 3}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: 'hosts | map(.port) | sort'}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 'other-${uid}'}, pick: 'hosts'}
  - {http: PUT /nacos/v1/ns/operator/switches, query: {entry: pushEnabled, value: 'true', debug: 'true'}, versions: [1, 2]}
  - {http: PUT /nacos/v3/admin/ns/ops/switches, query: {entry: pushEnabled, value: 'true', debug: 'true'}, versions: [3]}
  - {wait: 1}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: 'hosts | map(.port) | sort'}
