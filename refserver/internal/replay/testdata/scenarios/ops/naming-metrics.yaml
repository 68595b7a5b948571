# The naming metrics answer: keys, status, onlyStatus; and the counters moving with one registration.
name: naming-metrics
versions: [1, 2, 3]
steps:
- {id: plain, http: "GET /nacos/v1/ns/operator/metrics", pick: '[$status, .status, keys]'}
- {id: full, http: "GET /nacos/v1/ns/operator/metrics?onlyStatus=false", pick: '[$status, .status, keys]'}
- {id: ops-alias, http: "GET /nacos/v1/ns/ops/metrics", pick: '[$status, .status, keys]'}
- {id: post, http: "POST /nacos/v1/ns/operator/metrics"}
- {id: bad-flag, http: "GET /nacos/v1/ns/operator/metrics?onlyStatus=maybe", pick: '[$status, keys_or_value]'}
- {id: v2, versions: [2], http: "GET /nacos/v2/ns/ops/metrics", pick: '[$status, .code, (.data | keys)]'}
- {id: v2-full, versions: [2], http: "GET /nacos/v2/ns/operator/metrics?onlyStatus=false", pick: '[$status, .code, (.data | keys)]'}
- {id: v3, versions: [3], http: "GET /nacos/v3/admin/ns/ops/metrics", pick: '[$status, .code, .data]'}
- {id: v3-full, versions: [3], http: "GET /nacos/v3/admin/ns/ops/metrics?onlyStatus=false", pick: '[$status, .code, (.data | keys)]'}
