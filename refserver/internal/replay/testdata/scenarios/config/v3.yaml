name: cfg-v3-client-get
versions: [3]
steps:
- {id: absent, http: GET /nacos/v3/client/cs/config, query: {dataId: "${uid}-a", groupName: G}, hdr: [Content-Type]}
- {http: POST /nacos/v3/admin/cs/config, form: {dataId: "${uid}-a", groupName: G, content: "a=1", type: json}}
- {http: POST /nacos/v3/admin/cs/config, form: {dataId: "${uid}-a", groupName: G, content: "ns", namespaceId: "${uid}-ns"}}
- {http: POST /nacos/v3/admin/cs/config, form: {dataId: "${uid}-a", groupName: G, content: "beta"}, headers: {betaIps: 10.9.8.7}}
- {http: POST /nacos/v3/admin/cs/config, form: {dataId: "${uid}-a", groupName: G, content: "tagged", tag: blue}}
- wait: 1.5
- {id: read, http: GET /nacos/v3/client/cs/config, query: {dataId: "${uid}-a", groupName: G}, hdr: [Content-Type, Content-MD5, Config-Type]}
- {id: read-public, http: GET /nacos/v3/client/cs/config, query: {dataId: "${uid}-a", groupName: G, namespaceId: public}}
- {id: read-ns, http: GET /nacos/v3/client/cs/config, query: {dataId: "${uid}-a", groupName: G, namespaceId: "${uid}-ns"}}
- {id: read-tenant-param, http: GET /nacos/v3/client/cs/config, query: {dataId: "${uid}-a", groupName: G, tenant: "${uid}-ns"}}
- {id: read-beta, http: GET /nacos/v3/client/cs/config, query: {dataId: "${uid}-a", groupName: G}, headers: {X-Forwarded-For: 10.9.8.7}}
- {id: read-tag, http: GET /nacos/v3/client/cs/config, query: {dataId: "${uid}-a", groupName: G, tag: blue}}
- {id: no-groupName, http: GET /nacos/v3/client/cs/config, query: {dataId: "${uid}-a"}, hdr: [Content-Type]}
- {id: v1-names, http: GET /nacos/v3/client/cs/config, query: {dataId: "${uid}-a", group: G}, hdr: [Content-Type]}
- {id: no-dataId, http: GET /nacos/v3/client/cs/config, query: {groupName: G}, hdr: [Content-Type]}
- {id: nothing, http: GET /nacos/v3/client/cs/config, hdr: [Content-Type]}
- {id: bad-dataId, http: GET /nacos/v3/client/cs/config, query: {dataId: a/b, groupName: G}, hdr: [Content-Type]}
- {id: post, http: POST /nacos/v3/client/cs/config, form: {dataId: x, groupName: G, content: y}}
- {id: delete, http: DELETE /nacos/v3/client/cs/config, query: {dataId: x, groupName: G}}
- {id: list, http: GET /nacos/v3/client/cs/config/list, query: {dataId: x, groupName: G}}
---
name: cfg-v3-admin-publish-get-delete
versions: [3]
successors: true
keep: [appName, createUser, createIp]
steps:
- {id: absent, http: GET /nacos/v3/admin/cs/config, query: {dataId: "${uid}-a", groupName: G}, hdr: [Content-Type]}
- {id: publish, http: POST /nacos/v3/admin/cs/config, form: {dataId: "${uid}-a", groupName: G, content: "a: 1", type: yaml, appName: ap, desc: "d e", use: u, effect: e, schema: s, configTags: "t1,t2", srcUser: amy}, headers: {X-Forwarded-For: 10.9.8.1}}
- wait: 1.5
- {id: read, http: GET /nacos/v3/admin/cs/config, query: {dataId: "${uid}-a", groupName: G}}
- {id: read-public, http: GET /nacos/v3/admin/cs/config, query: {dataId: "${uid}-a", groupName: G, namespaceId: public}}
- {id: v1-read, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-a", group: G}, hdr: [Content-MD5, Config-Type]}
- {id: update-content-only, http: POST /nacos/v3/admin/cs/config, form: {dataId: "${uid}-a", groupName: G, content: "a: 2"}}
- wait: 1.5
- {id: read-after, http: GET /nacos/v3/admin/cs/config, query: {dataId: "${uid}-a", groupName: G}}
- {id: bogus-type, http: POST /nacos/v3/admin/cs/config, form: {dataId: "${uid}-b", groupName: G, content: "x", type: bogus}}
- wait: 1.5
- {id: read-bogus, http: GET /nacos/v3/admin/cs/config, query: {dataId: "${uid}-b", groupName: G}}
- {id: cas-wrong, http: POST /nacos/v3/admin/cs/config, form: {dataId: "${uid}-b", groupName: G, content: "y"}, headers: {casMd5: "${md5:zz}"}}
- {id: cas-right, http: POST /nacos/v3/admin/cs/config, form: {dataId: "${uid}-b", groupName: G, content: "y"}, headers: {casMd5: "${md5:x}"}}
- {id: metadata-put, http: PUT /nacos/v3/admin/cs/config/metadata, form: {dataId: "${uid}-b", groupName: G, desc: newdesc, configTags: "q"}}
- {id: delete, http: DELETE /nacos/v3/admin/cs/config, query: {dataId: "${uid}-a", groupName: G}}
- wait: 1.5
- {id: gone, http: GET /nacos/v3/admin/cs/config, query: {dataId: "${uid}-a", groupName: G}}
- {id: client-gone, http: GET /nacos/v3/client/cs/config, query: {dataId: "${uid}-a", groupName: G}}
- {id: delete-again, http: DELETE /nacos/v3/admin/cs/config, query: {dataId: "${uid}-a", groupName: G}}
---
name: cfg-v3-admin-errors
versions: [3]
steps:
- {id: p-none, http: POST /nacos/v3/admin/cs/config, form: {}}
- {id: p-no-dataId, http: POST /nacos/v3/admin/cs/config, form: {groupName: g, content: x}}
- {id: p-no-content, http: POST /nacos/v3/admin/cs/config, form: {groupName: g, dataId: x}}
- {id: p-v1-names, http: POST /nacos/v3/admin/cs/config, form: {group: g, dataId: x, content: y}}
- {id: p-blank-content, http: POST /nacos/v3/admin/cs/config, form: {groupName: g, dataId: x, content: " "}}
- {id: p-bad-dataId, http: POST /nacos/v3/admin/cs/config, form: {groupName: g, dataId: a/b, content: x}}
- {id: p-bad-group, http: POST /nacos/v3/admin/cs/config, form: {groupName: "g g", dataId: ab, content: x}}
- {id: p-bad-ns, http: POST /nacos/v3/admin/cs/config, form: {groupName: g, dataId: ab, content: x, namespaceId: a/b}}
- {id: p-ns65, http: POST /nacos/v3/admin/cs/config, form: {groupName: g, dataId: ab, content: x, namespaceId: "${rep:n:65}"}}
- {id: p-long-tag, http: POST /nacos/v3/admin/cs/config, form: {groupName: g, dataId: "${uid}", content: x, tag: "${rep:t:17}"}}
- {id: p-six-tags, http: POST /nacos/v3/admin/cs/config, form: {groupName: g, dataId: "${uid}", content: x, configTags: "a,b,c,d,e,f"}}
- {id: p-long-desc, http: POST /nacos/v3/admin/cs/config, form: {groupName: g, dataId: "${uid}", content: x, desc: "${rep:d:129}"}}
- {id: p-json, http: POST /nacos/v3/admin/cs/config, json: {groupName: g, dataId: "${uid}", content: x}}
- {id: g-none, http: GET /nacos/v3/admin/cs/config}
- {id: g-no-dataId, http: GET /nacos/v3/admin/cs/config, query: {groupName: g}}
- {id: g-bad-dataId, http: GET /nacos/v3/admin/cs/config, query: {groupName: g, dataId: a/b}}
- {id: d-none, http: DELETE /nacos/v3/admin/cs/config}
- {id: put, http: PUT /nacos/v3/admin/cs/config, form: {groupName: g, dataId: x, content: y}}
- {id: unknown, http: GET /nacos/v3/admin/cs/nosuch}
- {id: plural, http: GET /nacos/v3/admin/cs/configs}
- {id: batch-no-ids, http: DELETE /nacos/v3/admin/cs/config/batch}
- {id: batch-empty, http: DELETE /nacos/v3/admin/cs/config/batch, query: {ids: ""}}
- {id: batch-text, http: DELETE /nacos/v3/admin/cs/config/batch, query: {ids: "abc"}}
- {id: batch-unknown, http: DELETE /nacos/v3/admin/cs/config/batch, query: {ids: "99999999"}}
- {id: beta-none, http: GET /nacos/v3/admin/cs/config/beta, query: {groupName: g, dataId: "${uid}"}}
- {id: beta-delete-none, http: DELETE /nacos/v3/admin/cs/config/beta, query: {groupName: g, dataId: "${uid}"}}
- {id: list-pageNo0, http: GET /nacos/v3/admin/cs/config/list, query: {pageNo: 0, pageSize: 10}}
- {id: list-pageSize0, http: GET /nacos/v3/admin/cs/config/list, query: {pageNo: 1, pageSize: 0}}
- {id: list-star-no-search, http: GET /nacos/v3/admin/cs/config/list, query: {dataId: "${uid}*"}}
- {id: history-no-params, http: GET /nacos/v3/admin/cs/history/list}
- {id: history-detail-no-nid, http: GET /nacos/v3/admin/cs/history, query: {dataId: x, groupName: g}}
- {id: history-detail-unknown, http: GET /nacos/v3/admin/cs/history, query: {nid: 99999999, dataId: x, groupName: g}}
- {id: history-previous-unknown, http: GET /nacos/v3/admin/cs/history/previous, query: {id: 99999999, dataId: x, groupName: g}}
- {id: history-previous-no-id, http: GET /nacos/v3/admin/cs/history/previous, query: {dataId: x, groupName: g}}
- {id: history-configs-none, http: GET /nacos/v3/admin/cs/history/configs}
- {id: capacity-neither, http: GET /nacos/v3/admin/cs/capacity}
- {id: capacity-set-nothing, http: POST /nacos/v3/admin/cs/capacity, form: {groupName: "${uid}"}}
- {id: listener-none, http: GET /nacos/v3/admin/cs/config/listener}
- {id: metrics-no-ip, http: GET /nacos/v3/admin/cs/metrics/ip}
- {id: derby, http: GET /nacos/v3/admin/cs/ops/derby, query: {sql: "select 1"}}
---
name: cfg-v3-admin-list
versions: [3]
keep: [appName]
steps:
- {http: POST /nacos/v3/admin/cs/config, form: {dataId: "${uid}-a.x", groupName: "LG${uid}", content: "a needle here", type: json, appName: apA, configTags: "k${uid}"}}
- {http: POST /nacos/v3/admin/cs/config, form: {dataId: "${uid}-b.x", groupName: "LG${uid}", content: c2}}
- {http: POST /nacos/v3/admin/cs/config, form: {dataId: "${uid}-c.y", groupName: "LG${uid}", content: c3}}
- {http: POST /nacos/v3/admin/cs/config, form: {dataId: "${uid}-a.x", groupName: "LG${uid}", content: c4, namespaceId: "${uid}-ns"}}
- wait: 1.5
- {id: accurate, http: GET /nacos/v3/admin/cs/config/list, query: {search: accurate, dataId: "${uid}-a.x", groupName: "LG${uid}"}}
- {id: group, http: GET /nacos/v3/admin/cs/config/list, query: {groupName: "LG${uid}"}}
- {id: blur, http: GET /nacos/v3/admin/cs/config/list, query: {search: blur, dataId: "${uid}*", pageNo: 1, pageSize: 10}}
- {id: blur-suffix, http: GET /nacos/v3/admin/cs/config/list, query: {search: blur, dataId: "*.x", groupName: "LG${uid}"}}
- {id: ns, http: GET /nacos/v3/admin/cs/config/list, query: {groupName: "LG${uid}", namespaceId: "${uid}-ns"}}
- {id: type, http: GET /nacos/v3/admin/cs/config/list, query: {groupName: "LG${uid}", type: json}}
- {id: app, http: GET /nacos/v3/admin/cs/config/list, query: {groupName: "LG${uid}", appName: apA}}
- {id: tags, http: GET /nacos/v3/admin/cs/config/list, query: {groupName: "LG${uid}", configTags: "k${uid}"}}
- {id: detail, http: GET /nacos/v3/admin/cs/config/list, query: {groupName: "LG${uid}", configDetail: "*needle*"}}
- {id: page1, http: GET /nacos/v3/admin/cs/config/list, query: {groupName: "LG${uid}", pageNo: 1, pageSize: 2}}
- {id: page2, http: GET /nacos/v3/admin/cs/config/list, query: {groupName: "LG${uid}", pageNo: 2, pageSize: 2}}
- {id: page9, http: GET /nacos/v3/admin/cs/config/list, query: {groupName: "LG${uid}", pageNo: 9, pageSize: 2}}
- {id: miss, http: GET /nacos/v3/admin/cs/config/list, query: {groupName: "LG${uid}none"}}
- {id: id1, http: GET /nacos/v3/admin/cs/config, query: {dataId: "${uid}-a.x", groupName: "LG${uid}"}, set: {i1: .data.id}}
- {id: id2, http: GET /nacos/v3/admin/cs/config, query: {dataId: "${uid}-b.x", groupName: "LG${uid}"}, set: {i2: .data.id}}
- {id: batch, http: DELETE /nacos/v3/admin/cs/config/batch, query: {ids: "${i1},${i2}"}}
- wait: 1.5
- {id: after-batch, http: GET /nacos/v3/admin/cs/config/list, query: {groupName: "LG${uid}"}}
- {id: client-after-batch, http: GET /nacos/v3/client/cs/config, query: {dataId: "${uid}-a.x", groupName: "LG${uid}"}}
---
name: cfg-v3-admin-beta
versions: [3]
successors: true
steps:
- {http: POST /nacos/v3/admin/cs/config, form: {dataId: "${uid}-b", groupName: G, content: formal}}
- {id: publish-beta, http: POST /nacos/v3/admin/cs/config, form: {dataId: "${uid}-b", groupName: G, content: beta1}, headers: {betaIps: "10.9.8.7,10.9.8.6"}}
- wait: 1.5
- {id: query, http: GET /nacos/v3/admin/cs/config/beta, query: {dataId: "${uid}-b", groupName: G}}
- {id: v1-listed, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-b", group: G}, headers: {X-Forwarded-For: 10.9.8.6}, hdr: [isBeta]}
- {id: admin-get-is-formal, http: GET /nacos/v3/admin/cs/config, query: {dataId: "${uid}-b", groupName: G}, headers: {X-Forwarded-For: 10.9.8.6}}
- {id: stop, http: DELETE /nacos/v3/admin/cs/config/beta, query: {dataId: "${uid}-b", groupName: G}}
- wait: 1.5
- {id: v1-after, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-b", group: G}, headers: {X-Forwarded-For: 10.9.8.6}, hdr: [isBeta]}
- {id: query-after, http: GET /nacos/v3/admin/cs/config/beta, query: {dataId: "${uid}-b", groupName: G}}
- {id: stop-again, http: DELETE /nacos/v3/admin/cs/config/beta, query: {dataId: "${uid}-b", groupName: G}}
- {id: tag, http: POST /nacos/v3/admin/cs/config, form: {dataId: "${uid}-b", groupName: G, content: tagged, tag: blue}}
- wait: 1.5
- {id: v1-tag, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-b", group: G, tag: blue}, hdr: [tag]}
- {id: delete-tag, http: DELETE /nacos/v3/admin/cs/config, query: {dataId: "${uid}-b", groupName: G, tag: blue}}
---
name: cfg-v3-admin-history
versions: [3]
keep: [srcUser, srcIp, appName]
steps:
- {id: empty, http: GET /nacos/v3/admin/cs/history/list, query: {dataId: "${uid}-h", groupName: H}}
- {http: POST /nacos/v3/admin/cs/config, form: {dataId: "${uid}-h", groupName: H, content: v1, srcUser: amy}, headers: {X-Forwarded-For: 10.9.8.1}}
- wait: 1.5
- {id: show, http: GET /nacos/v3/admin/cs/config, query: {dataId: "${uid}-h", groupName: H}, set: {cid: .data.id}}
- {http: POST /nacos/v3/admin/cs/config, form: {dataId: "${uid}-h", groupName: H, content: v2}}
- wait: 1.5
- {http: DELETE /nacos/v3/admin/cs/config, query: {dataId: "${uid}-h", groupName: H}}
- wait: 1.5
- {id: list, http: GET /nacos/v3/admin/cs/history/list, query: {dataId: "${uid}-h", groupName: H, pageNo: 1, pageSize: 10}, set: {n0: '.data.pageItems[0].id', n1: '.data.pageItems[1].id', n2: '.data.pageItems[2].id'}}
- {id: detail-delete, http: GET /nacos/v3/admin/cs/history, query: {nid: "${n0}", dataId: "${uid}-h", groupName: H}}
- {id: detail-update, http: GET /nacos/v3/admin/cs/history, query: {nid: "${n1}", dataId: "${uid}-h", groupName: H}}
- {id: detail-insert, http: GET /nacos/v3/admin/cs/history, query: {nid: "${n2}", dataId: "${uid}-h", groupName: H}}
- {id: detail-wrong, http: GET /nacos/v3/admin/cs/history, query: {nid: "${n2}", dataId: "${uid}-zz", groupName: H}}
- {id: detail-wrong-ns, http: GET /nacos/v3/admin/cs/history, query: {nid: "${n2}", dataId: "${uid}-h", groupName: H, namespaceId: zz}}
- {id: previous, http: GET /nacos/v3/admin/cs/history/previous, query: {id: "${cid}", dataId: "${uid}-h", groupName: H}}
- {id: page-size-501, http: GET /nacos/v3/admin/cs/history/list, query: {dataId: "${uid}-h", groupName: H, pageNo: 1, pageSize: 501}}
- {id: page-2, http: GET /nacos/v3/admin/cs/history/list, query: {dataId: "${uid}-h", groupName: H, pageNo: 2, pageSize: 2}}
- {id: v2-detail-still-open, http: GET /nacos/v2/cs/history/detail, query: {nid: "${n1}", dataId: "${uid}-h", group: H}}
- {http: POST /nacos/v3/admin/cs/config, form: {dataId: "${uid}-h2", groupName: H, content: v1, namespaceId: "${uid}-ns"}}
- wait: 1.5
- {id: configs, http: GET /nacos/v3/admin/cs/history/configs, query: {namespaceId: "${uid}-ns"}}
---
name: cfg-v3-admin-export-import-clone
versions: [3]
keep: [appName]
steps:
- {http: POST /nacos/v3/admin/core/namespace, form: {namespaceId: "${uid}-s", namespaceName: "${uid}s"}}
- {http: POST /nacos/v3/admin/core/namespace, form: {namespaceId: "${uid}-d", namespaceName: "${uid}d"}}
- {http: POST /nacos/v3/admin/cs/config, form: {dataId: one.json, groupName: G1, content: "{}", type: json, appName: ap1, desc: de, configTags: "t1", namespaceId: "${uid}-s"}}
- {http: POST /nacos/v3/admin/cs/config, form: {dataId: two, groupName: G2, content: b, namespaceId: "${uid}-s"}}
- wait: 1.5
- {id: export, http: GET /nacos/v3/admin/cs/config/export, query: {namespaceId: "${uid}-s", ids: ""}, zip: true, hdr: [Content-Type]}
- {id: export-no-ids, http: GET /nacos/v3/admin/cs/config/export, query: {namespaceId: "${uid}-s"}, zip: true}
- {id: g1, http: GET /nacos/v3/admin/cs/config, query: {dataId: one.json, groupName: G1, namespaceId: "${uid}-s"}, set: {i1: .data.id}}
- {id: g2, http: GET /nacos/v3/admin/cs/config, query: {dataId: two, groupName: G2, namespaceId: "${uid}-s"}, set: {i2: .data.id}}
- {id: export-ids, http: GET /nacos/v3/admin/cs/config/export, query: {namespaceId: "${uid}-s", ids: "${i2}"}, zip: true}
- {id: import, http: POST /nacos/v3/admin/cs/config/import, multipart: {fields: {namespaceId: "${uid}-d", policy: ABORT}, file: {name: a.zip, zip: {"G3/t.yaml": "a: 1", ".metadata.yml": "metadata:\n- appName: ap7\n  dataId: t.yaml\n  desc: dd\n  group: G3\n  type: yaml\n"}}}}
- wait: 1.5
- {id: imported, http: GET /nacos/v3/admin/cs/config, query: {dataId: t.yaml, groupName: G3, namespaceId: "${uid}-d"}}
- {id: import-again-abort, http: POST /nacos/v3/admin/cs/config/import, multipart: {fields: {namespaceId: "${uid}-d", policy: ABORT}, file: {name: a.zip, zip: {"G3/t.yaml": "a: 2", ".metadata.yml": "metadata:\n- appName: ap7\n  dataId: t.yaml\n  desc: dd\n  group: G3\n  type: yaml\n"}}}}
- {id: import-again-skip, http: POST /nacos/v3/admin/cs/config/import, multipart: {fields: {namespaceId: "${uid}-d", policy: SKIP}, file: {name: a.zip, zip: {"G3/t.yaml": "a: 3", ".metadata.yml": "metadata:\n- appName: ap7\n  dataId: t.yaml\n  desc: dd\n  group: G3\n  type: yaml\n"}}}}
- wait: 1.5
- {id: kept, http: GET /nacos/v3/client/cs/config, query: {dataId: t.yaml, groupName: G3, namespaceId: "${uid}-d"}}
- {id: import-overwrite, http: POST /nacos/v3/admin/cs/config/import, multipart: {fields: {namespaceId: "${uid}-d", policy: OVERWRITE}, file: {name: a.zip, zip: {"G3/t.yaml": "a: 4", ".metadata.yml": "metadata:\n- appName: ap7\n  dataId: t.yaml\n  desc: dd\n  group: G3\n  type: yaml\n"}}}}
- wait: 1.5
- {id: overwritten, http: GET /nacos/v3/client/cs/config, query: {dataId: t.yaml, groupName: G3, namespaceId: "${uid}-d"}}
- {id: import-no-metadata, http: POST /nacos/v3/admin/cs/config/import, multipart: {fields: {namespaceId: "${uid}-d", policy: ABORT}, file: {name: a.zip, zip: {"G/x": "x"}}}}
- {id: import-unknown-ns, http: POST /nacos/v3/admin/cs/config/import, multipart: {fields: {namespaceId: "${uid}-none", policy: ABORT}, file: {name: a.zip, zip: {"G/x": "x"}}}}
- {id: import-no-file, http: POST /nacos/v3/admin/cs/config/import, multipart: {fields: {namespaceId: "${uid}-d", policy: ABORT}}}
- {id: clone, http: POST /nacos/v3/admin/cs/config/clone, query: {namespaceId: "${uid}-d", policy: ABORT}, json: [{configId: "${i2}", targetDataId: two, targetGroupName: G2}]}
- wait: 1.5
- {id: cloned, http: GET /nacos/v3/client/cs/config, query: {dataId: two, groupName: G2, namespaceId: "${uid}-d"}}
- {id: clone-conflict, http: POST /nacos/v3/admin/cs/config/clone, query: {namespaceId: "${uid}-d", policy: ABORT}, json: [{configId: "${i2}", targetDataId: two, targetGroupName: G2}]}
- {id: clone-empty, http: POST /nacos/v3/admin/cs/config/clone, query: {namespaceId: "${uid}-d", policy: ABORT}, json: []}
- {id: clone-unknown-ns, http: POST /nacos/v3/admin/cs/config/clone, query: {namespaceId: "${uid}-none", policy: ABORT}, json: [{configId: "${i2}", targetDataId: two, targetGroupName: G2}]}
- {id: clone-no-ns, http: POST /nacos/v3/admin/cs/config/clone, query: {policy: ABORT}, json: [{configId: "${i2}", targetDataId: "${uid}two", targetGroupName: G2}]}
- {http: DELETE /nacos/v3/admin/core/namespace, query: {namespaceId: "${uid}-s"}}
- {http: DELETE /nacos/v3/admin/core/namespace, query: {namespaceId: "${uid}-d"}}
---
name: cfg-v3-admin-capacity-and-listeners
versions: [3]
steps:
- {id: cap-ns, http: GET /nacos/v3/admin/cs/capacity, query: {namespaceId: "${uid}-cap"}}
- {id: cap-group, http: GET /nacos/v3/admin/cs/capacity, query: {groupName: "${uid}-cg"}}
- {id: cap-set, http: POST /nacos/v3/admin/cs/capacity, form: {namespaceId: "${uid}-cap", quota: 5, maxSize: 2048}}
- {id: cap-after, http: GET /nacos/v3/admin/cs/capacity, query: {namespaceId: "${uid}-cap"}}
- {http: POST /nacos/v3/admin/cs/config, form: {dataId: "${uid}-l", groupName: L, content: v1}}
- {http: POST /nacos/v3/admin/cs/config, form: {dataId: "${uid}-l", groupName: L, content: v1, namespaceId: "${uid}-t"}}
- wait: 1.5
- {conn: c, setup: {labels: {source: sdk, module: config}}}
- {grpc: ConfigBatchListenRequest, conn: c, body: {listen: true, configListenContexts: [{dataId: "${uid}-l", group: L, tenant: "", md5: "${md5:v1}"}]}}
- together:
  - [{id: parked, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-l\x02L\x02${md5:v1}\x01"}, headers: {Long-Pulling-Timeout: 10000, X-Forwarded-For: "${ip}"}}]
  - [{id: parked-ns, http: POST /nacos/v1/cs/configs/listener, form: {Listening-Configs: "${uid}-l\x02L\x02${md5:v1}\x02${uid}-t\x01"}, headers: {Long-Pulling-Timeout: 10000, X-Forwarded-For: "${ip}"}}]
  - - wait: 2
    - {id: by-config, http: GET /nacos/v3/admin/cs/config/listener, query: {dataId: "${uid}-l", groupName: L}}
    - {id: by-config-ns, http: GET /nacos/v3/admin/cs/config/listener, query: {dataId: "${uid}-l", groupName: L, namespaceId: "${uid}-t"}}
    - {id: by-config-no-aggregation, http: GET /nacos/v3/admin/cs/config/listener, query: {dataId: "${uid}-l", groupName: L, aggregation: "false"}}
    - {id: by-ip, http: GET /nacos/v3/admin/cs/listener, query: {ip: "${ip}"}}
    - {id: by-ip-all, http: GET /nacos/v3/admin/cs/listener, query: {ip: "${ip}", all: "true"}}
    - {id: by-ip-ns, http: GET /nacos/v3/admin/cs/listener, query: {ip: "${ip}", namespaceId: "${uid}-t"}}
    - {id: by-ip-public, http: GET /nacos/v3/admin/cs/listener, query: {ip: "${ip}", namespaceId: public}}
    - {id: by-ip-missing, http: GET /nacos/v3/admin/cs/listener}
    - {id: metrics, http: GET /nacos/v3/admin/cs/metrics/ip, query: {ip: "${ip}"}}
    - {id: metrics-cluster, http: GET /nacos/v3/admin/cs/metrics/cluster, query: {ip: "${ip}"}}
---
name: cfg-v3-console-port
versions: [3]
steps:
- {id: publish, http: POST /v3/console/cs/config, base: console, form: {dataId: "${uid}-c", groupName: G, content: "a=1", type: properties}}
- wait: 1.5
- {id: get, http: GET /v3/console/cs/config, base: console, query: {dataId: "${uid}-c", groupName: G}}
- {id: get-absent, http: GET /v3/console/cs/config, base: console, query: {dataId: "${uid}-no", groupName: G}}
- {id: list, http: GET /v3/console/cs/config/list, base: console, query: {pageNo: 1, pageSize: 10, dataId: "${uid}-c", groupName: G, search: accurate}}
- {id: searchDetail, http: GET /v3/console/cs/config/searchDetail, base: console, query: {pageNo: 1, pageSize: 10, dataId: "${uid}-c", groupName: G, configDetail: "*a=1*", search: blur}}
- {id: listener, http: GET /v3/console/cs/config/listener, base: console, query: {dataId: "${uid}-c", groupName: G}}
- {id: history, http: GET /v3/console/cs/history/list, base: console, query: {pageNo: 1, pageSize: 10, dataId: "${uid}-c", groupName: G}}
- {id: publish-missing, http: POST /v3/console/cs/config, base: console, form: {dataId: "${uid}-c", content: "a=1"}}
- {id: delete, http: DELETE /v3/console/cs/config, base: console, query: {dataId: "${uid}-c", groupName: G}}
- {id: main-port-has-no-console, http: GET /nacos/v3/console/cs/config, query: {dataId: "${uid}-c", groupName: G}}
---
name: cfg-v3-removed-urls
versions: [3]
steps:
- {id: show, http: GET /nacos/v1/cs/configs, query: {show: all, dataId: a, group: b}}
- {id: search, http: GET /nacos/v1/cs/configs, query: {search: accurate, dataId: a, group: b, pageNo: 1, pageSize: 10}}
- {id: export, http: GET /nacos/v1/cs/configs, query: {export: "true", ids: "", tenant: ""}}
- {id: import, http: POST /nacos/v1/cs/configs, query: {import: "true"}, multipart: {fields: {policy: ABORT}, file: {name: a.zip, zip: {}}}}
- {id: clone, http: POST /nacos/v1/cs/configs, query: {clone: "true", tenant: x}, json: []}
- {id: deltype, http: DELETE /nacos/v1/cs/configs, query: {delType: ids, ids: "1"}}
- {id: catalog, http: GET /nacos/v1/cs/configs/catalog, query: {dataId: a, group: b}}
- {id: history, http: GET /nacos/v1/cs/history, query: {search: accurate, dataId: a, group: b}}
- {id: history-previous, http: GET /nacos/v1/cs/history/previous, query: {id: 1, dataId: a, group: b}}
- {id: capacity, http: GET /nacos/v1/cs/capacity, query: {group: b}}
- {id: listener-query, http: GET /nacos/v1/cs/configs/listener, query: {dataId: a, group: b}}
- {id: listener-ip, http: GET /nacos/v1/cs/listener, query: {ip: 10.9.8.7}}
- {id: health, http: GET /nacos/v1/cs/health}
- {id: watchers, http: GET /nacos/v1/cs/communication/configWatchers, query: {dataId: a, group: b}}
- {id: localCache, http: POST /nacos/v1/cs/ops/localCache}
- {id: metrics, http: GET /nacos/v1/cs/metrics/cluster, query: {ip: 10.9.8.7}}
- {id: v2-get, http: GET /nacos/v2/cs/config, query: {dataId: a, group: b}}
- {id: v2-post, http: POST /nacos/v2/cs/config, form: {dataId: a, group: b, content: c}}
- {id: v2-delete, http: DELETE /nacos/v2/cs/config, query: {dataId: a, group: b}}
- {id: v2-search, http: GET /nacos/v2/cs/config/searchDetail, query: {dataId: a, group: b, config_detail: x, pageNo: 1, pageSize: 1}}
- {id: v2-history-list, http: GET /nacos/v2/cs/history/list, query: {dataId: a, group: b}}
- {id: v2-history, http: GET /nacos/v2/cs/history, query: {nid: 1, dataId: a, group: b}}
