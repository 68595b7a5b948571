name: cfg-v1-publish-get-delete
versions: [1, 2, '3.0', '3.1']
variables: {H: x}
steps:
- {id: absent, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-a", group: G1}, hdr: [Content-Type, Content-MD5, Config-Type, Last-Modified, Cache-Control, Pragma, Expires]}
- {id: publish, http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-a", group: G1, content: "a=1"}, hdr: [Content-Type]}
- wait: 1.5
- {id: read, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-a", group: G1}, hdr: [Content-Type, Content-MD5, Config-Type, Cache-Control, Pragma, Expires, Encrypted-Data-Key, isBeta, tag, Vipserver-Tag]}
- {id: update-by-query-string, http: POST /nacos/v1/cs/configs, query: {dataId: "${uid}-a", group: G1, content: "a=2"}}
- wait: 1.5
- {id: read2, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-a", group: G1}, hdr: [Content-MD5, Config-Type]}
- {id: identical, http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-a", group: G1, content: "a=2"}}
- wait: 1.5
- {id: read3, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-a", group: G1}, hdr: [Content-MD5]}
- {id: delete, http: DELETE /nacos/v1/cs/configs, query: {dataId: "${uid}-a", group: G1}, hdr: [Content-Type]}
- wait: 1.5
- {id: gone, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-a", group: G1}}
- {id: delete-again, http: DELETE /nacos/v1/cs/configs, query: {dataId: "${uid}-a", group: G1}}
- {id: delete-never-existed, http: DELETE /nacos/v1/cs/configs, query: {dataId: "${uid}-never", group: G1, tenant: "${uid}"}}
---
name: cfg-v1-types
versions: [1, 2, 3]
successors: true
steps:
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-properties", group: T, content: x, type: properties}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-xml", group: T, content: x, type: xml}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-json", group: T, content: x, type: json}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-text", group: T, content: x, type: text}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-html", group: T, content: x, type: html}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-yaml", group: T, content: x, type: yaml}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-toml", group: T, content: x, type: toml}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-unset", group: T, content: x, type: unset}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-bogus", group: T, content: x, type: bogus}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-JSON", group: T, content: x, type: JSON}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-empty", group: T, content: x, type: ""}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-ext.json", group: T, content: x}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-becomes", group: T, content: x, type: xml}}
- wait: 1.5
- {id: republish-without-type, http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-becomes", group: T, content: y}}
- wait: 1.5
- {id: properties, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-properties", group: T}, hdr: [Content-Type, Config-Type]}
- {id: xml, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-xml", group: T}, hdr: [Content-Type, Config-Type]}
- {id: json, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-json", group: T}, hdr: [Content-Type, Config-Type]}
- {id: text, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-text", group: T}, hdr: [Content-Type, Config-Type]}
- {id: html, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-html", group: T}, hdr: [Content-Type, Config-Type]}
- {id: yaml, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-yaml", group: T}, hdr: [Content-Type, Config-Type]}
- {id: toml, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-toml", group: T}, hdr: [Content-Type, Config-Type]}
- {id: unset, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-unset", group: T}, hdr: [Content-Type, Config-Type]}
- {id: bogus, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-bogus", group: T}, hdr: [Content-Type, Config-Type]}
- {id: upper, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-JSON", group: T}, hdr: [Content-Type, Config-Type]}
- {id: empty, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-empty", group: T}, hdr: [Content-Type, Config-Type]}
- {id: ext, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-ext.json", group: T}, hdr: [Content-Type, Config-Type]}
- {id: becomes, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-becomes", group: T}, hdr: [Content-Type, Config-Type]}
---
name: cfg-v1-bytes
versions: [1, 2, 3]
successors: true
steps:
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-u", group: B, content: "键=值 é 😀\r\nline2\n\n"}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-sp", group: B, content: "  lead & tail=%41+b  "}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-dot.colon:x_-", group: "G.r:o_u-p", content: "q"}}
- wait: 1.5
- {id: u, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-u", group: B}, hdr: [Content-MD5, Content-Type]}
- {id: sp, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-sp", group: B}, hdr: [Content-MD5]}
- {id: legalchars, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-dot.colon:x_-", group: "G.r:o_u-p"}, hdr: [Content-MD5]}
- {id: trailing-blank-in-id, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-u ", group: B}}
- {id: head, http: HEAD /nacos/v1/cs/configs, query: {dataId: "${uid}-u", group: B}, hdr: [Content-MD5, Config-Type]}
- {id: accept-json, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-u", group: B}, headers: {Accept: application/json}, hdr: [Content-Type]}
- {id: post-json-body, http: POST /nacos/v1/cs/configs, json: {dataId: "${uid}-j", group: B, content: x}}
---
name: cfg-v1-size
versions: [1, 2, 3]
successors: true
steps:
- {id: m1, http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-m1", group: S, content: "${rep:0123456789abcdef:65536}"}}
- wait: 5
- {id: m1-read, versions: [1, 2, '3.0', '3.1'], http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-m1", group: S}, brief: true, hdr: [Content-MD5]}
- {id: m3-form, http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-m3", group: S, content: "${rep:0123456789abcdef:196608}"}}
- wait: 1.5
- {id: m3-read, versions: [1, 2, '3.0', '3.1'], http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-m3", group: S}, brief: true}
- {id: m3-code, versions: ['3.2', '3.3'], http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-m3", group: S}, pick: .code}
- {id: m1-delete, http: DELETE /nacos/v1/cs/configs, query: {dataId: "${uid}-m1", group: S}}
- {id: m3-delete, http: DELETE /nacos/v1/cs/configs, query: {dataId: "${uid}-m3", group: S}}
---
name: cfg-v1-overlong-values-lost
versions: [1, 2, 3]
successors: true
# embedded storage: a value longer than its column is answered true and never stored
steps:
- {id: dataId255, http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}${rep:d:247}", group: O, content: x}}
- {id: dataId256, http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}${rep:d:248}", group: O, content: x}}
- {id: app128, http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-a", group: O, content: x, appName: "${rep:a:128}"}}
- {id: app129, http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-b", group: O, content: x, appName: "${rep:a:129}"}}
- wait: 1.5
- {id: dataId255-read, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}${rep:d:247}", group: O}}
- {id: dataId256-read, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}${rep:d:248}", group: O}}
- {id: app128-read, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-a", group: O}}
- {id: app129-read, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-b", group: O}}
