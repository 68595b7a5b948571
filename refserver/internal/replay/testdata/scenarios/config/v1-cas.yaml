name: cfg-v1-casmd5
versions: [1, 2, 3]
successors: true
steps:
- {id: absent-inserts, http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-c", group: C, content: v1}, headers: {casMd5: "${md5:nothing}"}, hdr: [Content-Type]}
- wait: 1.5
- {id: r1, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-c", group: C}}
- {id: wrong, http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-c", group: C, content: v2}, headers: {casMd5: "${md5:nothing}"}, hdr: [Content-Type]}
- wait: 1.5
- {id: r2, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-c", group: C}}
- {id: right, http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-c", group: C, content: v3}, headers: {casMd5: "${md5:v1}"}}
- wait: 1.5
- {id: r3, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-c", group: C}, hdr: [Content-MD5]}
- {id: blank-header, http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-c", group: C, content: v4}, headers: {casMd5: ""}}
- {id: upper-case-md5, http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-c", group: C, content: v5}, headers: {casMd5: "${md5up}"}}
- {id: as-form-parameter, http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-c", group: C, content: v6, casMd5: "${md5:nothing}"}}
- wait: 1.5
- {id: r4, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-c", group: C}}
variables: {md5up: "5ED3A3FF8E5C29979502B9030E8518E0"}
