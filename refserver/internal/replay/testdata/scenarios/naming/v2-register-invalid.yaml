name: v2-register-invalid
about: v2 registration with missing and invalid parameters
versions: [2]
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v2/ns/instance}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 's-${uid}'}}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}'}}
  - {http: POST /nacos/v2/ns/instance, query: {ip: '${ip}', port: 1}}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: '', ip: '${ip}', port: 1}}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '', port: 1}}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: ''}}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: abc}, pick: 'if type == "object" and has("code") then [$status, .code, .data] else [$status, .] end'}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 70000}}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, weight: abc}, pick: 'if type == "object" and has("code") then [$status, .code, .data] else [$status, .] end'}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, weight: -1}}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, weight: '10000.1'}}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, weight: 10000}}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, weight: 0}}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, healthy: abc}, pick: 'if type == "object" and has("code") then [$status, .code, .data] else [$status, .] end'}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, enabled: '1'}}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, ephemeral: abc}, pick: 'if type == "object" and has("code") then [$status, .code, .data] else [$status, .] end'}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: abc}}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: 'a=1,b=2'}}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: '{"a":{"b":1}}'}}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, clusterName: a_b}}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, clusterName: a b}}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, cluster: c1}}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, groupName: g h}}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, namespaceId: a.b}}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: not an ip, port: 8080}}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: a b, ip: '${ip}', port: 8080}}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 'a@@b-${uid}', ip: '${ip}', port: 8080, namespaceId: 'n-${uid}'}}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: ' ', ip: '${ip}', port: 8080}}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: preserved.heart.beat.timeout=3000}}
  - {http: POST /nacos/v2/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: 'k=${rep:v:1024}'}}
