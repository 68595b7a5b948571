area: heartbeat
about: >-
  Clients of the HTTP API have no connection that keeps their data alive. They send heartbeats, poll, and take pushes over UDP.
  The model is the Java client 1.4.8. Clients over gRPC send no heartbeats; they check their connection instead.
variants: [http]

requirements:

  - section: Heartbeats
    id: client.heartbeat.interval
    description: A client must send a heartbeat for each ephemeral instance every 5 seconds.
    violation: Heartbeats are late, too frequent, or not for the instance that was registered
    expected: the first within 13 s; then pauses of {window}, and of at least 3 s on average
    window: (0s, 8s]
    tier: core
    sources:
      - nacos 1.4.8 client/naming/beat/BeatReactor.java:151

  - id: client.heartbeat.only-registered
    description: A client must not send heartbeats for persistent or deregistered instances.
    violation: The client sends heartbeats for an instance that needs none
    expected: no heartbeat
    tier: core
    variants: [persistent, deregistered]
    sources:
      - nacos 1.4.8 client/naming/NacosNamingService.java:216
      - nacos 1.4.8 client/naming/beat/BeatReactor.java:99

  - id: client.heartbeat.follows-server
    description: A client should send its heartbeats at the interval that the server answers in clientBeatInterval.
    violation: The client ignores the interval of the server
    expected: pauses of {window} when the server asks for 2 s
    window: (0s, 4s]
    sources:
      - nacos 1.4.8 client/naming/beat/BeatReactor.java:167

  - id: client.heartbeat.registers-again
    description: A client must register an instance again when the server no longer has it, after the code 20404 or with a full heartbeat.
    violation: An instance that the server has removed stays lost, although its client runs
    expected: the instance is back with the same fields {window} after its removal
    window: (0s, 20s]
    tier: core
    sources:
      - nacos 1.4.8 client/naming/beat/BeatReactor.java:180

  - id: client.heartbeat.survives-errors
    description: A client must go on with its heartbeats after some of them have failed.
    violation: Heartbeats stop after errors
    expected: a heartbeat {window} after the last error
    window: (0s, 20s]
    tier: core
    sources:
      - nacos 1.4.8 client/naming/beat/BeatReactor.java:203

  - section: Pushes and polls
    id: client.heartbeat.udp-acknowledged
    description: A client that asks for pushes over UDP should acknowledge them, also when they are gzipped.
    violation: The client does not acknowledge a push over UDP
    expected: a datagram with the lastRefTime of the push, {window} after it
    window: (0s, 5s]
    variants: [plain, gzip]
    sources:
      - nacos 1.4.8 client/naming/core/PushReceiver.java:96

  - id: client.heartbeat.polls
    description: A client must poll the services that it subscribes to, because pushes over UDP can be lost.
    violation: A listener misses a change whose push was lost
    expected: the listener has the change {window} after it; servers ask for a poll every 10 s
    window: (0s, 35s]
    tier: core
    sources:
      - nacos 1.4.8 client/naming/core/HostReactor.java:431

  - id: client.heartbeat.long-poll
    description: A client must wait for the answer to a long poll as long as it has asked the server to hold it.
    violation: The client gives up a long poll before the server answers
    expected: the client gets the answer, which comes 0.5 s before the time in Long-Pulling-Timeout
    sources:
      - nacos 1.4.8 client/config/impl/ClientWorker.java:379
