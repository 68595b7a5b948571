name: udp-gzip
about: 'many hosts: the datagram is compressed from 1024 bytes on'
versions: [1, 2]
keep: [instanceId, port, clientId]
steps:
  - {udp: {as: u1}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: '{"preserved.heart.beat.timeout":"90000","preserved.ip.delete.timeout":"90000"}'}}
  - {wait: 2.5}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}', clientIP: 127.0.0.1, udpPort: '${u1.port}'}, headers: {User-Agent: 'Nacos-Java-Client:v1.4.8'}}
  - {udprecv: {sock: u1, for: 1.5}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8100}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8101}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8102}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8103}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8104}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8105}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8106}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8107}}
  - {udprecv: {sock: u1, for: 3.5}}
