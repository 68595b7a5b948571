name: udp-health-flip
about: the flip to unhealthy and the removal are pushed
versions: [1, 2]
keep: [instanceId, port, clientId]
steps:
  - {udp: {as: u1}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: '{"preserved.heart.beat.interval":"1000","preserved.heart.beat.timeout":"3000","preserved.ip.delete.timeout":"6000"}'}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8099}}
  - {wait: 2.2}
  - {together: [[{beat: {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}', clientIP: 127.0.0.1, udpPort: '${u1.port}'}, headers: {User-Agent: 'Nacos-Java-Client:v1.4.8'}, every: 3, for: 16}}], [{beat: {http: PUT /nacos/v1/ns/instance/beat, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8099}, every: 3, for: 16}}], [{udprecv: {sock: u1, for: 16}}]]}
