name: v3-list
about: 'v3 client list: clusters default to DEFAULT, healthyOnly ignored, disabled hidden'
versions: [3]
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080}}
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8081, clusterName: c2}}
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8082, enabled: 'false'}}
  - {http: POST /nacos/v3/client/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8083, healthy: 'false'}}
  - {wait: 1.2}
  - {http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '.data | map([.port, .clusterName, .healthy, .enabled]) | sort'}
  - {http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's-${uid}', clusterName: c2}, pick: '.data | map([.port, .clusterName, .healthy, .enabled]) | sort'}
  - {http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's-${uid}', clusterName: 'DEFAULT,c2'}, pick: '.data | map([.port, .clusterName, .healthy, .enabled]) | sort'}
  - {http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's-${uid}', clusterName: nope}, pick: '.data | map([.port, .clusterName, .healthy, .enabled]) | sort'}
  - {http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's-${uid}', healthyOnly: 'true'}, pick: '.data | map([.port, .clusterName, .healthy, .enabled]) | sort'}
  - {http: GET /nacos/v3/client/ns/instance/list, query: {serviceName: 's-${uid}', clusterName: ''}, pick: '.data | map([.port, .clusterName, .healthy, .enabled]) | sort'}
  - {http: GET /nacos/v3/admin/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '[$status, if $status == 200 then (.data | map([.port, .clusterName, .healthy, .enabled]) | sort) else . end]'}
  - {http: GET /nacos/v3/admin/ns/instance/list, query: {serviceName: 's-${uid}', clusterName: c2}, pick: '[$status, if $status == 200 then (.data | map([.port, .clusterName, .healthy, .enabled]) | sort) else . end]'}
  - {http: GET /nacos/v3/admin/ns/instance/list, query: {serviceName: 's-${uid}', clusterName: 'DEFAULT,c2'}, pick: '[$status, if $status == 200 then (.data | map([.port, .clusterName, .healthy, .enabled]) | sort) else . end]'}
  - {http: GET /nacos/v3/admin/ns/instance/list, query: {serviceName: 's-${uid}', healthyOnly: 'true'}, pick: '[$status, if $status == 200 then (.data | map([.port, .clusterName, .healthy, .enabled]) | sort) else . end]'}
  - {http: GET /nacos/v3/admin/ns/instance/list, query: {serviceName: 's-${uid}', clusterName: nope}, pick: '[$status, if $status == 200 then (.data | map([.port, .clusterName, .healthy, .enabled]) | sort) else . end]'}
