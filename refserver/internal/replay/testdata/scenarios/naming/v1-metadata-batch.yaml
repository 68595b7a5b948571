name: v1-metadata-batch
about: 'batch metadata update and delete: by list, by consistencyType, without either, unknown, malformed'
versions: [1, 2]
keep: [instanceId, port, clientId]
steps:
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, metadata: a=1, weight: 5}}
  - {http: POST /nacos/v1/ns/instance, query: {serviceName: 's-${uid}', ip: '${ip}', port: 8081, metadata: a=1}}
  - {wait: 1.2}
  - {http: PUT /nacos/v1/ns/instance/metadata/batch, query: {serviceName: 's-${uid}', metadata: x=1, instances: '[{"ip":"${ip}","port":8080,"ephemeral":true,"clusterName":"DEFAULT"}]'}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: PUT /nacos/v1/ns/instance/metadata/batch, query: {serviceName: 's-${uid}', metadata: y=1, consistencyType: ephemeral}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: PUT /nacos/v1/ns/instance/metadata/batch, query: {serviceName: 's-${uid}', metadata: z=1}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: DELETE /nacos/v1/ns/instance/metadata/batch, query: {serviceName: 's-${uid}', metadata: 'a=,x=', instances: '[{"ip":"${ip}","port":8080,"ephemeral":true,"clusterName":"DEFAULT"}]'}}
  - {http: DELETE /nacos/v1/ns/instance/metadata/batch, query: {serviceName: 's-${uid}', metadata: '{"a":"","x":""}', instances: '[{"ip":"${ip}","port":8080,"ephemeral":true,"clusterName":"DEFAULT"}]'}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}}
  - {http: PUT /nacos/v1/ns/instance/metadata/batch, query: {serviceName: 'nope-${uid}', metadata: x=1}}
  - {http: PUT /nacos/v1/ns/instance/metadata/batch, query: {serviceName: 's-${uid}', metadata: x=1, instances: '[bad'}, pick: '[$status, (if type == "string" then . else .message // "" end)[:40]]'}
  - {http: PUT /nacos/v1/ns/instance/metadata/batch, query: {serviceName: 's-${uid}', metadata: abc}}
  - {http: PUT /nacos/v1/ns/instance/metadata/batch, query: {serviceName: 's-${uid}', metadata: x=1, instances: '[{"ip":"1.1.1.1","port":1}]'}}
  - {http: PUT /nacos/v1/ns/instance/metadata/batch, query: {serviceName: 's-${uid}', metadata: p=1, consistencyType: persist}}
  - {http: PUT /nacos/v1/ns/instance/metadata/batch, query: {serviceName: 's-${uid}', metadata: q=1, consistencyType: other}}
  - {wait: 1.2}
  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}}
