# The items that age; Item in items.go explains the keys.
#
# A period is the longest time between two runs of the slowest job that changes the item. Source: nacos 2.5.1
#   5 s   ClientBeatCheckTaskV2, ExpiredMetadataCleaner, EphemeralIpPortClientManager
#   10 s  NacosRuntimeConnectionEjector, with its wait for an answer
#   20 s  three runs of HealthCheckTaskV2
#   60 s  EmptyServiceAutoCleanerV2
#
# The instance with port 19 keeps its service from being empty. Otherwise the result would depend on which of two cleaners runs first.
running:
  - name: silent-instance
    period: 5s
    given: [&keeper "register port=19 metadata={lasting}"]
    watched: [get-instance]
    repeats: &keep [beat port=19]
    stages:
      - {name: without heartbeats, steps: [register], lasts: 120s}
      - {name: registered again, steps: ["register metadata={lasting}"], lasts: 70s}
  - name: heartbeats
    period: 5s
    twins: &all [namespace, group, cluster]
    given: [*keeper]
    watched: [get-instance]
    repeats: *keep
    stages:
      - name: without heartbeats
        all: ['register metadata={"preserved.heart.beat.timeout":"50000","preserved.ip.delete.timeout":"120000"}']
        othersRepeat: [beat]
        lasts: 240s
  - name: silent-client
    period: 5s
    given: [*keeper]
    watched: [get-instance]
    repeats: *keep
    stages:
      - {name: with long timeouts, steps: [&lasting "register metadata={lasting}"], lasts: 250s}
  - name: edited-instance
    period: 5s
    twins: *all
    given: [*keeper, *lasting, pause, update-service, update-cluster, &edit 'update weight=7 metadata={"edited":"1"}']
    watched: [get-instance, get-service]
    repeats: *keep
    stages:
      - {name: deregistered, steps: [deregister], othersRepeat: [beat], lasts: 140s}
      - {name: registered again, all: [*lasting], lasts: 70s}
  - name: expired-edited-instance
    period: 10s # two jobs in a row
    given: [*keeper, *lasting, pause, update-service, update-cluster, *edit]
    watched: [get-instance, get-service]
    repeats: *keep
    stages:
      - {name: without heartbeats, steps: [register], lasts: 180s}
      - {name: registered again, steps: [*lasting], lasts: 70s}
  - name: returned-instance
    period: 5s
    given: [*keeper, *lasting, pause, update-service, *edit]
    watched: [get-instance]
    repeats: *keep
    stages:
      - {name: back at once, steps: [deregister, pause, *lasting], lasts: 110s}
      - {name: registered again, steps: [*lasting], lasts: 70s}
  - name: edited-persistent-instance
    period: 5s
    with: &persistent ephemeral=false serviceType=false healthy=false clientId={ip}:11#false
    given: [create-service, pause, update-cluster, pause, register port=19, register port=18, register, pause, update port=18 weight=6, *edit]
    watched: [get-instance, get-instance port=18, get-service]
    stages:
      - {name: deregistered, steps: [deregister, deregister port=18, pause, register port=18], lasts: 130s}
      - {name: registered again, steps: [register], lasts: 70s}
  - name: emptied-service
    period: 60s
    twins: &names [namespace, group]
    given: [*lasting, pause, update-service, update-cluster]
    watched: [get-service]
    stages:
      - {name: emptied, steps: [deregister], othersRepeat: [beat], lasts: 215s}
      - {name: used again, steps: [*lasting], period: 1s, lasts: 40s}
  - name: unused-service
    period: 60s
    watched: [get-service]
    stages:
      - {name: created, steps: [create-service], lasts: 250s}
  - name: disabled-instance
    period: 5s
    given: ["register enabled=false metadata={lasting}", pause, update-service]
    watched: [get-service]
    repeats: [beat]
    stages:
      - {name: alone in its service, lasts: 240s}
  - name: closed-connection
    period: 5s
    with: &connected clientId={connectionId}
    twins: *names
    given: [*keeper, register.grpc, subscribe, pause, update-service, *edit]
    watched: [get-instance]
    repeats: *keep
    stages:
      - {name: closed, steps: [disconnect], lasts: 130s}
      - {name: connected again, steps: [register.grpc], lasts: 120s}
  - name: silent-connection
    period: 10s
    with: *connected
    given: [register.grpc, subscribe]
    watched: [get-instance]
    repeats: *keep
    stages:
      - {name: silent, after: 120s, steps: [*keeper, fall-silent], lasts: 130s} # earlier, it would delay the scenario connection.silent
  - name: batch
    period: 5s
    with: clientId={connectionId} port=12
    given: [*keeper, register-batch, register-batch, pause, *edit]
    watched: [get-instance]
    repeats: *keep
    stages:
      - {name: connected, lasts: 190s}
      - {name: closed, steps: [disconnect], lasts: 60s}
  - name: pushes
    period: 5s
    twins: *all
    ownConnections: true
    given: [*keeper, "subscribe subscribedClusters={cluster}"]
    watched: [messages]
    repeats: *keep
    stages: &pushed
      - {name: registered, steps: [*lasting], others: ["register weight=2 metadata={lasting}"], lasts: 70s}
      - {name: edited, steps: [*edit], lasts: 70s}
      - {name: without heartbeats, steps: [register], others: [deregister], lasts: 110s}
  - name: udp-pushes
    period: 5s
    twins: *all
    ownConnections: true
    given: [*keeper, pause, subscribe-over-udp, pause]
    watched: [messages]
    repeats: *keep
    stages: *pushed
  - name: tcp-check
    period: 20s
    with: &tcp ephemeral=false serviceType=false healthy=false clientId={ip}:11#false healthChecker={"type":"TCP"}
    # Checks over TCP in two namespaces disturb each other, as the next item explains. That item has the twin in another namespace.
    twins: [group, cluster]
    earlierTwins: *all
    given: &probed [register, pause, "update-cluster checkPort={endpoint}"]
    watched: [get-instance]
    stages: &outage
      - {name: reachable, steps: [open-port], lasts: 85s}
      - {name: unreachable, steps: [close-port], others: [open-port], lasts: 85s}
      - {name: reachable again, steps: [open-port], lasts: 85s}
  - name: http-check
    period: 20s
    with: ephemeral=false serviceType=false healthy=false clientId={ip}:11#false healthChecker={"type":"HTTP","path":"/"}
    twins: *all
    # Until its cluster is updated, an instance gets checks over TCP. Those have a key without the namespace, so a twin can cancel the
    # check of another twin, which Nacos then never checks again. The second registration gives each instance a new state of its checks.
    # Source: nacos 2.2.3 naming/healthcheck/v2/processor/TcpHealthCheckProcessor.java
    given: [register, pause, "update-cluster checkPort={endpoint}", pause, register]
    earlierGiven: *probed
    watched: [get-instance]
    stages: *outage
  - name: pings
    period: 5s
    watched: [ping-state]
    stages:
      # Nacos permits a ping after five minutes, and two earlier pings. Source: nacos 2.5.1 GrpcServerConstants.java:100
      - {name: after two early pings, steps: [ping, ping], lasts: 302s}
      - {name: after a ping that is permitted, steps: [ping]}
  - name: frequent-pings
    period: 5s
    watched: [ping-state]
    stages:
      - {name: after five early pings, steps: [ping, ping, ping, ping, ping]}

  - name: listeners
    area: config
    period: 5s
    twins: *names
    # With Derby, get-previous finds a first publication only if two ids of Nacos come from the same millisecond. It always finds an update.
    given: [publish content=first, pause, &old publish content=old, get-config-details, list-history]
    watched: [get-config, messages]
    stages: # the first wait lets the notifications for the first content pass
      - {name: listened to, after: 30s, all: [listen], lasts: 70s}
      - {name: edited, steps: [publish], lasts: 70s}
      - {name: deleted, all: [delete-config], lasts: 70s}
  - name: abandoned-listener
    area: config
    period: 10s
    given: [*old, listen]
    watched: [get-config]
    stages:
      - {name: silent, after: 120s, steps: [fall-silent], lasts: 130s}
  - name: long-polls
    area: config
    period: 5s
    twins: *names
    ownConnections: true
    given: [*old]
    watched: [get-config, messages]
    stages:
      - {name: held, after: 30s, all: [hold-poll], lasts: 40s}
      - {name: edited, steps: [publish], lasts: 70s}
  - name: beta
    area: config
    period: 5s
    twins: *names
    with: &beta betaIps={address} realIP={address} forwardedFor={address}
    given: [*old, publish-beta content=beta]
    watched: [get-config]
    stages:
      - {name: published, lasts: 100s}
      - {name: stopped, steps: [delete-beta], lasts: 100s}

# These items are written before a restart, and their stages follow it. Jobs count their periods from the start of the server.
restarted:
  - name: unused-service
    period: 60s
    given: [create-service]
    watched: [get-service]
    stages: &restarted
      - {name: restarted, lasts: 180s}
  - name: persistent-instance
    period: 5s
    with: *persistent
    twins: *names
    given: [create-service, pause, update-cluster, pause, register port=19, register]
    before: [deregister]
    watched: [get-instance]
    stages: *restarted
  - name: edited-instance
    period: 5s
    given: [*lasting, pause, *edit]
    watched: [get-instance]
    repeats: [beat]
    stages:
      - {name: registered after the restart, after: 15s, steps: [*lasting], lasts: 165s}
  - name: tcp-check
    period: 20s
    with: *tcp
    twins: [group]
    earlierTwins: [namespace]
    given: [create-service, pause, "update-cluster checkPort={endpoint}", pause, register]
    before: [open-port]
    watched: [get-instance]
    stages:
      - {name: unreachable after the restart, steps: [close-port], others: [open-port], lasts: 90s}
      - {name: reachable again, steps: [open-port], lasts: 90s}
  - name: configuration
    area: config
    period: 5s
    twins: *names
    with: *beta
    given: [*old, pause, publish, get-config-details, list-history]
    before: [publish-beta content=beta]
    watched: [get-config]
    stages:
      - {name: restarted, lasts: 110s}
      - {name: edited after the restart, steps: [delete-beta], others: [delete-config], lasts: 70s}
