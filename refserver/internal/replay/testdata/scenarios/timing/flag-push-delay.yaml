name: flag-push-delay
profile: flags
about: a push delay of 50 ms shortens the read lag
versions: [2]
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {wait: 1}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '.hosts | map(.port) | sort'}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8081}}
  - {wait: 0.3}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '.hosts | map(.port) | sort'}
