name: v1-beat
about: 'beat answers: light and full, known and unknown, interval echo, cluster mismatch, malformed'
versions: [1, 2, '3.0', '3.1']
keep: [instanceId, port, clientId]
steps:
  - {http: PUT /nacos/v1/ns/instance/beat, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {wait: 1.2}
  - {http: PUT /nacos/v1/ns/instance/beat, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: PUT /nacos/v1/ns/instance/beat, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, clusterName: other}}
  - {http: PUT /nacos/v1/ns/instance/beat, query: {serviceName: 's-${uid}', beat: '{"ip":"${ip}","port":8080,"serviceName":"DEFAULT_GROUP@@s-${uid}","cluster":"DEFAULT","weight":9,"metadata":{"q":"1"}}'}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: PUT /nacos/v1/ns/instance/beat, query: {serviceName: 's-${uid}', beat: '{"ip":"${ip}","port":8082,"serviceName":"DEFAULT_GROUP@@s-${uid}","cluster":"c2","weight":3,"metadata":{"q":"1"}}'}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}', clusters: c2}, pick: '.hosts | map([.port, .weight, .metadata, .clusterName, .ephemeral, .healthy])'}
  - {http: PUT /nacos/v1/ns/instance/beat, query: {serviceName: 's-${uid}'}, form: {beat: '{"ip":"${ip}","port":8083,"serviceName":"DEFAULT_GROUP@@s-${uid}"}'}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '.hosts | map([.port, .weight, .clusterName]) | sort'}
  - {http: PUT /nacos/v1/ns/instance/beat, query: {serviceName: 's-${uid}', beat: '{bad'}, pick: '[$status, (if type == "string" then . else .message // "" end)[:40]]'}
  - {http: PUT /nacos/v1/ns/instance/beat, query: {serviceName: 's-${uid}', beat: '[]'}, pick: '[$status, (if type == "string" then . else .message // "" end)[:40]]'}
  - {http: PUT /nacos/v1/ns/instance/beat, query: {serviceName: 's-${uid}', beat: '{}'}, versions: [2, 3]}
  - {http: PUT /nacos/v1/ns/instance/beat, query: {serviceName: 's-${uid}', ip: '${ip}'}}
  - {http: PUT /nacos/v1/ns/instance/beat, query: {serviceName: 's-${uid}', ip: '${ip}', port: abc}}
  - {http: PUT /nacos/v1/ns/instance/beat, query: {serviceName: 'nope-${uid}', ip: '${ip}', port: 8080}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8090, metadata: preserved.heart.beat.interval=2000}}
  - {wait: 1.2}
  - {http: PUT /nacos/v1/ns/instance/beat, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8090}}
  - {http: POST /nacos/v1/ns/instance/beat, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8090}}
