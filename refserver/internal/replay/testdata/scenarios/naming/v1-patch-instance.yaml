name: v1-patch-instance
about: 'PATCH instance: given fields only; not found; reset trap; unchecked weight; healthy'
versions: [1, 2]
keep: [instanceId, port, clientId]
steps:
  - {http: PATCH /nacos/v1/ns/instance, query: {serviceName: 'nope-${uid}', ip: '${ip}', port: 8080, weight: 2}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: 'a=1,b=1', weight: 5}}
  - {wait: 1.2}
  - {http: PATCH /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 9999, weight: 2}}
  - {http: PATCH /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, clusterName: c9, weight: 2}}
  - {http: PATCH /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: 'b=2,c=3'}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: PATCH /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, weight: 7}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: PATCH /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, healthy: 'false'}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: PATCH /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, weight: 20000}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '.hosts | map(.weight)'}
  - {http: PATCH /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, weight: abc}}
  - {http: PATCH /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: abc}}
  - {http: PATCH /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, enabled: 'false'}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: PATCH /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, app: x}, versions: [1]}
