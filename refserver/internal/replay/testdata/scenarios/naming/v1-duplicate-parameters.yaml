name: v1-duplicate-parameters
about: a parameter given twice
versions: [1, 2, '3.0', '3.1']
keep: [instanceId, port, clientId]
steps:
  - {http: 'POST /nacos/v1/ns/instance?serviceName=s-${uid}&ip=${ip}&port=8080&port=8080'}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '.hosts | map(.port)'}
