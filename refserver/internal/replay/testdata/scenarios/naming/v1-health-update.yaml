name: v1-health-update
about: manual health only with checker NONE; required parameters; unknown names; ephemeral instances
versions: [1, 2]
keep: [instanceId, port, clientId]
steps:
  - {http: PUT /nacos/v1/ns/health}
  - {http: PUT /nacos/v1/ns/health, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: PUT /nacos/v1/ns/health, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, healthy: 'false'}, versions: [2]}
  - {http: PUT /nacos/v1/ns/health, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, healthy: 'false'}, pick: '$status', versions: [1]}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, ephemeral: 'false'}}
  - {wait: 1.2}
  - {http: PUT /nacos/v1/ns/health, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, healthy: 'false'}}
  - {http: PUT /nacos/v1/ns/cluster, query: {clusterName: DEFAULT, serviceName: 's-${uid}', checkPort: 80, useInstancePort4Check: 'true', healthChecker: '{"type":"NONE"}'}}
  - {wait: 1.2}
  - {http: PUT /nacos/v1/ns/health, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, healthy: 'false'}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: PUT /nacos/v1/ns/health/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, valid: 'true'}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: PUT /nacos/v1/ns/health, query: {serviceName: 's-${uid}', ip: '${ip}', port: 9999, healthy: 'false'}}
  - {http: PUT /nacos/v1/ns/health, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, healthy: 'false', clusterName: c9}, versions: [2]}
  - {http: PUT /nacos/v1/ns/health, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, healthy: 'false', clusterName: c9}, pick: '$status', versions: [1]}
  - {http: POST /nacos/v1/ns/health, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, healthy: 'false'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 'e-${uid}', ip: '${ip}', port: 8081}}
  - {wait: 1.2}
  - {http: PUT /nacos/v1/ns/cluster, query: {clusterName: DEFAULT, serviceName: 'e-${uid}', checkPort: 80, useInstancePort4Check: 'true', healthChecker: '{"type":"NONE"}'}}
  - {wait: 1.2}
  - {http: PUT /nacos/v1/ns/health, query: {serviceName: 'e-${uid}', ip: '${ip}', port: 8081, healthy: 'false'}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance, query: {serviceName: 'e-${uid}', ip: '${ip}', port: 8081}}
  - {http: DELETE /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, ephemeral: 'false'}}
  - {http: GET /nacos/v1/ns/health/checkers}
  - {http: GET /nacos/v1/ns/health/nope}
