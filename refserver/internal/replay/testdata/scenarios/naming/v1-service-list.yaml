name: v1-service-list
about: 'service list: paging, groups, wildcard, errors, names with filter'
versions: [1, 2, '3.0', '3.1']
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 'l0-${uid}', ip: '${ip}', port: 8000, groupName: 'g-${uid}'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 'l1-${uid}', ip: '${ip}', port: 8001, groupName: 'g-${uid}'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 'l2-${uid}', ip: '${ip}', port: 8002, groupName: 'g-${uid}'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 'l3-${uid}', ip: '${ip}', port: 8003, groupName: 'g-${uid}'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 'l4-${uid}', ip: '${ip}', port: 8004, groupName: 'g-${uid}'}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/service/list, query: {pageNo: 1, pageSize: 2, groupName: 'g-${uid}'}, pick: '[(.doms | length), .count]'}
  - {http: GET /nacos/v1/ns/service/list, query: {pageNo: 2, pageSize: 2, groupName: 'g-${uid}'}, pick: '[(.doms | length), .count]'}
  - {http: GET /nacos/v1/ns/service/list, query: {pageNo: 3, pageSize: 2, groupName: 'g-${uid}'}, pick: '[(.doms | length), .count]'}
  - {http: GET /nacos/v1/ns/service/list, query: {pageNo: 4, pageSize: 2, groupName: 'g-${uid}'}, pick: '[(.doms | length), .count]'}
  - {http: GET /nacos/v1/ns/service/list, query: {pageNo: 0, pageSize: 2, groupName: 'g-${uid}'}, pick: '[(.doms | length), .count]'}
  - {http: GET /nacos/v1/ns/service/list, query: {pageNo: -1, pageSize: 2, groupName: 'g-${uid}'}, pick: '[(.doms | length), .count]'}
  - {http: GET /nacos/v1/ns/service/list, query: {pageNo: 1, pageSize: 0, groupName: 'g-${uid}'}, pick: '[(.doms | length), .count]'}
  - {http: GET /nacos/v1/ns/service/list, query: {pageNo: 1, pageSize: 100, groupName: 'g-${uid}'}, pick: '[(.doms | length), .count]'}
  - {http: GET /nacos/v1/ns/service/list}
  - {http: GET /nacos/v1/ns/service/list, query: {pageNo: 1}}
  - {http: GET /nacos/v1/ns/service/list, query: {pageNo: abc, pageSize: 1, groupName: 'g-${uid}'}, pick: '[(.doms | length), .count]'}
  - {http: GET /nacos/v1/ns/service/list, query: {pageNo: 1, pageSize: 10, groupName: 'g-${uid}'}}
  - {http: GET /nacos/v1/ns/service/list, query: {pageNo: 1, pageSize: 10, groupName: 'nope-${uid}'}}
  - {http: GET /nacos/v1/ns/service/list, query: {pageNo: 1, pageSize: 10, namespaceId: 'nope-${uid}'}}
  - {http: GET /nacos/v1/ns/service/list, query: {pageNo: 1, pageSize: 10, namespaceId: 'nope-${uid}', groupName: '*'}}
  - {http: GET /nacos/v1/ns/service/list, query: {pageNo: 1, pageSize: 1000, groupName: '*'}, pick: '[.count >= 5, all(.doms[]; contains("@@"))]', versions: [1]}
  - {http: GET /nacos/v1/ns/service/list, query: {pageNo: 1, pageSize: 10, groupName: '*'}, versions: [2, 3]}
  - {http: GET /nacos/v1/ns/service/list, query: {pageNo: 1, pageSize: 10, groupName: 'g-${uid}', selector: '{"type":"label","expression":"INSTANCE.metadata.k = ''v''"}'}}
