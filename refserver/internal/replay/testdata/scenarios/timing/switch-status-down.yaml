name: switch-status-down
profile: own
about: 'overriddenServerStatus DOWN and READ_ONLY: 503 on v1, other routes go on, recovery with a server agent'
versions: [1, 2, '3.0', '3.1']
exclusive: true
keep: [instanceId, port, clientId]
steps:
  - {http: PUT /nacos/v1/ns/operator/switches, query: {entry: overriddenServerStatus, value: DOWN, debug: 'true'}, versions: [1, 2]}
  - {http: PUT /nacos/v3/admin/ns/ops/switches, query: {entry: overriddenServerStatus, value: DOWN, debug: 'true'}, versions: [3]}
  - {wait: 6}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, headers: {User-Agent: 'Nacos-Server:v2.0.0'}}
  - {http: GET /nacos/v2/ns/instance/list, query: {serviceName: 's-${uid}'}, versions: [2]}
  - {http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's-${uid}'}, versions: [3]}
  - {http: 'GET /nacos/v1/cs/configs?dataId=x&group=y&tenant=', versions: [1, 2]}
  - {http: PUT /nacos/v1/ns/operator/switches, query: {entry: overriddenServerStatus, value: 'null', debug: 'true'}, versions: [1, 2]}
  - {http: PUT /nacos/v1/ns/operator/switches, query: {entry: overriddenServerStatus, value: READ_ONLY, debug: 'true'}, headers: {User-Agent: 'Nacos-Server:v2.0.0'}, versions: [1, 2]}
  - {http: PUT /nacos/v3/admin/ns/ops/switches, query: {entry: overriddenServerStatus, value: READ_ONLY, debug: 'true'}, versions: [3]}
  - {wait: 6}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: PUT /nacos/v1/ns/operator/switches, query: {entry: overriddenServerStatus, value: WRITE_ONLY, debug: 'true'}, headers: {User-Agent: 'Nacos-Server:v2.0.0'}, versions: [1, 2]}
  - {http: PUT /nacos/v3/admin/ns/ops/switches, query: {entry: overriddenServerStatus, value: WRITE_ONLY, debug: 'true'}, versions: [3]}
  - {wait: 6}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: PUT /nacos/v1/ns/operator/switches, query: {entry: overriddenServerStatus, value: 'null', debug: 'true'}, headers: {User-Agent: 'Nacos-Server:v2.0.0'}, versions: [1, 2]}
  - {http: PUT /nacos/v3/admin/ns/ops/switches, query: {entry: overriddenServerStatus, value: 'null', debug: 'true'}, versions: [3]}
  - {wait: 6}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '$status'}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
