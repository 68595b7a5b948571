# The naming status gate: 503 texts, who passes, what is not gated. Changes a server-wide switch: profile "own" (a server of one's own; the identity header lets it run with auth on or off).
# The switch is read by the status updater (every 5 s), hence the waits.
name: status-gate
profile: own
exclusive: true
versions: [1, 2, 3]
successors: true
variables: {sw: "/nacos/v1/ns/operator/switches"}
steps:
- {id: before, http: "GET /nacos/v1/ns/operator/metrics", headers: {serverIdentity: tck}, pick: '[$status, if type == "string" then . else .status // .message // keys[:1] end]'}
- {id: set-down, versions: [1, 2], http: "PUT /nacos/v1/ns/operator/switches?entry=overriddenServerStatus&value=DOWN", headers: {serverIdentity: tck}}
- {id: set-down-3, versions: [3], http: "PUT /nacos/v3/admin/ns/ops/switches?entry=overriddenServerStatus&value=DOWN", headers: {serverIdentity: tck}}
- wait: 7
- {id: is-down, http: "GET /nacos/v1/ns/instance/list?serviceName=s-${uid}", headers: {serverIdentity: tck}, pick: '$status'}
- {id: list, http: "GET /nacos/v1/ns/instance/list?serviceName=s-${uid}", headers: {serverIdentity: tck}}
- {id: register, http: "POST /nacos/v1/ns/instance?serviceName=s-${uid}&ip=10.1.1.1&port=80", headers: {serverIdentity: tck}}
- {id: register-invalid, http: "POST /nacos/v1/ns/instance", headers: {serverIdentity: tck}}
- {id: beat, http: "PUT /nacos/v1/ns/instance/beat?serviceName=s-${uid}&ip=10.1.1.1&port=80", headers: {serverIdentity: tck}}
- {id: services, versions: [1, 2, '3.0', '3.1'], http: "GET /nacos/v1/ns/service/list?pageNo=1&pageSize=10", headers: {serverIdentity: tck}}
- {id: services3, versions: ['3.2', '3.3'], http: "GET /nacos/v3/admin/ns/service/list?serviceNameParam=s-${uid}", pick: '[$status, .code]'}
- {id: metrics, http: "GET /nacos/v1/ns/operator/metrics", headers: {serverIdentity: tck}}
- {id: no-such, http: "GET /nacos/v1/ns/none", headers: {serverIdentity: tck}}
- {id: metrics-agent, http: "GET /nacos/v1/ns/operator/metrics", headers: {serverIdentity: tck, User-Agent: "Nacos-Server:v2.5.1"}, pick: '[$status, if type == "string" then . else .status // .message // keys[:1] end]'}
- {id: metrics-agent-other, http: "GET /nacos/v1/ns/operator/metrics", headers: {serverIdentity: tck, User-Agent: "Nacos-Java-Client:v2.5.1"}}
- {id: list-no-identity, http: "GET /nacos/v1/ns/instance/list?serviceName=s-${uid}"}
- {id: config, http: "GET /nacos/v1/cs/configs?dataId=none-${uid}&group=g", headers: {serverIdentity: tck}}
- {id: v1-readiness, http: "GET /nacos/v1/console/health/readiness", headers: {serverIdentity: tck}}
- {id: v1-liveness, http: "GET /nacos/v1/console/health/liveness", headers: {serverIdentity: tck}}
- {id: v2-readiness, versions: [2], http: "GET /nacos/v2/console/health/readiness"}
- {id: v2-list, versions: [2], http: "GET /nacos/v2/ns/instance/list?serviceName=s-${uid}", headers: {serverIdentity: tck}, pick: '[$status, .code]'}
- {id: v3-readiness, versions: [3], http: "GET /nacos/v3/admin/core/state/readiness"}
- {id: con-readiness, versions: [3], base: console, http: "GET /v3/console/health/readiness"}
- {id: v3-list, versions: [3], http: "GET /nacos/v3/client/ns/instance/list?serviceName=s-${uid}", headers: {serverIdentity: tck}}
- {id: v3-metrics, versions: [3], http: "GET /nacos/v3/admin/ns/ops/metrics", headers: {serverIdentity: tck}}
- {id: set-ro, versions: [1, 2], http: "PUT /nacos/v1/ns/operator/switches?entry=overriddenServerStatus&value=READ_ONLY", headers: {serverIdentity: tck, User-Agent: "Nacos-Server"}}
- {id: set-ro-3, versions: [3], http: "PUT /nacos/v3/admin/ns/ops/switches?entry=overriddenServerStatus&value=READ_ONLY", headers: {serverIdentity: tck}}
- wait: 7
- {id: ro-list, http: "GET /nacos/v1/ns/instance/list?serviceName=s-${uid}", headers: {serverIdentity: tck}, pick: '$status'}
- {id: ro-register, http: "POST /nacos/v1/ns/instance?serviceName=s-${uid}&ip=10.1.1.1&port=80", headers: {serverIdentity: tck}}
- {id: set-wo, versions: [1, 2], http: "PUT /nacos/v1/ns/operator/switches?entry=overriddenServerStatus&value=WRITE_ONLY", headers: {serverIdentity: tck, User-Agent: "Nacos-Server"}}
- {id: set-wo-3, versions: [3], http: "PUT /nacos/v3/admin/ns/ops/switches?entry=overriddenServerStatus&value=WRITE_ONLY", headers: {serverIdentity: tck}}
- wait: 7
- {id: wo-list, http: "GET /nacos/v1/ns/instance/list?serviceName=s-${uid}", headers: {serverIdentity: tck}}
- {id: wo-register, http: "POST /nacos/v1/ns/instance?serviceName=s-${uid}&ip=10.1.1.1&port=80", headers: {serverIdentity: tck}}
- {id: set-odd, versions: [1, 2], http: "PUT /nacos/v1/ns/operator/switches?entry=overriddenServerStatus&value=ODD", headers: {serverIdentity: tck}}
- {id: set-odd-3, versions: [3], http: "PUT /nacos/v3/admin/ns/ops/switches?entry=overriddenServerStatus&value=ODD", headers: {serverIdentity: tck}}
- {id: clear, versions: [1, 2], http: "PUT /nacos/v1/ns/operator/switches?entry=overriddenServerStatus&value=null", headers: {serverIdentity: tck, User-Agent: "Nacos-Server"}}
- {id: clear-3, versions: [3], http: "PUT /nacos/v3/admin/ns/ops/switches?entry=overriddenServerStatus&value=null", headers: {serverIdentity: tck}}
- wait: 7
- {id: is-up, http: "GET /nacos/v1/ns/operator/metrics", headers: {serverIdentity: tck}, pick: '[$status, .status]'}
- {id: dereg, http: "DELETE /nacos/v1/ns/instance?serviceName=s-${uid}&ip=10.1.1.1&port=80", headers: {serverIdentity: tck}}
