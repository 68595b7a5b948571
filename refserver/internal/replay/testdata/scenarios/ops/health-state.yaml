# Liveness, readiness and server state on every path, ready server.
name: health-state
versions: [1, 2, 3]
steps:
- {id: v1-live, http: "GET /nacos/v1/console/health/liveness"}
- {id: v1-ready, http: "GET /nacos/v1/console/health/readiness"}
- {id: v1-ready-post, http: "POST /nacos/v1/console/health/readiness"}
- {id: v2-live, http: "GET /nacos/v2/console/health/liveness"}
- {id: v2-ready, http: "GET /nacos/v2/console/health/readiness"}
- {id: v3-live, http: "GET /nacos/v3/admin/core/state/liveness"}
- {id: v3-ready, http: "GET /nacos/v3/admin/core/state/readiness"}
- {id: con-live, versions: [3], base: console, http: "GET /v3/console/health/liveness"}
- {id: con-ready, versions: [3], base: console, http: "GET /v3/console/health/readiness"}
- {id: con-v1-ready, versions: [3], base: console, http: "GET /v1/console/health/readiness"}
- {id: con-v2-ready, versions: [3], base: console, http: "GET /v2/console/health/readiness"}
- {id: state-v1, versions: [1, 2], http: "GET /nacos/v1/console/server/state", pick: 'del(.server_port)'}
- {id: state-v3, versions: [3], http: "GET /nacos/v3/admin/core/state", pick: '[.code, (.data | del(.server_port))]'}
- {id: con-state, versions: [3], base: console, http: "GET /v3/console/server/state", pick: 'del(.server_port)'}
- {id: guide, versions: [2], http: "GET /nacos/v1/console/server/guide"}
- {id: announcement, versions: [2], http: "GET /nacos/v1/console/server/announcement?language=en-US"}
- {id: root, http: "GET /nacos/", pick: '$status'}
- {id: root-noslash, http: "GET /nacos", pick: '$status'}
- {id: outside, http: "GET /", pick: '$status'}
- {id: index3, versions: [3], http: "GET /nacos/index.html", pick: '[$status, .[:29], .[-20:]]'}
- {id: con-root, versions: [3], base: console, http: "GET /", pick: '$status'}
- {id: unknown, http: "GET /nacos/v1/none"}
- {id: unknown-v3, http: "GET /nacos/v3/none"}
- {id: con-unknown, versions: [3], base: console, http: "GET /v3/none"}
- {id: module-cs, http: "GET /nacos/v1/cs/health"}
- {id: con-v1-on-main, versions: [3], http: "GET /nacos/v1/console/server/state"}
- {id: con-v3-on-main, versions: [3], http: "GET /nacos/v3/console/server/state"}
- {id: main-on-con, versions: [3], base: console, http: "GET /v3/admin/core/state"}
- {id: actuator, http: "GET /nacos/actuator", pick: '[$status, (._links | keys)]'}
- {id: actuator-health, http: "GET /nacos/actuator/health"}
- {id: actuator-prom, http: "GET /nacos/actuator/prometheus"}
- {id: prom-sd, http: "GET /nacos/prometheus"}
