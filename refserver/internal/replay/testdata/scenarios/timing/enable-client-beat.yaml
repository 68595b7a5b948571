name: enable-client-beat
about: metadata enableClientBeat=true switches the check off on 2.x+
versions: [1, 2, '3.0', '3.1']
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: enableClientBeat=true}}
  - {watch: {http: GET /nacos/v1/ns/instance/statuses, query: {key: 'public##DEFAULT_GROUP@@s-${uid}'}, every: 0.5, for: 42, pick: '.ips | map(split(":")[-1]) | sort', tol: 6}, versions: [1, 2]}
  - {watch: {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, every: 0.5, for: 42, pick: '.hosts | map("\(.port)_\(.healthy)") | sort', tol: 6}, versions: [3]}
