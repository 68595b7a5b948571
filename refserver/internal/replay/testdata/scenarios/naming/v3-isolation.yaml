name: v3-isolation
about: v3 namespaces and groups are isolated; namespaces need not exist
versions: [3]
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, namespaceId: 'nsx-${uid}'}}
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, groupName: gx}}
  - {wait: 1.2}
  - {http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's-${uid}', namespaceId: 'nsx-${uid}'}, pick: '.data | map([.serviceName, .port])'}
  - {http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's-${uid}', groupName: gx}, pick: '.data | map([.serviceName, .port])'}
  - {http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's-${uid}', namespaceId: public, groupName: gx}, pick: '.data | map([.serviceName, .port])'}
  - {http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's-${uid}', namespaceId: '', groupName: gx}, pick: '.data | map([.serviceName, .port])'}
  - {http: GET /nacos/v3/admin/ns/service/list, query: {namespaceId: 'nsx-${uid}'}}
