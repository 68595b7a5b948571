name: v1-protect-all-unhealthy
about: 'every instance unhealthy: default threshold without and with service metadata, healthyOnly'
versions: [1, 2]
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, healthy: 'false'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8081, healthy: 'false'}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '[(.hosts | map([.port, .healthy]) | sort), .reachProtectionThreshold]'}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}', healthyOnly: 'true'}, pick: '[(.hosts | map([.port, .healthy]) | sort), .reachProtectionThreshold]'}
  - {http: PUT /nacos/v1/ns/service, query: {serviceName: 's-${uid}', protectThreshold: '0'}}
  - {wait: 0.3}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '[(.hosts | map([.port, .healthy]) | sort), .reachProtectionThreshold]'}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}', healthyOnly: 'true'}, pick: '[(.hosts | map([.port, .healthy]) | sort), .reachProtectionThreshold]'}
  - {http: GET /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: PUT /nacos/v1/ns/service, query: {serviceName: 's-${uid}', protectThreshold: '-1'}}
  - {wait: 0.3}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '[(.hosts | map([.port, .healthy]) | sort), .reachProtectionThreshold]'}
