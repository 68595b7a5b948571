name: v1-protect-clusters
about: the ratio is taken over the requested clusters; weight 0 counts
versions: [1, 2]
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8001, clusterName: A, weight: 0}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8002, clusterName: A, healthy: 'false'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8003, clusterName: B}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8004, clusterName: B}}
  - {wait: 1.2}
  - {http: PUT /nacos/v1/ns/service, query: {serviceName: 's-${uid}', protectThreshold: '0.5'}}
  - {wait: 0.3}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}', clusters: A}, pick: '[(.hosts | map([.port, .healthy]) | sort), .reachProtectionThreshold]'}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}', clusters: 'A,B'}, pick: '[(.hosts | map([.port, .healthy]) | sort), .reachProtectionThreshold]'}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}', clusters: B}, pick: '[(.hosts | map([.port, .healthy]) | sort), .reachProtectionThreshold]'}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '[(.hosts | map([.port, .healthy]) | sort), .reachProtectionThreshold]'}
  - {http: PUT /nacos/v1/ns/service, query: {serviceName: 's-${uid}', protectThreshold: '1'}}
  - {wait: 0.3}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}', clusters: B}, pick: '[(.hosts | map([.port, .healthy]) | sort), .reachProtectionThreshold]'}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}', clusters: none}, pick: '[(.hosts | map([.port, .healthy]) | sort), .reachProtectionThreshold]'}
