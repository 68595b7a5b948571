# The causes of the failures, each confirmed in the source of this version. Paths are those of its package.
format: 2
target: nacos-sdk-rust 0.8.3
known:
  - checks: [client.connection.abilities-renewed.grpc, client.connection.persistent-by-ability.without-ability]
    verdict: fail
    reason: >-
      Persistent instances always go over gRPC, whatever abilities the server has (`src/naming/mod.rs:259`).
  - checks: [client.connection.reset.without-address, client.connection.reset.with-address]
    verdict: fail
    reason: >-
      The client has no handler for `ConnectResetRequest` (`src/common/remote/grpc/nacos_grpc_connection.rs:329`).
  - checks: [client.connection.skips-failing-server.naming, client.connection.skips-failing-server.config]
    verdict: fail
    reason: >-
      Only a failed health check makes the client leave a server. It checks only an idle connection, and an error counts as activity
      (`src/common/remote/grpc/nacos_grpc_connection.rs:641` and `:750`).
  - checks:
      - client.connection.skips-dead-server.naming
      - client.connection.skips-dead-server.config
      - client.connection.skips-unknown-name.naming
      - client.connection.skips-unknown-name.config
    verdict: fail
    mayPass: true
    reason: >-
      By default, the first connection has one attempt (`src/common/remote/grpc/nacos_grpc_connection.rs:468`). The server is chosen at
      random, so this shows in some runs only.
  - checks: [client.connection.follows-address-server.naming, client.connection.follows-address-server.config]
    verdict: fail
    reason: >-
      The list of servers is used only for a new connection (`src/common/remote/server_list/service.rs:56`).
  - checks: [client.connection.calls-fail-in-outage.register, client.connection.calls-fail-in-outage.instances]
    verdict: fail
    reason: >-
      A request waits for a connection, without a timeout (`src/common/remote/grpc/nacos_grpc_connection.rs:466`).
  - checks: [client.redo.nothing-cancelled.listener, client.listeners.unsubscribes.config]
    verdict: fail
    reason: >-
      A configuration stays in the listen requests after its last listener is removed (`src/config/worker.rs:352`).
  - checks: [client.redo.nothing-stored.persistent]
    verdict: fail
    reason: >-
      A persistent instance gets a redo task like an ephemeral one (`src/naming/mod.rs:266`).
  - checks: [client.redo.batch-member.deregistered]
    verdict: fail
    reason: >-
      The client sends a plain deregistration, for which the server drops the whole batch (`src/naming/mod.rs:285`).
  - checks: [client.redo.repeated.typed-error]
    verdict: fail
    reason: >-
      A redo counts as done with any response, also one with an error code (`src/naming/redo/automatic_request.rs:36`).
  - checks: [client.discovery.late-listener.listener, client.discovery.late-listener.after-read]
    verdict: fail
    reason: >-
      `subscribe` only adds the listener, and listeners are called only for a changed list (`src/naming/mod.rs:500`,
      `src/naming/observable/service_info_observable.rs:158`).
  - checks: [client.discovery.clusters.listeners, client.discovery.clusters.read]
    verdict: fail
    reason: >-
      Listeners and lists are stored by service, without their clusters, and nothing filters them
      (`src/naming/observable/service_info_observable.rs:63` and `:178`).
  - checks: [client.config.changes.created]
    verdict: fail
    reason: >-
      The first successful read of a configuration calls no listener, also if it comes after a notification (`src/config/worker.rs:424`).
  - checks: [client.config.changes.deleted, client.config.failed-read-repeated.wire]
    verdict: fail
    reason: >-
      An error of the read after a notification, also "not found", is only logged (`src/config/worker.rs:494`).
  - checks: [client.auth.login-after-refusal.naming, client.auth.login-after-refusal.config]
    verdict: fail
    reason: >-
      Only a timer renews the token (`src/api/plugin/auth/auth_by_http.rs:39`).
  - checks: [client.auth.login-repeated.later, client.auth.login-repeated.other-server]
    verdict: fail
    mayPass: true
    reason: >-
      A login asks one server, chosen at random, and is repeated after 30 s (`src/api/plugin/auth/auth_by_http.rs:58`, `mod.rs:112`).
  - checks: [client.listeners.remaining.naming]
    verdict: fail
    reason: >-
      `unsubscribe` ends the subscription although other listeners remain (`src/naming/mod.rs:578`).
  - checks: [client.cache.disk-list-replaced.instances, client.cache.disk-list-replaced.select, client.cache.disk-list-replaced.pick]
    verdict: fail
    reason: >-
      A read subscribes only if the cache lacks the service, and the cache has the lists from disk (`src/naming/mod.rs:361`).
  - checks:
      - client.lifecycle.silent-after-close.connected
      - client.lifecycle.silent-after-close.outage
      - client.lifecycle.silent-after-close.address-server
    verdict: fail
    reason: >-
      The client has no method to close it, and its tasks go on after it is dropped (`src/config/worker.rs:366`,
      `src/naming/redo/mod.rs:45`).
