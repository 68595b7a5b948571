name: v1-service-crud
about: service create, exists, get, update, delete, unknown
versions: [1, 2]
keep: [instanceId, port, clientId]
steps:
  - {http: GET /nacos/v1/ns/service, query: {serviceName: 's-${uid}'}}
  - {http: PUT /nacos/v1/ns/service, query: {serviceName: 's-${uid}', protectThreshold: '0.1'}}
  - {http: DELETE /nacos/v1/ns/service, query: {serviceName: 's-${uid}'}}
  - {http: POST /nacos/v1/ns/service, query: {serviceName: 's-${uid}', protectThreshold: '0.5', metadata: m=1}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/service, query: {serviceName: 's-${uid}'}}
  - {http: POST /nacos/v1/ns/service, query: {serviceName: 's-${uid}'}}
  - {http: PUT /nacos/v1/ns/service, query: {serviceName: 's-${uid}'}}
  - {http: PUT /nacos/v1/ns/service, query: {serviceName: 's-${uid}', protectThreshold: '0.25', metadata: n=2}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/service, query: {serviceName: 's-${uid}'}}
  - {http: PUT /nacos/v1/ns/service, query: {serviceName: 's-${uid}', protectThreshold: abc}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/service, query: {serviceName: 's-${uid}'}, pick: '[.protectThreshold, .metadata]'}
  - {http: POST /nacos/v1/ns/service, query: {serviceName: 'x-${uid}', protectThreshold: abc}, pick: '[$status, (if type == "string" then . else .message // "" end)[:30]]'}
  - {http: POST /nacos/v1/ns/service, query: {serviceName: 'y-${uid}', protectThreshold: '-1'}}
  - {http: POST /nacos/v1/ns/service, query: {serviceName: 'z-${uid}', protectThreshold: '5'}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/service, query: {serviceName: 'y-${uid}'}, pick: '.protectThreshold'}
  - {http: GET /nacos/v1/ns/service, query: {serviceName: 'z-${uid}'}, pick: '.protectThreshold'}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {wait: 1.2}
  - {http: DELETE /nacos/v1/ns/service, query: {serviceName: 's-${uid}'}}
  - {http: DELETE /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {wait: 1.2}
  - {http: DELETE /nacos/v1/ns/service, query: {serviceName: 's-${uid}'}}
  - {http: GET /nacos/v1/ns/service, query: {serviceName: 's-${uid}'}}
  - {http: POST /nacos/v1/ns/service}
  - {http: PUT /nacos/v1/ns/service}
  - {http: DELETE /nacos/v1/ns/service}
  - {http: GET /nacos/v1/ns/service}
  - {http: POST /nacos/v1/ns/service, query: {serviceName: 'g1@@s-${uid}', groupName: h}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/service, query: {serviceName: 's-${uid}', groupName: g1}}
  - {http: POST /nacos/v1/ns/service, query: {serviceName: a b}}
  - {http: DELETE /nacos/v1/ns/service, query: {serviceName: 'y-${uid}'}}
  - {http: DELETE /nacos/v1/ns/service, query: {serviceName: 'z-${uid}'}}
  - {http: DELETE /nacos/v1/ns/service, query: {serviceName: 's-${uid}', groupName: g1}}
