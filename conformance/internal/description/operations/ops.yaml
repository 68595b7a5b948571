# The answers of these operations are about the whole server, so only the presence of some properties is compared.
parameters:
  onlyStatus: {kind: boolean, ordinary: "false"}
  healthy: {kind: boolean}
  detail: {kind: boolean}
  keyword: {as: {v2: address, v3: address}, malformed: [none, "1"]}
  state: {as: {v1: "", console: ""}, kind: word, valid: [UP, DOWN]}
  ip: {ordinary: "{address}", malformed: [<absent>]}
  port: {kind: number, ordinary: "11", malformed: [<absent>]}
  # No logger has this name, so the request changes nothing.
  logName: {ordinary: "tck-{id}", malformed: [<absent>]}
  logLevel: {kind: word, ordinary: INFO, malformed: [<absent>]}
  logSettings: {as: {all: "body:"}, kind: json, ordinary: '{"logName":"tck-{id}","logLevel":"INFO"}'}

operations:
  - name: get-state
    access: anybody
    routes: {v1: GET /v1/console/server/state, v3: GET /v3/admin/core/state, console: GET /v3/console/server/state}
    shows: [version]
  - name: get-liveness
    access: anybody
    routes: {v1: GET /v1/console/health/liveness, v2: GET /v2/console/health/liveness, v3: GET /v3/admin/core/state/liveness, console: GET /v3/console/health/liveness}
    shows: []
  - name: get-readiness
    access: anybody
    routes: {v1: GET /v1/console/health/readiness, v2: GET /v2/console/health/readiness, v3: GET /v3/admin/core/state/readiness, console: GET /v3/console/health/readiness}
    shows: []
  - name: get-health
    access: admin
    routes: {v1-naming: GET /v1/ns/health/server, v1-config: GET /v1/cs/health, v1: GET /v1/core/cluster/health, v2: GET /v2/core/cluster/node/self/health}
    shows: []
  - name: get-self
    access: admin
    routes: {v1: GET /v1/core/cluster/self, v2: GET /v2/core/cluster/node/self, v3: GET /v3/admin/core/cluster/node/self}
    shows: &member [ip, port, state, address]
  - name: list-members
    access: admin
    routes: {v1: GET /v1/core/cluster/nodes, v2: GET /v2/core/cluster/node/list, v3: GET /v3/admin/core/cluster/node/list, console: GET /v3/console/core/cluster/nodes}
    parameters: [keyword, state]
    shows: *member
  - name: list-addresses
    access: admin
    routes: {v1: GET /v1/core/cluster/simple/nodes, v1-naming: GET /v1/ns/operator/servers}
    parameters: [healthy]
    shows: []
  - name: get-metrics
    access: admin
    routes: {v1-client: GET /v1/ns/operator/metrics, v2: GET /v2/ns/operator/metrics, v3: GET /v3/admin/ns/ops/metrics}
    parameters: [onlyStatus]
    shows: [status, serviceCount, instanceCount, clientCount]
  # Nacos 3.2 keeps this route of v1, with which the Java client asks whether the server is up.
  - name: get-status
    access: anybody
    routes: {v3-client: GET /v1/ns/operator/metrics}
    shows: [status]
  - name: get-switches
    access: admin
    routes: {v1: GET /v1/ns/operator/switches, v2: GET /v2/ns/operator/switches, v3: GET /v3/admin/ns/ops/switches}
    shows: [clientBeatInterval, healthCheckEnabled, pushEnabled]
  - name: get-push-state
    access: admin
    routes: {v1: GET /v1/ns/operator/push/state}
    parameters: [detail]
    shows: [succeed, total, detail]
  - name: get-responsible
    access: admin
    routes: {v1: GET /v1/ns/operator/distro/client, v3: GET /v3/admin/ns/client/distro}
    parameters: [ip, port]
    shows: [responsibleServer]
  - name: list-checkers
    access: admin
    routes: {v1: GET /v1/ns/health/checkers, v3: GET /v3/admin/ns/health/checkers}
    shows: [NONE, TCP, HTTP, MYSQL]
  - name: list-selector-types
    access: admin
    routes: {v1: GET /v1/ns/service/selector/types, v3: GET /v3/admin/ns/service/selector/types, console: GET /v3/console/ns/service/selector/types}
    shows: [data]
  - name: list-connections
    access: admin
    routes: {v2: GET /v2/core/loader/current, v3: GET /v3/admin/core/loader/current}
    shows: []
  - name: get-load
    access: admin
    routes: {v2: GET /v2/core/loader/cluster, v3: GET /v3/admin/core/loader/cluster}
    shows: [memberCount, total]
  - name: list-id-generators
    access: admin
    routes: {v1: GET /v1/core/ops/idInfo, v2: GET /v2/core/ops/ids, v3: GET /v3/admin/core/ops/ids}
    shows: []
  - name: set-log-level
    access: admin
    routes:
      v1-naming: PUT /v1/ns/operator/log
      v1-config: PUT /v1/cs/ops/log
      v1: PUT /v1/core/ops/log
      v3-naming: PUT /v3/admin/ns/ops/log
      v3-config: PUT /v3/admin/cs/ops/log
    parameters: [logName, logLevel]
    shows: []
    lasts: true
  - name: set-core-log-level
    access: admin
    routes: {v2: PUT /v2/core/ops/log, v3: PUT /v3/admin/core/ops/log}
    parameters: [logSettings]
    shows: []
    lasts: true
