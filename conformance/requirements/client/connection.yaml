area: connection
about: >-
  How a client connects, notices that its connection is lost, and finds a server again. The limits leave room for several times
  what the Java client needs.
variants: [grpc]

requirements:

  - section: Connecting
    id: client.connection.calls-arrive
    description: A client must send the instances, subscriptions, listeners and reads of its application to the server, with their names and fields.
    violation: A call of the application does not reach a healthy server as it was made
    expected: the call succeeds, and the server has the item {window} after it; before a run, a call that adds no listener has 10 s
    window: (0s, 40s]
    tier: core
    variants: [instance, subscription, listener, service-read, config-read]
    sources:
      - nacos 2.5.1 client/naming/remote/gprc/NamingGrpcClientProxy.java:134

  - id: client.connection.call-effect
    description: Each call must have its effect, for the namespace, the group and all other arguments that it was given.
    violation: A call reports success, and does not do what it was told
    expected: >-
      the server has what a write says within 10 s; a read returns the data of the server; a listener gets a change within 20 s,
      and none after its removal
    tier: core
    variants:
      - register
      - register-persistent
      - batch-register
      - deregister
      - deregister-persistent
      - instances
      - select
      - pick
      - subscribe
      - unsubscribe
      - fuzzy-watch-naming
      - get
      - publish
      - publish-cas
      - publish-outdated-cas
      - remove
      - listen
      - unlisten
      - fuzzy-watch-config
    sources:
      - nacos 2.5.1 client/naming/NacosNamingService.java:211
      - nacos 2.5.1 client/config/NacosConfigService.java:221

  - id: client.connection.optional-arguments
    description: A client should send that an instance is disabled or unhealthy, and the type of a configuration.
    violation: An argument of a call does not reach the server
    expected: the server gets the argument. The adapter of a library without such an argument answers "unsupported"
    variants: [register-disabled, register-unhealthy, publish-type]
    sources:
      - nacos 2.5.1 client/naming/NacosNamingService.java:158
      - nacos 2.5.1 client/config/NacosConfigService.java:227

  - id: client.connection.handshake
    description: A client must send a server check and the set-up on each connection before it asks for data.
    violation: The client asks for data on a connection that it has not set up
    expected: ServerCheckRequest and ConnectionSetupRequest, in either order, before the first request for data
    tier: core
    sources:
      - nacos 2.5.1 common/remote/client/grpc/GrpcClient.java:347

  - id: client.connection.waits-for-start
    description: A client must keep trying while its server answers that it is starting.
    violation: The client gives up on a server that is starting
    expected: a connection {window} after the server has started
    window: (0s, 60s]
    tier: core
    sources:
      - nacos 2.5.1 common/remote/client/grpc/GrpcClient.java:229

  - id: client.connection.late-server
    description: A client that could be created without a server must work once a server answers.
    violation: A client that was created during an outage never works
    expected: a write succeeds {window} after the outage; or the creation has failed
    window: (0s, 60s]
    variants: [naming, config]
    sources:
      - spec client-connection-failover §3a

  - section: Abilities
    id: client.connection.missing-abilities
    description: A client that negotiates abilities must give up a connection on which the promised abilities do not come.
    violation: The client keeps a connection whose abilities it never got
    expected: the connection is closed {window} after its set-up
    window: (0s, 20s]
    sources:
      - spec client-ability-negotiation §3a
      - nacos 2.5.1 common/remote/client/grpc/GrpcClient.java:399

  - id: client.connection.abilities-renewed
    description: After a reconnection, a client must not use an ability that the server has not announced again.
    violation: The client uses an ability that its new connection lacks
    expected: no PersistentInstanceRequest on a connection without that ability
    sources:
      - spec client-ability-negotiation §3b

  - id: client.connection.persistent-by-ability
    description: A client should register persistent instances over gRPC where the server has that ability, and over HTTP elsewhere.
    violation: The client cannot register a persistent instance on some versions of Nacos
    expected: the registration succeeds on line 3.2, which has no HTTP API v1, and on line 2.0, which lacks the ability
    variants: [with-ability, without-ability]
    sources:
      - spec client-ability-negotiation §5
      - nacos 2.5.1 client/naming/remote/NamingClientProxyDelegate.java:195

  - section: A connection in use
    id: client.connection.health-check
    description: A client should check a connection that is idle.
    violation: The client does not check an idle connection
    expected: a request on each connection, with pauses of {window}; the Java client checks after 5 s
    window: (0s, 15s]
    sources:
      - spec client-connection-failover §4
      - nacos 2.5.1 common/remote/client/RpcClient.java:434

  - id: client.connection.kept
    description: A client should keep a connection that works.
    violation: The client drops a connection that works
    expected: no connection ends while the client is idle
    sources:
      - spec client-connection-failover §3b

  - id: client.connection.detection-answered
    description: A client must answer when the server asks whether it is alive.
    violation: The client does not answer a ClientDetectionRequest, so servers remove it when it is idle
    expected: an answer with the id of the request and result code 200, {window} after it
    window: (0s, 5s]
    tier: core
    sources:
      - nacos 2.5.1 common/remote/client/RpcClient.java:374

  - id: client.connection.pushes-acknowledged
    description: A client must acknowledge each push with its id.
    violation: The client does not acknowledge a push, so the server repeats it
    expected: an answer with the id of the push and result code 200, {window} after it
    window: (0s, 5s]
    tier: core
    variants: [naming, config]
    sources:
      - spec runtime-push-reconnect §4a
      - nacos 2.5.1 common/remote/client/grpc/GrpcClient.java:255

  - id: client.connection.unknown-pushes
    description: A client should keep working when a newer server sends a type, a field or a header that it does not know.
    violation: Listeners miss changes after a push with something unknown
    expected: listeners get the next change {window} after it
    window: (0s, 20s]
    variants: [type, fields]
    sources:
      - nacos 2.5.1 common/remote/client/grpc/GrpcClient.java:255

  - id: client.connection.request-id
    description: A client that sends the header Nacos-Request-Id must give each HTTP request a new UUID in it.
    violation: The header Nacos-Request-Id is missing, repeated or not a UUID
    expected: a new UUID in each request; the header is new in the specification for Nacos 3.3
    variants: [http]
    sources:
      - spec client-connection-failover §5.1

  - section: Reconnecting
    id: client.connection.reconnects
    description: A client must reconnect when its stream breaks or ends.
    violation: The client does not reconnect after its stream has broken or ended
    expected: a new connection {window} after the fault
    window: (0s, 60s]
    tier: core
    variants: [cut, stream-end]
    sources:
      - spec client-connection-failover §3b
      - nacos 2.5.1 common/remote/client/grpc/GrpcClient.java:300

  - id: client.connection.leaves-silent
    description: A client must leave a connection on which nothing is answered any more.
    violation: The client stays on a connection that has fallen silent
    expected: a new connection {window} after the last answer
    window: (0s, 60s]
    tier: core
    sources:
      - spec client-connection-failover §4

  - id: client.connection.leaves-forgotten
    description: A client must reconnect when the server answers with error 301 that it does not know the connection.
    violation: The client stays on a connection that the server has forgotten
    expected: a new connection {window} after the server has forgotten the old one
    window: (0s, 45s]
    tier: core
    sources:
      - spec client-connection-failover §3b
      - nacos 2.5.1 common/remote/client/RpcClient.java:652

  - id: client.connection.reset
    description: A client must answer a ConnectResetRequest and reconnect.
    violation: The client ignores a request to reconnect, so operators cannot move it to another server
    expected: an answer, and a new connection {window} after the request
    window: (0s, 30s]
    variants: [without-address, with-address]
    sources:
      - spec client-connection-failover §3b
      - nacos 2.5.1 common/remote/client/RpcClient.java:383

  - id: client.connection.follows-redirect
    description: A client may move to the server that a ConnectResetRequest names.
    violation: The client does not move to the server that a reset names
    expected: the new connection is at that server; for a client that chooses another one, the check does not apply
    sources:
      - spec client-connection-failover §3c

  - id: client.connection.dead-redirect
    description: A client must try its other servers when the one that a ConnectResetRequest names does not answer.
    violation: The client keeps trying a dead server that a reset has named
    expected: a connection to a working server {window} after the old one has ended
    window: (0s, 45s]
    sources:
      - spec client-connection-failover §3c

  - id: client.connection.one-replacement
    description: A client should replace a connection with one new connection, and close the old one.
    violation: The client opens more connections than it needs, or leaves old ones open
    expected: as many new connections as were lost; the old ones closed {window} after that
    window: (0s, 10s]
    variants: [repeated-cuts, reset, stream-end]
    sources:
      - nacos 2.5.1 common/remote/client/RpcClient.java:516

  - section: Outages and failover
    id: client.connection.fails-over
    description: A client must go on with another server of its list when its server stops.
    violation: The client does not fail over to another server
    expected: an accepted request at the other server {window} after the stop
    window: (0s, 60s]
    tier: core
    variants: [naming, config]
    sources:
      - spec client-connection-failover §3c
      - nacos 2.5.1 common/remote/client/RpcClient.java:473

  - id: client.connection.skips-dead-server
    description: A client must work although the first server of its list is down when it starts.
    violation: The client does not work if the first server of its list is down
    expected: every call succeeds; over gRPC, the calls count from the first write that succeeds, {window} after the creation of the client
    window: (0s, 60s]
    tier: core
    variants: [naming, config]
    sources:
      - nacos 2.5.1 common/remote/client/RpcClient.java:337

  - id: client.connection.skips-unknown-name
    description: A client that takes host names should use another server while one name cannot be looked up.
    violation: Calls fail or instances are lost when the name of one server cannot be looked up
    expected: every call succeeds, and an instance is renewed {window} after a cut; over gRPC, the calls count from the first write that succeeds
    window: (0s, 60s]
    variants: [naming, config, cut]
    sources:
      - nacos 1.4.8 client/naming/beat/BeatReactor.java:203
      - nacos 2.5.1 common/remote/client/RpcClient.java:337

  - id: client.connection.address-forms
    description: A client that takes an address with a scheme, or a context path, must reach its server with them.
    violation: The client does not reach a server whose address has a scheme or another context path
    expected: >-
      with an address that begins with `http://`, and with the context path `/registry`, a first write succeeds {window} after the creation
      of the client, and then every call. With the context path, a client that can log in has an account
    window: (0s, 30s]
    variants: [scheme-naming, scheme-config, context-path-naming, context-path-config]
    sources:
      - nacos 2.5.1 common/remote/client/RpcClient.java:901
      - nacos 2.5.1 client/auth/impl/process/HttpLoginProcessor.java:64

  - id: client.connection.skips-failing-server
    description: A client should use another server while one answers all requests with error 503.
    violation: Calls fail at a server that answers 503, although another server works
    expected: every call succeeds; over gRPC, the calls count from the first write that succeeds, {window} after the creation of the client
    window: (0s, 30s]
    variants: [naming, config]
    sources:
      - nacos 2.5.1 client/naming/remote/http/NamingHttpClientProxy.java:351
      - nacos 2.5.1 common/remote/client/RpcClient.java:633

  - id: client.connection.reads-address-list
    description: A client must use only the servers in the list of its address server, each of whose lines ends with a line break.
    violation: Calls fail with the list of an address server
    expected: every call succeeds; over gRPC, the calls count from the first write that succeeds, {window} after the creation of the client
    window: (0s, 30s]
    variants: [naming, config]
    sources:
      - nacos 2.5.1 client/address/EndpointServerListProvider.java:191

  - id: client.connection.outlasts-address-server
    description: A client must keep its list of servers while its address server is down.
    violation: Calls fail, or the process ends, while the address server is down
    expected: after 35 s without the address server, every call succeeds; the process also survives the creation of a further client
    variants: [naming, config]
    sources:
      - nacos 2.5.1 client/address/EndpointServerListProvider.java:175

  - id: client.connection.survives-refusals
    description: While its only server answers 503 or refuses all logins, each call of a client must return, and a write must return an error.
    violation: A call hangs, hides its failure or ends the process when the server refuses it
    expected: an answer to each call within 30 s; the process also survives the creation of a further client
    variants: [unavailable-naming, unavailable-config, login-refused-naming, login-refused-config]
    sources:
      - nacos 2.5.1 common/remote/client/RpcClient.java:633
      - nacos 2.5.1 client/auth/impl/NacosClientAuthServiceImpl.java:114

  - id: client.connection.follows-address-server
    description: A client should leave a server that its address server no longer lists.
    violation: The client stays with a server that the address server has dropped
    expected: an accepted request at the listed server {window} after the change; the Java client reads the list every 30 s
    window: (0s, 60s]
    variants: [naming, config]
    sources:
      - spec client-connection-failover §2
      - nacos 2.5.1 common/remote/client/RpcClient.java:216

  - id: client.connection.pauses-between-attempts
    description: A client should pause between its attempts to connect.
    violation: The client tries to connect in a busy loop during an outage
    expected: at most 5 attempts a second for each connection, and for at least two; the Java client makes about one
    variants: [outage]
    sources:
      - nacos 2.5.1 common/remote/client/RpcClient.java:562

  - id: client.connection.never-gives-up
    description: A client should keep trying for as long as an outage lasts.
    violation: The client does not come back after a long outage
    expected: a connection or an accepted request {window} after the outage
    window: (0s, 60s]
    variants: [outage, long-outage]
    sources:
      - nacos 2.5.1 common/remote/client/RpcClient.java:473

  - id: client.connection.calls-fail-in-outage
    description: During an outage, a call must return in time, and a write must return an error.
    violation: A call hangs during an outage, or reports a write that no server got
    expected: an answer {window} after the call; the Java client gives up after 3 s
    window: (0s, 25s]
    tier: core
    variants: [register, instances, publish, get]
    sources:
      - spec client-connection-failover §3a
      - nacos 2.5.1 common/remote/client/RpcClient.java:633
