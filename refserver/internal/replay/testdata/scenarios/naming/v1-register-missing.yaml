name: v1-register-missing
about: missing and blank required parameters of every instance operation
versions: [1, 2, '3.0', '3.1']
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}'}}
  - {http: POST /nacos/v1/ns/instance, query: {ip: '${ip}', port: 1}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: '', ip: '${ip}', port: 1}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: ' ', ip: '${ip}', port: 1}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '', port: 1}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: ' ', port: 1}, versions: [2, 3]}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: ''}}
  - {http: DELETE /nacos/v1/ns/instance}
  - {http: DELETE /nacos/v1/ns/instance, query: {serviceName: 's-${uid}'}}
  - {http: DELETE /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}'}}
  - {http: PUT /nacos/v1/ns/instance}
  - {http: PUT /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}'}}
  - {http: PATCH /nacos/v1/ns/instance}
  - {http: PATCH /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}'}}
  - {http: GET /nacos/v1/ns/instance/list}
  - {http: GET /nacos/v1/ns/instance}
  - {http: GET /nacos/v1/ns/instance, query: {serviceName: 's-${uid}'}}
  - {http: GET /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}'}}
  - {http: PUT /nacos/v1/ns/instance/beat}
  - {http: PUT /nacos/v1/ns/instance/beat, query: {serviceName: 's-${uid}'}}
  - {http: GET /nacos/v1/ns/instance/statuses}
  - {http: PUT /nacos/v1/ns/instance/metadata/batch}
  - {http: PUT /nacos/v1/ns/instance/metadata/batch, query: {serviceName: 's-${uid}'}}
  - {http: DELETE /nacos/v1/ns/instance/metadata/batch, query: {serviceName: 's-${uid}'}}
