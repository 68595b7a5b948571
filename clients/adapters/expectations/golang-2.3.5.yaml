# The causes of the failures, each confirmed in the source of this version. Paths are those of its package.
format: 2
target: nacos-sdk-go 2.3.5
known:
  - checks: [client.connection.persistent-by-ability.with-ability]
    verdict: fail
    reason: >-
      Persistent instances always go over HTTP v1, which Nacos 3.2 lacks (`clients/naming_client/naming_proxy_delegate.go:86`).
  - checks: [client.connection.leaves-forgotten.grpc]
    verdict: fail
    reason: >-
      The health check takes the error 301 for a server that is starting, and reports success (`common/remote/rpc/rpc_client.go:533`).
  - checks: [client.connection.reset.without-address]
    verdict: fail
    reason: >-
      A reset without an address is handled as a failed request, so the client stays if its health check succeeds
      (`common/remote/rpc/server_request_handler.go:57`, `rpc_client.go:414`).
  - checks: [client.connection.dead-redirect.grpc]
    verdict: fail
    reason: >-
      The loop of `reconnect` never goes on from the server that a reset has named (`common/remote/rpc/rpc_client.go:431`).
  - checks: [client.redo.batch-member.deregistered]
    verdict: fail
    reason: >-
      The client sends a plain deregistration, for which the server drops the whole batch
      (`clients/naming_client/naming_grpc/naming_grpc_proxy.go:123`).
  - checks: [client.redo.repeated.typed-error]
    verdict: fail
    reason: >-
      The redo runs once for each connection, and does not look at the result of a request
      (`clients/naming_client/naming_grpc/connection_event_listener.go:83`).
  - checks: [client.redo.pauses.error-response]
    verdict: fail
    reason: >-
      After a failed request, a successful health check counts as a new connection. That starts the redo again at once
      (`common/remote/rpc/rpc_client.go:417`).
  - checks: [client.discovery.late-listener.listener, client.discovery.late-listener.after-read]
    verdict: fail
    reason: >-
      `Subscribe` only adds the callback, and callbacks run only for a newer list (`clients/naming_client/naming_client.go:347`,
      `naming_cache/service_info_holder.go:88`).
  - checks: [client.discovery.weights.fractional]
    verdict: fail
    reason: >-
      Weights are cut to whole numbers (`clients/naming_client/naming_instance_chooser.go:52`).
  - checks: [client.config.every-listener.two]
    verdict: fail
    reason: >-
      `ListenConfig` drops the callback if the configuration has one already (`clients/config_client/config_client.go:325`).
  - checks:
      - client.config.notification-during-listen.grpc
      - client.listeners.adding.config
      - client.concurrency.data-current.config
      - client.concurrency.listeners-added-again.config
    verdict: fail
    mayPass: true
    reason: >-
      After a listen request, every configuration that the answer does not name is marked as current, also one with a new notification
      (`clients/config_client/config_client.go:474`). A listener that is added during the request is lost too, which shows in some runs only.
  - checks: [client.auth.login-after-refusal.naming, client.auth.login-after-refusal.config]
    verdict: fail
    reason: >-
      Only a timer renews the token (`common/security/nacos_auth_client.go:79`).
  - checks: [client.listeners.unsubscribes.config]
    verdict: fail
    reason: >-
      `CancelListenConfig` sends no request (`clients/config_client/config_client.go:303`).
  - checks: [client.cache.disk-list-replaced.instances, client.cache.disk-list-replaced.select, client.cache.disk-list-replaced.pick]
    verdict: fail
    reason: >-
      A read subscribes only if the cache lacks the service, and the cache has the lists from disk
      (`clients/naming_client/naming_client.go:243`).
  - checks: [client.cache.failover-listener.config]
    verdict: fail
    reason: >-
      Only `GetConfig` looks for a failover file (`clients/config_client/config_client.go:192`).
  - checks: [client.connection.address-forms.scheme-naming, client.connection.address-forms.scheme-config]
    verdict: fail
    reason: >-
      Requests over HTTP take a host that begins with a scheme, but gRPC gets it as a part of the name (`common/remote/rpc/grpc_client.go:170`).
  - checks: [client.invariants.pushes-answered.connection-effects-config, client.invariants.pushes-answered.listeners-removal]
    verdict: fail
    reason: >-
      A notification gets no answer if the last listener of its configuration has been removed (`clients/config_client/config_proxy.go:223`).
  - checks: [client.concurrency.calls-recover.naming]
    verdict: fail
    mayPass: true
    reason: >-
      The redo waits to queue a reconnection, while the reconnection waits to queue an event for the redo
      (`common/remote/rpc/rpc_client.go:410` and `:348`). This deadlock shows in most runs.
  - checks: [client.concurrency.instances-restored.deregistered]
    verdict: fail
    mayPass: true
    reason: >-
      The redo works on a copy of the instances, and so registers an instance again that is deregistered meanwhile
      (`clients/naming_client/naming_grpc/connection_event_listener.go:84`). This race shows in some runs only.
