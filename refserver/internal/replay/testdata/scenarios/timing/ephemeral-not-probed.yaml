name: ephemeral-not-probed
about: an ephemeral instance with a closed port stays healthy while it beats
versions: [1, 2, 3]
successors: true
keep: [instanceId, port, clientId]
steps:
  - {serve: {as: c1, kind: closed}}
  - {serve: {as: s1, kind: tcp}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: 127.0.0.1, port: '${c1.port}'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: 127.0.0.1, port: '${s1.port}'}}
  - {wait: 1.5}
  - {id: '4', together: [[{beat: {http: PUT /nacos/v1/ns/instance/beat, query: {serviceName: 's-${uid}', ip: 127.0.0.1, port: '${c1.port}'}, every: 5, for: 18}}], [{beat: {http: PUT /nacos/v1/ns/instance/beat, query: {serviceName: 's-${uid}', ip: 127.0.0.1, port: '${s1.port}'}, every: 5, for: 18}}], [{watch: {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, every: 0.5, for: 19, pick: 'hosts | map(.healthy) | sort', tol: 4}}]]}
  - {id: '5', served: s1}
