area: heartbeat
about: >-
  An ephemeral instance that is registered over HTTP must send heartbeats. Without them it becomes unhealthy and is then
  removed; the next heartbeat makes it healthy again. A light heartbeat names only the address of the instance, a full
  heartbeat contains the whole instance as JSON. An instance that is registered over gRPC needs no heartbeats, because
  the server watches its connection. Since Nacos 2.0, reads can show a change up to 0.6 s late.
variants: [http]

windows:
  at-once: {"1.4": "(0s, 0.2s]", "2.0": "(0s, 0.6s]"}
  next-check: {"1.4": "(0s, 5.1s]", "2.0": "(0s, 5.6s]"}
  unhealthy: {"1.4": "(15s, 20s]", "2.0": "(15s, 20.6s]"}
  unhealthy-after-3s: {"1.4": "(3s, 8s]", "2.0": "(3s, 8.6s]"}
  removed: {"1.4": "(30s, 35.1s]", "2.0": "(30s, 35.6s]"}
  removed-after-9s: {"1.4": "(9s, 14.1s]", "2.0": "(9s, 14.6s]"}

requirements:

  - section: Missing heartbeats
    id: naming.heartbeat.unhealthy-after-timeout
    description: An instance must become unhealthy when the server has received no heartbeat for longer than its heartbeat timeout (15 s by default).
    violation: An instance without heartbeats does not become unhealthy on time
    tier: core
    expected: unhealthy {window} after the last heartbeat
    window: unhealthy
    imprecise:
      statement: An instance is unhealthy after 15 s and removed after 30 s.
      servers: These are lower limits. The check runs every 5 s, and since 2.0 lists show its result 0.5 s later.
    sources:
      - spec naming-health-protection §2.1a
      - nacos 2.5.1 naming/healthcheck/heartbeat/UnhealthyInstanceChecker.java:49
      - nacos 1.4.8 naming/healthcheck/ClientBeatCheckTask.java:91
      - measured on 2.5.1

  - id: naming.heartbeat.health-in-statuses
    description: The instance statuses of a service should show the same health as the instance list.
    violation: The instance statuses do not show an instance without heartbeats as unhealthy on time
    expected: health changes from true to false {window} after the last heartbeat
    window: unhealthy
    sources:
      - nacos 2.5.1 naming/controllers/InstanceController.java:436
      - nacos 2.5.1 naming/core/v2/index/ServiceStorage.java:76
      - measured on 2.5.1

  - id: naming.heartbeat.health-in-detail
    description: The details of an instance should show the same health as the instance list.
    violation: The details of an instance without heartbeats do not show it as unhealthy on time
    expected: healthy changes from true to false {window} after the last heartbeat
    window: unhealthy
    sources:
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:200
      - nacos 2.5.1 naming/core/v2/index/ServiceStorage.java:76
      - measured on 2.5.1

  - id: naming.heartbeat.health-in-query
    description: A service query over gRPC must show the same health of instances registered over HTTP as the instance list.
    violation: A gRPC query does not show an HTTP instance without heartbeats as unhealthy on time
    tier: core
    expected: healthy changes from true to false {window} after the last heartbeat
    window: unhealthy
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/remote/rpc/handler/ServiceQueryRequestHandler.java:66
      - nacos 2.5.1 naming/core/v2/index/ServiceStorage.java:76
      - measured on 2.5.1

  - id: naming.heartbeat.healthy-until-timeout
    description: An instance must stay healthy until its heartbeat timeout has passed.
    violation: An instance stops being listed as healthy before its heartbeat timeout has passed
    tier: core
    expected: healthy in every read {window} after the registration
    window: "(1.6s, 15s]"
    sources:
      - nacos 2.5.1 naming/healthcheck/heartbeat/UnhealthyInstanceChecker.java:49
      - nacos 1.4.8 naming/healthcheck/ClientBeatCheckTask.java:91
      - measured on 2.5.1

  - id: naming.heartbeat.listed-while-unhealthy
    description: An unhealthy instance must stay listed until its delete timeout has passed.
    violation: An instance is not listed as unhealthy between its heartbeat timeout and delete timeout
    tier: core
    lines:
      "1.4": {notTested: not verified against a real server of this line yet}
      "2.0": {expected: "listed as unhealthy {window} after the last heartbeat", window: "(21.6s, 30s]"}
    sources:
      - nacos 2.5.1 naming/healthcheck/heartbeat/UnhealthyInstanceChecker.java:49
      - nacos 2.5.1 naming/healthcheck/heartbeat/ExpiredInstanceChecker.java:51
      - measured on 2.5.1

  - id: naming.heartbeat.unhealthy-listed-by-default
    description: An instance list over HTTP must include unhealthy instances unless the request has healthyOnly=true.
    violation: An HTTP instance list omits unhealthy instances by default, or has them with healthyOnly
    tier: core
    expected: listed as unhealthy when the request has no healthyOnly
    sources:
      - nacos 2.5.1 naming/controllers/InstanceController.java:336
      - nacos 1.4.8 naming/controllers/InstanceController.java:401
      - measured on 2.5.1

  - id: naming.heartbeat.healthy-only-ignored
    description: The server may ignore the parameter healthyOnly of an instance list over v3.
    violation: A v3 instance list with healthyOnly=true omits unhealthy instances, unlike in Nacos
    expected: unhealthy instances are listed with healthyOnly=true
    variants: [v3]
    defects:
      - id: healthy-only-ignored
        versions: [3.0..]
        effect: An instance list over v3 with healthyOnly=true contains unhealthy instances.
        sweep: [{cases: 'list-instances\.v3-client .*healthyOnly=true'}]
        explore: [{differences: 'list-instances\.v3\.entries', lastStep: healthyOnly=, ofReference: true}]
    sources:
      - spec InstanceListOpenApiITCase §healthy
      - nacos 3.0.3 naming/controllers/v3/InstanceOpenApiController.java:150
      - measured on 3.0.3

  - id: naming.heartbeat.listed-until-delete-timeout
    description: The server must not remove an instance before its delete timeout has passed.
    violation: An instance is removed before its delete timeout has passed
    tier: core
    expected: listed in every read {window} after the registration
    window: "(1.6s, 30s]"
    sources:
      - nacos 2.5.1 naming/healthcheck/heartbeat/ExpiredInstanceChecker.java:51
      - nacos 1.4.8 naming/healthcheck/ClientBeatCheckTask.java:107
      - measured on 2.5.1

  - id: naming.heartbeat.removed-after-delete-timeout
    description: The server must remove an instance when it has received no heartbeat for longer than the delete timeout (30 s by default).
    violation: An instance without heartbeats is not removed on time
    tier: core
    expected: removed {window} after the last heartbeat
    window: removed
    sources:
      - spec naming-health-protection §2.1b
      - nacos 2.5.1 naming/healthcheck/heartbeat/ExpiredInstanceChecker.java:51
      - nacos 1.4.8 naming/healthcheck/ClientBeatCheckTask.java:107
      - measured on 2.5.1

  - id: naming.heartbeat.silence-concerns-one-instance
    description: The missing heartbeats of one instance must not change the other instances of the service.
    violation: An instance with heartbeats does not stay healthy while another in its service expires
    tier: core
    expected: an instance with a heartbeat every 5 s is healthy in every read {window} after its registration, while another one is removed
    window: "(1.6s, 37s]"
    sources:
      - nacos 2.5.1 naming/healthcheck/heartbeat/UnhealthyInstanceChecker.java:49
      - measured on 2.5.1

  - id: naming.heartbeat.removal-from-one-service
    description: The server must remove an address only from the services for which its heartbeats are missing.
    violation: An address is not removed from exactly the services for which its heartbeats are missing
    tier: core
    expected: removed from one service, listed in the other
    variants: [list]
    sources:
      - measured on 2.0.3, 2.3.2 and 3.1.0

  - id: naming.heartbeat.health-change-keeps-data
    description: An instance must keep its weight and metadata when it becomes unhealthy and healthy again.
    violation: An instance loses its weight or metadata when it becomes unhealthy or healthy again
    tier: core
    expected: as registered
    variants: [list]
    sources:
      - measured on 2.0.3, 2.3.2 and 3.1.0

  - id: naming.heartbeat.silence-counts-from-last-beat
    description: The heartbeat timeout must count from the last heartbeat, not from the registration.
    violation: An instance does not become unhealthy on time, counted from its last heartbeat
    tier: core
    expected: unhealthy {window} after the heartbeat
    window: unhealthy
    variants: [http, early-http]
    sources:
      - nacos 2.5.1 naming/healthcheck/heartbeat/ClientBeatProcessorV2.java:57
      - nacos 2.5.1 naming/healthcheck/heartbeat/UnhealthyInstanceChecker.java:49
      - nacos 1.4.8 naming/healthcheck/ClientBeatProcessor.java:78
      - measured on 2.5.1

  - id: naming.heartbeat.removal-counts-from-last-beat
    description: The delete timeout must count from the last heartbeat, not from the registration.
    violation: An instance is not removed on time, counted from its last heartbeat
    tier: core
    expected: removed {window} after the heartbeat
    window: removed
    variants: [http, early-http]
    sources:
      - nacos 2.5.1 naming/healthcheck/heartbeat/ClientBeatProcessorV2.java:57
      - nacos 2.5.1 naming/healthcheck/heartbeat/ExpiredInstanceChecker.java:51
      - nacos 1.4.8 naming/healthcheck/ClientBeatProcessor.java:78
      - measured on 2.5.1

  - id: naming.heartbeat.checked-every-5s
    description: The server should check for missing heartbeats every 5 s, counted from the creation of the client.
    violation: An instance does not become unhealthy at the heartbeat check that is due every 5 s
    lines:
      "1.4": {expected: "with the last heartbeat 3.9 s after the registration, unhealthy {window} after the registration", window: "(19.9s, 20.2s]"}
      "2.0": {expected: "with the last heartbeat 3.9 s after the registration, unhealthy {window} after the registration", window: "(20s, 20.6s]"}
    variants: [http, late-http]
    sources:
      - nacos 2.5.1 naming/healthcheck/HealthCheckReactor.java:56
      - nacos 2.5.1 naming/core/v2/client/impl/IpPortBasedClient.java:133
      - measured on 2.5.1

  - id: naming.heartbeat.removal-checked-every-5s
    description: The server should remove instances at the same checks, every 5 s.
    violation: An expired instance is not removed at the heartbeat check that is due every 5 s
    lines:
      "1.4": {notTested: not verified against a real server of this line yet}
      2.2.0: {expected: "with the last heartbeat 4.5 s after the registration, removed {window} after the registration", window: "(35s, 35.6s]"}
    variants: [http]
    sources:
      - nacos 2.5.1 naming/healthcheck/HealthCheckReactor.java:56
      - nacos 2.5.1 naming/healthcheck/heartbeat/ExpiredInstanceChecker.java:51
      - measured on 2.5.1 and 3.1.0

  - id: naming.heartbeat.removal-is-final
    description: An instance that was removed for missing heartbeats should stay absent until it registers or sends a heartbeat.
    violation: An instance without heartbeats is removed far too early, or is listed after its expiry
    lines:
      "1.4": {notTested: not verified against a real server of this line yet}
      2.2.0: {expected: "absent {window} after the registration", window: "(37s, 40s]"}
    variants: [http]
    sources:
      - nacos 2.5.1 naming/healthcheck/heartbeat/ExpiredInstanceChecker.java:76
      - measured on 2.5.1 and 3.1.0

  - id: naming.heartbeat.check-period-is-fixed
    description: The interval between the heartbeat checks may be a constant that cannot be configured.
    expected: 5 s, a constant
    notTested: A black-box test cannot prove that no setting exists. checked-every-5s covers the interval.
    sources:
      - nacos 2.5.1 naming/healthcheck/HealthCheckReactor.java:56
      - nacos 1.4.8 naming/healthcheck/HealthCheckReactor.java:53

  - id: naming.heartbeat.disabled-instances-expire
    description: The server should also remove a disabled instance when its delete timeout has passed.
    violation: A disabled instance without heartbeats is not removed on time
    expected: removed {window} after the registration
    window: removed
    sources:
      - nacos 2.5.1 naming/healthcheck/heartbeat/ExpiredInstanceChecker.java:51
      - measured on 2.5.1

  - id: naming.heartbeat.marked-instances
    description: The server may skip the heartbeat check of an instance that is marked.
    lines:
      "1.4": {expected: healthy without heartbeats while marked}
      "2.0": {notApplicable: instances cannot be marked}
    notTested: No request can mark an instance.
    sources:
      - nacos 1.4.8 naming/core/Instance.java:301

  - id: naming.heartbeat.silent-client-expires
    description: The server should remove a client with all its instances after 180 s without a heartbeat, even if their delete timeout is longer or they are exempt from the heartbeat check.
    violation: The instances of a client without heartbeats are removed before 180 s, too late or never
    lines:
      "1.4": {notApplicable: "only the timeouts of each instance count"}
      "2.0": {expected: "removed {window} after the registration", window: "(180s, 185.6s]"}
    variants: [http, exempt-v1, exempt-v3]
    sources:
      - nacos 2.5.1 naming/core/v2/client/manager/impl/EphemeralIpPortClientManager.java:63
      - nacos 2.5.1 naming/constants/ClientConstants.java:42
      - measured on 2.5.1 and 3.1.0

  - id: naming.heartbeat.beats-keep-client
    description: The server must keep a client whose instance sends heartbeats.
    violation: An instance does not stay healthy for minutes although it keeps sending heartbeats
    tier: core
    expected: healthy in every read {window} after the registration
    window: "(1.6s, 187s]"
    variants: [v1, v3]
    sources:
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:247
      - measured on 2.5.1 and 3.1.0

  - id: naming.heartbeat.expiry-can-be-disabled
    description: With nacos.naming.expireInstance=false, the server must not remove instances for missing heartbeats.
    lines:
      "1.4": {expected: listed as unhealthy for as long as the server runs}
      "2.0": {expected: "listed as unhealthy until the client is removed, 180 s after its last heartbeat"}
    notTested: The server reads the setting at startup, and nacos-tck cannot restart it with another one.
    sources:
      - spec naming-health-protection §2.1b
      - nacos 2.5.1 naming/healthcheck/heartbeat/ExpiredInstanceChecker.java:51
      - nacos 1.4.8 naming/healthcheck/ClientBeatCheckTask.java:107
      - measured on 2.5.1

  - id: naming.heartbeat.idle-client-dropped
    description: The server may remove a client without instances 30 s after its last subscription request.
    lines:
      "1.4": {notApplicable: "this line has no clients, only instances"}
      "2.0": {expected: removed 30 to 35 s after its last subscription request}
    notTested: naming.push.subscription-expires covers what clients see of it.
    sources:
      - nacos 2.5.1 naming/core/v2/client/manager/impl/EphemeralIpPortClientManager.java:166
      - measured on 2.5.1

  - section: Received heartbeats
    id: naming.heartbeat.beats-keep-healthy
    description: An instance that sends a light or full heartbeat every 5 s must stay healthy.
    violation: An instance does not stay healthy although it sends a heartbeat every 5 s
    tier: core
    expected: healthy in every read {window} after the registration
    window: "(1.6s, 40s]"
    variants: [light-http, full-legacy]
    sources:
      - spec naming-health-protection §2
      - nacos 2.5.1 naming/healthcheck/heartbeat/ClientBeatProcessorV2.java:57
      - nacos 1.4.8 naming/healthcheck/ClientBeatProcessor.java:78
      - measured on 2.5.1

  - id: naming.heartbeat.late-beats-keep-healthy
    description: An instance must stay healthy when each of its heartbeats arrives just before the timeout.
    violation: An instance does not stay healthy when its heartbeats arrive just before the timeout
    tier: core
    expected: with a heartbeat every 14 s, healthy in every read {window} after the registration
    window: "(1.6s, 40s]"
    sources:
      - nacos 2.5.1 naming/healthcheck/heartbeat/UnhealthyInstanceChecker.java:49
      - nacos 1.4.8 naming/healthcheck/ClientBeatCheckTask.java:91
      - measured on 2.5.1

  - id: naming.heartbeat.known-instance-answer
    description: The server must respond to a heartbeat of a registered instance with status 200 and code 10200, or code 0 over v3.
    violation: A heartbeat of a registered instance gets the wrong status or code
    tier: core
    expected: "status 200, code 10200; over v3 code 0"
    variants: [light-http, full-legacy]
    sources:
      - spec naming-instance-lifecycle §3a
      - spec v3-api-surface §4
      - nacos 2.5.1 api/naming/NamingResponseCode.java:34
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:219
      - measured on 2.5.1

  - id: naming.heartbeat.beat-renews-one-service
    description: A heartbeat must renew the instance in the service that it names, and not in other services that have the same address.
    violation: A heartbeat renews its address in another service, or not in the service that it names
    tier: core
    expected: the instance of the other service is unchanged
    variants: [v1, places-http]
    sources:
      - nacos 2.5.1 naming/healthcheck/heartbeat/ClientBeatProcessorV2.java:57
      - measured on 2.5.1

  - id: naming.heartbeat.beat-renews-one-port
    description: A heartbeat must not renew instances at other ports of its IP address.
    violation: A heartbeat renews an instance at another port of its IP address, or not its own
    tier: core
    expected: the other instance stays unhealthy
    variants: [http]
    sources:
      - spec naming-instance-lifecycle §5c
      - measured on 2.0.3, 2.3.2 and 3.1.0

  - id: naming.heartbeat.update-does-not-renew
    description: Updating an instance should not count as a heartbeat.
    violation: An instance that gets updates but no heartbeats does not become unhealthy on time
    lines:
      "1.4": {notApplicable: an update counts as a heartbeat}
      "2.0": {expected: "with an update every 4 s and no heartbeat, unhealthy {window} after the registration", window: unhealthy}
    sources:
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:125
      - measured on 2.5.1

  - id: naming.heartbeat.registration-renews
    description: Registering an instance again must count as a heartbeat.
    violation: Registering an instance again does not count as a heartbeat
    tier: core
    expected: with a registration every 3.5 s and no heartbeat, healthy in every read {window} after the first one
    window: "(1.6s, 22s]"
    sources:
      - nacos 2.5.1 naming/core/v2/service/ClientOperationService.java:94
      - nacos 1.4.8 naming/core/Cluster.java:248

  - id: naming.heartbeat.beat-restores-health
    description: An unhealthy instance must become healthy when it sends a light or full heartbeat.
    violation: An unhealthy instance does not become healthy in time after a heartbeat
    tier: core
    expected: healthy {window} after the heartbeat
    window: at-once
    variants: [light-http, full-legacy]
    sources:
      - nacos 2.5.1 naming/healthcheck/heartbeat/ClientBeatProcessorV2.java:57
      - nacos 1.4.8 naming/healthcheck/ClientBeatProcessor.java:78
      - measured on 2.5.1

  - id: naming.heartbeat.recovery-restarts-silence
    description: A heartbeat that makes an instance healthy must restart its heartbeat timeout.
    violation: An instance that a heartbeat has made healthy does not stay so for its heartbeat timeout
    tier: core
    lines:
      "1.4": {notTested: not verified against a real server of this line yet}
      2.2.0: {expected: "healthy {window} after the heartbeat, without another one", window: "(2s, 12s]"}
    variants: [http]
    sources:
      - nacos 2.5.1 naming/healthcheck/heartbeat/ClientBeatProcessorV2.java:57
      - measured on 2.5.1 and 3.1.0

  - id: naming.heartbeat.registration-resets-health
    description: An unhealthy instance should become healthy when it registers again.
    violation: An unhealthy instance does not become healthy in time when it registers again
    lines:
      "1.4": {notApplicable: the instance stays unhealthy until its next heartbeat}
      "2.0": {expected: "healthy {window} after the registration", window: at-once}
    sources:
      - nacos 2.5.1 naming/core/v2/service/ClientOperationService.java:94
      - measured on 2.5.1

  - id: naming.heartbeat.registration-sets-health
    description: A healthy instance should become unhealthy when it registers again with healthy=false.
    violation: An instance does not become unhealthy in time when it registers again with healthy=false
    lines:
      "1.4": {notApplicable: the instance stays healthy}
      "2.0": {expected: "unhealthy {window} after the registration", window: at-once}
    sources:
      - nacos 2.5.1 naming/core/v2/service/ClientOperationService.java:94
      - measured on 2.5.1

  - id: naming.heartbeat.initial-health
    description: A new instance should have the health given in its registration until its first heartbeat.
    violation: An instance registered with healthy=false is not listed as unhealthy before any heartbeat
    expected: with healthy=false, unhealthy in every read {window} after the registration
    window: "(1.6s, 3s]"
    sources:
      - nacos 2.5.1 naming/pojo/instance/HttpRequestInstanceBuilder.java:96
      - nacos 1.4.8 naming/controllers/InstanceController.java:613
      - measured on 2.5.1

  - id: naming.heartbeat.first-beat-makes-healthy
    description: An instance registered with healthy=false should become healthy with its first heartbeat.
    violation: An instance registered with healthy=false is not healthy in time after its first heartbeat
    expected: healthy {window} after the heartbeat
    window: at-once
    sources:
      - nacos 2.5.1 naming/healthcheck/heartbeat/ClientBeatProcessorV2.java:57
      - nacos 1.4.8 naming/healthcheck/ClientBeatProcessor.java:78
      - measured on 2.5.1

  - section: Timeouts and intervals
    id: naming.heartbeat.custom-timeout
    description: The metadata preserved.heart.beat.timeout must set the heartbeat timeout of an instance, in milliseconds.
    violation: An instance does not become unhealthy at the time that preserved.heart.beat.timeout sets
    tier: core
    expected: with 3000, unhealthy {window} after the registration
    window: unhealthy-after-3s
    imprecise:
      statement: Reserved metadata keys set the heartbeat interval and the timeouts.
      servers: Timeouts apply up to 5 s late, and the interval only changes the response. Since 2.0, values of operators win, and no silent instance stays much longer than 180 s.
    sources:
      - spec naming-health-protection §2.1c
      - nacos 2.5.1 naming/healthcheck/heartbeat/UnhealthyInstanceChecker.java:59
      - nacos 1.4.8 naming/healthcheck/ClientBeatCheckTask.java:91
      - measured on 2.5.1

  - id: naming.heartbeat.custom-delete-timeout
    description: The metadata preserved.ip.delete.timeout must set the delete timeout of an instance, in milliseconds.
    violation: An instance is not removed at the time that preserved.ip.delete.timeout sets
    tier: core
    expected: with 9000, removed {window} after the registration
    window: removed-after-9s
    sources:
      - spec naming-health-protection §2.1c
      - nacos 2.5.1 naming/healthcheck/heartbeat/ExpiredInstanceChecker.java:62
      - nacos 1.4.8 naming/healthcheck/ClientBeatCheckTask.java:118
      - measured on 2.5.1

  - id: naming.heartbeat.registration-replaces-timeouts
    description: Registering an instance again without timeouts should restore the default timeouts.
    violation: An instance that registers again without timeouts does not get the default timeouts back
    lines:
      "1.4": {notTested: not verified against a real server of this line yet}
      2.2.0: {expected: "healthy {window} after the second registration", window: "(2s, 14s]"}
    variants: [http]
    sources:
      - nacos 2.5.1 naming/core/v2/client/AbstractClient.java:72
      - nacos 2.5.1 naming/healthcheck/heartbeat/UnhealthyInstanceChecker.java:57
      - measured on 2.5.1 and 3.1.0

  - id: naming.heartbeat.both-limits-in-one-check
    description: An instance that has exceeded both timeouts at the same check should be removed without being shown as unhealthy.
    violation: An instance past both timeouts is first shown as unhealthy, or is not removed on time
    lines:
      "1.4": {notTested: not verified against a real server of this line yet}
      "2.0": {expected: "with timeouts of 1 s, removed {window} after the registration, and never unhealthy", window: "(1s, 6.6s]"}
    sources:
      - nacos 2.5.1 naming/healthcheck/heartbeat/InstanceBeatCheckTask.java:43
      - nacos 1.4.8 naming/healthcheck/ClientBeatCheckTask.java:90
      - measured on 2.5.1

  - id: naming.heartbeat.invalid-timeout-is-zero
    description: An instance whose heartbeat timeout is negative or not a number should become unhealthy at the first check.
    violation: An instance with an invalid heartbeat timeout does not become unhealthy at the first check
    lines:
      "1.4": {notApplicable: the default timeout applies}
      "2.0": {expected: "unhealthy {window} after the registration", window: next-check}
    variants: [text-http, negative-http]
    sources:
      - nacos 2.5.1 common/utils/ConvertUtils.java:77
      - nacos 2.5.1 naming/healthcheck/heartbeat/UnhealthyInstanceChecker.java:49
      - measured on 2.5.1

  - id: naming.heartbeat.invalid-delete-timeout-is-zero
    description: An instance whose delete timeout is negative or not a number should be removed at the first check.
    violation: An instance with an invalid delete timeout is not removed at the first check
    lines:
      "1.4": {notApplicable: the default timeout applies}
      "2.0": {expected: "removed {window} after the registration", window: next-check}
    variants: [text-http, negative-http]
    sources:
      - nacos 2.5.1 common/utils/ConvertUtils.java:77
      - nacos 2.5.1 naming/healthcheck/heartbeat/ExpiredInstanceChecker.java:51
      - measured on 2.5.1

  - id: naming.heartbeat.invalid-timeout-is-ignored
    description: An instance whose heartbeat timeout is not a number should have the default timeout.
    violation: An instance whose heartbeat timeout is not a number does not get the default timeout
    lines:
      "1.4": {expected: "unhealthy {window} after the registration", window: unhealthy}
      "2.0": {notApplicable: a timeout that is not a number counts as 0}
    variants: [v1]
    sources:
      - nacos 1.4.8 api/naming/pojo/Instance.java:249
      - measured on 1.4.8

  - id: naming.heartbeat.updated-timeout
    description: A heartbeat timeout that is changed by an instance update should apply from the next check.
    violation: A heartbeat timeout that an instance update has changed does not apply on time
    lines:
      "1.4": {expected: "with 3000 after 6 s without a heartbeat, unhealthy {window} after the update", window: unhealthy-after-3s}
      "2.0": {expected: "with 3000 after 6 s without a heartbeat, unhealthy {window} after the update", window: next-check}
    sources:
      - nacos 2.5.1 naming/healthcheck/heartbeat/UnhealthyInstanceChecker.java:59
      - measured on 2.5.1

  - id: naming.heartbeat.updated-delete-timeout
    description: A delete timeout that is changed by an instance update should replace the previous one.
    violation: An instance is not removed at the delete timeout that an update has set
    lines:
      "1.4": {notApplicable: "the update counts as a heartbeat, so the new timeout starts at the update"}
      "2.0": {expected: "with 16000, removed {window} after the registration", window: "(16s, 21.6s]"}
    sources:
      - nacos 2.5.1 naming/healthcheck/heartbeat/ExpiredInstanceChecker.java:62
      - measured on 2.5.1

  - id: naming.heartbeat.timeout-below-interval-refused
    description: The server should reject a registration or update whose heartbeat timeout or delete timeout is shorter than the heartbeat interval.
    violation: An instance with a timeout shorter than its heartbeat interval is accepted
    lines:
      "1.4": {notApplicable: accepted}
      2.1.1: {expected: "an error; batches are accepted"}
    variants: [timeout-http, delete-http, interval-http, update-http, timeout-grpc]
    sources:
      - spec naming-resource §7d
      - nacos 2.5.1 api/naming/utils/NamingUtils.java:150
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:103
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:126
      - measured on 2.5.1

  - id: naming.heartbeat.timeout-below-interval-refused-text
    description: The error for a timeout below the heartbeat interval should have the same status and text as in Nacos.
    violation: The error for a timeout below the heartbeat interval has the wrong status or text
    tier: strict
    lines:
      "1.4": {notApplicable: "accepted, or since 2.1.1 rejected with status 500 over v1"}
      2.4.2: {expected: "v1: status 400 with the text: Instance 'heart beat interval' must less than 'heart beat timeout' and 'ip delete timeout'. v2 and v3: status 400 with code 21004 and the same text as data. gRPC: code 400 with the same text, but batches are accepted."}
    variants: [http, grpc]
    sources:
      - nacos 2.5.1 api/naming/utils/NamingUtils.java:150
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:103
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:126
      - measured on 2.5.1

  - id: naming.heartbeat.unreadable-interval-is-default
    description: The server should compare timeouts with 5000 ms when the heartbeat interval is not a number.
    violation: A timeout below 5000 ms is accepted when the heartbeat interval is not a number
    lines:
      "1.4": {notApplicable: timeouts are not compared with the interval}
      2.1.1: {expected: interval abc with timeout 4000 is rejected}
    sources:
      - nacos 2.5.1 api/naming/utils/NamingUtils.java:150
      - measured on 2.5.1

  - id: naming.heartbeat.refused-registration-creates-nothing
    description: A registration that is rejected for its timeouts should not create an instance.
    violation: A registration with a timeout below the heartbeat interval is accepted or takes effect
    lines:
      "1.4": {notApplicable: no registration is rejected for its timeouts}
      2.1.1: {expected: an empty list}
    sources:
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:103
      - measured on 2.5.1

  - id: naming.heartbeat.timeout-equal-to-interval-accepted
    description: The server must accept timeouts that are equal to the heartbeat interval.
    violation: An instance whose timeouts equal its heartbeat interval is rejected or not listed
    expected: the registration succeeds and the instance is listed
    sources:
      - spec naming-resource §7d
      - nacos 2.5.1 api/naming/utils/NamingUtils.java:150
      - measured on 2.5.1

  - id: naming.heartbeat.default-interval
    description: The response to a heartbeat must contain the heartbeat interval, 5000 ms by default.
    violation: The response to a heartbeat does not contain the default interval of 5000 ms
    assumes: [clientBeatInterval]
    tier: core
    expected: clientBeatInterval is 5000
    variants: [legacy]
    sources:
      - nacos 2.5.1 naming/misc/SwitchDomain.java:47
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:252
      - nacos 1.4.8 naming/controllers/InstanceController.java:470
      - measured on 2.5.1

  - id: naming.heartbeat.light-beats-announced
    description: The response to a heartbeat should say whether the client can send light heartbeats.
    violation: The response to a heartbeat lacks the boolean field lightBeatEnabled
    expected: the property lightBeatEnabled
    variants: [legacy]
    sources:
      - measured on 2.0.3, 2.3.2 and 3.1.0

  - id: naming.heartbeat.custom-interval
    description: The metadata preserved.heart.beat.interval must set the interval in the responses to the heartbeats of an instance.
    violation: The response to a heartbeat lacks the interval that preserved.heart.beat.interval sets
    tier: core
    expected: with 2000, clientBeatInterval is 2000
    variants: [legacy, full-legacy]
    sources:
      - spec naming-health-protection §2.1c
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:252
      - nacos 1.4.8 naming/controllers/InstanceController.java:534
      - measured on 2.5.1

  - id: naming.heartbeat.updated-interval
    description: A heartbeat interval that is changed by an instance update should be in the responses to the next heartbeats.
    violation: The response to a heartbeat lacks the interval that an instance update has set
    lines:
      "1.4": {notTested: not verified against a real server of this line yet}
      "2.0": {expected: "with 3000 in place of 2000, clientBeatInterval is 3000"}
    variants: [legacy]
    sources:
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:252
      - measured on 2.5.1

  - id: naming.heartbeat.exempt-from-check
    description: An instance with the metadata enableClientBeat=true, set by registration or update, should be exempt from the heartbeat check.
    violation: An instance with enableClientBeat=true does not stay healthy without heartbeats
    lines:
      "1.4": {notApplicable: the metadata key has no effect}
      "2.0": {expected: "healthy in every read {window} after the registration or update, without a heartbeat", window: "(1.6s, 37s]"}
    variants: [registered-http, updated-http]
    sources:
      - nacos 2.5.1 naming/healthcheck/heartbeat/InstanceEnableBeatCheckInterceptor.java:36
      - nacos 2.5.1 naming/misc/UtilsAndCommons.java:129
      - measured on 2.5.1

  - id: naming.heartbeat.exempt-service
    description: All instances of a service with the metadata enableClientBeat=true should be exempt from the heartbeat check.
    violation: Instances of a service with enableClientBeat=true do not stay healthy without heartbeats
    expected: healthy in every read {window} after the registration, without a heartbeat
    window: "(1.6s, 37s]"
    variants: [v2, v3]
    sources:
      - nacos 2.5.1 naming/healthcheck/heartbeat/ServiceEnableBeatCheckInterceptor.java:34
      - measured on 2.5.1 and 3.1.0

  - section: Responses
    id: naming.heartbeat.answer-fields
    description: The response to a heartbeat should be a JSON object with exactly the fields clientBeatInterval, code and lightBeatEnabled.
    violation: The response to a heartbeat has wrong, missing or additional fields
    assumes: [lightBeatEnabled]
    tier: strict
    expected: three fields; lightBeatEnabled is true
    variants: [legacy, full-legacy]
    sources:
      - nacos 2.5.1 naming/controllers/InstanceController.java:391
      - nacos 1.4.8 naming/controllers/InstanceController.java:469
      - measured on 2.5.1

  - id: naming.heartbeat.unknown-answer-fields
    description: The response to a heartbeat of an unknown instance should have the same fields as that of a registered one.
    violation: The response to a heartbeat of an unknown instance has wrong, missing or additional fields
    assumes: [clientBeatInterval]
    tier: strict
    lines:
      "1.4": {notApplicable: lightBeatEnabled is missing}
      "2.0": {expected: three fields; clientBeatInterval is 5000}
    variants: [legacy]
    sources:
      - nacos 2.5.1 naming/controllers/InstanceController.java:391
      - measured on 2.5.1

  - id: naming.heartbeat.light-beat-unknown-instance
    description: The server must respond to a light heartbeat of an unknown instance with status 200 and code 20404, or code 21003 over v3.
    violation: A light heartbeat of an unknown instance gets the wrong status or code
    tier: core
    expected: "status 200, code 20404 (21003 over v3) for an unknown service, an unknown address, and a removed or deregistered instance"
    variants: [service-http, address-http, removed-http, deregistered-http, place-http]
    sources:
      - spec naming-instance-lifecycle §3b
      - spec InstanceRegisterOpenApiITCase §heartbeat
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:226
      - nacos 1.4.8 naming/controllers/InstanceController.java:497
      - measured on 2.5.1

  - id: naming.heartbeat.light-beat-creates-nothing
    description: A light heartbeat must not register an unknown instance.
    violation: A light heartbeat registers an unknown instance
    tier: core
    expected: not listed 2 s later
    variants: [service-http, address-http, removed-http, deregistered-http]
    sources:
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:226
      - nacos 1.4.8 naming/controllers/InstanceController.java:497
      - measured on 2.5.1

  - id: naming.heartbeat.light-beat-without-address
    description: The server should respond to a light heartbeat without ip and port as to one of an unknown instance.
    violation: A light heartbeat without ip and port does not get the code for an unknown instance
    lines:
      "1.4": {notTested: not verified against a real server of this line yet}
      "2.0": {expected: "status 200, code 20404"}
    variants: [legacy]
    sources:
      - nacos 2.5.1 naming/controllers/InstanceController.java:391
      - measured on 2.5.1

  - id: naming.heartbeat.light-beat-ignores-cluster
    description: A light heartbeat should renew the instance at its address even if it names another cluster.
    violation: A light heartbeat that names another cluster does not renew the instance at its address
    lines:
      "1.4": {notApplicable: code 20404 for another cluster}
      "2.0": {expected: "code 10200 (0 over v3); an unhealthy instance is healthy {window} after the heartbeat", window: at-once}
    sources:
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:223
      - measured on 2.5.1

  - id: naming.heartbeat.light-beat-names-its-cluster
    description: The server should respond with code 20404 to a light heartbeat that names another cluster than that of the instance.
    violation: A light heartbeat that names another cluster does not get the code for an unknown instance
    lines:
      "1.4": {expected: code 20404}
      "2.0": {notApplicable: the cluster is ignored}
    variants: [v1]
    sources:
      - nacos 1.4.8 naming/core/ServiceManager.java:694
      - measured on 1.4.8

  - id: naming.heartbeat.light-beat-persistent-service
    description: The server should respond to a light heartbeat for a persistent service as to one of an unknown instance.
    violation: A light heartbeat for a persistent service does not get the code for an unknown instance
    lines:
      "1.4": {notTested: not verified against a real server of this line yet}
      "2.0": {expected: "status 200, code 20404 (21003 over v3)"}
    sources:
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:223
      - measured on 2.5.1

  - id: naming.heartbeat.light-beat-persistent-instance
    description: The server should respond to a light heartbeat of a persistent instance as to one of an unknown instance.
    violation: A light heartbeat of a persistent instance gets the wrong code, or changes the instance
    lines:
      "1.4": {notApplicable: "code 10200, without effect"}
      "2.0": {expected: "status 200, code 20404 (21003 over v3); the instance is unchanged"}
    sources:
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:223
      - measured on 2.5.1

  - id: naming.heartbeat.beat-needs-service-name
    description: The server should reject a heartbeat without serviceName.
    violation: A heartbeat without serviceName is accepted
    expected: an error
    variants: [http]
    sources:
      - nacos 2.5.1 naming/controllers/InstanceController.java:391
      - nacos 2.5.1 naming/controllers/v2/InstanceControllerV2.java:368
      - measured on 2.5.1 and 3.1.0

  - id: naming.heartbeat.beat-needs-service-name-text
    description: The error for a heartbeat without serviceName should have the same status and text as in Nacos.
    violation: The error for a heartbeat without serviceName has the wrong status or text
    tier: strict
    lines:
      "1.4": {notApplicable: "the text is: caused: Param 'serviceName' is required.;"}
      2.4.2: {expected: "v1: status 400 with the text: Param 'serviceName' is required. v2 and v3: status 400 with code 10000."}
    variants: [http]
    sources:
      - nacos 2.5.1 naming/controllers/InstanceController.java:391
      - nacos 2.5.1 naming/controllers/v2/InstanceControllerV2.java:368
      - measured on 2.5.1 and 3.1.0

  - id: naming.heartbeat.beat-needs-grouped-name
    description: The server should reject a heartbeat over v2 whose serviceName has no group.
    violation: A v2 heartbeat whose serviceName has no group is accepted, or gets the wrong error
    tier: strict
    expected: status 400, code 20002
    variants: [v2]
    sources:
      - nacos 2.5.1 naming/controllers/v2/InstanceControllerV2.java:368
      - nacos 2.5.1 naming/web/NamingConfig.java:56
      - measured on 2.5.1

  - id: naming.heartbeat.beat-port-out-of-range
    description: The server should reject a heartbeat whose port is not a number from 0 to 65535.
    violation: A heartbeat with an invalid port is accepted
    expected: an error
    variants: [http]
    sources:
      - nacos 2.5.1 common/paramcheck/ParamCheckRule.java:26
      - measured on 2.5.1 and 3.1.0

  - id: naming.heartbeat.beat-port-out-of-range-text
    description: The error for a heartbeat with an invalid port should have the same status and text as in Nacos.
    violation: The error for a heartbeat with an invalid port has the wrong status or text
    assumes: [nacos.core.param.check.enabled]
    tier: strict
    lines:
      "1.4": {notApplicable: rejected with another text}
      "2.5": {expected: "status 400 with the text: Param 'port' is illegal, the value should be between 0 and 65535.", values: {code: "0"}}
      "3.2": {expected: "status 400 and code 20002 with the text: Param 'port' is illegal, the value should be between 0 and 65535.", values: {code: "20002"}}
    variants: [http]
    sources:
      - nacos 2.5.1 common/paramcheck/ParamCheckRule.java:26
      - measured on 2.5.1 and 3.1.0

  - id: naming.heartbeat.malformed-beat
    description: The server should reject a heartbeat whose JSON is invalid.
    violation: A heartbeat with invalid JSON is accepted, or gets the wrong error
    tier: strict
    lines:
      "1.4": {notApplicable: status 500 with a text instead of the error page}
      "2.5": {expected: status 500 with an error page}
    variants: [text-legacy, array-legacy]
    sources:
      - nacos 2.5.1 naming/controllers/InstanceController.java:394
      - measured on 2.5.1 and 3.1.0

  - section: Full heartbeats
    id: naming.heartbeat.full-beat-registers
    description: A full heartbeat of an unknown instance must register it and return code 10200.
    violation: A full heartbeat gets the wrong code, or does not register an unknown instance as healthy
    tier: core
    expected: healthy, enabled and ephemeral {window} after the heartbeat
    window: at-once
    variants: [unknown-legacy, removed-legacy]
    imprecise:
      statement: An instance that has expired has to register again.
      servers: This holds for light heartbeats and for v3. A full heartbeat registers the instance.
    sources:
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:230
      - nacos 2.5.1 naming/pojo/instance/BeatInfoInstanceBuilder.java:78
      - nacos 1.4.8 naming/controllers/InstanceController.java:503
      - measured on 2.5.1

  - id: naming.heartbeat.full-beat-registers-its-data
    description: A full heartbeat must register an unknown instance with the weight, metadata and cluster in its JSON.
    violation: A full heartbeat registers an instance with the wrong weight, metadata or cluster
    tier: core
    expected: weight 3, metadata q=1, cluster c2
    variants: [legacy]
    sources:
      - nacos 2.5.1 naming/pojo/instance/BeatInfoInstanceBuilder.java:78
      - nacos 1.4.8 naming/controllers/InstanceController.java:503
      - measured on 2.5.1

  - id: naming.heartbeat.full-beat-without-weight
    description: A full heartbeat without a weight may register an unknown instance with weight 0.
    violation: A full heartbeat without a weight does not register its instance with weight 0
    expected: weight 0
    variants: [legacy]
    defects:
      - id: beat-registers-without-weight
        versions: [1.4..3.0]
        effect: An instance that returns with a full heartbeat without a weight has weight 0, so that clients send it no requests.
        explore: [{differences: '.*\.weight', steps: full-beat, ofReference: true}]
    sources:
      - nacos 2.5.1 naming/healthcheck/RsInfo.java:50
      - measured on 2.5.1

  - id: naming.heartbeat.full-beat-cluster-wins
    description: The cluster in the JSON of a full heartbeat should override the parameter clusterName.
    violation: The cluster in the JSON of a full heartbeat does not override the parameter clusterName
    expected: the cluster of the JSON
    variants: [legacy]
    sources:
      - nacos 2.5.1 naming/controllers/InstanceController.java:394
      - nacos 1.4.8 naming/controllers/InstanceController.java:472
      - measured on 2.5.1

  - id: naming.heartbeat.full-beat-in-form
    description: The server must accept the parameters of a full heartbeat in the request body.
    violation: A full heartbeat with its parameters in the request body is not understood
    tier: core
    expected: code 10200; the instance is registered
    variants: [legacy]
    sources:
      - nacos 2.5.1 naming/controllers/InstanceController.java:391
      - measured on 2.5.1

  - id: naming.heartbeat.full-beat-changes-no-data
    description: A full heartbeat must not change the weight, metadata or cluster of a registered instance.
    violation: A full heartbeat overwrites the weight, metadata or cluster of its instance
    tier: core
    expected: weight, metadata and cluster as registered
    variants: [legacy]
    sources:
      - nacos 2.5.1 naming/healthcheck/heartbeat/ClientBeatProcessorV2.java:57
      - nacos 1.4.8 naming/healthcheck/ClientBeatProcessor.java:78
      - measured on 2.5.1

  - id: naming.heartbeat.light-beat-changes-no-data
    description: A light heartbeat must not change the weight, metadata, cluster or enabled state of an instance.
    violation: A light heartbeat changes the weight, metadata, cluster or enabled state of its instance
    tier: core
    lines:
      "1.4": {notTested: "the heartbeat in the scenario names no cluster, so this line does not find the instance in cluster c2"}
      "2.0": {notTested: not verified against a real server of this line yet}
      2.2.0: {expected: "weight, metadata and cluster as registered; a disabled instance stays unlisted"}
    variants: [legacy]
    sources:
      - nacos 2.5.1 naming/healthcheck/heartbeat/ClientBeatProcessorV2.java:57
      - measured on 2.5.1 and 3.1.0

  - id: naming.heartbeat.full-beat-with-plain-service-name
    description: A full heartbeat whose JSON names the service without a group should renew the instance in the default group.
    violation: A full heartbeat whose JSON names the service without a group does not renew the instance
    lines:
      "1.4": {notTested: not verified against a real server of this line yet}
      "2.0": {expected: "code 10200; an unhealthy instance is healthy {window} after the heartbeat", window: at-once}
    variants: [legacy]
    sources:
      - nacos 2.5.1 naming/healthcheck/heartbeat/ClientBeatProcessorV2.java:57
      - measured on 2.5.1

  - id: naming.heartbeat.full-beat-without-service-name
    description: The server may accept a full heartbeat whose JSON names no service without renewing the instance. This is a defect of Nacos.
    violation: A full heartbeat whose JSON names no service is rejected or takes effect, unlike in Nacos
    lines:
      "1.4": {notApplicable: the heartbeat renews the instance}
      "2.0": {expected: "code 10200; an unhealthy instance is still unhealthy {window} after the heartbeat", window: "(1.6s, 3.6s]"}
    variants: [legacy]
    defects:
      - id: beat-without-service-name-lost
        versions: [2.0..3.0]
        effect: A heartbeat whose JSON names no service returns success, but the instance expires.
    sources:
      - nacos 2.5.1 naming/healthcheck/heartbeat/ClientBeatProcessorV2.java:57
      - measured on 2.5.1

  - id: naming.heartbeat.full-beat-renews-the-service-it-names
    description: A full heartbeat may renew the instance of the service in its JSON, not of the service in the request.
    violation: A full heartbeat does not renew the instance of the service in its JSON, unlike in Nacos
    lines:
      "1.4": {notApplicable: the heartbeat renews the instance of the service in the request}
      "2.0": {expected: the instance of the service in the JSON is healthy}
    variants: [v1]
    defects:
      - id: beat-renews-other-service
        versions: [2.0..3.0]
        effect: A heartbeat whose JSON names another service than the request renews that one, and the instance of the request expires.
    sources:
      - nacos 2.5.1 naming/healthcheck/heartbeat/ClientBeatProcessorV2.java:57
      - measured on 2.5.1

  - id: naming.heartbeat.full-beat-persistent-service
    description: The server should reject a full heartbeat for a persistent service, because it would register an ephemeral instance.
    violation: A full heartbeat for a persistent service is accepted, or registers an instance
    lines:
      "1.4": {notApplicable: "accepted, because a service may have instances of both types"}
      2.0.4: {expected: "an error, and nothing listed"}
    variants: [legacy]
    sources:
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:230
      - nacos 2.5.1 naming/core/v2/service/impl/EphemeralClientOperationServiceImpl.java:59
      - measured on 2.5.1

  - id: naming.heartbeat.full-beat-persistent-service-text
    description: The error for a full heartbeat for a persistent service should have the same status and text as in Nacos.
    violation: The error for a full heartbeat for a persistent service has the wrong status or text
    tier: strict
    lines:
      "1.4": {notApplicable: "accepted, because a service may have instances of both types"}
      2.0.4: {expected: status 500 and a text that names the service and its type, values: {status: "500", text: "caused: errCode: 400, errMsg: Current service {grouped} is persistent service, can't register ephemeral instance. ;"}, exceptChecks: [v2]}
      2.3.2: {expected: status 400 and a text that names the service and its type, values: {status: "400", text: "caused: errCode: 400, errMsg: Current service {grouped} is persistent service, can't register ephemeral instance. ;"}, exceptChecks: [v2]}
      2.4.2: {expected: status 400 and a text that names the service and its type; over v2 with code 30000, values: {status: "400", text: "errCode: 400, errMsg: Current service {grouped} is persistent service, can't register ephemeral instance. "}}
    variants: [legacy]
    sources:
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:230
      - nacos 2.5.1 naming/core/v2/service/impl/EphemeralClientOperationServiceImpl.java:59
      - measured on 2.5.1

  - id: naming.heartbeat.empty-full-beat
    description: A full heartbeat with an empty JSON object may register an instance without an address.
    lines:
      "1.4": {expected: code 10200; the service ignores later changes}
      "2.0": {expected: code 10200}
    notTested: It registers an instance that no request can remove, and on line 1.4 it breaks the service.
    defects:
      - id: empty-beat-freezes-service
        versions: [1.4.8]
        fixUnknown: true
        effect: After one heartbeat with an empty JSON object, the server loses all later changes of the service and returns success.
    sources:
      - nacos 2.5.1 naming/pojo/instance/BeatInfoInstanceBuilder.java:78
      - measured on 2.5.1

  - section: Switches
    id: naming.heartbeat.check-switch-stops
    description: The server should neither make instances unhealthy nor remove them while the switch "check" is off.
    violation: An instance becomes unhealthy or is removed while the switch "check" is off
    expected: with timeouts of 1 s, healthy in every read {window} after the registration
    window: "(1.6s, 10s]"
    variants: [v1, v3]
    sources:
      - nacos 2.5.1 naming/healthcheck/interceptor/HealthCheckEnableInterceptor.java:33
      - nacos 1.4.8 naming/healthcheck/ClientBeatCheckTask.java:83
      - measured on 2.5.1

  - id: naming.heartbeat.check-switch-resumes
    description: When the switch "check" is on again, the next check should find the instances whose timeout has passed in the meantime.
    violation: An expired instance is not removed in time when the switch "check" is on again
    expected: removed {window} after the change of the switch
    window: next-check
    variants: [v1, v3]
    sources:
      - nacos 2.5.1 naming/healthcheck/interceptor/HealthCheckEnableInterceptor.java:33
      - measured on 2.5.1

  - id: naming.heartbeat.interval-switch
    description: The switch clientBeatInterval should set the interval in heartbeat responses for instances that do not set one.
    violation: The switch clientBeatInterval does not set the interval in heartbeat responses
    expected: with 7000, clientBeatInterval is 7000
    variants: [v1]
    sources:
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:252
      - nacos 1.4.8 naming/controllers/InstanceController.java:470
      - measured on 2.5.1

  - id: naming.heartbeat.light-beat-switch
    description: The switch lightBeatEnabled should set the field lightBeatEnabled in heartbeat responses.
    violation: The switch lightBeatEnabled does not set that field in heartbeat responses
    expected: with false, lightBeatEnabled is false
    variants: [v1]
    sources:
      - nacos 2.5.1 naming/controllers/InstanceController.java:391
      - nacos 1.4.8 naming/controllers/InstanceController.java:469
      - measured on 2.5.1

  - section: Notification of subscribers
    id: naming.heartbeat.unhealthy-is-pushed
    description: The server must notify subscribers when an instance becomes unhealthy for missing heartbeats.
    violation: gRPC subscribers are not notified on time that an instance without heartbeats is unhealthy
    tier: core
    expected: pushed {window} after the last heartbeat
    window: unhealthy
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/healthcheck/heartbeat/UnhealthyInstanceChecker.java:73
      - nacos 2.5.1 naming/push/v2/task/PushDelayTask.java:57
      - measured on 2.5.1

  - id: naming.heartbeat.removal-is-pushed
    description: The server must notify subscribers when it removes an instance for missing heartbeats.
    violation: gRPC subscribers are not notified on time that an instance without heartbeats is removed
    tier: core
    expected: pushed {window} after the last heartbeat
    window: removed
    variants: [grpc]
    sources:
      - spec naming-instance-lifecycle §7
      - nacos 2.5.1 naming/healthcheck/heartbeat/ExpiredInstanceChecker.java:76
      - nacos 2.5.1 naming/push/v2/task/PushDelayTask.java:57
      - measured on 2.5.1

  - id: naming.heartbeat.recovery-is-pushed
    description: The server must notify subscribers when a heartbeat makes an instance healthy.
    violation: Subscribers are not notified in time when a heartbeat makes an instance healthy
    tier: core
    expected: pushed {window} after the heartbeat
    window: at-once
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/healthcheck/heartbeat/ClientBeatProcessorV2.java:57
      - nacos 2.5.1 naming/push/v2/task/PushDelayTask.java:57
      - measured on 2.5.1

  - id: naming.heartbeat.renewal-is-not-pushed
    description: The server should not notify subscribers of heartbeats that change nothing.
    violation: A heartbeat that changes nothing causes a push
    expected: no push during 10 s of heartbeats
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/healthcheck/heartbeat/ClientBeatProcessorV2.java:57
      - measured on 2.5.1 and 3.1.0

  - section: Instances over gRPC
    id: naming.heartbeat.grpc-needs-no-beat
    description: An instance registered over gRPC must stay healthy without heartbeats while its connection is open.
    violation: An instance registered over gRPC does not stay healthy without heartbeats
    tier: core
    expected: healthy in every read {window} after the registration
    window: "(1.6s, 40s]"
    variants: [grpc]
    sources:
      - spec naming-health-protection §2.2
      - nacos 2.5.1 naming/core/v2/client/impl/ConnectionBasedClient.java:74
      - measured on 2.5.1

  - id: naming.heartbeat.grpc-ignores-timeouts
    description: Heartbeat timeouts and delete timeouts must not affect an instance registered over gRPC.
    violation: Heartbeat or delete timeouts make an instance registered over gRPC unhealthy or remove it
    tier: core
    expected: with timeouts of 1 s and 2 s, healthy in every read {window} after the registration
    window: "(1.6s, 40s]"
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/core/v2/client/impl/ConnectionBasedClient.java:74
      - measured on 2.5.1

  - id: naming.heartbeat.grpc-keeps-registered-health
    description: An instance registered over gRPC with healthy=false should stay unhealthy.
    violation: An instance registered over gRPC with healthy=false does not stay unhealthy
    expected: unhealthy in every read {window} after the registration
    window: "(1.6s, 40s]"
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/core/v2/client/impl/ConnectionBasedClient.java:74
      - measured on 2.5.1

  - id: naming.heartbeat.light-beat-for-grpc-instance
    description: The server should respond to a light heartbeat of an instance registered over gRPC as to one of an unknown instance.
    violation: A light heartbeat for a gRPC instance does not get the code for an unknown instance
    expected: status 200, code 20404
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:223
      - nacos 2.5.1 naming/core/v2/client/impl/IpPortBasedClient.java:69
      - measured on 2.5.1

  - section: Heartbeats over v3
    id: naming.heartbeat.v3-beat
    description: A registration over v3 with heartBeat=true must renew a registered instance.
    tier: core
    lines:
      "1.4": {notApplicable: this line has no v3 API}
      "3.0": {expected: "code 0, data ok"}
    notTested: The v3 checks of known-instance-answer and beats-keep-healthy cover it.
    sources:
      - spec naming-instance-lifecycle §3a
      - nacos 3.0.3 naming/controllers/v3/InstanceOpenApiController.java:95
      - measured on 3.0.3

  - id: naming.heartbeat.v3-beat-unknown-instance
    description: A registration over v3 with heartBeat=true must not register an unknown instance, and must return status 200 with code 21003.
    tier: core
    lines:
      "1.4": {notApplicable: this line has no v3 API}
      "3.0": {expected: "status 200, code 21003"}
    notTested: The v3 checks of light-beat-unknown-instance and light-beat-creates-nothing cover it.
    sources:
      - spec naming-instance-lifecycle §3b
      - nacos 3.0.3 naming/controllers/v3/InstanceOpenApiController.java:95
      - measured on 3.0.3

  - id: naming.heartbeat.v3-beat-changes-no-data
    description: A registration over v3 with heartBeat=true must not change the weight, metadata, enabled state or cluster.
    violation: A v3 registration with heartBeat=true overwrites the data of its instance
    tier: core
    expected: weight and metadata as registered
    variants: [v3]
    sources:
      - nacos 3.0.3 naming/controllers/v3/InstanceOpenApiController.java:95
      - measured on 3.0.3

  - section: Clusters of servers
    id: naming.heartbeat.cluster-beat-anywhere
    description: Every node of a cluster must accept heartbeats.
    tier: core
    expected: the instance is healthy on every node
    notTested: naming.cluster.beats-at-any-node tests it.
    sources:
      - nacos 2.5.1 naming/web/DistroIpPortTagGenerator.java:40
      - nacos 1.4.8 naming/web/DistroFilter.java:119

  - id: naming.heartbeat.cluster-flip-spreads
    description: Every node of a cluster must show a change in the health of an instance.
    tier: core
    lines:
      "1.4": {expected: at most 5 s later}
      "2.0": {expected: 2.1 s to 2.7 s later}
      "2.5": {expected: 1.1 s to 1.7 s later}
    notTested: naming.cluster.unhealthy-replicated tests it.
    sources:
      - nacos 2.5.1 core/distributed/distro/DistroConstants.java
      - nacos 1.4.8 naming/core/ServiceManager.java:319

  - id: naming.heartbeat.cluster-copy-lives
    description: A node that is not responsible for an instance must keep it while the responsible node confirms it.
    tier: core
    lines:
      "1.4": {notTested: known from the source code of 2.5.1 only}
      "2.0": {expected: an instance that sends heartbeats is kept when the responsible node stops}
    notTested: It needs a node that fails, which conformance runs do not cause.
    sources:
      - nacos 2.5.1 naming/core/v2/client/manager/impl/EphemeralIpPortClientManager.java:127
