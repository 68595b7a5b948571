name: v2-protect
about: 'v2: threshold with an ephemeral service created before registration'
versions: [2]
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v2/ns/service, query: {serviceName: 's-${uid}', ephemeral: 'true', protectThreshold: '0.5'}}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8001}}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8002, healthy: 'false'}}
  - {wait: 1.2}
  - {http: GET /nacos/v2/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '.data | [(.hosts | map([.port, .healthy]) | sort), .reachProtectionThreshold]'}
  - {http: GET /nacos/v2/ns/instance/list, query: {serviceName: 's-${uid}', healthyOnly: 'true'}, pick: '.data | [(.hosts | map([.port, .healthy]) | sort), .reachProtectionThreshold]'}
  - {http: GET /nacos/v2/ns/instance/list, query: {serviceName: 's-${uid}', clusterName: DEFAULT}, pick: '.data | [(.hosts | map([.port, .healthy]) | sort), .reachProtectionThreshold]'}
  - {http: GET /nacos/v2/ns/instance/list, query: {serviceName: 's-${uid}', clusterName: nope}, pick: '.data | [(.hosts | map([.port, .healthy]) | sort), .reachProtectionThreshold]'}
  - {http: PUT /nacos/v2/ns/service, query: {serviceName: 's-${uid}'}}
  - {wait: 0.3}
  - {http: GET /nacos/v2/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '.data | [(.hosts | map([.port, .healthy]) | sort), .reachProtectionThreshold]'}
