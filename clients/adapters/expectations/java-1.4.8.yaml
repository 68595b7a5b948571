# The causes of the failures, each confirmed in the source of this version. Paths are those of its package.
format: 2
target: nacos-client 1.4.8
known:
  - checks: [client.connection.skips-unknown-name.config]
    verdict: fail
    mayPass: true
    reason: >-
      Only a refused connection or a timeout makes the client try the next server. A failed look-up ends the call (`ServerHttpAgent.java:171`).
      The first server is chosen at random, so this shows in some runs only.
  - checks: [client.discovery.late-listener.listener, client.discovery.late-listener.after-read]
    verdict: fail
    reason: >-
      `subscribe` only adds the listener, which is called for changes (`HostReactor.java:141`).
  - checks: [client.discovery.older-list-not-delivered.udp, client.discovery.older-list-not-read.udp]
    verdict: fail
    reason: >-
      An older list is logged, and then stored (`HostReactor.java:190`).
  - checks: [client.auth.login-after-refusal.naming, client.auth.login-after-refusal.config]
    verdict: fail
    reason: >-
      The client logs in only when its token is about to expire (`SecurityProxy.java:106`).
  - checks: [client.cache.failover-list.read]
    verdict: fail
    reason: >-
      The path of the switch lacks a slash, so the client looks for that file beside the folder `failover` (`FailoverReactor.java:144`).
  - checks: [client.lifecycle.silent-after-close.address-server]
    verdict: fail
    reason: >-
      The configuration client does not shut down its `ServerListManager` (`ServerHttpAgent.java:435`).
  - checks: [client.lifecycle.silent-after-close.connected]
    verdict: fail
    reason: >-
      A long poll from before the close goes on, and calls the listeners when it returns (`ClientWorker.java:536`).
