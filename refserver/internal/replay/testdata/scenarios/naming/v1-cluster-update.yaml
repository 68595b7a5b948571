name: v1-cluster-update
about: 'cluster update: parameters, checkers, unknown service, metadata side effects'
versions: [1, 2]
keep: [instanceId, port, clientId]
steps:
  - {http: PUT /nacos/v1/ns/cluster}
  - {http: PUT /nacos/v1/ns/cluster, query: {clusterName: DEFAULT}}
  - {http: PUT /nacos/v1/ns/cluster, query: {clusterName: DEFAULT, serviceName: 's-${uid}'}}
  - {http: PUT /nacos/v1/ns/cluster, query: {clusterName: DEFAULT, serviceName: 's-${uid}', checkPort: 80}}
  - {http: PUT /nacos/v1/ns/cluster, query: {clusterName: DEFAULT, serviceName: 's-${uid}', checkPort: 80, useInstancePort4Check: 'true'}}
  - {http: PUT /nacos/v1/ns/cluster, query: {clusterName: DEFAULT, serviceName: 's-${uid}', checkPort: 80, useInstancePort4Check: 'true', healthChecker: '{"type":"NONE"}'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {wait: 1.2}
  - {http: PUT /nacos/v1/ns/cluster, query: {clusterName: DEFAULT, serviceName: 's-${uid}', checkPort: 81, useInstancePort4Check: 'false', healthChecker: '{"type":"HTTP","path":"/x","headers":"a:b|c:d","expectedResponseCode":204}', metadata: k=v}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/service, query: {serviceName: 's-${uid}'}}
  - {http: GET /nacos/v1/ns/catalog/service, query: {serviceName: 's-${uid}'}}
  - {http: PUT /nacos/v1/ns/cluster, query: {clusterName: DEFAULT, serviceName: 's-${uid}', checkPort: abc, useInstancePort4Check: 'true', healthChecker: '{"type":"TCP"}'}}
  - {http: PUT /nacos/v1/ns/cluster, query: {clusterName: c9, serviceName: 's-${uid}', checkPort: 80, useInstancePort4Check: 'true', healthChecker: '{"type":"nope"}'}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/service, query: {serviceName: 's-${uid}'}}
  - {http: GET /nacos/v1/ns/catalog/service, query: {serviceName: 's-${uid}'}}
  - {http: PUT /nacos/v1/ns/cluster, query: {clusterName: DEFAULT, serviceName: 's-${uid}', checkPort: 80, useInstancePort4Check: 'true', healthChecker: '{"type":"MYSQL","user":"u","pwd":"p","cmd":"select 1"}'}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/service, query: {serviceName: 's-${uid}'}}
