name: v1-put-instance
about: 'PUT instance: existing, unknown instance, unknown service; runtime and operational metadata'
versions: [1, 2]
keep: [instanceId, port, clientId]
steps:
  - {http: PUT /nacos/v1/ns/instance, query: {serviceName: 'nope-${uid}', ip: '${ip}', port: 8080, metadata: a=1}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: 'a=1,b=1', weight: 5}}
  - {wait: 1.2}
  - {http: PUT /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, weight: 2, metadata: 'b=2,c=3'}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: PUT /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, enabled: 'false'}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: GET /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}, versions: [1, 2]}
  - {http: PUT /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 9999, metadata: z=1}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '.hosts | map(.port) | sort'}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 9999, metadata: y=1}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '.hosts | map([.port, (.metadata | to_entries | map([.key, .value]))]) | sort'}
  - {http: PUT /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, weight: 20000}}
  - {http: PUT /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: abc}}
  - {http: PUT /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, clusterName: a b}}
