area: health
about: >-
  Health checks of persistent instances. The server connects to them, as the settings of their cluster say. Ephemeral instances
  renew themselves instead.

windows:
  first-check: {"1.4": "(0s, 7.3s]", "2.0": "(0s, 7.9s]"}

requirements:

  - section: TCP
    id: naming.health.checked-by-default
    description: Unless the settings of the cluster say otherwise, the server must check a persistent instance by connecting to its port.
    violation: By default, the server does not connect to the port of a persistent instance in time
    assumes: [tcpHealthParams]
    tier: core
    expected: a connection {window} after the registration
    window: first-check
    variants: [open]
    sources:
      - spec naming-health-protection §3.1a
      - nacos 2.5.1 naming/healthcheck/v2/HealthCheckTaskV2.java:110
      - measured on 1.4.8, 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.health.open-port-healthy
    description: A persistent instance must stay healthy while its port accepts connections.
    violation: A persistent instance does not stay healthy although its port accepts connections
    tier: core
    expected: healthy for 25 s
    variants: [open]
    sources:
      - nacos 2.5.1 naming/healthcheck/v2/processor/TcpHealthCheckProcessor.java:181
      - measured on 1.4.8, 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.health.closed-port-unhealthy
    description: A persistent instance whose port refuses connections must become unhealthy.
    violation: A persistent instance whose port is closed does not become unhealthy in time
    assumes: [tcpHealthParams]
    tier: core
    expected: unhealthy {window} after the registration
    window: first-check
    variants: [closed]
    sources:
      - nacos 2.5.1 naming/healthcheck/v2/processor/TcpHealthCheckProcessor.java:200
      - measured on 1.4.8, 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.health.refusal-unhealthy
    description: One refused connection should make a persistent instance unhealthy.
    violation: A persistent instance does not become unhealthy after one refused connection
    assumes: [tcpHealthParams]
    lines:
      "1.4": {expected: "unhealthy {window} after its port closed, because checks of healthy instances are 1 s apart", window: "(0s, 1.3s]"}
      "2.0": {expected: "unhealthy {window} after its port closed, because checks of healthy instances are 1 s apart", window: "(0s, 1.9s]"}
    variants: [open]
    sources:
      - nacos 2.5.1 naming/healthcheck/v2/processor/TcpHealthCheckProcessor.java:200
      - measured on 1.4.8, 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.health.three-successes
    description: An unhealthy persistent instance must become healthy after three successful checks in a row.
    violation: An unhealthy persistent instance recovers before its third successful check, late or never
    assumes: [checkTimes, tcpHealthParams]
    tier: core
    expected: "healthy after three connections, which takes {window}"
    window: "(0s, 19.6s]"
    variants: [late, started]
    imprecise:
      statement: A persistent instance becomes healthy when its check succeeds.
      servers: They wait for three successes in a row, although one refused connection makes it unhealthy.
    sources:
      - nacos 2.5.1 naming/healthcheck/v2/processor/HealthCheckCommonV2.java:102
      - measured on 1.4.8, 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.health.unhealthy-stays-registered
    description: A persistent instance must stay registered however long it is unhealthy.
    violation: A persistent instance is removed while it is unhealthy
    tier: core
    expected: listed as unhealthy after 37 s
    variants: [closed]
    sources:
      - spec naming-instance-lifecycle §1e
      - measured on 1.4.8, 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.health.change-pushed
    description: The server must push a changed health of a persistent instance to subscribers.
    violation: Subscribers are not notified in time when a persistent instance becomes unhealthy
    assumes: [tcpHealthParams]
    tier: core
    expected: "pushed as unhealthy {window} after the registration"
    window: "(0s, 7.9s]"
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/healthcheck/v2/PersistentHealthStatusSynchronizer.java:42

  - id: naming.health.recovery-pushed
    description: The server must notify subscribers when a persistent instance becomes healthy.
    violation: Subscribers are not notified on time when a persistent instance becomes healthy
    assumes: [checkTimes, tcpHealthParams]
    tier: core
    expected: "a push {window} after it has registered as unhealthy"
    window: "(2s, 20s]"
    variants: [grpc]
    sources:
      - measured on 2.3.2 and 3.1.0

  - id: naming.health.change-keeps-data
    description: A persistent instance must keep its weight and metadata when its health changes.
    violation: A persistent instance loses its weight or metadata when its health changes
    assumes: [tcpHealthParams]
    tier: core
    expected: as registered
    variants: [closed]
    sources:
      - measured on 2.3.2 and 3.1.0

  - id: naming.health.ephemeral-not-checked
    description: The server must not connect to ephemeral instances.
    violation: The server connects to an ephemeral instance to check its health
    expected: no connection in 10 s
    variants: [open]
    sources:
      - spec naming-health-protection §2
      - nacos 2.5.1 naming/core/v2/client/impl/IpPortBasedClient.java:133
      - measured on 1.4.8, 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.health.deregistered-not-checked
    description: The server should neither check nor list a persistent instance after its deregistration.
    violation: A deregistered persistent instance is still checked or listed
    expected: no connection for 9 s
    variants: [open]
    sources:
      - measured on 2.3.2 and 3.1.0

  - id: naming.health.connect-timeout
    description: The server should make a persistent instance unhealthy after three connections that time out.
    expected: unhealthy after three checks
    notTested: It needs an address that does not respond at all, which a test cannot provide on every machine. http-three-failures covers timeouts of responses.
    sources:
      - nacos 2.5.1 naming/healthcheck/v2/processor/TcpHealthCheckProcessor.java:204
      - measured on 1.4.8, 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.health.adaptive-interval
    description: The server may check instances more often while they respond quickly.
    expected: down to 1 s over TCP and 0.5 s over HTTP, up to 5 s while checks fail
    notTested: Clients see only when the health changes, which refusal-unhealthy and three-successes limit.
    sources:
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - section: HTTP
    id: naming.health.http-request
    description: A health check over HTTP must request the path that the settings of the cluster name, with their headers.
    violation: An HTTP health check is missing or late, or lacks the configured path or headers
    assumes: [tcpHealthParams]
    tier: core
    expected: a GET request {window} after the registration
    window: first-check
    variants: [ok]
    sources:
      - spec naming-health-protection §3.1a
      - nacos 2.5.1 naming/healthcheck/v2/processor/HttpHealthCheckProcessor.java:85
      - measured on 1.4.8, 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.health.http-success
    description: A persistent instance must stay healthy while it answers health checks with status 200.
    violation: A persistent instance does not stay healthy although it answers checks with status 200
    tier: core
    expected: healthy for 23 s
    variants: [ok]
    sources:
      - nacos 2.5.1 naming/healthcheck/v2/processor/HttpHealthCheckProcessor.java:133
      - measured on 1.4.8, 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.health.http-error
    description: One health check that is answered with status 404 should make a persistent instance unhealthy.
    violation: A persistent instance does not become unhealthy after one check with status 404
    assumes: [tcpHealthParams]
    expected: unhealthy after one request, {window} after the registration
    window: first-check
    variants: [missing]
    sources:
      - nacos 2.5.1 naming/healthcheck/v2/processor/HttpHealthCheckProcessor.java:140
      - measured on 1.4.8, 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.health.http-three-failures
    description: Status 503 and missing answers should make a persistent instance unhealthy only after three health checks in a row.
    violation: Status 503 or no answer makes a persistent instance unhealthy too early, too late or never
    assumes: [checkTimes, tcpHealthParams, httpHealthParams]
    lines:
      "1.4": {expected: "unhealthy after three requests, {window} after the registration", window: "(0s, 20.6s]"}
      "3.0": {expected: "unhealthy after three checks, {window} after the registration; a request that is answered with 503 is repeated once", window: "(0s, 21.6s]"}
    variants: [busy, silent]
    sources:
      - nacos 2.5.1 naming/healthcheck/v2/processor/HttpHealthCheckProcessor.java:135
      - measured on 1.4.8, 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.health.results-in-a-row
    description: Only equal results in a row should count towards a change of health.
    violation: The health of a persistent instance changes while failed and successful checks alternate
    assumes: [checkTimes, tcpHealthParams, httpHealthParams]
    expected: no change while failures and successes alternate
    variants: [healthy, unhealthy]
    sources:
      - measured on 2.3.2 and 3.1.0

  - id: naming.health.http-expected-status
    description: The server may ignore the expected status in the settings of the cluster.
    violation: An instance with the expected status 204 does not become unhealthy, unlike in Nacos
    assumes: [checkTimes, tcpHealthParams, httpHealthParams]
    expected: an instance that answers with the expected status 204 becomes unhealthy {window} after the registration
    window: "(0s, 20.6s]"
    variants: [empty]
    defects:
      - id: expected-status-ignored
        versions: [1.4..]
        effect: Instances that answer health checks with another status than 200 are unhealthy, even if the settings of the cluster expect that status.
    sources:
      - nacos 2.5.1 api/naming/pojo/healthcheck/impl/Http.java:50
      - measured on 1.4.8, 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.health.http-redirect
    description: The server may follow redirects in health checks.
    violation: An instance that answers health checks with a redirect has the wrong health
    assumes: [tcpHealthParams]
    lines:
      "1.4": {expected: an instance that answers with a redirect becomes unhealthy, values: {state: unhealthy}}
      "3.0": {expected: the answer at the new location counts, values: {state: healthy}}
    variants: [moved]
    sources:
      - nacos 2.5.1 naming/misc/HttpClientManager.java:164
      - measured on 2.5.1 and 3.0.3

  - section: MySQL
    id: naming.health.mysql-port
    description: A health check with a MySQL command must connect to the port of the instance, whatever port the settings of the cluster name.
    violation: A MySQL health check skips the port of the instance, or uses the check port of its cluster
    assumes: [tcpHealthParams]
    expected: a connection to the instance {window} after the registration, and none to the other port
    window: first-check
    variants: [instance]
    sources:
      - spec naming-health-protection §3.1a
      - nacos 2.5.1 naming/healthcheck/v2/processor/MysqlHealthCheckProcessor.java:132
      - measured on 1.4.8, 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.health.mysql-failure
    description: A persistent instance that is no database should become unhealthy if it is checked with a MySQL command.
    violation: An instance that is no database does not become unhealthy in time under a MySQL check
    assumes: [tcpHealthParams, mysqlHealthParams]
    expected: unhealthy {window} after the registration
    window: "(0s, 8.9s]"
    variants: [instance]
    sources:
      - nacos 2.5.1 naming/healthcheck/v2/processor/MysqlHealthCheckProcessor.java:170
      - measured on 1.4.8, 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.health.mysql-success
    description: A database should stay healthy while its MySQL command succeeds and it is not a read-only replica.
    expected: healthy
    notTested: It needs a MySQL server.
    sources:
      - nacos 2.5.1 naming/healthcheck/v2/processor/MysqlHealthCheckProcessor.java:63

  - section: Settings
    id: naming.health.check-port
    description: If the settings of a cluster name a port, the server must connect to that port instead of the port of each instance.
    violation: Health checks skip the check port of the cluster, or use the port of the instance
    assumes: [tcpHealthParams]
    expected: a connection {window} after the registration, and none to the port of the instance
    window: first-check
    variants: [other]
    sources:
      - spec naming-metadata-selector §4
      - nacos 2.5.1 naming/core/v2/metadata/ClusterMetadata.java:35
      - measured on 1.4.8, 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.health.settings-take-effect
    description: Changed settings of a cluster must apply to registered instances from the next health check.
    violation: Changed health check settings of a cluster do not apply to its instances in time
    assumes: [tcpHealthParams]
    expected: unhealthy {window} after the settings name its own port, which is closed
    window: first-check
    variants: [port]
    sources:
      - spec naming-metadata-selector §4
      - nacos 2.5.1 naming/healthcheck/v2/processor/HealthCheckProcessorV2Delegate.java:55
      - measured on 1.4.8, 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.health.settings-of-one-cluster
    description: The settings of a cluster must not apply to other clusters of the service.
    violation: The health check settings of one cluster affect another cluster of the service
    assumes: [tcpHealthParams]
    expected: "an instance with a closed port is unhealthy {window} after its registration"
    window: first-check
    variants: [closed]
    sources:
      - spec naming-metadata-selector §4
      - measured on 2.3.2 and 3.1.0

  - id: naming.health.none-not-checked
    description: With the checker NONE, the server must not connect to instances, and their health must stay as it is.
    violation: An instance is checked, or its health changes, although its cluster has the checker NONE
    assumes: [tcpHealthParams]
    expected: "still unhealthy after 9 s, although its port is open"
    variants: [instance]
    sources:
      - spec naming-health-protection §3.1a
      - nacos 2.5.1 naming/healthcheck/v2/processor/HealthCheckProcessorV2Delegate.java:55
      - measured on 1.4.8, 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.health.registration-sets-health
    description: A persistent instance that is not checked should have the health of its last registration.
    violation: An unchecked persistent instance does not have the health of its last registration
    lines:
      "1.4": {notApplicable: "it keeps its first health"}
      "2.0": {expected: "unhealthy, then healthy"}
    variants: [persistent]
    sources:
      - measured on 2.3.2 and 3.1.0

  - id: naming.health.settings-returned
    description: The data of a service should contain the settings of its clusters for health checks.
    violation: The data of a service lacks the health check settings of its clusters
    expected: the path of the HTTP checker
    variants: [path]
    sources:
      - nacos 2.5.1 naming/core/ServiceOperatorV2Impl.java:124
      - measured on 1.4.8, 2.0.4, 2.5.1 and 3.1.0

  - id: naming.health.checker-types
    description: The server may list the types of health checks.
    lines:
      "1.4": {expected: status 501}
      "2.0": {expected: "TCP, HTTP, MYSQL and NONE"}
    notTested: The list is a constant that clients do not read. Other requirements test each type.
    sources:
      - measured on 1.4.8 and 2.5.1

  - section: Setting the health by request
    id: naming.health.set-only-if-unchecked
    description: The server must reject a request that sets the health of an instance if its cluster has another checker than NONE.
    violation: A request to set the health of an instance is accepted although the server checks it
    expected: an error
    variants: [http]
    imprecise:
      statement: The health can be set by hand if the checker is NONE.
      servers: Since 2.0 they also reject the request for a cluster without settings, and return success for an unknown instance.
    sources:
      - spec naming-health-protection §3.2
      - nacos 2.5.1 naming/core/HealthOperatorV2Impl.java:62
      - measured on 1.4.8, 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.health.set-only-if-unchecked-text
    description: The error for setting the health of an instance that is checked should have the same text as in Nacos.
    violation: The error for setting the health of a checked instance has the wrong status or text
    tier: strict
    lines:
      "1.4":
        expected: "caused: health check is still working, service: X;"
        values: {status: "400", text: "caused: health check is still working, service: {service};"}
      "2.0":
        exceptChecks: [v2]
        expected: "caused: health check is still working, service: X, cluster: DEFAULT;"
        values: {status: "500", text: "caused: health check is still working, service: {service}, cluster: DEFAULT;"}
      2.4.2:
        expected: "health check is still working, service: X, cluster: DEFAULT; code 30000 over v2 and v3"
        values: {status: "400", text: "health check is still working, service: {service}, cluster: DEFAULT"}
    variants: [http]
    sources:
      - nacos 2.5.1 naming/core/HealthOperatorV2Impl.java:62
      - measured on 1.4.8, 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.health.set-by-hand
    description: The server should accept a request that sets the health of an instance if its cluster has the checker NONE.
    violation: The health of an instance cannot be set although its cluster has the checker NONE
    expected: unhealthy after the request
    variants: [http]
    defects:
      - id: health-cannot-be-set
        versions: [2.0..3.0]
        effect: Nobody can set the health of a persistent instance. The error says that an ephemeral instance cannot be registered.
        checks: [http]
        explore: [{differences: 'set-health\..*\.outcome', ofReference: true}]
      - id: health-route-always-forbidden
        versions: ["1.4"]
        only: [authentication]
        simulatedIn: []
        effect: With authentication on, nobody can set the health of an instance. The error is "resource name invalid!".
        checks: [v1]
        alsoFails: [naming.compat.operations.set-health, naming.health.set-only-if-unchecked-text.v1]
        explore: [{differences: 'set-health\.v1\.outcome'}]
        sources: ["nacos 1.4.8 naming/controllers/HealthController.java:90", measured on 1.4.8]
    sources:
      - spec naming-health-protection §3.2
      - nacos 2.5.1 naming/core/HealthOperatorV2Impl.java:62
      - measured on 1.4.8, 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.health.set-for-others
    description: The server may reject or ignore a request that sets the health of an ephemeral instance, or of one in an unknown service or cluster.
    lines:
      "1.4": {expected: it applies to ephemeral instances; status 500 for an unknown service or cluster}
      "2.0": {notTested: not verified against a real server of this line yet}
      "2.5": {expected: no effect on ephemeral instances; status 400 for an unknown service or cluster}
    notTested: "Each result is valid: heartbeats decide the health of ephemeral instances."
    sources:
      - source of Nacos 1.4.8 and 2.5.1

  - section: Switches
    id: naming.health.switched-off
    description: While health checks are switched off, the server must not connect to persistent instances, and their health must stay as it is.
    violation: A persistent instance is checked, or its health changes, while checks are switched off
    expected: healthy for 9 s although the port is closed
    variants: [closed]
    sources:
      - spec naming-health-protection §3.1b
      - nacos 2.5.1 naming/healthcheck/v2/HealthCheckTaskV2.java:153

  - id: naming.health.switched-on
    description: When health checks are switched on again, the server should check all persistent instances again.
    violation: Health checks of persistent instances do not resume in time when switched on again
    assumes: [tcpHealthParams]
    expected: the instance with the closed port is unhealthy {window} later
    window: first-check
    variants: [closed]
    sources:
      - nacos 2.5.1 naming/healthcheck/v2/HealthCheckTaskV2.java:153

  - id: naming.health.number-of-results
    description: The switch healthCheckTimes should set how many equal results in a row change the health of a persistent instance.
    violation: The switch healthCheckTimes does not set how many checks change the health of an instance
    assumes: [tcpHealthParams]
    expected: with 1, healthy after the first successful check, {window} after checks are switched on
    window: first-check
    variants: [started]
    sources:
      - nacos 2.5.1 naming/healthcheck/v2/processor/HealthCheckCommonV2.java:102
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - section: Clusters and restarts
    id: naming.health.one-node-checks
    description: Only the responsible node of a cluster should check an instance.
    expected: connections from one node
    notTested: The nodes of a cluster need not have different addresses, and one connection does not show its sender.
    sources:
      - spec naming-health-protection §3.1b
      - nacos 2.5.1 naming/healthcheck/v2/processor/HealthCheckCommonV2.java:103

  - id: naming.health.restart-keeps-health
    description: After a restart, persistent instances must have the health that they had before until they are checked with the settings of their cluster.
    violation: A restart of the server changes the health of a persistent instance
    expected: as before the restart
    variants: [restart]
    defects:
      - id: unhealthy-after-restart
        severe: true
        versions: [2.0..3.3.0-SNAPSHOT]
        fixSource: The release notes say
        simulatedIn: []
        effect: If the first health check after a restart precedes the loading of the settings, persistent instances whose cluster has other health checks than TCP are listed as unhealthy for about 10 s, or for good if their cluster has no health check that could correct that.
        checks: [restart]
        scenario: kill-all
        chaos:
          - checks: [chaos.persistent-health]
            symptoms:
              - code: unhealthy-after-start
                where:
                  data: [health]
                  fault: [restart-of-any]
                  given: [began-after-start, began-in-recovery, without-checks]
                  wrong: [unhealthy]
                  nodes: all
                  lasts: to-the-end
          - checks: [chaos.read-back]
            symptoms:
              - code: unhealthy-after-start
                where:
                  data: [persistent-instances]
                  writes: [set-health]
                  fault: [restart-of-any]
                  wrong: [healthy, valid, healthyInstanceCount]
                  nodes: all
                  lasts: for-good
              # The node of the write has restarted before a read without a fault could confirm that write.
              - code: unhealthy-after-start
                where:
                  data: [persistent-instances]
                  lastWrite: [set-health]
                  fault: [restart]
                  written: [before]
                  given: [began-after-start]
                  wrong: [not-shown]
                  lasts: to-the-end
        workaround: Register such instances again.
        sources:
          - alibaba/nacos#15477
          - measured on 2.5.1 and 3.0.3
    sources:
      - spec naming-health-protection §3.1c
      - nacos 2.5.1 naming/healthcheck/v2/PersistentHealthStatusSynchronizer.java:42
