name: v1-protect-boundary
about: 7 of 10 healthy with threshold 0.7 is reached, 8 of 10 is not; lowering the threshold shows real health at once
versions: [1, 2]
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8000, healthy: 'true'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8001, healthy: 'true'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8002, healthy: 'true'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8003, healthy: 'true'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8004, healthy: 'true'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8005, healthy: 'true'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8006, healthy: 'true'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8007, healthy: 'false'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8008, healthy: 'false'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8009, healthy: 'false'}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '[(.hosts | map([.port, .healthy]) | sort), .reachProtectionThreshold]'}
  - {http: PUT /nacos/v1/ns/service, query: {serviceName: 's-${uid}', protectThreshold: '0.7'}}
  - {wait: 0.3}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '[(.hosts | map([.port, .healthy]) | sort), .reachProtectionThreshold]'}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}', healthyOnly: 'true'}, pick: '[(.hosts | map([.port, .healthy]) | sort), .reachProtectionThreshold]'}
  - {http: GET /nacos/v1/ns/catalog/services, query: {pageNo: 1, pageSize: 50, serviceNameParam: 's-${uid}'}, pick: '.serviceList | map(.triggerFlag)'}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8007}}
  - {http: PUT /nacos/v1/ns/instance/beat, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8007}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '[(.hosts | map([.port, .healthy]) | sort), .reachProtectionThreshold]'}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}', healthyOnly: 'true'}, pick: '[(.hosts | map([.port, .healthy]) | sort), .reachProtectionThreshold]'}
  - {http: PUT /nacos/v1/ns/service, query: {serviceName: 's-${uid}', protectThreshold: '0.81'}}
  - {wait: 0.3}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '[(.hosts | map([.port, .healthy]) | sort), .reachProtectionThreshold]'}
  - {http: PUT /nacos/v1/ns/service, query: {serviceName: 's-${uid}', protectThreshold: '0'}}
  - {wait: 0.3}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '[(.hosts | map([.port, .healthy]) | sort), .reachProtectionThreshold]'}
  - {http: GET /nacos/v1/ns/catalog/services, query: {pageNo: 1, pageSize: 50, serviceNameParam: 's-${uid}'}, pick: '.serviceList | map(.triggerFlag)'}
