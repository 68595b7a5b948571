name: v1-cluster-malformed-checker
about: a health checker that is not JSON
versions: [1, 2]
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {wait: 1.2}
  - {http: PUT /nacos/v1/ns/cluster, query: {clusterName: DEFAULT, serviceName: 's-${uid}', checkPort: 80, useInstancePort4Check: 'true', healthChecker: '{bad'}, timeout: 4, pick: '[$status, (if type == "string" then . else .message // "" end)[:30]]'}
  - {http: GET /nacos/v1/ns/service, query: {serviceName: 's-${uid}'}}
