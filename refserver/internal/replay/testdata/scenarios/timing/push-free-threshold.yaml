name: push-free-threshold
about: a protection threshold is effective at once
versions: [1, 2]
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8081, healthy: 'false'}}
  - {wait: 1.2}
  - {watch: {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, every: 0.25, for: 0.05, pick: '.hosts | map([.port, .healthy]) | sort', tol: 4}}
  - {http: PUT /nacos/v1/ns/service, query: {serviceName: 's-${uid}', protectThreshold: '0.5'}}
  - {watch: {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, every: 0.25, for: 0.05, pick: '.hosts | map([.port, .healthy]) | sort', tol: 4}}
  - {http: PUT /nacos/v1/ns/service, query: {serviceName: 's-${uid}', protectThreshold: '0'}}
  - {watch: {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, every: 0.25, for: 0.05, pick: '.hosts | map([.port, .healthy]) | sort', tol: 4}}
