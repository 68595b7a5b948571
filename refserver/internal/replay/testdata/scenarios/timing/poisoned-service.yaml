name: poisoned-service
profile: own
about: '1.x: a beat without an address registers a null address; every later change of the service is answered as success and lost'
versions: [1]
exclusive: true
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {wait: 1}
  - {http: PUT /nacos/v1/ns/instance/beat, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, beat: '{}'}}
  - {wait: 0.5}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8081}}
  - {wait: 1}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '.hosts | map(.port) | sort'}
  - {http: PUT /nacos/v1/ns/instance/beat, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8081}}
  - {http: DELETE /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {wait: 1}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '.hosts | map(.port) | sort'}
  - {http: DELETE /nacos/v1/ns/service, query: {serviceName: 's-${uid}'}}
