name: v3-routing
about: unknown paths, wrong methods and slashes in each part of v3
versions: [3]
variables: {q: 'serviceName=none&ip=127.0.0.1&port=8080'}
steps:
  - {id: client-path, http: GET /nacos/v3/client/ns/none}
  - {id: client-root, http: GET /nacos/v3/client/ns}
  - {id: client-method, http: 'PATCH /nacos/v3/client/ns/instance?${q}', hdr: [Allow]}
  - {id: client-slash, http: 'GET /nacos/v3/client/ns/instance/list/?${q}'}
  - {id: client-head, http: 'HEAD /nacos/v3/client/ns/instance/list?${q}'}
  - {id: client-options, http: OPTIONS /nacos/v3/client/ns/instance/list}
  - {id: admin-path, http: POST /nacos/v3/admin/ns/none}
  - {id: admin-method, http: POST /nacos/v3/admin/ns/service/list, hdr: [Allow]}
  - {id: config-path, http: GET /nacos/v3/admin/cs/none}
  - {id: config-method, http: PATCH /nacos/v3/client/cs/config, hdr: [Allow]}
  - {id: core-path, http: GET /nacos/v3/admin/core/none}
  - {id: core-method, http: PATCH /nacos/v3/admin/core/namespace/list, hdr: [Allow]}
  - {id: other-path, http: GET /nacos/v3/none}
  - {id: console-path, base: console, http: GET /v3/console/ns/none}
  - {id: console-method, base: console, http: PATCH /v3/console/ns/instance/list}
