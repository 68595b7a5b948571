name: v1-subscribers
about: 'service subscribers: unknown service, UDP subscriber, fuzzy match, paging'
versions: [1, 2]
keep: [instanceId, port, clientId]
steps:
  - {udp: {as: u1}}
  - {http: GET /nacos/v1/ns/service/subscribers}
  - {http: GET /nacos/v1/ns/service/subscribers, query: {serviceName: 's-${uid}'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}', clientIP: 127.0.0.1, udpPort: '${u1.port}', app: myapp}, headers: {User-Agent: 'Nacos-Java-Client:v1.4.8'}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/service/subscribers, query: {serviceName: 's-${uid}'}, pick: '[.count, (.subscribers | map(keys)), (.subscribers | map([.agent, .app, .ip, .namespaceId, .serviceName, (.addrStr | split(":")[0])]))]'}
  - {http: GET /nacos/v1/ns/service/subscribers, query: {serviceName: 's-${uid}', pageNo: 2, pageSize: 1}, pick: '[.count, (.subscribers | map(keys)), (.subscribers | map([.agent, .app, .ip, .namespaceId, .serviceName, (.addrStr | split(":")[0])]))]'}
  - {http: GET /nacos/v1/ns/service/subscribers, query: {serviceName: 's-${uid}', aggregation: 'false'}, pick: '[.count, (.subscribers | map(keys)), (.subscribers | map([.agent, .app, .ip, .namespaceId, .serviceName, (.addrStr | split(":")[0])]))]'}
  - {http: GET /nacos/v1/ns/service/subscribers, query: {serviceName: 's-${uid}', namespaceId: pub}, pick: '[.count, (.subscribers | map(keys)), (.subscribers | map([.agent, .app, .ip, .namespaceId, .serviceName, (.addrStr | split(":")[0])]))]'}
  - {http: GET /nacos/v1/ns/service/subscribers, query: {serviceName: 's-${uid}', groupName: other}, pick: '[.count, (.subscribers | map(keys)), (.subscribers | map([.agent, .app, .ip, .namespaceId, .serviceName, (.addrStr | split(":")[0])]))]'}
  - {http: GET /nacos/v1/ns/service/subscribers, query: {serviceName: 's-${uid}', groupName: DEFAULT}, pick: '[.count, (.subscribers | map(keys)), (.subscribers | map([.agent, .app, .ip, .namespaceId, .serviceName, (.addrStr | split(":")[0])]))]'}
  - {http: GET /nacos/v1/ns/service/subscribers, query: {serviceName: 's-${u'}, pick: '.count'}
