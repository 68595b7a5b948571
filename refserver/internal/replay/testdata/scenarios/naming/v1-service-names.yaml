name: v1-service-names
about: 'service names: map key, grouping, count'
versions: [1, 2]
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, namespaceId: 'n-${uid}'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 't-${uid}', ip: '${ip}', port: 8080, namespaceId: 'n-${uid}', groupName: g}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/service/names, query: {namespaceId: 'n-${uid}'}}
  - {http: GET /nacos/v1/ns/service/names, query: {namespaceId: 'n-${uid}', expr: t-}}
  - {http: GET /nacos/v1/ns/service/names, query: {namespaceId: 'n-${uid}', expr: zzz}}
  - {http: GET /nacos/v1/ns/service/names, query: {namespaceId: 'unknown-${uid}'}, versions: [2]}
  - {http: GET /nacos/v1/ns/service/names, query: {namespaceId: 'unknown-${uid}'}, pick: '$status', versions: [1]}
  - {http: POST /nacos/v1/ns/service/names}
