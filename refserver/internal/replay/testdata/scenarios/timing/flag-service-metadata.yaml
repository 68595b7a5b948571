name: flag-service-metadata
profile: flags
about: service metadata outlives the cleaned service by the metadata time
versions: [2]
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/service, query: {serviceName: 's-${uid}', protectThreshold: '0.5'}}
  - {wait: 5.5}
  - {http: GET /nacos/v1/ns/service, query: {serviceName: 's-${uid}'}, pick: '[$status, if type == "string" then . else .protectThreshold end]'}
  - {http: POST /nacos/v1/ns/service, query: {serviceName: 's-${uid}', protectThreshold: '0.25'}}
  - {http: GET /nacos/v1/ns/service, query: {serviceName: 's-${uid}'}, pick: '[$status, if type == "string" then . else .protectThreshold end]'}
  - {wait: 4.5}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {wait: 1}
  - {http: GET /nacos/v1/ns/service, query: {serviceName: 's-${uid}'}, pick: '[$status, if type == "string" then . else .protectThreshold end]'}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '.hosts | map([.port, .ephemeral])'}
