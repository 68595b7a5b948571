name: v1-service-selector-malformed
about: a selector that is not JSON
versions: [1, 2]
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/service, query: {serviceName: 's-${uid}', selector: '{bad'}, timeout: 4, pick: '[$status, (if type == "string" then . else .message // "" end)[:30]]'}
  - {http: GET /nacos/v1/ns/service, query: {serviceName: 's-${uid}'}}
