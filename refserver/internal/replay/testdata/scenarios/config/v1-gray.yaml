name: cfg-v1-beta
versions: [1, 2, 3]
successors: true
steps:
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-b", group: B, content: formal}}
- {id: query-beta-none, http: GET /nacos/v1/cs/configs, query: {beta: "true", dataId: "${uid}-b", group: B}, versions: [1, 2]}
- {id: publish-beta, http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-b", group: B, content: beta1, type: json}, headers: {betaIps: "10.9.8.7,10.9.8.6"}}
- wait: 1.5
- {id: listed-ip, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-b", group: B}, headers: {X-Forwarded-For: 10.9.8.7}, hdr: [isBeta, Content-MD5, Config-Type, Content-Type, tag, Encrypted-Data-Key]}
- {id: second-listed-ip-real-ip-header, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-b", group: B}, headers: {X-Real-IP: 10.9.8.6}, hdr: [isBeta]}
- {id: xff-first-element, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-b", group: B}, headers: {X-Forwarded-For: "10.9.8.7, 1.2.3.4"}, hdr: [isBeta]}
- {id: unlisted, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-b", group: B}, headers: {X-Forwarded-For: 10.9.8.5}, hdr: [isBeta, Content-MD5, Config-Type]}
- {id: no-header, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-b", group: B}, hdr: [isBeta]}
- {id: query-beta, http: GET /nacos/v1/cs/configs, query: {beta: "true", dataId: "${uid}-b", group: B}, versions: [1, 2]}
- {id: lp-listed-md5, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-b\x02B\x02${md5:beta1}\x01"}, headers: {Long-Pulling-Timeout: 10000, Long-Pulling-Timeout-No-Hangup: "true", X-Forwarded-For: 10.9.8.7}}
- {id: lp-listed-formal-md5, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-b\x02B\x02${md5:formal}\x01"}, headers: {Long-Pulling-Timeout: 10000, Long-Pulling-Timeout-No-Hangup: "true", X-Forwarded-For: 10.9.8.7}}
- {id: lp-unlisted-formal-md5, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-b\x02B\x02${md5:formal}\x01"}, headers: {Long-Pulling-Timeout: 10000, Long-Pulling-Timeout-No-Hangup: "true", X-Forwarded-For: 10.9.8.5}}
- {id: stop-beta, http: DELETE /nacos/v1/cs/configs, query: {beta: "true", dataId: "${uid}-b", group: B}, versions: [1, 2]}
- {wait: 1.5, versions: [1, 2]}
- {id: after-stop, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-b", group: B}, headers: {X-Forwarded-For: 10.9.8.7}, hdr: [isBeta, Content-MD5], versions: [1, 2]}
- {id: query-after-stop, http: GET /nacos/v1/cs/configs, query: {beta: "true", dataId: "${uid}-b", group: B}, versions: [1, 2]}
- {id: stop-again, http: DELETE /nacos/v1/cs/configs, query: {beta: "true", dataId: "${uid}-b", group: B}, versions: [1, 2]}
- {id: removed-in-3-query, http: GET /nacos/v1/cs/configs, query: {beta: "true", dataId: "${uid}-b", group: B}, versions: [3]}
- {id: removed-in-3-stop, http: DELETE /nacos/v1/cs/configs, query: {beta: "true", dataId: "${uid}-b", group: B}, versions: [3]}
---
name: cfg-v1-beta-without-formal-and-cas
versions: [1, 2, 3]
successors: true
steps:
- {id: beta-only, http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-o", group: B, content: betaonly}, headers: {betaIps: "10.9.8.7"}}
- wait: 1.5
- {id: listed, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-o", group: B}, headers: {X-Forwarded-For: 10.9.8.7}, hdr: [isBeta, Content-MD5]}
- {id: unlisted, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-o", group: B}, hdr: [isBeta, Content-MD5]}
- {id: beta-cas-wrong, http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-o", group: B, content: betaonly2}, headers: {betaIps: "10.9.8.7", casMd5: "${md5:zzz}"}}
- {id: beta-cas-right, http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-o", group: B, content: betaonly3}, headers: {betaIps: "10.9.8.7", casMd5: "${md5:betaonly}"}}
- wait: 1.5
- {id: listed2, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-o", group: B}, headers: {X-Forwarded-For: 10.9.8.7}}
- {id: change-list, http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-o", group: B, content: betaonly3}, headers: {betaIps: "10.9.8.9"}}
- wait: 1.5
- {id: old-ip, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-o", group: B}, headers: {X-Forwarded-For: 10.9.8.7}}
- {id: new-ip, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-o", group: B}, headers: {X-Forwarded-For: 10.9.8.9}}
- {id: stop, http: DELETE /nacos/v1/cs/configs, query: {beta: "true", dataId: "${uid}-o", group: B}, versions: [1, 2]}
---
name: cfg-v1-tag
versions: [1, 2, 3]
successors: true
steps:
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-t", group: B, content: formal}}
- wait: 1.5
- {id: publish-tag, http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-t", group: B, content: tagged, tag: blue}}
- wait: 1.5
- {id: explicit, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-t", group: B, tag: blue}, hdr: [Content-MD5, tag, Vipserver-Tag, isBeta, Config-Type]}
- {id: explicit-unknown, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-t", group: B, tag: green}, hdr: [Content-MD5, tag, Vipserver-Tag]}
- {id: auto, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-t", group: B}, headers: {Vipserver-Tag: blue}, hdr: [Content-MD5, tag, Vipserver-Tag]}
- {id: auto-unknown, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-t", group: B}, headers: {Vipserver-Tag: green}, hdr: [Content-MD5, tag, Vipserver-Tag]}
- {id: both, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-t", group: B, tag: green}, headers: {Vipserver-Tag: blue}, hdr: [Content-MD5, tag, Vipserver-Tag]}
- {id: none, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-t", group: B}, hdr: [Content-MD5, tag]}
- {id: lp-tag-md5, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-t\x02B\x02${md5:tagged}\x01"}, headers: {Long-Pulling-Timeout: 10000, Long-Pulling-Timeout-No-Hangup: "true", Vipserver-Tag: blue}}
- {id: lp-tag-formal-md5, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-t\x02B\x02${md5:formal}\x01"}, headers: {Long-Pulling-Timeout: 10000, Long-Pulling-Timeout-No-Hangup: "true", Vipserver-Tag: blue}}
- {id: delete-tag, http: DELETE /nacos/v1/cs/configs, query: {dataId: "${uid}-t", group: B, tag: blue}}
- wait: 1.5
- {id: after-delete-tag, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-t", group: B, tag: blue}}
- {id: after-delete-formal, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-t", group: B}}
- {id: delete-unknown-tag, http: DELETE /nacos/v1/cs/configs, query: {dataId: "${uid}-t", group: B, tag: none}}
