# The causes of the failures, each confirmed in the source of this version. Paths are those of its package.
format: 2
target: nacos-sdk-nodejs 2.6.3
known:
  - checks:
      - client.connection.pauses-between-attempts.outage
      - client.config.failed-read-pauses.wire
      - client.lifecycle.request-rate.outage
      - client.lifecycle.request-rate.errors
      - client.lifecycle.request-rate.forbidden
      - client.lifecycle.silent-after-close.outage
    verdict: fail
    reason: >-
      A request is repeated without a pause until its timeout, also after a close (`nacos-config/dist/http_agent.js:158`).
  - checks: [client.discovery.older-list-not-delivered.udp, client.discovery.older-list-not-read.udp]
    verdict: fail
    reason: >-
      An older list is logged, and then stored (`nacos-naming/lib/naming/host_reactor.js:92`).
  - checks: [client.discovery.all-clusters.listener]
    verdict: fail
    reason: >-
      A subscription without clusters is one to the cluster DEFAULT (`nacos-naming/lib/naming/host_reactor.js:159`).
  - checks: [client.discovery.empty-list-delivered.listener]
    verdict: fail
    reason: >-
      An empty list counts as invalid, and no option changes that (`nacos-naming/lib/naming/service_info.js:46`).
  - checks: [client.auth.refusal-visible.config]
    verdict: fail
    reason: >-
      Every error of a read, also 403, leads to the snapshot (`nacos-config/dist/client_worker.js:358`).
  - checks: [client.auth.password-only-in-login.wire]
    verdict: fail
    reason: >-
      The client adds the account to each request (`nacos-naming/lib/naming/proxy.js:160`, `nacos-config/dist/http_agent.js:101`).
  - checks: [client.listeners.unsubscribes.naming]
    verdict: fail
    reason: >-
      `unSubscribe` leaves the timer that polls the service (`nacos-naming/lib/naming/host_reactor.js:174`).
  - checks: [client.listeners.unsubscribes.config]
    verdict: fail
    reason: >-
      The package cluster-client does not pass `unSubscribe` on to the real client (`cluster-client/lib/leader.js:126`).
  - checks: [client.lifecycle.clients-apart.config, client.lifecycle.processes-apart.config, client.concurrency.data-current.config]
    verdict: fail
    reason: >-
      All configuration clients of a machine share one leader, whose name has only the address server in it
      (`nacos-config/dist/index.js:62`).
  - checks: [client.lifecycle.silent-after-close.address-server]
    verdict: fail
    reason: >-
      The naming client does not close its proxy, which reads the address server (`nacos-naming/lib/naming/client.js:147`,
      `proxy.js:120`).
