# The causes of the failures, each confirmed in the source of this version. Paths are those of its package.
format: 2
target: nacos-sdk-python 3.2.0
known:
  - checks: [client.connection.missing-abilities.grpc]
    verdict: fail
    reason: >-
      The client gives up the connection, but does not close its channel (`transport/grpc_client.py:139`).
  - checks: [client.connection.abilities-renewed.grpc, client.connection.persistent-by-ability.without-ability]
    verdict: fail
    reason: >-
      Persistent instances always go over gRPC, whatever abilities the server has (`naming/remote/naming_grpc_client_proxy.py:143`).
  - checks: [client.connection.reconnects.stream-end, client.connection.leaves-forgotten.grpc]
    verdict: fail
    reason: >-
      Only an exception on the stream starts a reconnection, and the health check takes the error 301 for success
      (`transport/grpc_client.py:189`, `rpc_client.py:381`).
  - checks: [client.connection.reset.without-address, client.connection.reset.with-address]
    verdict: fail
    reason: >-
      The table of the types that the client can parse lacks `ConnectResetRequest` (`transport/grpc_util.py:32`).
  - checks: [client.connection.one-replacement.repeated-cuts, client.redo.listeners.repeated-cuts]
    verdict: fail
    mayPass: true
    reason: >-
      The task for health checks and the task for reconnections both call `reconnect`, without a lock (`transport/rpc_client.py:143` and
      `:168`). This race shows in some runs only.
  - checks: [client.connection.follows-address-server.naming, client.connection.follows-address-server.config]
    verdict: fail
    reason: >-
      Nothing calls `notify_server_srv_change` (`transport/rpc_client.py:243`).
  - checks: [client.redo.prompt.cut]
    verdict: fail
    reason: >-
      A new connection does not wake the redo task, which runs every 30 s (`redo/abstract_redo_service.py:23`).
  - checks: [client.redo.nothing-cancelled.listener, client.listeners.unsubscribes.config]
    verdict: fail
    reason: >-
      A configuration stays in the listen requests after its last listener is removed (`config/cache/config_subscribe_manager.py:56`).
  - checks: [client.redo.batch-member.deregistered]
    verdict: fail
    reason: >-
      The client sends a plain deregistration, for which the server drops the whole batch
      (`naming/remote/naming_grpc_client_proxy.py:228`).
  - checks: [client.discovery.late-listener.listener, client.discovery.late-listener.after-read]
    verdict: fail
    reason: >-
      `subscribe` only adds the callback, and callbacks run only for a changed list (`naming/nacos_naming_service.py:217`,
      `naming/cache/service_info_cache.py:97`).
  - checks: [client.config.failed-read-pauses.wire]
    verdict: fail
    reason: >-
      After a failed read, the task listens again at once, and gets the same change again
      (`config/remote/config_grpc_client_proxy.py:245`).
  - checks: [client.auth.login-after-refusal.naming, client.auth.login-after-refusal.config]
    verdict: fail
    reason: >-
      The client logs in only when its token is about to expire (`transport/auth_client.py:24`).
  - checks:
      - client.listeners.calling.naming
      - client.listeners.adding.naming
      - client.invariants.pushes-answered.listeners-calling
      - client.invariants.pushes-answered.listeners-adding
    verdict: fail
    reason: >-
      Callbacks run under the lock of the cache, which reads and subscriptions need too (`naming/cache/service_info_cache.py:100` and `:105`).
  - checks: [client.cache.disk-list-replaced.instances, client.cache.disk-list-replaced.select]
    verdict: fail
    reason: >-
      A read subscribes only if the cache lacks the service, and the cache has the lists from disk (`naming/nacos_naming_service.py:193`).
  - checks: [client.cache.snapshot-read.same-process, client.cache.snapshot-read.new-process]
    verdict: fail
    reason: >-
      The snapshot is read only after the error 400, but a client without a connection has the error -401
      (`config/nacos_config_service.py:52`).
  - checks: [client.cache.failover-listener.config]
    verdict: fail
    reason: >-
      Only `get_config` looks for a failover file (`config/nacos_config_service.py:46`).
  - checks: [client.lifecycle.silent-after-close.address-server]
    verdict: fail
    reason: >-
      Nothing ends the task that reads the address server (`transport/nacos_server_connector.py:77`).
  - checks: [client.config.changes.quickly, client.config.reads-after-notification.wire]
    verdict: fail
    mayPass: true
    reason: >-
      After a read, the configuration is marked as current, also if a notification has come meanwhile
      (`config/cache/config_subscribe_manager.py:86`). This race shows in some runs only.
  - checks: [client.invariants.pushes-answered.listeners-throwing]
    verdict: fail
    reason: >-
      Callbacks run before the answer to their push, so an exception in a callback skips the answer (`transport/grpc_client.py:158` and `:187`).
  - checks:
      - client.concurrency.instances-restored.registered
      - client.concurrency.data-current.naming
      - client.concurrency.data-current.config
      - client.concurrency.closes.config
    verdict: fail
    mayPass: true
    reason: >-
      Each broken stream queues a reconnection, which later closes a working connection (`transport/rpc_client.py:415`). A request on that
      connection raises `CancelledError`, which ends the task for the redo or for the listeners for good
      (`redo/abstract_redo_service.py:49`, `config/remote/config_grpc_client_proxy.py:238`). This race shows in some runs only.
