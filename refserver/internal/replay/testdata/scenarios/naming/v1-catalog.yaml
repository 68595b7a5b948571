name: v1-catalog
about: 'console catalog: service, instances, services with and without instances, not found'
versions: [1, 2]
keep: [instanceId, port, clientId]
steps:
  - {http: GET /nacos/v1/ns/catalog/service, query: {serviceName: 's-${uid}'}}
  - {http: GET /nacos/v1/ns/catalog/instances, query: {serviceName: 's-${uid}', clusterName: DEFAULT, pageNo: 1, pageSize: 10}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, groupName: 'g-${uid}', enabled: 'false', metadata: a=1}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8081, groupName: 'g-${uid}', healthy: 'false'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8082, groupName: 'g-${uid}', clusterName: c2}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/catalog/service, query: {serviceName: 's-${uid}', groupName: 'g-${uid}'}}
  - {http: GET /nacos/v1/ns/catalog/instances, query: {serviceName: 's-${uid}', groupName: 'g-${uid}', clusterName: DEFAULT, pageNo: 1, pageSize: 10}}
  - {http: GET /nacos/v1/ns/catalog/instances, query: {serviceName: 's-${uid}', groupName: 'g-${uid}', clusterName: DEFAULT, pageNo: 2, pageSize: 10}}
  - {http: GET /nacos/v1/ns/catalog/instances, query: {serviceName: 's-${uid}', groupName: 'g-${uid}', clusterName: nope, pageNo: 1, pageSize: 10}}
  - {http: GET /nacos/v1/ns/catalog/instances, query: {serviceName: 's-${uid}', groupName: 'g-${uid}', pageNo: 1, pageSize: 10}}
  - {http: GET /nacos/v1/ns/catalog/services, query: {pageNo: 1, pageSize: 10, groupNameParam: 'g-${uid}'}}
  - {http: GET /nacos/v1/ns/catalog/services, query: {pageNo: 1, pageSize: 10, groupNameParam: 'g-${uid}', serviceNameParam: zzz}}
  - {http: GET /nacos/v1/ns/catalog/services, query: {pageNo: 1, pageSize: 10, groupNameParam: 'g-${uid}', hasIpCount: 'true'}}
  - {http: GET /nacos/v1/ns/catalog/services, query: {pageNo: 0, pageSize: 10, groupNameParam: 'g-${uid}', withInstances: 'true'}}
  - {http: GET /nacos/v1/ns/catalog/services, query: {pageNo: 1, pageSize: 10, groupNameParam: 'g-${uid}', withInstances: 'true'}}
  - {http: GET /nacos/v1/ns/catalog/services, query: {pageNo: 2, pageSize: 1, groupNameParam: 'g-${uid}'}}
  - {http: GET /nacos/v1/ns/catalog/services, pick: '$status'}
  - {http: GET /nacos/v1/ns/catalog/services, query: {pageNo: 1, pageSize: 10, instance: '${ip}:8081'}, pick: '.serviceList | if length == 1 then map(.name) else "many" end', versions: [1]}
