name: cfg-grpc-publish-query-remove
versions: [2, 3]
successors: true
steps:
- {conn: c, setup: {labels: {source: sdk, module: config}}}
- {id: absent, grpc: ConfigQueryRequest, conn: c, body: {dataId: "${uid}-a", group: G, tenant: "", module: config}}
- {id: publish, grpc: ConfigPublishRequest, conn: c, body: {dataId: "${uid}-a", group: G, tenant: "", content: v1, additionMap: {type: json}, module: config}}
- wait: 1.5
- {id: query, grpc: ConfigQueryRequest, conn: c, body: {dataId: "${uid}-a", group: G, tenant: "", module: config}}
- {id: query-null-tenant, grpc: ConfigQueryRequest, conn: c, body: {dataId: "${uid}-a", group: G}}
- {id: query-public, grpc: ConfigQueryRequest, conn: c, body: {dataId: "${uid}-a", group: G, tenant: public}}
- {id: http-read, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-a", group: G}, hdr: [Content-MD5, Config-Type]}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-h", group: G, content: viahttp}}
- wait: 1.5
- {id: query-http, grpc: ConfigQueryRequest, conn: c, body: {dataId: "${uid}-h", group: G, tenant: ""}}
- {id: cas-wrong, grpc: ConfigPublishRequest, conn: c, body: {dataId: "${uid}-a", group: G, content: v2, casMd5: "${md5:zz}"}}
- {id: cas-right, grpc: ConfigPublishRequest, conn: c, body: {dataId: "${uid}-a", group: G, content: v3, casMd5: "${md5:v1}"}}
- {id: cas-absent, grpc: ConfigPublishRequest, conn: c, body: {dataId: "${uid}-new", group: G, content: v3, casMd5: "${md5:v1}"}}
- {id: tag, grpc: ConfigPublishRequest, conn: c, body: {dataId: "${uid}-a", group: G, content: tagged, additionMap: {tag: blue}}}
- {id: beta, grpc: ConfigPublishRequest, conn: c, body: {dataId: "${uid}-a", group: G, content: beta, additionMap: {betaIps: 10.9.8.7}}}
- wait: 1.5
- {id: query-tag, grpc: ConfigQueryRequest, conn: c, body: {dataId: "${uid}-a", group: G, tag: blue}}
- {id: query-unknown-tag, grpc: ConfigQueryRequest, conn: c, body: {dataId: "${uid}-a", group: G, tag: green}}
- {id: query-vipserver-tag-header, grpc: ConfigQueryRequest, conn: c, body: {dataId: "${uid}-a", group: G}, headers: {Vipserver-Tag: blue}}
- {id: query-formal, grpc: ConfigQueryRequest, conn: c, body: {dataId: "${uid}-a", group: G}}
- {id: remove-tag, grpc: ConfigRemoveRequest, conn: c, body: {dataId: "${uid}-a", group: G, tag: blue}}
- {id: remove, grpc: ConfigRemoveRequest, conn: c, body: {dataId: "${uid}-a", group: G, tenant: ""}}
- wait: 1.5
- {id: gone, grpc: ConfigQueryRequest, conn: c, body: {dataId: "${uid}-a", group: G, tenant: ""}}
- {id: remove-again, grpc: ConfigRemoveRequest, conn: c, body: {dataId: "${uid}-a", group: G, tenant: ""}}
- {id: namespace, grpc: ConfigPublishRequest, conn: c, body: {dataId: "${uid}-n", group: G, tenant: "${uid}-ns", content: n1}}
- wait: 1.5
- {id: query-namespace, grpc: ConfigQueryRequest, conn: c, body: {dataId: "${uid}-n", group: G, tenant: "${uid}-ns"}}
- {id: query-namespace-default, grpc: ConfigQueryRequest, conn: c, body: {dataId: "${uid}-n", group: G}}
- {id: publish-public, grpc: ConfigPublishRequest, conn: c, body: {dataId: "${uid}-pp", group: G, tenant: public, content: pp}}
- wait: 1.5
- {id: query-pp-none, grpc: ConfigQueryRequest, conn: c, body: {dataId: "${uid}-pp", group: G}}
- {id: http-pp-none, http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-pp", group: G}}
---
name: cfg-grpc-errors
versions: [2, 3]
steps:
- {conn: c, setup: {labels: {source: sdk, module: config}}}
- {id: p-no-dataId, grpc: ConfigPublishRequest, conn: c, body: {group: G, content: x}}
- {id: p-no-group, grpc: ConfigPublishRequest, conn: c, body: {dataId: x, content: x}}
- {id: p-no-content, grpc: ConfigPublishRequest, conn: c, body: {dataId: "${uid}", group: G}}
- {id: p-blank-content, grpc: ConfigPublishRequest, conn: c, body: {dataId: "${uid}", group: G, content: "  "}}
- {id: p-bad-dataId, grpc: ConfigPublishRequest, conn: c, body: {dataId: "a/b", group: G, content: x}}
- {id: p-bad-group, grpc: ConfigPublishRequest, conn: c, body: {dataId: "a", group: "G G", content: x}}
- {id: p-bad-tenant, grpc: ConfigPublishRequest, conn: c, body: {dataId: "a", group: "G", tenant: "a/b", content: x}}
- {id: p-long-tenant, grpc: ConfigPublishRequest, conn: c, body: {dataId: "a", group: "G", tenant: "${rep:t:65}", content: x}}
- {id: p-long-tag, grpc: ConfigPublishRequest, conn: c, body: {dataId: "${uid}", group: G, content: x, additionMap: {tag: "${rep:t:17}"}}}
- {id: p-six-tags, grpc: ConfigPublishRequest, conn: c, body: {dataId: "${uid}", group: G, content: x, additionMap: {config_tags: "a,b,c,d,e,f"}}}
- {id: p-long-desc, grpc: ConfigPublishRequest, conn: c, body: {dataId: "${uid}", group: G, content: x, additionMap: {desc: "${rep:d:129}"}}}
- {id: p-bogus-type, grpc: ConfigPublishRequest, conn: c, body: {dataId: "${uid}-bt", group: G, content: x, additionMap: {type: bogus}}}
- wait: 1.5
- {id: q-bad-dataId, grpc: ConfigQueryRequest, conn: c, body: {dataId: "a/b", group: G}}
- {id: q-bogus, grpc: ConfigQueryRequest, conn: c, body: {dataId: "${uid}-bt", group: G}}
- {id: r-no-dataId, grpc: ConfigRemoveRequest, conn: c, body: {group: G}}
- {id: r-bad-dataId, grpc: ConfigRemoveRequest, conn: c, body: {dataId: "a/b", group: G}}
- {id: l-no-contexts, grpc: ConfigBatchListenRequest, conn: c, body: {listen: true}}
- {id: l-empty-contexts, grpc: ConfigBatchListenRequest, conn: c, body: {listen: true, configListenContexts: []}}
- {id: l-bad-dataId, grpc: ConfigBatchListenRequest, conn: c, body: {listen: true, configListenContexts: [{dataId: "a/b", group: G, tenant: "", md5: ""}]}}
- {id: unknown-type, grpc: ConfigNoSuchRequest, conn: c, body: {}}
- {id: empty-body, grpc: ConfigQueryRequest, conn: c, rawBody: ""}
- {id: not-json, grpc: ConfigQueryRequest, conn: c, rawBody: "hello"}
- {id: unknown-field, grpc: ConfigQueryRequest, conn: c, body: {dataId: "${uid}-none", group: G, nosuch: 1}}
- {id: requestId-echo, grpc: ConfigQueryRequest, conn: c, body: {dataId: "${uid}-none", group: G, requestId: "r-77"}}
---
name: cfg-grpc-unregistered-connection
versions: [2, 3]
steps:
- {conn: c, setup: none}
- {id: query, grpc: ConfigQueryRequest, conn: c, body: {dataId: "${uid}-a", group: G}}
- {id: publish, grpc: ConfigPublishRequest, conn: c, body: {dataId: "${uid}-a", group: G, content: x}}
- {id: listen, grpc: ConfigBatchListenRequest, conn: c, body: {listen: true, configListenContexts: [{dataId: "${uid}-a", group: G, tenant: "", md5: ""}]}}
---
name: cfg-grpc-listen-and-notify
versions: [2, 3]
successors: true
steps:
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-a", group: G, content: v1}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-b", group: G, content: v1}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-t", group: G, content: v1, tenant: "${uid}-ns"}}
- wait: 1.5
- {conn: c, setup: {labels: {source: sdk, module: config}}}
- {id: all-current, grpc: ConfigBatchListenRequest, conn: c, body: {listen: true, configListenContexts: [{dataId: "${uid}-a", group: G, tenant: "", md5: "${md5:v1}"}, {dataId: "${uid}-t", group: G, tenant: "${uid}-ns", md5: "${md5:v1}"}, {dataId: "${uid}-new", group: G, tenant: "", md5: ""}]}}
- {id: mismatches, grpc: ConfigBatchListenRequest, conn: c, body: {listen: true, configListenContexts: [{dataId: "${uid}-b", group: G, tenant: "", md5: "${md5:old}"}, {dataId: "${uid}-a", group: G, tenant: "", md5: "${md5:v1}"}, {dataId: "${uid}-none", group: G, md5: "${md5:x}"}, {dataId: "${uid}-t", group: G, tenant: "${uid}-ns", md5: ""}]}}
- {id: second-current, grpc: ConfigBatchListenRequest, conn: c, body: {listen: true, configListenContexts: [{dataId: "${uid}-b", group: G, tenant: "", md5: "${md5:v1}"}]}}
- {id: quiet, pushes: {conn: c, for: 1.5}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-a", group: G, content: v2}}
- {id: change-pushed, pushes: {conn: c, for: 2}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-a", group: G, content: v2}}
- {id: identical-not-pushed, pushes: {conn: c, for: 2}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-a", group: G, content: v2, type: json, desc: d}}
- {id: metadata-not-pushed, pushes: {conn: c, for: 2}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-a", group: G, content: v3}}
- {id: second-change-without-relisten-pushed, pushes: {conn: c, for: 2}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-t", group: G, content: v2, tenant: "${uid}-ns"}}
- {id: namespace-pushed, pushes: {conn: c, for: 2}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-new", group: G, content: v1}}
- {id: create-pushed, pushes: {conn: c, for: 2}}
- {http: DELETE /nacos/v1/cs/configs, query: {dataId: "${uid}-b", group: G}}
- {id: delete-pushed, pushes: {conn: c, for: 2}}
- {id: query-deleted, grpc: ConfigQueryRequest, conn: c, body: {dataId: "${uid}-b", group: G, tenant: ""}}
- {http: DELETE /nacos/v1/cs/configs, query: {dataId: "${uid}-b", group: G}}
- {id: delete-absent-not-pushed, pushes: {conn: c, for: 2}}
- {id: unlisten, grpc: ConfigBatchListenRequest, conn: c, body: {listen: false, configListenContexts: [{dataId: "${uid}-a", group: G, tenant: "", md5: ""}]}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-a", group: G, content: v4}}
- {id: unlistened-silent, pushes: {conn: c, for: 2}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-new", group: G, content: beta}, headers: {betaIps: 10.9.8.7}}
- {id: foreign-beta, pushes: {conn: c, for: 2}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-new", group: G, content: tg, tag: blue}}
- {id: tag-published, pushes: {conn: c, for: 2}}
- {id: own-publish, grpc: ConfigPublishRequest, conn: c, body: {dataId: "${uid}-new", group: G, content: own}}
- {id: own-publish-pushed, pushes: {conn: c, for: 2}}
---
name: cfg-grpc-listen-public-tenant
versions: [2, 3]
successors: true
steps:
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-a", group: G, content: v1}}
- wait: 1.5
- {conn: e, setup: {labels: {source: sdk, module: config}}}
- {conn: p, setup: {labels: {source: sdk, module: config}}}
- {conn: n, setup: {labels: {source: sdk, module: config}}}
- {id: listen-empty, grpc: ConfigBatchListenRequest, conn: e, body: {listen: true, configListenContexts: [{dataId: "${uid}-a", group: G, tenant: "", md5: "${md5:v1}"}]}}
- {id: listen-public, grpc: ConfigBatchListenRequest, conn: p, body: {listen: true, configListenContexts: [{dataId: "${uid}-a", group: G, tenant: public, md5: "${md5:v1}"}]}}
- {id: listen-null, grpc: ConfigBatchListenRequest, conn: n, body: {listen: true, configListenContexts: [{dataId: "${uid}-a", group: G, md5: "${md5:v1}"}]}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-a", group: G, content: v2}}
- wait: 1.5
- {id: push-empty, pushes: {conn: e, for: 0.3}}
- {id: push-null, pushes: {conn: n, for: 0.3}}
- {id: push-public, pushes: {conn: p, for: 0.3}, versions: [2]}
---
name: cfg-grpc-module-labels
versions: [2, 3]
successors: true
steps:
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-a", group: G, content: v1}}
- wait: 1.5
- {conn: none, setup: {labels: {source: sdk}}}
- {conn: naming, setup: {labels: {source: sdk, module: naming}}}
- {conn: nolabels, setup: {labels: {}}}
- {conn: nullbody, setup: {labels: null, clientVersion: null}}
- {id: l1, grpc: ConfigBatchListenRequest, conn: none, body: {listen: true, configListenContexts: [{dataId: "${uid}-a", group: G, tenant: "", md5: "${md5:v1}"}]}}
- {id: l2, grpc: ConfigBatchListenRequest, conn: naming, body: {listen: true, configListenContexts: [{dataId: "${uid}-a", group: G, tenant: "", md5: "${md5:v1}"}]}}
- {id: l3, grpc: ConfigBatchListenRequest, conn: nolabels, body: {listen: true, configListenContexts: [{dataId: "${uid}-a", group: G, tenant: "", md5: "${md5:v1}"}]}}
- {id: l4, grpc: ConfigBatchListenRequest, conn: nullbody, body: {listen: true, configListenContexts: [{dataId: "${uid}-a", group: G, tenant: "", md5: "${md5:v1}"}]}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-a", group: G, content: v2}}
- wait: 1.5
- {id: p1, pushes: {conn: none, for: 0.3}}
- {id: p2, pushes: {conn: naming, for: 0.3}}
- {id: p3, pushes: {conn: nolabels, for: 0.3}}
- {id: p4, pushes: {conn: nullbody, for: 0.3}}
- {id: q1, grpc: ConfigQueryRequest, conn: none, body: {dataId: "${uid}-a", group: G}}
- {id: q3, grpc: ConfigQueryRequest, conn: nolabels, body: {dataId: "${uid}-a", group: G}}
---
name: cfg-grpc-unacknowledged-push
versions: [2, 3]
successors: true
steps:
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-a", group: G, content: v1}}
- wait: 1.5
- {conn: c, setup: {labels: {source: sdk, module: config}}, ack: false}
- {grpc: ConfigBatchListenRequest, conn: c, body: {listen: true, configListenContexts: [{dataId: "${uid}-a", group: G, tenant: "", md5: "${md5:v1}"}]}}
- {http: POST /nacos/v1/cs/configs, form: {dataId: "${uid}-a", group: G, content: v2}}
- {id: repeats-within-15s, pushes: {conn: c, for: 15, tol: 1.5}}
---
name: cfg-grpc-size
versions: [2, 3]
successors: true
steps:
- {conn: c, setup: {labels: {source: sdk, module: config}}}
- {id: m2, grpc: ConfigPublishRequest, conn: c, body: {dataId: "${uid}-m2", group: S, content: "${rep:0123456789abcdef:131072}"}}
- wait: 6
- {id: m2-read, versions: [2, '3.0', '3.1'], http: GET /nacos/v1/cs/configs, query: {dataId: "${uid}-m2", group: S}, brief: true, hdr: [Content-MD5]}
- {id: m11, grpc: ConfigPublishRequest, conn: c, body: {dataId: "${uid}-m11", group: S, content: "${rep:0123456789abcdef:700000}"}}
- {id: m2-remove, grpc: ConfigRemoveRequest, conn: c, body: {dataId: "${uid}-m2", group: S}}
