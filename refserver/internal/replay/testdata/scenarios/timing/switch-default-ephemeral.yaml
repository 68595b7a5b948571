name: switch-default-ephemeral
profile: own
about: switch defaultInstanceEphemeral=false changes the default kind
versions: [1, 2, '3.0', '3.1']
exclusive: true
keep: [instanceId, port, clientId]
steps:
  - {http: PUT /nacos/v1/ns/operator/switches, query: {entry: defaultInstanceEphemeral, value: 'false', debug: 'true'}, versions: [1, 2]}
  - {http: PUT /nacos/v3/admin/ns/ops/switches, query: {entry: defaultInstanceEphemeral, value: 'false', debug: 'true'}, versions: [3]}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '.hosts | map([.port, .ephemeral])'}
  - {http: DELETE /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: PUT /nacos/v1/ns/operator/switches, query: {entry: defaultInstanceEphemeral, value: 'true', debug: 'true'}, versions: [1, 2]}
  - {http: PUT /nacos/v3/admin/ns/ops/switches, query: {entry: defaultInstanceEphemeral, value: 'true', debug: 'true'}, versions: [3]}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 't-${uid}', ip: '${ip}', port: 8080}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 't-${uid}'}, pick: '.hosts | map([.port, .ephemeral])'}
