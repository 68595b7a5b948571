name: reregister-unhealthy
about: 're-registration of an unhealthy instance: keeps its health on 1.x, resets it later'
versions: [1, 2, 3]
successors: true
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {at: 22}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/statuses, query: {key: 'public##DEFAULT_GROUP@@s-${uid}'}, pick: '.ips | map(split(":")[-1]) | sort', versions: [1, 2]}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: 'hosts | map("\(.port)_\(.healthy)") | sort', versions: [3]}
  - {http: PUT /nacos/v1/ns/instance/beat, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/statuses, query: {key: 'public##DEFAULT_GROUP@@s-${uid}'}, pick: '.ips | map(split(":")[-1]) | sort', versions: [1, 2]}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: 'hosts | map("\(.port)_\(.healthy)") | sort', versions: [3]}
