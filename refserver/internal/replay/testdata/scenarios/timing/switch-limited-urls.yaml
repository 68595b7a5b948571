name: switch-limited-urls
profile: own
about: limitedUrlMap answers its status with an empty body; v1 only
versions: [1, 2, '3.0', '3.1']
exclusive: true
keep: [instanceId, port, clientId]
steps:
  - {http: PUT /nacos/v1/ns/operator/switches, query: {entry: limitedUrlMap, value: '/nacos/v1/ns/service/names:418', debug: 'true'}, versions: [1, 2]}
  - {http: PUT /nacos/v3/admin/ns/ops/switches, query: {entry: limitedUrlMap, value: '/nacos/v1/ns/service/names:418', debug: 'true'}, versions: [3]}
  - {http: GET /nacos/v1/ns/service/names}
  - {http: GET /nacos/v1/ns/service/list, query: {pageNo: 1, pageSize: 1, groupName: 'none-${uid}'}}
  - {http: PUT /nacos/v1/ns/operator/switches, query: {entry: limitedUrlMap, value: '', debug: 'true'}, versions: [1, 2]}
  - {http: PUT /nacos/v3/admin/ns/ops/switches, query: {entry: limitedUrlMap, value: '', debug: 'true'}, versions: [3]}
