name: v1-form-bodies
about: 'parameters in form bodies: POST is not read on 1.x, PUT, PATCH and DELETE are'
versions: [1, 2]
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, form: {serviceName: 's-${uid}', ip: '${ip}', port: 8081}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {wait: 1.2}
  - {http: PUT /nacos/v1/ns/instance, form: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, weight: 3}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '.hosts | map([.port, .weight]) | sort'}
  - {http: PATCH /nacos/v1/ns/instance, form: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, weight: 4}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '.hosts | map([.port, .weight]) | sort'}
  - {http: PUT /nacos/v1/ns/instance/beat, form: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: POST /nacos/v1/ns/service, form: {serviceName: 'f-${uid}'}}
  - {http: 'POST /nacos/v1/ns/service?serviceName=g-${uid}', form: {protectThreshold: '0.5'}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/service, query: {serviceName: 'g-${uid}'}, pick: '[$status, if type == "object" then .protectThreshold else . end]'}
  - {http: DELETE /nacos/v1/ns/instance, form: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '.hosts | map(.port)'}
