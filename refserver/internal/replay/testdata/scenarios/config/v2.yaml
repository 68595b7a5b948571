name: cfg-v2-publish-get-delete
versions: [2]
steps:
- {id: absent, http: GET /nacos/v2/cs/config, query: {dataId: "${uid}-a", group: G}, hdr: [Content-Type]}
- {id: publish, http: POST /nacos/v2/cs/config, form: {dataId: "${uid}-a", group: G, content: "a=1", type: json}}
- wait: 1.5
- {id: read, http: GET /nacos/v2/cs/config, query: {dataId: "${uid}-a", group: G}, hdr: [Content-Type, Content-MD5, Config-Type, Cache-Control, Pragma, Expires, Encrypted-Data-Key]}
- {id: v1-read, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-a", group: G}, hdr: [Content-MD5, Config-Type]}
- {id: json-body, http: POST /nacos/v2/cs/config, json: {dataId: "${uid}-a", group: G, content: "x"}}
- {id: namespace, http: POST /nacos/v2/cs/config, form: {dataId: "${uid}-a", group: G, content: "ns", namespaceId: "${uid}-ns"}}
- wait: 1.5
- {id: read-namespace, http: GET /nacos/v2/cs/config, query: {dataId: "${uid}-a", group: G, namespaceId: "${uid}-ns"}}
- {id: read-tenant-param, http: GET /nacos/v2/cs/config, query: {dataId: "${uid}-a", group: G, tenant: "${uid}-ns"}}
- {id: publish-public, http: POST /nacos/v2/cs/config, form: {dataId: "${uid}-p", group: G, content: "pub", namespaceId: public}}
- wait: 1.5
- {id: read-public, http: GET /nacos/v2/cs/config, query: {dataId: "${uid}-p", group: G, namespaceId: public}}
- {id: read-none, http: GET /nacos/v2/cs/config, query: {dataId: "${uid}-p", group: G}}
- {id: delete, http: DELETE /nacos/v2/cs/config, query: {dataId: "${uid}-a", group: G}}
- wait: 1.5
- {id: gone, http: GET /nacos/v2/cs/config, query: {dataId: "${uid}-a", group: G}}
- {id: delete-again, http: DELETE /nacos/v2/cs/config, query: {dataId: "${uid}-a", group: G}}
- {id: delete-public, http: DELETE /nacos/v2/cs/config, query: {dataId: "${uid}-p", group: G, namespaceId: public}}
- wait: 1.5
- {id: public-gone, http: GET /nacos/v2/cs/config, query: {dataId: "${uid}-p", group: G}}
---
name: cfg-v2-errors
versions: [2]
steps:
- {id: p-none, http: POST /nacos/v2/cs/config, form: {}}
- {id: p-no-group, http: POST /nacos/v2/cs/config, form: {dataId: x, content: y}}
- {id: p-no-content, http: POST /nacos/v2/cs/config, form: {dataId: x, group: g}}
- {id: p-blank-dataId, http: POST /nacos/v2/cs/config, form: {dataId: "", group: g, content: y}}
- {id: p-blank-content, http: POST /nacos/v2/cs/config, form: {dataId: x, group: g, content: " "}}
- {id: p-bad-dataId, http: POST /nacos/v2/cs/config, form: {dataId: a/b, group: g, content: y}}
- {id: p-bad-ns, http: POST /nacos/v2/cs/config, form: {dataId: a, group: g, content: y, namespaceId: a/b}}
- {id: p-long-tag, http: POST /nacos/v2/cs/config, form: {dataId: a, group: g, content: y, tag: "${rep:t:17}"}}
- {id: p-six-tags, http: POST /nacos/v2/cs/config, form: {dataId: a, group: g, content: y, configTags: "a,b,c,d,e,f"}}
- {id: p-long-desc, http: POST /nacos/v2/cs/config, form: {dataId: a, group: g, content: y, desc: "${rep:d:129}"}}
- {id: g-none, http: GET /nacos/v2/cs/config}
- {id: g-no-group, http: GET /nacos/v2/cs/config, query: {dataId: x}}
- {id: g-blank, http: GET /nacos/v2/cs/config, query: {dataId: "", group: g}}
- {id: g-bad, http: GET /nacos/v2/cs/config, query: {dataId: a/b, group: g}}
- {id: d-none, http: DELETE /nacos/v2/cs/config}
- {id: put, http: PUT /nacos/v2/cs/config, form: {dataId: x, group: g, content: y}}
- {id: unknown, http: GET /nacos/v2/cs/nosuch}
- {id: plural, http: GET /nacos/v2/cs/configs, query: {dataId: x, group: g}}
---
name: cfg-v2-cas-tag-beta
versions: [2]
steps:
- {http: POST /nacos/v2/cs/config, form: {dataId: "${uid}-c", group: G, content: v1}}
- wait: 1.5
- {id: wrong, http: POST /nacos/v2/cs/config, form: {dataId: "${uid}-c", group: G, content: v2}, headers: {casMd5: "${md5:zz}"}}
- {id: right, http: POST /nacos/v2/cs/config, form: {dataId: "${uid}-c", group: G, content: v3}, headers: {casMd5: "${md5:v1}"}}
- {id: tag, http: POST /nacos/v2/cs/config, form: {dataId: "${uid}-c", group: G, content: tg, tag: blue}}
- {id: beta, http: POST /nacos/v2/cs/config, form: {dataId: "${uid}-c", group: G, content: bt}, headers: {betaIps: 10.9.8.7}}
- wait: 1.5
- {id: r, http: GET /nacos/v2/cs/config, query: {dataId: "${uid}-c", group: G}}
- {id: r-tag, http: GET /nacos/v2/cs/config, query: {dataId: "${uid}-c", group: G, tag: blue}, hdr: [tag, isBeta, Content-MD5]}
- {id: r-unknown-tag, http: GET /nacos/v2/cs/config, query: {dataId: "${uid}-c", group: G, tag: nope}}
- {id: r-beta, http: GET /nacos/v2/cs/config, query: {dataId: "${uid}-c", group: G}, headers: {X-Forwarded-For: 10.9.8.7}, hdr: [tag, isBeta, Content-MD5]}
- {id: beta-cas-wrong, http: POST /nacos/v2/cs/config, form: {dataId: "${uid}-c", group: G, content: bt2}, headers: {betaIps: 10.9.8.7, casMd5: "${md5:zz}"}}
- {id: delete-tag, http: DELETE /nacos/v2/cs/config, query: {dataId: "${uid}-c", group: G, tag: blue}}
---
name: cfg-v2-history-and-search
versions: [2]
keep: [appName, srcUser, srcIp]
steps:
- {id: empty, http: GET /nacos/v2/cs/history/list, query: {dataId: "${uid}-h", group: H}}
- {http: POST /nacos/v2/cs/config, form: {dataId: "${uid}-h", group: H, content: "needle one", srcUser: amy, appName: ap}, headers: {X-Forwarded-For: 10.9.8.1}}
- wait: 1.5
- {http: POST /nacos/v2/cs/config, form: {dataId: "${uid}-h", group: H, content: "needle two"}}
- wait: 1.5
- {id: gray, http: POST /nacos/v2/cs/config, form: {dataId: "${uid}-h", group: H, content: "tagged", tag: blue}}
- wait: 1.5
- {id: show, http: GET /nacos/v1/cs/configs, query: {show: all, dataId: "${uid}-h", group: H}, set: {cid: .id}}
- {id: search-detail, http: GET /nacos/v2/cs/config/searchDetail, query: {search: blur, dataId: "${uid}*", group: "", config_detail: "needle", pageNo: 1, pageSize: 10}}
- {id: search-detail-star, http: GET /nacos/v2/cs/config/searchDetail, query: {search: blur, dataId: "${uid}*", group: "", config_detail: "*needle*", pageNo: 1, pageSize: 10}}
- {id: search-detail-star-without-search, http: GET /nacos/v2/cs/config/searchDetail, query: {dataId: "${uid}*", group: "", config_detail: "*needle*", pageNo: 1, pageSize: 10}}
- {id: search-detail-accurate, http: GET /nacos/v2/cs/config/searchDetail, query: {search: accurate, dataId: "${uid}-h", group: H, config_detail: "needle two", pageNo: 1, pageSize: 10}}
- {id: search-detail-miss, http: GET /nacos/v2/cs/config/searchDetail, query: {search: blur, dataId: "${uid}*", group: "", config_detail: "nowhere", pageNo: 1, pageSize: 10}}
- {id: search-detail-no-page, http: GET /nacos/v2/cs/config/searchDetail, query: {dataId: "", group: "", config_detail: "x"}}
- {http: DELETE /nacos/v2/cs/config, query: {dataId: "${uid}-h", group: H}}
- wait: 1.5
- {id: list, http: GET /nacos/v2/cs/history/list, query: {dataId: "${uid}-h", group: H}, set: {n0: '.data.pageItems[0].id', n1: '.data.pageItems[1].id', n2: '.data.pageItems[2].id', nl: '.data.pageItems[-1].id'}}
- {id: detail0, http: GET /nacos/v2/cs/history, query: {nid: "${n0}", dataId: "${uid}-h", group: H}}
- {id: detail1, http: GET /nacos/v2/cs/history, query: {nid: "${n1}", dataId: "${uid}-h", group: H}}
- {id: detail2, http: GET /nacos/v2/cs/history, query: {nid: "${n2}", dataId: "${uid}-h", group: H}}
- {id: detail-last, http: GET /nacos/v2/cs/history, query: {nid: "${nl}", dataId: "${uid}-h", group: H}}
- {id: detail-pair, http: GET /nacos/v2/cs/history/detail, query: {nid: "${nl}", dataId: "${uid}-h", group: H}}
- {id: detail-pair-newest, http: GET /nacos/v2/cs/history/detail, query: {nid: "${n0}", dataId: "${uid}-h", group: H}}
- {id: detail-wrong, http: GET /nacos/v2/cs/history, query: {nid: "${nl}", dataId: "${uid}-zz", group: H}}
- {id: detail-unknown, http: GET /nacos/v2/cs/history, query: {nid: 99999999, dataId: "${uid}-h", group: H}}
- {id: detail-no-nid, http: GET /nacos/v2/cs/history, query: {dataId: "${uid}-h", group: H}}
- {id: previous, http: GET /nacos/v2/cs/history/previous, query: {id: "${cid}", dataId: "${uid}-h", group: H}}
- {id: previous-unknown, http: GET /nacos/v2/cs/history/previous, query: {id: 99999999, dataId: "${uid}-h", group: H}}
- {id: page-size-501, http: GET /nacos/v2/cs/history/list, query: {dataId: "${uid}-none", group: H, pageNo: 1, pageSize: 501}}
- {id: page-no-0, http: GET /nacos/v2/cs/history/list, query: {dataId: "${uid}-h", group: H, pageNo: 0, pageSize: 5}}
- {id: list-no-group, http: GET /nacos/v2/cs/history/list, query: {dataId: "${uid}-h"}}
- {id: configs, http: GET /nacos/v2/cs/history/configs, query: {namespaceId: "${uid}-none"}}
