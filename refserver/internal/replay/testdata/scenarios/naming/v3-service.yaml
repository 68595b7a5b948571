name: v3-service
about: v3 admin service create, get, update, delete, list
versions: [3]
keep: [instanceId, port, clientId]
steps:
  - {http: GET /nacos/v3/admin/ns/service, query: {serviceName: 's-${uid}'}}
  - {http: PUT /nacos/v3/admin/ns/service, query: {serviceName: 's-${uid}', protectThreshold: '0.1'}}
  - {http: DELETE /nacos/v3/admin/ns/service, query: {serviceName: 's-${uid}'}}
  - {http: POST /nacos/v3/admin/ns/service, query: {serviceName: 's-${uid}', groupName: 'g-${uid}', ephemeral: 'true', protectThreshold: '0.5', metadata: '{"m":"1"}'}}
  - {wait: 1.2}
  - {http: GET /nacos/v3/admin/ns/service, query: {serviceName: 's-${uid}', groupName: 'g-${uid}'}}
  - {http: POST /nacos/v3/admin/ns/service, query: {serviceName: 's-${uid}', groupName: 'g-${uid}'}}
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, groupName: 'g-${uid}'}}
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8081, groupName: 'g-${uid}', ephemeral: 'false'}}
  - {wait: 1.2}
  - {http: GET /nacos/v3/admin/ns/service, query: {serviceName: 's-${uid}', groupName: 'g-${uid}'}}
  - {http: DELETE /nacos/v3/admin/ns/service, query: {serviceName: 's-${uid}', groupName: 'g-${uid}'}}
  - {http: PUT /nacos/v3/admin/ns/service, query: {serviceName: 's-${uid}', groupName: 'g-${uid}', metadata: '{"n":"2"}', ephemeral: 'false'}}
  - {wait: 1.2}
  - {http: GET /nacos/v3/admin/ns/service, query: {serviceName: 's-${uid}', groupName: 'g-${uid}'}}
  - {http: GET /nacos/v3/admin/ns/service/list, query: {groupNameParam: 'g-${uid}'}}
  - {http: GET /nacos/v3/admin/ns/service/list, query: {groupNameParam: 'g-${uid}', withInstances: 'true'}}
  - {http: GET /nacos/v3/admin/ns/service/list, query: {groupNameParam: 'g-${uid}', ignoreEmptyService: 'true'}}
  - {http: GET /nacos/v3/admin/ns/service/list, query: {groupNameParam: 'g-${uid}', pageNo: 2, pageSize: 1}}
  - {http: GET /nacos/v3/admin/ns/service/list, query: {groupNameParam: 'zz-${uid}'}}
  - {http: POST /nacos/v3/admin/ns/service, query: {serviceName: 'x-${uid}', protectThreshold: abc}, pick: 'if type == "object" and has("code") then [$status, .code, .data] else [$status, .] end'}
  - {http: POST /nacos/v3/admin/ns/service, query: {serviceName: 'x-${uid}', protectThreshold: '5'}}
  - {http: POST /nacos/v3/admin/ns/service, query: {serviceName: 'y-${uid}', selector: '{"type":"nope"}'}}
  - {http: POST /nacos/v3/admin/ns/service, query: {serviceName: 'y-${uid}', selector: '{bad'}, timeout: 4}
  - {http: POST /nacos/v3/admin/ns/service, query: {serviceName: 'z-${uid}', selector: '{"type":"label","expression":"bad"}'}}
  - {http: POST /nacos/v3/admin/ns/service, query: {serviceName: 'd-${uid}'}}
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 'd-${uid}', ip: '${ip}', port: 8090}}
  - {http: DELETE /nacos/v3/admin/ns/service, query: {serviceName: 'd-${uid}'}}
  - {http: DELETE /nacos/v3/admin/ns/service, query: {serviceName: 'x-${uid}'}}
  - {http: GET /nacos/v3/admin/ns/service/selector/types}
  - {http: DELETE /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, groupName: 'g-${uid}'}}
  - {wait: 1.2}
  - {http: DELETE /nacos/v3/admin/ns/service, query: {serviceName: 's-${uid}', groupName: 'g-${uid}'}}
