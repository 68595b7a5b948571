name: v2-service
about: v2 service create, get, update, delete, list; kinds
versions: [2]
keep: [instanceId, port, clientId]
steps:
  - {http: GET /nacos/v2/ns/service, query: {serviceName: 's-${uid}'}}
  - {http: PUT /nacos/v2/ns/service, query: {serviceName: 's-${uid}', protectThreshold: '0.1'}}
  - {http: DELETE /nacos/v2/ns/service, query: {serviceName: 's-${uid}'}}
  - {http: POST /nacos/v2/ns/service, query: {serviceName: 's-${uid}', groupName: 'g-${uid}', ephemeral: 'true', protectThreshold: '0.5', metadata: m=1}}
  - {wait: 1.2}
  - {http: GET /nacos/v2/ns/service, query: {serviceName: 's-${uid}', groupName: 'g-${uid}'}}
  - {http: POST /nacos/v2/ns/service, query: {serviceName: 's-${uid}', groupName: 'g-${uid}'}}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, groupName: 'g-${uid}'}}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8081, groupName: 'g-${uid}', ephemeral: 'false'}}
  - {wait: 1.2}
  - {http: DELETE /nacos/v2/ns/service, query: {serviceName: 's-${uid}', groupName: 'g-${uid}'}}
  - {http: PUT /nacos/v2/ns/service, query: {serviceName: 's-${uid}', groupName: 'g-${uid}', metadata: n=2, ephemeral: 'false'}}
  - {wait: 1.2}
  - {http: GET /nacos/v2/ns/service, query: {serviceName: 's-${uid}', groupName: 'g-${uid}'}}
  - {http: GET /nacos/v2/ns/service/list, query: {groupName: 'g-${uid}'}}
  - {http: GET /nacos/v2/ns/service/list, query: {groupName: 'g-${uid}', pageSize: 501}}
  - {http: GET /nacos/v2/ns/service/list, query: {groupName: 'g-${uid}', pageNo: 0, pageSize: 0}}
  - {http: POST /nacos/v2/ns/service, query: {serviceName: 'x-${uid}', protectThreshold: abc}, pick: 'if type == "object" and has("code") then [$status, .code, .data] else [$status, .] end'}
  - {http: POST /nacos/v2/ns/service, query: {serviceName: 'x-${uid}', selector: '{"type":"nope"}'}}
  - {http: POST /nacos/v2/ns/service, query: {serviceName: 'x-${uid}', selector: '{bad'}, timeout: 4}
  - {http: POST /nacos/v2/ns/service, query: {serviceName: 'd-${uid}'}}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 'd-${uid}', ip: '${ip}', port: 8090}}
  - {http: DELETE /nacos/v2/ns/service, query: {serviceName: 'd-${uid}'}}
  - {http: DELETE /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, groupName: 'g-${uid}'}}
  - {wait: 1.2}
  - {http: DELETE /nacos/v2/ns/service, query: {serviceName: 's-${uid}', groupName: 'g-${uid}'}}
