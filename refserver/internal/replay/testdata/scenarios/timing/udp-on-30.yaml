name: udp-on-30
about: UDP subscription parameters on the 3.x line
versions: ['3.0', '3.1']
keep: [instanceId, port, clientId]
steps:
  - {udp: {as: u1}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: '{"preserved.heart.beat.timeout":"90000","preserved.ip.delete.timeout":"90000"}'}}
  - {wait: 2.5}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}', clientIP: 127.0.0.1, udpPort: '${u1.port}'}, headers: {User-Agent: 'Nacos-Java-Client:v1.4.8'}}
  - {wait: 1}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8081}}
  - {udprecv: {sock: u1, for: 3}}
