name: v1-operator-read
about: 'operator reads: keys of metrics, switches, push state, server and distro queries'
versions: [1, 2]
keep: [instanceId, port, clientId]
steps:
  - {http: GET /nacos/v1/ns/operator/metrics, pick: keys}
  - {http: GET /nacos/v1/ns/operator/metrics, query: {onlyStatus: 'false'}, pick: '[keys, .status]'}
  - {http: GET /nacos/v1/ns/operator/switches, pick: 'del(.limitedUrlMap, .checksum)'}
  - {http: GET /nacos/v1/ns/ops/switches, pick: '[.name, .checkTimes]'}
  - {http: GET /nacos/v1/ns/operator/push/state, pick: keys}
  - {http: GET /nacos/v1/ns/operator/push/state, query: {detail: 'true'}, pick: keys}
  - {http: GET /nacos/v1/ns/operator/servers, pick: '[$status, if $status == 200 then (.servers | map(keys)) else .message end]'}
  - {http: GET /nacos/v1/ns/operator/distro/server, query: {serviceName: 'nope-${uid}'}}
  - {http: GET /nacos/v1/ns/operator/distro/client, query: {ip: 1.1.1.1, port: 1}, pick: '[$status, keys]', versions: [2]}
  - {http: GET /nacos/v1/ns/operator/distro/client}
  - {http: GET /nacos/v1/ns/operator/distro/client, query: {ip: 1.1.1.1}}
  - {http: GET /nacos/v1/ns/operator/cluster/state, pick: '[$status, if $status == 200 then keys else .message end]'}
  - {http: GET /nacos/v1/ns/operator/server/status, query: {serverStatus: x}}
  - {http: GET /nacos/v1/ns/operator/nope}
  - {http: GET /nacos/v1/ns/operator/distro/status, query: {action: view}, pick: '[$status, keys]'}
  - {http: PUT /nacos/v1/ns/operator/log, query: {logName: nope, logLevel: INFO}}
