name: v3-cluster-health
about: v3 admin cluster and health
versions: [3]
keep: [instanceId, port, clientId]
steps:
  - {http: PUT /nacos/v3/admin/ns/cluster, query: {serviceName: 's-${uid}', clusterName: DEFAULT, checkPort: 80, useInstancePort4Check: 'true', healthChecker: '{"type":"NONE"}'}}
  - {http: PUT /nacos/v3/admin/ns/health/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, healthy: 'false'}}
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, ephemeral: 'false'}}
  - {wait: 1.2}
  - {http: PUT /nacos/v3/admin/ns/health/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, healthy: 'false'}}
  - {http: PUT /nacos/v3/admin/ns/cluster, query: {serviceName: 's-${uid}', clusterName: DEFAULT, checkPort: 80, useInstancePort4Check: 'true', healthChecker: '{bad'}, timeout: 4}
  - {http: PUT /nacos/v3/admin/ns/cluster, query: {serviceName: 's-${uid}', clusterName: DEFAULT, checkPort: 80, useInstancePort4Check: 'true', healthChecker: '{"type":"nope"}'}}
  - {http: PUT /nacos/v3/admin/ns/cluster, query: {serviceName: 's-${uid}', clusterName: DEFAULT, checkPort: 81, useInstancePort4Check: 'false', healthChecker: '{"type":"HTTP","path":"/x","headers":"a:b","expectedResponseCode":204}', metadata: k=v}}
  - {wait: 1.2}
  - {http: GET /nacos/v3/admin/ns/service, query: {serviceName: 's-${uid}'}}
  - {http: PUT /nacos/v3/admin/ns/cluster, query: {serviceName: 's-${uid}', clusterName: DEFAULT, checkPort: 80, useInstancePort4Check: 'true', healthChecker: '{"type":"NONE"}'}}
  - {wait: 1.2}
  - {http: PUT /nacos/v3/admin/ns/health/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, healthy: 'false'}}
  - {wait: 1.2}
  - {http: GET /nacos/v3/admin/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: PUT /nacos/v3/admin/ns/health/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 9999, healthy: 'false'}}
  - {http: DELETE /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, ephemeral: 'false'}}
  - {http: GET /nacos/v3/admin/ns/health/checkers}
  - {http: PUT /nacos/v3/admin/ns/health, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, healthy: 'true'}}
