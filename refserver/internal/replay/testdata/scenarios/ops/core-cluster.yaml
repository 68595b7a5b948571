# Member endpoints of a standalone server: shapes, filters and refusals.
name: core-cluster
versions: [1, 2, 3]
steps:
- {id: self, versions: [1, 2], http: "GET /nacos/v1/core/cluster/self", pick: '[$status, .code, .message, (.data | keys, .state, (.extendInfo | keys), .abilities)]'}
- {id: nodes, versions: [1, 2], http: "GET /nacos/v1/core/cluster/nodes", pick: '[$status, .code, (.data | length, (.[0] | keys, .state, (.extendInfo | keys)))]'}
- {id: nodes-keyword, versions: [1, 2], http: "GET /nacos/v1/core/cluster/nodes?keyword=127.", pick: '[$status, (.data | length)]'}
- {id: nodes-keyword-no, versions: [1, 2], http: "GET /nacos/v1/core/cluster/nodes?keyword=9.9.9.9"}
- {id: simple, versions: [1, 2], http: "GET /nacos/v1/core/cluster/simple/nodes", pick: '[$status, .code, (.data | map(split(":")[0]))]'}
- {id: health, versions: [1, 2], http: "GET /nacos/v1/core/cluster/health"}
- {id: report-empty, versions: [1, 2], http: "POST /nacos/v1/core/cluster/report", json: {}}
- {id: report-nothing, versions: [1, 2], http: "POST /nacos/v1/core/cluster/report"}
- {id: lookup-bad, versions: [1, 2], http: "POST /nacos/v1/core/cluster/switch/lookup?type=none"}
- {id: lookup-missing, versions: [1, 2], http: "POST /nacos/v1/core/cluster/switch/lookup"}
- {id: leave, versions: [2], http: "POST /nacos/v1/core/cluster/server/leave", json: ["9.9.9.9:8848"]}
- {id: v2-self, versions: [2], http: "GET /nacos/v2/core/cluster/node/self", pick: '[$status, .code, .message, (.data | keys, .state, (.extendInfo | keys), .abilities)]'}
- {id: v2-list, versions: [2], http: "GET /nacos/v2/core/cluster/node/list", pick: '[$status, .code, (.data | length, .[0].state)]'}
- {id: v2-list-state, versions: [2], http: "GET /nacos/v2/core/cluster/node/list?state=up", pick: '[$status, .code, (.data | length)]'}
- {id: v2-list-down, versions: [2], http: "GET /nacos/v2/core/cluster/node/list?state=DOWN"}
- {id: v2-list-bad, versions: [2], http: "GET /nacos/v2/core/cluster/node/list?state=odd"}
- {id: v2-health, versions: [2], http: "GET /nacos/v2/core/cluster/node/self/health"}
- {id: v2-update-empty, versions: [2], http: "PUT /nacos/v2/core/cluster/node/list", json: []}
- {id: v2-update-nothing, versions: [2], http: "PUT /nacos/v2/core/cluster/node/list"}
- {id: v2-lookup-missing, versions: [2], http: "PUT /nacos/v2/core/cluster/lookup"}
- {id: v2-lookup-bad, versions: [2], http: "PUT /nacos/v2/core/cluster/lookup?type=none"}
- {id: v2-leave, versions: [2], http: "DELETE /nacos/v2/core/cluster/nodes?addresses=9.9.9.9:8848", json: ["9.9.9.9:8848"]}
- {id: v3-self, versions: [3], http: "GET /nacos/v3/admin/core/cluster/node/self", pick: '[$status, .code, .message, (.data | keys, .state, (.extendInfo | keys), .abilities)]'}
- {id: v3-list, versions: [3], http: "GET /nacos/v3/admin/core/cluster/node/list", pick: '[$status, .code, (.data | length, .[0].state)]'}
- {id: v3-list-down, versions: [3], http: "GET /nacos/v3/admin/core/cluster/node/list?state=DOWN"}
- {id: v3-list-bad, versions: [3], http: "GET /nacos/v3/admin/core/cluster/node/list?state=odd"}
- {id: v3-list-address, versions: [3], http: "GET /nacos/v3/admin/core/cluster/node/list?address=9.9"}
- {id: v3-self-health, versions: [3], http: "GET /nacos/v3/admin/core/cluster/node/self/health"}
- {id: v3-update-empty, versions: [3], http: "PUT /nacos/v3/admin/core/cluster/node/list", json: []}
- {id: v3-update-nothing, versions: [3], http: "PUT /nacos/v3/admin/core/cluster/node/list"}
- {id: v3-lookup-missing, versions: [3], http: "PUT /nacos/v3/admin/core/cluster/lookup"}
- {id: v3-lookup-bad, versions: [3], http: "PUT /nacos/v3/admin/core/cluster/lookup?type=none"}
- {id: con-nodes, versions: [3], base: console, http: "GET /v3/console/core/cluster/nodes", pick: '[$status, .code, (.data | length, .[0].state)]'}
- {id: con-nodes-no, versions: [3], base: console, http: "GET /v3/console/core/cluster/nodes?keyword=9.9"}
