name: v1-service-selector
about: 'selectors: none, label, unknown type, malformed JSON, malformed expression; a label selector without a CMDB filters nothing'
versions: [1, 2]
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/service, query: {serviceName: 'a-${uid}', selector: '{"type":"none"}'}}
  - {http: POST /nacos/v1/ns/service, query: {serviceName: 'b-${uid}', selector: '{"type":"label","expression":"CONSUMER.label.A = PROVIDER.label.A &CONSUMER.label.B = PROVIDER.label.B"}'}}
  - {http: POST /nacos/v1/ns/service, query: {serviceName: 'c-${uid}', selector: '{"type":"nope"}'}}
  - {http: POST /nacos/v1/ns/service, query: {serviceName: 'd-${uid}', selector: '{"type":"label","expression":"bad"}'}}
  - {http: POST /nacos/v1/ns/service, query: {serviceName: 'e-${uid}', selector: '{"type":"label"}'}, pick: '$status'}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/service, query: {serviceName: 'a-${uid}'}}
  - {http: GET /nacos/v1/ns/service, query: {serviceName: 'b-${uid}'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 'b-${uid}', ip: '${ip}', port: 8080, ephemeral: 'false'}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 'b-${uid}', clientIP: 1.1.1.1}, pick: '.hosts | length'}
  - {http: DELETE /nacos/v1/ns/instance, query: {serviceName: 'b-${uid}', ip: '${ip}', port: 8080, ephemeral: 'false'}}
  - {http: GET /nacos/v1/ns/service/selector/types}
  - {http: PUT /nacos/v1/ns/service, query: {serviceName: 'a-${uid}', protectThreshold: 0, selector: '{"type":"nope"}'}}
