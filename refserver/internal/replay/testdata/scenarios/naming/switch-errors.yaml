name: switch-errors
profile: own
about: switch writes that are refused or have no effect
versions: [1, 2]
keep: [instanceId, port, clientId]
steps:
  - {http: PUT /nacos/v1/ns/operator/switches}
  - {http: PUT /nacos/v1/ns/operator/switches, query: {entry: check}}
  - {http: PUT /nacos/v1/ns/operator/switches, query: {entry: nope, value: '1', debug: 'true'}}
  - {http: PUT /nacos/v1/ns/operator/switches, query: {entry: pushCacheMillis, value: '9999', debug: 'true'}}
  - {http: PUT /nacos/v1/ns/operator/switches, query: {entry: defaultCacheMillis, value: '999', debug: 'true'}}
  - {http: PUT /nacos/v1/ns/operator/switches, query: {entry: distroThreshold, value: '0', debug: 'true'}}
  - {http: PUT /nacos/v1/ns/operator/switches, query: {entry: clientBeatInterval, value: abc, debug: 'true'}}
  - {http: PUT /nacos/v1/ns/operator/switches, query: {entry: pushVersion, value: 'java:1', debug: 'true'}}
  - {http: PUT /nacos/v1/ns/operator/switches, query: {entry: pushVersion, value: 'rust:1.0.0', debug: 'true'}}
  - {http: PUT /nacos/v1/ns/operator/switches, query: {entry: pushVersion, value: java, debug: 'true'}}
  - {http: PUT /nacos/v1/ns/operator/switches, query: {entry: serviceStatusSynchronizationPeriodMillis, value: '1', debug: 'true'}}
  - {http: PUT /nacos/v1/ns/operator/switches, query: {entry: serverStatusSynchronizationPeriodMillis, value: '1', debug: 'true'}}
  - {http: PUT /nacos/v1/ns/operator/switches, query: {entry: limitedUrlMap, value: abc, debug: 'true'}}
  - {http: PUT /nacos/v1/ns/operator/switches, query: {entry: limitedUrlMap, value: '/x:200', debug: 'true'}}
  - {http: PUT /nacos/v1/ns/operator/switches, query: {entry: httpHealthParams, value: '{"max":1,"min":1,"factor":0.5}', debug: 'true'}}
  - {http: PUT /nacos/v1/ns/operator/switches, query: {entry: httpHealthParams, value: '{"max":5000,"min":1,"factor":0.5}', debug: 'true'}}
  - {http: PUT /nacos/v1/ns/operator/switches, query: {entry: tcpHealthParams, value: '{"max":5000,"min":1000,"factor":1.5}', debug: 'true'}}
  - {http: PUT /nacos/v1/ns/operator/switches, query: {entry: tcpHealthParams, value: bad, debug: 'true'}}
  - {http: POST /nacos/v1/ns/operator/switches, query: {entry: check, value: 'true'}}
