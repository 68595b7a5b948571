area: operator
about: >-
  What those who run a server read and change on it: whether it is alive and ready, its settings for all clients (switches), its
  clients, and namespaces. Scenarios that change the whole server run alone and undo the change.
variants: [http]

requirements:

  - section: Status
    id: naming.operator.ready
    description: The server must respond to checks of its liveness and readiness with success while it works normally.
    violation: A working server does not report itself as alive, ready and UP
    lines:
      "1.4": {expected: OK over v1, exceptChecks: [v2]}
      "2.5": {expected: "OK over v1, code 0 over v2 and v3"}
    tier: core
    defects:
      - id: actuator-reports-down
        versions: [3.3..]
        simulatedIn: []
        effect: Spring's /actuator/health answers 503 and DOWN on a working server, because it looks for an LDAP server that nobody has configured.
        sources: ["https://github.com/alibaba/nacos/pull/14945", measured on 3.3.0-SNAPSHOT]
    sources:
      - spec core-operations §4
      - nacos 2.5.1 naming/monitor/NamingReadinessCheckService.java:39
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.operator.status-reported
    description: The metrics of the server should contain its status.
    violation: The metrics of the server do not contain the status UP
    expected: UP
    sources:
      - nacos 2.5.1 naming/controllers/OperatorController.java:150
      - measured on 1.4.8, 2.5.1 and 3.0.3
    defects:
      - id: metrics-fail-while-clients-leave
        versions: [2.0..]
        effect: Reading all metrics can return status 500 if a client disconnects at the same moment.
        sources: ["nacos 2.5.1 naming/controllers/OperatorController.java", measured on 2.2.0]

  - id: naming.operator.instances-counted
    description: The metrics of the server should contain the number of its instances.
    violation: The metrics of the server do not count a registered instance
    expected: at least 1 after a registration
    sources:
      - nacos 2.5.1 naming/controllers/OperatorController.java:180
      - measured on 1.4.8, 2.5.1 and 3.0.3
    defects:
      - id: instance-count-negative
        versions: [2.1.1..2.2.4]
        simulatedIn: []
        effect: After batch registrations the number of instances in the metrics is wrong, and can be negative.
        checks: [legacy]
        sources: ["nacos 2.1.2 naming/monitor/MetricsMonitor.java", measured on 2.1.2]

  - id: naming.operator.services-counted-late
    description: The number of services in the metrics may be outdated.
    lines:
      "1.4": {expected: current}
      "2.0": {notTested: not verified against a real server of this line yet}
      "2.5": {expected: up to 15 s old}
    notTested: Both results are valid.
    sources:
      - source of Nacos 1.4.8 and 2.5.1

  - id: naming.operator.metrics-by-default
    description: The metrics may contain only the status unless the request has onlyStatus=false.
    violation: A metrics request without onlyStatus returns other metrics than in this Nacos release
    lines:
      "1.4": {expected: all metrics, values: {metrics: all}}
      "2.0": {expected: the status, values: {metrics: status}}
    sources:
      - nacos 2.5.1 naming/controllers/OperatorController.java:150
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.operator.pushes-counted
    description: The server should count all pushes and the successful ones.
    violation: The server does not report the numbers of all pushes and of the successful ones
    expected: the numbers total and succeed
    variants: [v1]
    sources:
      - nacos 2.5.1 naming/controllers/OperatorController.java:88
      - measured on 1.4.8 and 2.5.1

  - id: naming.operator.prometheus
    description: The server may have metrics for Prometheus.
    expected: the metrics nacos_monitor and nacos_timer
    notTested: They are switched off by default.
    sources:
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.operator.log-levels
    description: Operators should be able to change log levels of the running server.
    expected: success
    notTested: Only the log files show the effect.
    sources:
      - nacos 2.5.1 naming/controllers/OperatorController.java:203
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.operator.version-reported
    description: The state of the server should contain its version.
    violation: The state of the server does not contain its version
    expected: a version
    variants: [v1, v3]
    sources:
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.operator.responsible-server
    description: The server should name the node that is responsible for the client at an address, always the same one.
    violation: The server names no responsible node for a client, or not always the same one
    lines:
      "1.4": {notApplicable: "nodes are responsible for services, not for clients"}
      "2.0": {expected: the address of a node}
    variants: [v1, v3]
    sources:
      - nacos 2.5.1 naming/controllers/OperatorController.java:195
      - measured on 2.5.1 and 3.0.3

  - section: A status set by an operator
    id: naming.operator.down-rejects
    description: A server whose status was set to DOWN should reject requests over v1 with status 503, until its status is reset.
    violation: A server set to DOWN does not reject v1 requests with status 503, or does not recover
    expected: status 503 within 5 s, then normal responses within 5 s
    variants: [v1]
    sources:
      - nacos 2.5.1 naming/web/TrafficReviseFilter.java:62
      - nacos 2.5.1 naming/cluster/ServerStatusManager.java:58
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.operator.no-leader
    description: A node without a Raft leader may reject requests over v1.
    lines:
      "1.4": {expected: status 503}
      "2.0": {notTested: not verified against a real server of this line yet}
      "2.5": {expected: it serves them}
    notTested: It needs a node that fails, which conformance runs do not cause.
    sources:
      - source of Nacos 1.4.8 and 2.5.1

  - id: naming.operator.read-only
    description: A server whose status was set to READ_ONLY should reject changes over v1 with status 503, and respond normally to reads.
    violation: A server set to READ_ONLY rejects v1 reads, or does not reject writes with status 503
    expected: an instance list, and status 503 for a registration
    variants: [v1]
    sources:
      - nacos 2.5.1 naming/web/TrafficReviseFilter.java:62
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.operator.write-only
    description: A server whose status was set to WRITE_ONLY should reject reads over v1 with status 503, and respond normally to changes.
    violation: A server set to WRITE_ONLY rejects v1 writes, or does not reject reads with status 503
    expected: status 503 for an instance list, and a registration
    variants: [v1]
    sources:
      - nacos 2.5.1 naming/web/TrafficReviseFilter.java:62
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.operator.down-text
    description: The error of a server that is DOWN should have the same text as in Nacos.
    violation: The error of a server that is DOWN has the wrong status or text
    expected: "server is DOWNnow, please try again later!"
    variants: [v1]
    tier: strict
    sources:
      - nacos 2.5.1 naming/web/TrafficReviseFilter.java:101
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.operator.down-serves
    description: A server whose status was set to DOWN may respond normally to requests over v3.
    violation: A server set to DOWN rejects requests over v3, unlike in Nacos
    expected: instances are listed and registered
    variants: [v3]
    sources:
      - nacos 3.0.3 naming/web/NamingConfig.java:36
      - measured on 3.0.3

  - id: naming.operator.down-not-ready
    description: A server whose status was set to DOWN must be alive but not ready.
    violation: Liveness or readiness is wrong while the server is set to DOWN, or after the reset
    lines:
      "1.4": {notApplicable: readiness does not depend on the status}
      "2.5": {expected: "status 500 over v1, code 30000 over v3"}
    variants: [v1, v3]
    sources:
      - spec http-response-error §2
      - spec core-operations §4
      - nacos 2.5.1 naming/monitor/NamingReadinessCheckService.java:39
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - section: Switches
    id: naming.operator.switch-set
    description: The server should show the new value of a switch after an operator has changed it.
    violation: A switch cannot be changed, or does not show its new value
    expected: the new value
    sources:
      - nacos 2.5.1 naming/misc/SwitchManager.java:107
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.operator.switch-checked
    description: The server should reject an invalid value of a switch, and keep the former one.
    violation: An invalid value of a switch is accepted, or replaces the former value
    assumes: [defaultPushCacheMillis]
    expected: an error for a number that is too low and for a text that is no number
    sources:
      - nacos 2.5.1 naming/misc/SwitchManager.java:107
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.operator.switch-text
    description: The error for an invalid value of a switch should have the same text as in Nacos. Its status over v2 and v3 is 500, although the specification asks for 400.
    violation: The error for an invalid value of a switch has the wrong code or text
    lines:
      "1.4": {expected: "caused: min cache time for http or tcp is too small(<10000);", values: {text: "caused: min cache time for http or tcp is too small(<10000);"}, exceptChecks: [v2]}
      2.4.2: {expected: "min cache time for http or tcp is too small(<10000); code 30000 over v2 and v3", values: {text: min cache time for http or tcp is too small(<10000)}}
    tier: strict
    sources:
      - spec api-integration-test §3.3
      - nacos 2.5.1 naming/misc/SwitchManager.java:107
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.operator.switch-unknown
    description: The server may respond with success to a change of a switch that does not exist.
    violation: Changing a switch that does not exist is an error, unlike in Nacos
    expected: success, and no effect
    sources:
      - nacos 2.5.1 naming/misc/SwitchManager.java:107
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.operator.push-switch
    description: The server should push nothing while the switch pushEnabled is false, and push changes again afterwards.
    violation: Pushes continue while the switch pushEnabled is false, or do not resume afterwards
    expected: pushed {window} after a registration that follows the change of the switch
    window: "(0s, 0.65s]"
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/push/v2/task/PushDelayTaskExecuteEngine.java:84
      - measured on 2.5.1 and 3.0.3

  - id: naming.operator.lists-without-pushes
    description: Instance lists should show changes while the switch pushEnabled is false.
    violation: Instance lists miss a change made while the switch pushEnabled is false
    expected: the new instance is listed
    variants: [v1, v3]
    defects:
      - id: lists-stop-with-pushes
        severe: true
        versions: [2.0..]
        effect: While pushes are switched off, instance lists of known services do not change, so that clients keep calling instances that have stopped.
        checks: [v1, v3]
    sources:
      - nacos 2.5.1 naming/push/v2/task/PushDelayTaskExecuteEngine.java:84
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.operator.all-switches
    description: The entry batch may set all switches at once.
    lines:
      "1.4": {expected: all switches have the new values}
      2.4.2: {notApplicable: the entry has no effect}
    notTested: The entry also changes switches whose former values cannot be set again.
    sources:
      - nacos 1.4.8 naming/misc/SwitchManager.java:77
      - measured on 1.4.8 and 2.5.1

  - id: naming.operator.limited-paths
    description: The switch limitedUrlMap may make the server reject paths over v1 with a status.
    expected: the status, without a body
    notTested: The switch cannot be emptied again, so the server would have to restart.
    sources:
      - nacos 2.5.1 naming/web/TrafficReviseFilter.java:75
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - section: Clients
    id: naming.operator.clients-listed
    description: The server should list its clients, with their kind, by address or by connection.
    violation: The list of clients omits a client, or a client is shown with the wrong type
    expected: "ip:port#true for an instance registered over HTTP, and the id of the connection"
    variants: [v2, v3]
    sources:
      - nacos 2.5.1 naming/controllers/v2/ClientInfoControllerV2.java:85
      - measured on 2.5.1 and 3.0.3

  - id: naming.operator.services-of-client
    description: The server should list the services that a client has registered and subscribed.
    violation: A service that a client has registered or subscribed to is not listed for that client
    expected: the service in both lists
    variants: [v2, v3]
    sources:
      - nacos 2.5.1 naming/controllers/v2/ClientInfoControllerV2.java:134
      - measured on 2.5.1 and 3.0.3

  - id: naming.operator.clients-of-service
    description: The server should list the clients that have registered and subscribed a service.
    violation: A client that has registered or subscribed to a service is not listed for that service
    expected: the client of the instance, and the connection
    variants: [v2, v3]
    defects:
      - id: subscribers-need-address
        severe: true
        versions: [2.2.0..2.4.3]
        simulatedIn: []
        effect: Without an address in the request, the list of clients that have subscribed a service is empty.
        checks: [v2]
        sweep: [{cases: list-subscribing-clients}]
        sources:
          - nacos 2.3.2 naming/controllers/v2/ClientInfoControllerV2.java:259
          - measured on 2.3.2
    sources:
      - nacos 2.5.1 naming/controllers/v2/ClientInfoControllerV2.java:213
      - measured on 2.5.1 and 3.0.3

  - id: naming.operator.all-publishers
    description: The server should list all clients that have registered a service if the request names no address.
    violation: The publishers of a service are not listed when the request names no address
    expected: the client of the instance
    variants: [v2, v3]
    defects:
      - id: batch-publisher-unlisted
        versions: ["2.2"]
        simulatedIn: []
        effect: A client is not listed as the publisher of an instance in its batch.
        sweep: [{cases: 'list-publishe\S+ \(of .*a batch'}]
        explore: [{differences: 'list-publishers\.v2\.entries', steps: register-batch}]
        sources: [measured on 2.2.3; see ClientInfoControllerV2]
      - id: publishers-need-address
        severe: true
        versions: [2.2.0..2.5]
        effect: Without an address in the request, the list of clients that have registered a service is empty.
        checks: [v2]
    sources:
      - nacos 2.5.1 naming/controllers/v2/ClientInfoControllerV2.java:213
      - measured on 2.5.1 and 3.1.0

  - id: naming.operator.closed-client-gone
    description: The server must no longer list a client whose connection has closed.
    violation: A client whose connection has closed is still listed, or reading it gives no status 404
    expected: not listed; reading it returns status 404
    variants: [v2, v3]
    sources:
      - spec runtime-push-reconnect §3
      - nacos 2.5.1 naming/core/v2/client/manager/impl/ConnectionBasedClientManager.java:92
      - measured on 2.5.1 and 3.0.3

  - section: Namespaces
    id: naming.operator.default-namespace
    description: The list of namespaces should contain the default namespace.
    violation: The list of namespaces omits the default namespace
    expected: the namespace public
    sources:
      - spec core-operations §2
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.operator.existing-namespace
    description: The server should reject the creation of a namespace that exists.
    violation: Creating a namespace that already exists succeeds
    expected: "false over v1, an error over v2 and v3"
    sources:
      - nacos 3.0.3 core/service/NamespaceOperationService.java:160
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.operator.deleted-namespace
    description: A deleted namespace may keep its instances.
    violation: A deleted namespace stays listed, or loses its instances, unlike in Nacos
    expected: the namespace is not listed, its instance is
    sources:
      - spec core-operations §2
      - measured on 1.4.8, 2.5.1 and 3.0.3

tolerated:
  - reason: Nacos asks its members for their copies of a client without a token, so the answer depends on the settings of authentication.
    sweep: [{cases: 'get-client-copies\.v1-cluster', properties: [cacheData, snapshotData]}]
  - reason: Nacos counts no subscribers for a page beyond the end.
    releases: "2.0"
    sweep: [{cases: 'list-subscribers\S+ with pageNo=2$', properties: [count]}]
