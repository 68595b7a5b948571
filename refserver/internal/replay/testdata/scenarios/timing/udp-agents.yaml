name: udp-agents
about: which agents are accepted for UDP push; cacheMillis of the answers
versions: [1, 2]
keep: [instanceId, port, clientId]
steps:
  - {udp: {as: u0}}
  - {udp: {as: u1}}
  - {udp: {as: u2}}
  - {udp: {as: u3}}
  - {udp: {as: u4}}
  - {udp: {as: u5}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {wait: 2.5}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}', clientIP: 127.0.0.1, udpPort: '${u0.port}'}, headers: {User-Agent: curl/8.0}}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}', clientIP: 127.0.0.1, udpPort: '${u1.port}'}, headers: {User-Agent: 'Nacos-Go-Client:v1.0.0'}}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}', clientIP: 127.0.0.1, udpPort: '${u2.port}'}, headers: {User-Agent: 'Nacos-Go-Client:v0.0.9'}}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}', clientIP: 127.0.0.1, udpPort: '${u3.port}'}, headers: {User-Agent: 'Nacos-CSharp-Client:v0.9.0'}}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}', clientIP: 127.0.0.1, udpPort: '${u4.port}'}, headers: {User-Agent: 'Nacos-DNS:v0.4.3'}}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}', clientIP: 127.0.0.1, udpPort: '${u5.port}'}, headers: {User-Agent: 'Nacos-Python-Client:v2.0.0'}}
  - {wait: 1.5}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8081}}
  - {udprecv: {sock: u0, for: 2}}
  - {udprecv: {sock: u1, for: 0.3}}
  - {udprecv: {sock: u2, for: 0.3}}
  - {udprecv: {sock: u3, for: 0.3}}
  - {udprecv: {sock: u4, for: 0.3}}
  - {udprecv: {sock: u5, for: 0.3}}
