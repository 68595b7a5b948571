name: v1-characters
about: percent encoding, plus, UTF-8 metadata, form bodies, mixed query and form
versions: [1, 2, '3.0', '3.1']
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: '{"k":"ü 中 +&=?/#"}'}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: POST /nacos/v1/ns/instance, form: {serviceName: 's-${uid}', ip: '${ip}', port: 8081, metadata: '{"a":"x y"}'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}'}, form: {ip: '${ip}', port: 8082}}
  - {http: DELETE /nacos/v1/ns/instance, form: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '.hosts | map([.port, .metadata]) | sort'}
  - {http: POST /nacos/v1/ns/instance, json: {serviceName: 's-${uid}', ip: 1.1.1.1, port: 1}}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 'A-s-${uid}'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 'A-s-${uid}', ip: '${ip}', port: 8089}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 'a-s-${uid}'}, pick: '.hosts | length'}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 'A-s-${uid}'}, pick: '.hosts | length'}
