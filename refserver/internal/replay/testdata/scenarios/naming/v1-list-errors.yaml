name: v1-list-errors
about: 'list: unknown service, bad udpPort, grouped name and groupName, healthyOnly values, unknown namespace'
versions: [1, 2, '3.0', '3.1']
keep: [instanceId, port, clientId]
steps:
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 'nope-${uid}'}}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 'g@@nope-${uid}'}}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 'g@@nope-${uid}', groupName: h}}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}', udpPort: abc}}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}', namespaceId: 'ns-nope-${uid}'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, healthy: 'false'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8081}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}', healthyOnly: 'true'}, pick: '.hosts | map(.port)'}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}', healthyOnly: 'yes'}, pick: '.hosts | map(.port) | sort'}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}', healthyOnly: 'TRUE'}, pick: '.hosts | map(.port) | sort'}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: '@@x'}}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: g@@}}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: a b}}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}', isCheck: 'true'}}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}', groupName: ' '}}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}', clusters: a b}}
