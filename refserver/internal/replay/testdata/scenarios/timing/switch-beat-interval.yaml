name: switch-beat-interval
profile: own
about: switches clientBeatInterval and lightBeatEnabled show in beat answers
versions: [1, 2, '3.0', '3.1']
exclusive: true
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {wait: 1.2}
  - {http: PUT /nacos/v1/ns/operator/switches, query: {entry: clientBeatInterval, value: '7000', debug: 'true'}, versions: [1, 2]}
  - {http: PUT /nacos/v3/admin/ns/ops/switches, query: {entry: clientBeatInterval, value: '7000', debug: 'true'}, versions: [3]}
  - {http: PUT /nacos/v1/ns/instance/beat, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: PUT /nacos/v1/ns/operator/switches, query: {entry: lightBeatEnabled, value: 'false', debug: 'true'}, versions: [1, 2]}
  - {http: PUT /nacos/v3/admin/ns/ops/switches, query: {entry: lightBeatEnabled, value: 'false', debug: 'true'}, versions: [3]}
  - {http: PUT /nacos/v1/ns/instance/beat, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: PUT /nacos/v1/ns/instance/beat, query: {serviceName: 'nope-${uid}', ip: '${ip}', port: 8080}}
  - {http: PUT /nacos/v1/ns/operator/switches, query: {entry: clientBeatInterval, value: '5000', debug: 'true'}, versions: [1, 2]}
  - {http: PUT /nacos/v3/admin/ns/ops/switches, query: {entry: clientBeatInterval, value: '5000', debug: 'true'}, versions: [3]}
  - {http: PUT /nacos/v1/ns/operator/switches, query: {entry: lightBeatEnabled, value: 'true', debug: 'true'}, versions: [1, 2]}
  - {http: PUT /nacos/v3/admin/ns/ops/switches, query: {entry: lightBeatEnabled, value: 'true', debug: 'true'}, versions: [3]}
  - {http: PUT /nacos/v1/ns/instance/beat, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
