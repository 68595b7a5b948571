# Most of these answers are about the whole server, so recordings have only the presence of some properties.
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
  # A switch has one name in requests, and is shown under another. The undo sets the previous value.
  entry: {ordinary: lightBeatEnabled}
  value: {ordinary: "false"}
  shown: {ordinary: "{entry}"}
  previous: {ordinary: ""}
  restored: {ordinary: "{previous}"}
  lockKey: {as: {all: lockInstance.key}, ordinary: "tck-l_{id}"}
  lockType: {as: {all: lockInstance.lockType}, kind: word, ordinary: NACOS_LOCK}
  expiredTime: {as: {all: lockInstance.expiredTime}, kind: number, ordinary: "30000", valid: ["-1", <absent>]}
  language: {kind: word, valid: [en-US, zh-CN], unusual: [fr-FR], malformed: [a/b, a..b]}
  connectionToReload: {as: {all: connectionId}, ordinary: "tck-{id}"}

states:
  switches: [get-switches]
  locked: [lock]

operations:
  - name: get-state
    access: anybody
    routes: {v1: GET /v1/console/server/state, v3: GET /v3/admin/core/state, console: GET /v3/console/server/state}
    shows: [version]
  - name: get-announcement
    access: anybody
    routes: {v1: GET /v1/console/server/announcement, console: GET /v3/console/server/announcement}
    parameters: [language]
    shows: []
  - name: get-guide
    access: anybody
    routes: {v1: GET /v1/console/server/guide, console: GET /v3/console/server/guide}
    shows: []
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
    routes: {v1: GET /v1/core/cluster/simple/nodes, v1-naming: GET /v1/ns/operator/servers, v1-ops: GET /v1/ns/ops/servers}
    parameters: [healthy]
    shows: []
  - name: get-metrics
    access: admin
    routes:
      v1-client: GET /v1/ns/operator/metrics
      v1-ops: GET /v1/ns/ops/metrics
      v2: GET /v2/ns/operator/metrics
      v2-ops: GET /v2/ns/ops/metrics
      v3: GET /v3/admin/ns/ops/metrics
    parameters: [onlyStatus]
    shows: [status, serviceCount, instanceCount, clientCount]
  # Nacos 3.2 keeps these routes of v1, with which the Java client asks whether the server is up.
  - name: get-status
    access: anybody
    routes: {v3-client: GET /v1/ns/operator/metrics, v3-client-ops: GET /v1/ns/ops/metrics}
    shows: [status]
  - name: get-switches
    access: admin
    routes:
      v1: GET /v1/ns/operator/switches
      v1-ops: GET /v1/ns/ops/switches
      v2: GET /v2/ns/operator/switches
      v2-ops: GET /v2/ns/ops/switches
      v3: GET /v3/admin/ns/ops/switches
    shows: [clientBeatInterval, healthCheckEnabled, pushEnabled]
    yields: {previous: "{shown}"}
  # Left out are the entries whose default cannot be set again, and those that stop the server from answering.
  - name: set-switch
    access: admin
    routes:
      v1: PUT /v1/ns/operator/switches?debug=true
      v1-ops: PUT /v1/ns/ops/switches?debug=true
      v2: PUT /v2/ns/operator/switches?debug=true
      v2-ops: PUT /v2/ns/ops/switches?debug=true
      v3: PUT /v3/admin/ns/ops/switches?debug=true
    parameters: [entry, value]
    given: switches
    reads: [get-switches]
    undo: ["set-switch value={restored}"]
    changesServer: true
    # With debug=true, a switch changes only at one node. No client of a chaos run is written in Python.
    # Both writes change the same switch: a node sends all its switches with each change, so the undo of one could overwrite another.
    inCluster:
      fields: {debug: "false"}
      writes:
        - entry=pushVersion value=python:9.0.{number} shown=pushPythonVersion|pushVersionOfPython restored=python:{previous}
        - entry=pushVersion value=python:9.1.{number} shown=pushPythonVersion|pushVersionOfPython restored=python:{previous}
    cases:
      check: {with: entry=check shown=healthCheckEnabled}
      healthCheckEnabled: {with: entry=healthCheckEnabled}
      autoChangeHealthCheckEnabled: {with: entry=autoChangeHealthCheckEnabled}
      distro: {with: entry=distro shown=distroEnabled}
      distroEnabled: {with: entry=distroEnabled}
      pushEnabled: {with: entry=pushEnabled}
      defaultInstanceEphemeral: {with: entry=defaultInstanceEphemeral}
      enableStandalone: {with: entry=enableStandalone}
      disableAddIP: {with: entry=disableAddIP value=true}
      sendBeatOnly: {with: entry=sendBeatOnly value=true}
      distroThreshold: {with: entry=distroThreshold value=0.5}
      distroThreshold of zero: {with: entry=distroThreshold value=0}
      distroServerExpiredMillis: {with: entry=distroServerExpiredMillis value=20000}
      clientBeatInterval: {with: entry=clientBeatInterval value=6000}
      clientBeatInterval without a number: {with: entry=clientBeatInterval value=x}
      healthCheckTimes: {with: entry=healthCheckTimes value=4 shown=checkTimes}
      checkTimes: {with: entry=checkTimes value=4}
      pushCacheMillis: {with: entry=pushCacheMillis value=20000 shown=defaultPushCacheMillis}
      too small a pushCacheMillis: {with: entry=pushCacheMillis value=9999 shown=defaultPushCacheMillis}
      defaultCacheMillis: {with: entry=defaultCacheMillis value=2000}
      too small a defaultCacheMillis: {with: entry=defaultCacheMillis value=999}
      serviceStatusSynchronizationPeriodMillis: {with: entry=serviceStatusSynchronizationPeriodMillis value=6000}
      pushVersion of Java: {with: "entry=pushVersion value=java:9.2.0 shown=pushJavaVersion|pushVersionOfJava restored=java:{previous}"}
      pushVersion of Go: {with: "entry=pushVersion value=go:9.2.0 shown=pushGoVersion|pushVersionOfGo restored=go:{previous}"}
      pushVersion of Python: {with: "entry=pushVersion value=python:9.2.0 shown=pushPythonVersion|pushVersionOfPython restored=python:{previous}"}
      pushVersion of C: {with: "entry=pushVersion value=c:9.2.0 shown=pushCVersion|pushVersionOfC restored=c:{previous}"}
      pushVersion of CSharp: {with: "entry=pushVersion value=csharp:9.2.0 shown=pushCSharpVersion|pushVersionOfCsharp restored=csharp:{previous}"}
      pushVersion of an unknown client: {with: entry=pushVersion value=none:9.0.0 shown=pushEnabled, noUndo: true}
      tcpHealthParams: {with: 'entry=tcpHealthParams value={"max":6000,"min":600,"factor":0.5}'}
      httpHealthParams: {with: 'entry=httpHealthParams value={"max":6000,"min":600,"factor":0.5}'}
      mysqlHealthParams: {with: 'entry=mysqlHealthParams value={"max":6000,"min":600,"factor":0.5}'}
      too small a check time: {with: 'entry=tcpHealthParams value={"max":6000,"min":1,"factor":0.5}'}
      an unknown entry: {with: entry=unknown shown=pushEnabled, noUndo: true}
  - name: get-push-state
    access: admin
    routes: {v1: GET /v1/ns/operator/push/state, v1-ops: GET /v1/ns/ops/push/state}
    parameters: [detail]
    shows: [succeed, total, detail]
  - name: get-responsible
    access: admin
    routes: {v1: GET /v1/ns/operator/distro/client, v1-ops: GET /v1/ns/ops/distro/client, v3: GET /v3/admin/ns/client/distro}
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
  - name: reload-client
    effect: none
    access: admin
    routes: {v2: GET /v2/core/loader/reloadClient, v3: POST /v3/admin/core/loader/reloadClient}
    parameters: [connectionToReload]
    shows: []
  - name: check-connection
    access: anybody
    routes: {grpc: HealthCheckRequest}
    shows: []
  - name: check-server
    access: anybody
    routes: {grpc: ServerCheckRequest}
    shows: []
  - name: lock
    access: write
    routes: {grpc: "LockOperationRequest?lockOperationEnum=ACQUIRE"}
    parameters: &lock [lockKey, lockType, expiredTime]
    reads: &lockReads [lock connection=b lockType=NACOS_LOCK expiredTime=30000]
  - name: unlock
    effect: deletes
    access: write
    routes: {grpc: "LockOperationRequest?lockOperationEnum=RELEASE"}
    parameters: *lock
    given: locked
    reads: *lockReads
  - name: list-id-generators
    access: admin
    routes: {v1: GET /v1/core/ops/idInfo, v2: GET /v2/core/ops/ids, v3: GET /v3/admin/core/ops/ids}
    shows: []
  - name: set-log-level
    access: admin
    routes:
      v1-naming: PUT /v1/ns/operator/log
      v1-ops: PUT /v1/ns/ops/log
      v1-config: PUT /v1/cs/ops/log
      v1: PUT /v1/core/ops/log
      v3-naming: PUT /v3/admin/ns/ops/log
      v3-config: PUT /v3/admin/cs/ops/log
    parameters: [logName, logLevel]
    sharesValue: true
    shows: []
    lasts: true
  - name: set-core-log-level
    access: admin
    routes: {v2: PUT /v2/core/ops/log, v3: PUT /v3/admin/core/ops/log}
    parameters: [logSettings]
    sharesValue: true
    shows: []
    lasts: true

itemTypes:
  - name: lock
    onlyForGate: true
    with: expiredTime=$
    key: [lockKey]
    creations: {gRPC: [lock]}
    deletions: {released: [unlock]}
