name: v3-heartbeat
about: 'v3 renewal: ignores metadata, weight and cluster; unknown, other service, persistent, gRPC-free cases; missing parameters'
versions: [3]
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: a=1, weight: 3}}
  - {wait: 1.2}
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, heartBeat: 'true', metadata: b=2, weight: 9, clusterName: other, enabled: 'false'}}
  - {wait: 1.2}
  - {http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 'other-${uid}', ip: '${ip}', port: 8080, heartBeat: 'true'}}
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 9999, heartBeat: 'true'}}
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, heartBeat: 'true', weight: -5}}
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: abc, heartBeat: 'true'}}
  - {http: POST /nacos/v3/client/ns/instance, query: {heartBeat: 'true', serviceName: 's-${uid}', ip: '${ip}'}}
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 'p-${uid}', ip: '${ip}', port: 8080, ephemeral: 'false'}}
  - {wait: 1.2}
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 'p-${uid}', ip: '${ip}', port: 8080, heartBeat: 'true'}}
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 'p-${uid}', ip: '${ip}', port: 8080, heartBeat: 'true', ephemeral: 'false'}}
  - {http: DELETE /nacos/v3/client/ns/instance, query: {serviceName: 'p-${uid}', ip: '${ip}', port: 8080, ephemeral: 'false'}}
