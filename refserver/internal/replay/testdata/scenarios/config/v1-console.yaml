name: cfg-v1-show-all-and-catalog
versions: [1, 2]
keep: [appName, createUser, createIp]
steps:
- {id: missing, http: GET /nacos/v1/cs/configs, query: {show: all, dataId: "${uid}-s", group: S}, hdr: [Content-Type]}
- {id: missing-no-tenant-param, http: GET /nacos/v1/cs/configs/catalog, query: {dataId: "${uid}-s", group: S}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-s", group: S, content: "k: v", type: yaml, appName: app1, desc: "d e s c", use: u1, effect: e1, schema: "{}", config_tags: "t1,t2", src_user: someone}, headers: {X-Forwarded-For: 10.9.8.1}}
- wait: 1.5
- {id: all, http: GET /nacos/v1/cs/configs, query: {show: all, dataId: "${uid}-s", group: S}}
- {id: catalog, http: GET /nacos/v1/cs/configs/catalog, query: {dataId: "${uid}-s", group: S}}
- {id: update-fewer, http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-s", group: S, content: "k: v2"}}
- wait: 1.5
- {id: all-after-bare-update, http: GET /nacos/v1/cs/configs, query: {show: all, dataId: "${uid}-s", group: S}}
- {id: update-tags, http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-s", group: S, content: "k: v2", config_tags: "t3"}}
- wait: 1.5
- {id: all-after-tags, http: GET /nacos/v1/cs/configs, query: {show: all, dataId: "${uid}-s", group: S}}
- {id: no-group, http: GET /nacos/v1/cs/configs, query: {show: all, dataId: "${uid}-s"}}
---
name: cfg-v1-search
versions: [1, 2]
keep: [appName]
steps:
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-a.x", group: "SG${uid}", content: c1, appName: appA, config_tags: "k${uid}", type: json}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-b.x", group: "SG${uid}", content: c2}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-c.y", group: "SG${uid}", content: c3}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-a.x", group: "SG${uid}", content: c4, tenant: "${uid}-ns"}}
- wait: 1.5
- {id: accurate-one, http: GET /nacos/v1/cs/configs, query: {search: accurate, dataId: "${uid}-a.x", group: "SG${uid}", pageNo: 1, pageSize: 10}}
- {id: accurate-group, http: GET /nacos/v1/cs/configs, query: {search: accurate, dataId: "", group: "SG${uid}", pageNo: 1, pageSize: 10}}
- {id: accurate-tenant, http: GET /nacos/v1/cs/configs, query: {search: accurate, dataId: "", group: "SG${uid}", tenant: "${uid}-ns", pageNo: 1, pageSize: 10}}
- {id: accurate-miss, http: GET /nacos/v1/cs/configs, query: {search: accurate, dataId: "${uid}-a", group: "SG${uid}", pageNo: 1, pageSize: 10}}
- {id: accurate-app, http: GET /nacos/v1/cs/configs, query: {search: accurate, dataId: "", group: "SG${uid}", appName: appA, pageNo: 1, pageSize: 10}}
- {id: accurate-tag, http: GET /nacos/v1/cs/configs, query: {search: accurate, dataId: "", group: "", config_tags: "k${uid}", pageNo: 1, pageSize: 10}}
- {id: accurate-star-is-literal, http: GET /nacos/v1/cs/configs, query: {search: accurate, dataId: "${uid}-*", group: "SG${uid}", pageNo: 1, pageSize: 10}}
- {id: blur-prefix, http: GET /nacos/v1/cs/configs, query: {search: blur, dataId: "${uid}*", group: "", pageNo: 1, pageSize: 10}}
- {id: blur-suffix, http: GET /nacos/v1/cs/configs, query: {search: blur, dataId: "*.x", group: "SG${uid}", pageNo: 1, pageSize: 10}}
- {id: blur-infix, http: GET /nacos/v1/cs/configs, query: {search: blur, dataId: "*-b*", group: "SG${uid}", pageNo: 1, pageSize: 10}}
- {id: blur-no-star, http: GET /nacos/v1/cs/configs, query: {search: blur, dataId: "${uid}-a", group: "SG${uid}", pageNo: 1, pageSize: 10}}
- {id: blur-percent, http: GET /nacos/v1/cs/configs, query: {search: blur, dataId: "${uid}-%", group: "SG${uid}", pageNo: 1, pageSize: 10}}
- {id: blur-underscore, http: GET /nacos/v1/cs/configs, query: {search: blur, dataId: "${uid}-_.x", group: "SG${uid}", pageNo: 1, pageSize: 10}}
- {id: blur-group, http: GET /nacos/v1/cs/configs, query: {search: blur, dataId: "", group: "SG${uid}*", pageNo: 1, pageSize: 10}}
- {id: blur-tenant-star, http: GET /nacos/v1/cs/configs, query: {search: blur, dataId: "${uid}-a.x", group: "SG${uid}", tenant: "${uid}*", pageNo: 1, pageSize: 10}}
- {id: page1of2, http: GET /nacos/v1/cs/configs, query: {search: accurate, dataId: "", group: "SG${uid}", pageNo: 1, pageSize: 2}}
- {id: page2of2, http: GET /nacos/v1/cs/configs, query: {search: accurate, dataId: "", group: "SG${uid}", pageNo: 2, pageSize: 2}}
- {id: page3of2, http: GET /nacos/v1/cs/configs, query: {search: accurate, dataId: "", group: "SG${uid}", pageNo: 3, pageSize: 2}}
- {id: pageNo0, http: GET /nacos/v1/cs/configs, query: {search: accurate, dataId: "", group: "SG${uid}", pageNo: 0, pageSize: 2}}
- {id: pageSize0, http: GET /nacos/v1/cs/configs, query: {search: accurate, dataId: "", group: "SG${uid}", pageNo: 1, pageSize: 0}}
- {id: no-pageNo, http: GET /nacos/v1/cs/configs, query: {search: accurate, dataId: "", group: "SG${uid}", pageSize: 2}}
- {id: pageNo-text, http: GET /nacos/v1/cs/configs, query: {search: accurate, dataId: "", group: "SG${uid}", pageNo: x, pageSize: 2}}
- {id: no-dataId-param, http: GET /nacos/v1/cs/configs, query: {search: accurate, group: "SG${uid}", pageNo: 1, pageSize: 2}}
- {id: unknown-search, http: GET /nacos/v1/cs/configs, query: {search: other, dataId: "${uid}-a.x", group: "SG${uid}", pageNo: 1, pageSize: 2}}
- {id: blur-types, http: GET /nacos/v1/cs/configs, query: {search: blur, dataId: "${uid}*", group: "", types: json, pageNo: 1, pageSize: 10}}
---
name: cfg-v1-history
versions: [1, 2]
keep: [appName, srcUser, srcIp]
steps:
- {id: empty, http: GET /nacos/v1/cs/history, query: {search: accurate, dataId: "${uid}-h", group: H, pageNo: 1, pageSize: 10}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-h", group: H, content: v1, appName: ap}, headers: {X-Forwarded-For: 10.9.8.1}}
- wait: 1.5
- {id: show1, http: GET /nacos/v1/cs/configs, query: {show: all, dataId: "${uid}-h", group: H}, set: {cid: .id}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-h", group: H, content: v2, src_user: bob}}
- wait: 1.5
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-h", group: H, content: v2}}
- wait: 1.5
- {http: DELETE /nacos/v1/cs/configs, query: {dataId: "${uid}-h", group: H}}
- wait: 1.5
- {id: list, http: GET /nacos/v1/cs/history, query: {search: accurate, dataId: "${uid}-h", group: H, pageNo: 1, pageSize: 10}, set: {n0: '.pageItems[0].id', n1: '.pageItems[1].id', n2: '.pageItems[2].id', n3: '.pageItems[3].id'}}
- {id: list-page2, http: GET /nacos/v1/cs/history, query: {search: accurate, dataId: "${uid}-h", group: H, pageNo: 2, pageSize: 3}}
- {id: list-default-paging, http: GET /nacos/v1/cs/history, query: {search: accurate, dataId: "${uid}-h", group: H}}
- {id: list-no-search, http: GET /nacos/v1/cs/history, query: {dataId: "${uid}-h", group: H}}
- {id: list-other-tenant, http: GET /nacos/v1/cs/history, query: {search: accurate, dataId: "${uid}-h", group: H, tenant: "${uid}-x"}}
- {id: list-no-group, http: GET /nacos/v1/cs/history, query: {search: accurate, dataId: "${uid}-h"}}
- {id: detail-delete, http: GET /nacos/v1/cs/history, query: {nid: "${n0}", dataId: "${uid}-h", group: H}}
- {id: detail-update-same, http: GET /nacos/v1/cs/history, query: {nid: "${n1}", dataId: "${uid}-h", group: H}}
- {id: detail-update, http: GET /nacos/v1/cs/history, query: {nid: "${n2}", dataId: "${uid}-h", group: H}}
- {id: detail-insert, http: GET /nacos/v1/cs/history, query: {nid: "${n3}", dataId: "${uid}-h", group: H}}
- {versions: [1], id: detail-wrong-dataId, http: GET /nacos/v1/cs/history, query: {nid: "${n3}", dataId: "${uid}-zz", group: H}, hdr: [Content-Type]}
- {versions: [1], id: detail-wrong-group, http: GET /nacos/v1/cs/history, query: {nid: "${n3}", dataId: "${uid}-h", group: ZZ}}
- {versions: [1], id: detail-wrong-tenant, http: GET /nacos/v1/cs/history, query: {nid: "${n3}", dataId: "${uid}-h", group: H, tenant: "zz"}}
- {id: detail-unknown-nid, http: GET /nacos/v1/cs/history, query: {nid: "99999999", dataId: "${uid}-h", group: H}}
- {id: detail-nid-text, http: GET /nacos/v1/cs/history, query: {nid: "abc", dataId: "${uid}-h", group: H}}
- {id: previous, http: GET /nacos/v1/cs/history/previous, query: {id: "${cid}", dataId: "${uid}-h", group: H}}
- {id: previous-unknown, http: GET /nacos/v1/cs/history/previous, query: {id: "99999999", dataId: "${uid}-h", group: H}}
- {versions: [1], id: previous-wrong-dataId, http: GET /nacos/v1/cs/history/previous, query: {id: "${cid}", dataId: "${uid}-zz", group: H}}
- {id: previous-no-id, http: GET /nacos/v1/cs/history/previous, query: {dataId: "${uid}-h", group: H}}
---
name: cfg-v1-history-namespace-configs
versions: [1, 2]
steps:
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-h", group: H, content: v1, tenant: "${uid}-ns"}}
- wait: 1.5
- {id: configs, http: GET /nacos/v1/cs/history/configs, query: {tenant: "${uid}-ns"}}
- {id: configs-empty, http: GET /nacos/v1/cs/history/configs, query: {tenant: "${uid}-none"}}
---
name: cfg-v1-batch-delete
versions: [1, 2]
steps:
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-1", group: D, content: v1}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-2", group: D, content: v1}}
- wait: 1.5
- {http: GET /nacos/v1/cs/configs, query: {show: all, dataId: "${uid}-1", group: D}, set: {i1: .id}}
- {http: GET /nacos/v1/cs/configs, query: {show: all, dataId: "${uid}-2", group: D}, set: {i2: .id}}
- {id: delete-ids, http: DELETE /nacos/v1/cs/configs, query: {delType: ids, ids: "${i1},${i2},99999999"}}
- wait: 1.5
- {id: r1, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-1", group: D}}
- {id: r2, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-2", group: D}}
- {id: unknown-only, http: DELETE /nacos/v1/cs/configs, query: {delType: ids, ids: "99999999"}}
- {id: empty-ids, http: DELETE /nacos/v1/cs/configs, query: {delType: ids, ids: ""}}
- {id: no-ids, http: DELETE /nacos/v1/cs/configs, query: {delType: ids}}
- {id: text-ids, http: DELETE /nacos/v1/cs/configs, query: {delType: ids, ids: "abc"}}
- {id: history, http: GET /nacos/v1/cs/history, query: {search: accurate, dataId: "${uid}-1", group: D, pageNo: 1, pageSize: 10}}
---
name: cfg-v1-export-import-clone
versions: [1, 2]
keep: [appName]
steps:
- {http: POST /nacos/v1/console/namespaces, form: {customNamespaceId: "${uid}-s", namespaceName: "${uid}s", namespaceDesc: x}}
- {http: POST /nacos/v1/console/namespaces, form: {customNamespaceId: "${uid}-d", namespaceName: "${uid}d", namespaceDesc: x}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "one.json", group: "G1", content: "{}", type: json, appName: ap1, desc: de, tenant: "${uid}-s"}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "two", group: "G2", content: "b", tenant: "${uid}-s"}}
- wait: 1.5
- {id: export, http: GET /nacos/v1/cs/configs, query: {export: "true", tenant: "${uid}-s", group: "", dataId: "", appName: "", ids: ""}, zip: true, hdr: [Content-Type]}
- {id: exportV2, http: GET /nacos/v1/cs/configs, query: {exportV2: "true", tenant: "${uid}-s", group: "", dataId: "", appName: "", ids: ""}, zip: true}
- {id: export-group, http: GET /nacos/v1/cs/configs, query: {export: "true", tenant: "${uid}-s", group: "G1", dataId: "", appName: "", ids: ""}, zip: true}
- {id: export-nothing, http: GET /nacos/v1/cs/configs, query: {export: "true", tenant: "${uid}-s", group: "NONE", dataId: "", appName: "", ids: ""}, zip: true}
- {id: export-no-ids-param, http: GET /nacos/v1/cs/configs, query: {export: "true", tenant: "${uid}-s", group: "", dataId: "", appName: ""}, zip: true}
- {id: show-one, http: GET /nacos/v1/cs/configs, query: {show: all, dataId: one.json, group: G1, tenant: "${uid}-s"}, set: {i1: .id}}
- {id: show-two, http: GET /nacos/v1/cs/configs, query: {show: all, dataId: two, group: G2, tenant: "${uid}-s"}, set: {i2: .id}}
- {id: export-by-ids, http: GET /nacos/v1/cs/configs, query: {export: "true", tenant: "${uid}-s", group: "", dataId: "", appName: "", ids: "${i2}"}, zip: true}
- {id: import-v1, http: POST /nacos/v1/cs/configs, query: {import: "true", namespace: "${uid}-d"}, multipart: {fields: {policy: ABORT}, file: {name: a.zip, zip: {"G1/one.json": "{}", ".meta.yml": "G1.one~json.app=ap9\r\n"}}}}
- wait: 1.5
- {id: imported, http: GET /nacos/v1/cs/configs, query: {show: all, dataId: one.json, group: G1, tenant: "${uid}-d"}}
- {id: import-v2, http: POST /nacos/v1/cs/configs, query: {import: "true", namespace: "${uid}-d"}, multipart: {fields: {policy: ABORT}, file: {name: a.zip, zip: {"G3/t.yaml": "a: 1", ".metadata.yml": "metadata:\n- appName: ap7\n  dataId: t.yaml\n  desc: dd\n  group: G3\n  type: yaml\n"}}}}
- wait: 1.5
- {id: imported2, http: GET /nacos/v1/cs/configs, query: {show: all, dataId: t.yaml, group: G3, tenant: "${uid}-d"}}
- {id: import-abort-conflict, http: POST /nacos/v1/cs/configs, query: {import: "true", namespace: "${uid}-d"}, multipart: {fields: {policy: ABORT}, file: {name: a.zip, zip: {"G0/first": "f", "G1/one.json": "{\"new\":1}", "G9/last": "l"}}}}
- {id: import-skip, http: POST /nacos/v1/cs/configs, query: {import: "true", namespace: "${uid}-d"}, multipart: {fields: {policy: SKIP}, file: {name: a.zip, zip: {"G1/one.json": "{\"skip\":1}", "G8/s": "s"}}}}
- wait: 1.5
- {id: kept, http: GET /nacos/v1/cs/configs, query: {dataId: one.json, group: G1, tenant: "${uid}-d"}}
- {id: first-imported-before-abort, http: GET /nacos/v1/cs/configs, query: {dataId: first, group: G0, tenant: "${uid}-d"}}
- {id: last-after-abort, http: GET /nacos/v1/cs/configs, query: {dataId: last, group: G9, tenant: "${uid}-d"}}
- {id: import-overwrite, http: POST /nacos/v1/cs/configs, query: {import: "true", namespace: "${uid}-d"}, multipart: {fields: {policy: OVERWRITE}, file: {name: a.zip, zip: {"G1/one.json": "{\"over\":1}"}}}}
- wait: 1.5
- {id: overwritten, http: GET /nacos/v1/cs/configs, query: {dataId: one.json, group: G1, tenant: "${uid}-d"}}
- {id: import-unknown-namespace, http: POST /nacos/v1/cs/configs, query: {import: "true", namespace: "${uid}-none"}, multipart: {fields: {policy: ABORT}, file: {name: a.zip, zip: {"G/x": "x"}}}}
- {id: import-no-file, http: POST /nacos/v1/cs/configs, query: {import: "true", namespace: "${uid}-d"}, multipart: {fields: {policy: ABORT}}}
- {id: import-empty-zip, http: POST /nacos/v1/cs/configs, query: {import: "true", namespace: "${uid}-d"}, multipart: {fields: {policy: ABORT}, file: {name: a.zip, zip: {}}}}
- {id: import-not-zip, http: POST /nacos/v1/cs/configs, query: {import: "true", namespace: "${uid}-d"}, multipart: {fields: {policy: ABORT}, file: {name: a.zip, text: "hello"}}}
- {id: import-deep-entry, http: POST /nacos/v1/cs/configs, query: {import: "true", namespace: "${uid}-d"}, multipart: {fields: {policy: ABORT}, file: {name: a.zip, zip: {"a/b/c": "x"}}}}
- {id: import-bad-policy, http: POST /nacos/v1/cs/configs, query: {import: "true", namespace: "${uid}-d"}, multipart: {fields: {policy: NOPE}, file: {name: a.zip, zip: {"G/x": "x"}}}}
- {id: clone, http: POST /nacos/v1/cs/configs, query: {clone: "true", tenant: "${uid}-d", policy: ABORT}, json: [{cfgId: "${i2}", dataId: two, group: G2}]}
- wait: 1.5
- {id: cloned, http: GET /nacos/v1/cs/configs, query: {dataId: two, group: G2, tenant: "${uid}-d"}}
- {id: clone-conflict-abort, http: POST /nacos/v1/cs/configs, query: {clone: "true", tenant: "${uid}-d", policy: ABORT}, json: [{cfgId: "${i2}", dataId: two, group: G2}]}
- {id: clone-conflict-skip, http: POST /nacos/v1/cs/configs, query: {clone: "true", tenant: "${uid}-d", policy: SKIP}, json: [{cfgId: "${i2}", dataId: two, group: G2}]}
- {id: clone-rename, http: POST /nacos/v1/cs/configs, query: {clone: "true", tenant: "${uid}-d", policy: ABORT}, json: [{cfgId: "${i2}", dataId: renamed, group: GN}]}
- {id: clone-empty-list, http: POST /nacos/v1/cs/configs, query: {clone: "true", tenant: "${uid}-d", policy: ABORT}, json: []}
- {id: clone-unknown-id, http: POST /nacos/v1/cs/configs, query: {clone: "true", tenant: "${uid}-d", policy: ABORT}, json: [{cfgId: "99999999", dataId: a, group: b}]}
- {id: clone-unknown-namespace, http: POST /nacos/v1/cs/configs, query: {clone: "true", tenant: "${uid}-none", policy: ABORT}, json: [{cfgId: "${i2}", dataId: two, group: G2}]}
- {http: DELETE /nacos/v1/console/namespaces, query: {namespaceId: "${uid}-s"}}
- {http: DELETE /nacos/v1/console/namespaces, query: {namespaceId: "${uid}-d"}}
---
name: cfg-v1-capacity
versions: [1, 2]
steps:
- {id: neither, http: GET /nacos/v1/cs/capacity}
- {id: blank-tenant, http: GET /nacos/v1/cs/capacity, query: {tenant: ""}}
- {id: tenant, http: GET /nacos/v1/cs/capacity, query: {tenant: "${uid}-cap"}}
- {id: group, http: GET /nacos/v1/cs/capacity, query: {group: "${uid}-cg"}}
- {id: set-nothing, http: POST /nacos/v1/cs/capacity, form: {tenant: "${uid}-cap"}}
- {id: set-no-target, http: POST /nacos/v1/cs/capacity, form: {quota: 5}}
- {id: set-quota, http: POST /nacos/v1/cs/capacity, form: {tenant: "${uid}-cap", quota: 5, maxSize: 2048}}
- {id: tenant-after, http: GET /nacos/v1/cs/capacity, query: {tenant: "${uid}-cap"}}
- {id: set-group, http: POST /nacos/v1/cs/capacity, form: {group: "${uid}-cg", maxAggrCount: 7}}
- {id: group-after, http: GET /nacos/v1/cs/capacity, query: {group: "${uid}-cg"}}
- {id: set-text, http: POST /nacos/v1/cs/capacity, form: {tenant: "${uid}-cap", quota: abc}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-big", group: C, content: "${rep:0123456789abcdef:200}", tenant: "${uid}-cap"}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-2", group: C, content: x, tenant: "${uid}-cap"}}
- wait: 1.5
- {id: usage-after-two, http: GET /nacos/v1/cs/capacity, query: {tenant: "${uid}-cap"}}
- {http: DELETE /nacos/v1/cs/configs, query: {dataId: "${uid}-2", group: C, tenant: "${uid}-cap"}}
- wait: 1.5
- {id: usage-after-delete, http: GET /nacos/v1/cs/capacity, query: {tenant: "${uid}-cap"}}
---
name: cfg-v1-listeners
versions: [1, 2]
steps:
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-l", group: L, content: v1}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-l", group: L, content: v1, tenant: "${uid}-t"}}
- wait: 1.5
- {id: nobody, http: GET /nacos/v1/cs/configs/listener, query: {dataId: "${uid}-l", group: L}}
- together:
  - [{id: parked, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-l\x02L\x02${md5:v1}\x01"}, headers: {Long-Pulling-Timeout: 10000, X-Forwarded-For: "${ip}"}}]
  - [{id: parked-tenant, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-l\x02L\x02${md5:v1}\x02${uid}-t\x01"}, headers: {Long-Pulling-Timeout: 10000, X-Forwarded-For: "${ip}"}}]
  - - wait: 2
    - {id: by-config, http: GET /nacos/v1/cs/configs/listener, query: {dataId: "${uid}-l", group: L}}
    - {id: by-config-tenant, http: GET /nacos/v1/cs/configs/listener, query: {dataId: "${uid}-l", group: L, tenant: "${uid}-t", sampleTime: 1}}
    - {id: by-config-other, http: GET /nacos/v1/cs/configs/listener, query: {dataId: "${uid}-zz", group: L}}
    - {id: by-config-no-dataId, http: GET /nacos/v1/cs/configs/listener, query: {group: L}}
    - {id: by-ip, http: GET /nacos/v1/cs/listener, query: {ip: "${ip}"}}
    - {id: by-ip-all, http: GET /nacos/v1/cs/listener, query: {ip: "${ip}", all: "true"}}
    - {id: by-ip-tenant, http: GET /nacos/v1/cs/listener, query: {ip: "${ip}", tenant: "${uid}-t"}}
    - {id: by-ip-none, http: GET /nacos/v1/cs/listener, query: {ip: 10.9.8.250}}
    - {id: by-ip-missing, http: GET /nacos/v1/cs/listener}
- wait: 1.5
- {id: after, http: GET /nacos/v1/cs/configs/listener, query: {dataId: "${uid}-l", group: L}}
---
name: cfg-v1-internal-endpoints
versions: [1, 2]
steps:
- {id: health, http: GET /nacos/v1/cs/health}
- {id: derby-select, http: GET /nacos/v1/cs/ops/derby, query: {sql: "select data_id from config_info where data_id='${uid}'"}}
- {id: derby-delete, http: GET /nacos/v1/cs/ops/derby, query: {sql: "delete from config_info where data_id='${uid}'"}}
- {id: dataChange, http: GET /nacos/v1/cs/communication/dataChange, query: {dataId: "${uid}", group: g}}
- {id: configWatchers, http: GET /nacos/v1/cs/communication/configWatchers, query: {dataId: "${uid}", group: g}}
- {id: watcherConfigs, http: GET /nacos/v1/cs/communication/watcherConfigs, query: {ip: 10.9.8.251}}
- {id: metrics-current, http: GET /nacos/v1/cs/metrics/current, query: {ip: 10.9.8.251}}
- {id: metrics-cluster, http: GET /nacos/v1/cs/metrics/cluster, query: {ip: 10.9.8.251}}
