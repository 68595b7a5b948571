# The settings that operators often change, each with the cases that show its effect. settings.go explains the keys.
# No setting may make the server open a connection or a port, or name a path. A release ignores the properties that it does not know.
settings:
  - name: no-authentication
    server: without-login
    cases:
      a login: {given: [create-user], send: login}
      a login with a wrong password: {given: [create-user], send: login triedPassword=$x}
      a login of an unknown user: {send: login}
      a write with the token of a login: {given: [create-user, login], send: publish caller=user}
      a write with an invalid token: {send: register caller=forger}
  # As Nacos is shipped. Some earlier releases do not start without a secret.
  - name: no-token-secret
    server: without-login
    releases: 2.3.0..
    properties: {nacos.core.auth.plugin.nacos.token.secret.key: ""}
    cases:
      a login: {given: [create-user], send: login}
  - name: authentication
    server: with-login
    cases:
      a publication without a token: {send: publish caller=nobody, then: [get-config-details]}
      a registration without a token: {send: register caller=nobody}
      a new user without a token: {send: create-user caller=nobody, then: [list-users]}
  - name: token-cache
    server: with-login
    properties:
      nacos.core.auth.plugin.nacos.token.cache.enable: "true"
      nacos.core.auth.default.token.expire.seconds: "7200"
      nacos.core.auth.plugin.nacos.token.expire.seconds: "7200"
    cases:
      a second login: {given: [create-user, login], send: login, then: [login triedPassword=$x]}
      a read with an invalid token: {send: get-config caller=forger}
  - name: no-account-cache
    server: both
    properties: {nacos.core.auth.caching.enabled: "false"}
    cases:
      a permission that is granted and revoked:
        given: [create-user, "create-role holder={username}", login]
        send: create-permission heldRole={role} resource=tck-sweep_{space}:*:*
        then:
          - get-config caller=user
          - publish caller=user
          - delete-permission heldRole={role} resource=tck-sweep_{space}:*:*
          - get-config caller=user
      a deleted user: {given: [create-user, login], send: delete-user, then: [login]}
  - name: trusted-user-agent
    server: with-login
    properties: {nacos.core.auth.enable.userAgentAuthWhite: "true"}
    cases:
      a read of a server: {send: list-instances.v1-client caller=nobody agent=Nacos-Server}
      a read of a client: {send: "list-instances.v1-client caller=nobody agent=Nacos-Java-Client:v1.4.1"}

  - name: no-parameter-check
    server: features
    releases: 2.3.0..
    properties: {nacos.core.param.check.enabled: "false"}
    cases:
      a Chinese name of a service: {send: register service=$中, then: [pause, list-instances service=$中]}
      a long name of a cluster: {send: register cluster=<65>}
      a long namespace: {send: publish namespace=<65>, then: [get-config-details namespace=<65>]}
      an invalid data id: {send: publish dataId=$*}
  - name: no-console-pages
    server: features
    properties: {nacos.console.ui.enabled: "false"}
    cases:
      the state of the server: {send: get-state}
  - name: prometheus
    server: features
    releases: 2.2.0..
    properties: {nacos.prometheus.metrics.enabled: "true"}
    cases:
      the instances:
        given:
          - register metadata={"a.b-c":"1"}
          - register port=12 cluster=west service=$_x
          - register port=13 namespace=$_x
          - pause
        send: discover-targets
  - name: actuator
    server: features
    properties: {management.endpoints.web.exposure.include: "health,prometheus"}
    cases:
      its endpoints: {send: get-actuator}
  - name: content-size
    server: features
    properties: {maxContent: "2000"}
    cases:
      the largest content: {send: publish content=<2000>}
      too large a content: {send: publish content=<2001>, then: [get-config-details]}
  - name: message-size
    server: features
    releases: 2.3.0..
    properties: {nacos.remote.server.grpc.sdk.max-inbound-message-size: "65536"}
    cases:
      a message within the limit: {send: get-config.grpc notify=<60000>}
      too large a message: {send: get-config.grpc notify=<70000>}
  - name: gray-releases
    server: features
    releases: 2.5.0..
    properties: {nacos.config.gray.version.max.count: "2", nacos.config.gray.compatible.model: "false"}
    cases:
      a third release:
        given: [publish, publish-beta, publish-tagged]
        send: publish-tagged tag=green
        then: [publish-tagged content=changed, delete-beta, publish-tagged tag=green]
  - name: no-namespace-migration
    server: features
    releases: 3.0.0..
    properties: {nacos.config.namespace.compatible.mode: "false"}
    cases:
      the default namespace: {send: publish namespace=, then: [pause, get-config namespace=, get-config namespace=public]}
  - name: older-apis
    server: features
    releases: "3.0"
    properties: {nacos.core.api.compatibility.admin.enabled: "true"}
    routesOf: "2.5"
  - name: no-instance-expiry
    server: features
    properties: {nacos.naming.expireInstance: "false"}
    cases:
      an instance without heartbeats:
        given:
          - register metadata={"preserved.heart.beat.interval":"500","preserved.heart.beat.timeout":"1000","preserved.ip.delete.timeout":"1000"}
          - reload
        send: get-instance

  # Source: nacos 2.5.1 plugin/control/rule/storage/LocalDiskRuleStorage.java
  - name: connection-limit
    server: limits
    releases: 2.3.0..
    properties: &control {nacos.plugin.control.manager.type: nacos}
    files: {data/connection/limitRule: '{"countLimit":3}'}
    cases:
      a fourth connection where three are allowed:
        given: [pause, check-connection connection=a, check-connection connection=b, check-connection connection=c]
        send: check-connection connection=d
        then: [check-connection connection=a]
  # The limits are zero or out of reach, so that the time of a request does not matter.
  - name: request-limit
    server: limits
    releases: 2.3.0..
    properties: *control
    files:
      data/tps/NamingServiceUpdate: &none '{"pointRule":{"maxCount":0,"monitorType":"intercept"}}'
      data/tps/NamingInstanceMetadataUpdate: *none
      data/tps/RemoteNamingServiceSubscribeUnSubscribe: *none
      data/tps/ConfigListen: *none
      data/tps/ConfigPublish: '{"pointRule":{"maxCount":100000,"period":"MINUTES","monitorType":"intercept"}}'
      data/tps/ConfigQuery: '{"pointRule":{"maxCount":0,"monitorType":"monitor"}}'
    cases:
      an update of a service: {given: [register], send: update-service, then: [pause, get-service]}
      an update of metadata: {given: [register, pause], send: update-metadata}
      a subscription: {send: subscribe}
      a listener: {send: listen}
      a limit that is only monitored: {send: get-config}
  - name: capacity
    server: limits
    properties: {isCapacityLimitCheck: "true", defaultTenantQuota: "2", defaultMaxSize: "100"}
    cases:
      a full namespace:
        given: [publish dataId=$_a, publish dataId=$_b]
        send: publish
        then: [get-config-details, publish dataId=$_a content=changed]
      room after a deletion:
        given: [publish, publish dataId=$_a]
        send: delete-config
        then: [publish dataId=$_b, publish dataId=$_c]
      a quota of its own:
        given: [set-capacity quota=1]
        send: publish namespace=tck-quota-{id}
        then: ["publish namespace=tck-quota-{id} dataId=$_a", get-capacity]
      the largest content: {send: publish content=<100>}
      too large a content: {send: publish content=<101>, then: [get-config-details]}
      too large an update: {given: [publish], send: publish content=<101>}
  # Only data without a namespace counts for its group, and Nacos 3 has no such data.
  - name: group-capacity
    server: limits
    releases: ..2.5
    properties: {defaultGroupQuota: "2"}
    cases:
      a full group:
        given: [publish namespace= dataId=$_a, publish namespace= dataId=$_b]
        send: publish namespace=
  - name: lock-time
    server: limits
    releases: 3.0.0..
    properties: {nacos.lock.default_expire_time: "200", nacos.lock.max_expire_time: "200"}
    cases:
      a lock for a longer time: {given: [lock, pause], send: lock connection=b}
      a lock without a time: {given: [lock expiredTime=-1, pause], send: lock connection=b}
  # Nacos first looks for empty services 30 s after its start.
  - name: early-cleanup
    server: limits
    releases: 2.0.0..
    properties:
      nacos.naming.clean.empty-service.interval: "2000"
      nacos.naming.clean.empty-service.expired-time: "15000"
      nacos.naming.clean.expired-metadata.interval: "1000"
      nacos.naming.clean.expired-metadata.expired-time: "3000"
    cases:
      an empty service:
        given: [register, "register service=$_x metadata={lasting}", deregister, reload, reload]
        send: get-service
        then: [get-service service=$_x]
      the update of an instance that has left:
        given: ["register port=12 metadata={lasting}", register, pause, update weight=7, pause, deregister, reload, register, pause]
        send: get-instance

# The routes that a server has only with a setting, by area.
operations:
  naming:
    - name: discover-targets
      routes:
        v1-namespace: GET /prometheus/namespaceId/{namespace}
        v1-service: GET /prometheus/namespaceId/{namespace}/service/{service}
  ops:
    - name: get-actuator
      routes: {v1-health: GET /actuator/health, v1-prometheus: HEAD /actuator/prometheus}

# A server that has just started refuses these writes until each of its Raft groups has a leader.
firstWrites:
  - create-service serviceType=false service=$_kept
  - register service=$_kept ephemeral=false healthy=false
  - register metadata={lasting}
  - update weight=7 metadata={lasting}

# The lists in which every entry counts. They are read on a new server, and again when it has the first writes and this data.
lists:
  data:
    - register namespace=public port=12 metadata={lasting}
    - register group=DEFAULT_GROUP port=13 metadata={lasting}
    - create-namespace
    - create-namespace namespace=$_gone
    - delete-namespace namespace=$_gone
    - publish namespace=tck-n_{id}
    - publish
    - publish namespace=
    - publish namespace=public dataId=$_public
    - publish namespace= dataId=$_gone
    - delete-config namespace= dataId=$_gone
    - create-user
    - create-role holder={username}
    - create-permission heldRole={role}
  reads:
    - list-namespaces
    - list-users userFilter=
    - list-users search=blur userFilter=
    - search-users userFilter=
    - list-roles userFilter= roleFilter=
    - list-roles search=blur userFilter= roleFilter=
    - search-roles roleFilter=
    - list-permissions roleFilter=
    - list-permissions search=blur roleFilter=
    - list-configs namespace=
    - list-configs namespace=public
    - search-configs namespace= groupPattern=
    - search-configs namespace=public groupPattern=
    - search-configs namespace=* groupPattern=
    - search-configs namespace= groupPattern= search=accurate
    - search-contents namespace= groupPattern= contentFilter=*
    - export-config namespace= groupPattern=
    # The probe of a start can leave a client, and a service in the default group of the default namespace.
    - list-services namespace=public
    - list-services group=DEFAULT_GROUP
    - summarize-services serviceNameParam= groupNameParam=
    - search-services searchedNamespace=<absent> expr=tck-s
