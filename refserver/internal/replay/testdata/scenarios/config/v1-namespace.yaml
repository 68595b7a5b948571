name: cfg-v1-namespace-and-group-independence
versions: [1, 2, 3]
successors: true
steps:
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-n", group: A, content: "default-A"}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-n", group: B, content: "default-B"}}
- {id: unknown-namespace, http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-n", group: A, content: "ns-A", tenant: "${uid}-ns"}}
- wait: 1.5
- {id: dA, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-n", group: A}}
- {id: dB, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-n", group: B}}
- {id: nsA, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-n", group: A, tenant: "${uid}-ns"}}
- {id: nsB, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-n", group: B, tenant: "${uid}-ns"}}
- {id: namespaceId, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-n", group: A, namespaceId: "${uid}-ns"}}
- {id: both-namespaceId-wins, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-n", group: A, namespaceId: "${uid}-ns", tenant: "${uid}-other"}}
- {id: publish-namespaceId, http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-p", group: A, content: "pn", namespaceId: "${uid}-ns"}}
- wait: 1.5
- {id: read-pn-tenant, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-p", group: A, tenant: "${uid}-ns"}}
- {id: read-pn-default, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-p", group: A}}
- {id: group-case, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-n", group: a}}
- {id: dataId-case, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-N", group: A}}
- {id: delete-default, http: DELETE /nacos/v1/cs/configs, query: {dataId: "${uid}-n", group: A}}
- wait: 1.5
- {id: ns-kept, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-n", group: A, tenant: "${uid}-ns"}}
- {id: dB-kept, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-n", group: B}}
- {id: dA-gone, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-n", group: A}}
---
name: cfg-v1-tenant-public
versions: [1, 2, 3]
successors: true
steps:
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-pub", group: P, content: "p1", tenant: public}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-PUB", group: P, content: "p2", tenant: PUBLIC}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-null", group: P, content: "p3", tenant: "null"}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-abs", group: P, content: "p4"}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-blank", group: P, content: "p5", tenant: ""}}
- wait: 1.5
- {id: pub-none, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-pub", group: P}}
- {id: pub-blank, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-pub", group: P, tenant: ""}}
- {id: pub-public, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-pub", group: P, tenant: public}}
- {id: pub-nsid, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-pub", group: P, namespaceId: public}}
- {id: PUB-none, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-PUB", group: P}}
- {id: PUB-PUBLIC, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-PUB", group: P, tenant: PUBLIC}}
- {id: null-none, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-null", group: P}}
- {id: null-null, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-null", group: P, tenant: "null"}}
- {id: abs-public, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-abs", group: P, tenant: public}}
- {id: abs-blank, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-abs", group: P, tenant: ""}}
- {id: blank-none, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-blank", group: P}}
- {id: delete-public, http: DELETE /nacos/v1/cs/configs, query: {dataId: "${uid}-abs", group: P, tenant: public}}
- {id: delete-public2, http: DELETE /nacos/v1/cs/configs, query: {dataId: "${uid}-pub", group: P, tenant: public}}
- wait: 1.5
- {id: abs-after, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-abs", group: P}}
- {id: pub-after, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-pub", group: P}}
