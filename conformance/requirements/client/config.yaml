area: config
about: >-
  A server does not push the content of a configuration. It compares the MD5 that a listener names with its own, and sends a
  notification when they differ. The client then reads the content and tells its listeners.
variants: [wire]

requirements:

  - section: Reading and publishing
    id: client.config.content-intact
    description: A client must pass the content of a configuration on unchanged, in both directions.
    violation: The client changes the content of configurations
    expected: >-
      the same text, with characters beyond ASCII, CRLF, spaces at both ends, and characters that forms and JSON escape; for listeners
      {window} after the change
    window: (0s, 20s]
    tier: core
    variants: [read, listener, published]
    sources:
      - spec config-spec §4
      - nacos 2.5.1 client/config/impl/ClientWorker.java:333

  - id: client.config.unusual-data
    description: A client must read and follow every valid configuration.
    violation: The client loses or changes a configuration with an unusual but valid name or content
    expected: >-
      reads return the content, and listeners get it {window} after a change: for a data id with colons and dots, a content that looks
      like the number 0, and a content of 90 kB
    window: (0s, 20s]
    variants: [name, number, long]
    sources:
      - spec config-spec §4
      - nacos 2.5.1 client/config/impl/ClientWorker.java:333

  - id: client.config.reads-server
    description: A client must read a configuration from its server while that answers.
    violation: Reads return other content than the server has
    expected: the new content {window} after a change, and none for a configuration that does not exist
    window: (0s, 20s]
    tier: core
    variants: [changed, missing]
    sources:
      - spec client-local-cache-redo §2a
      - nacos 2.5.1 client/config/NacosConfigService.java:174

  - section: Listening
    id: client.config.reads-after-notification
    description: A client must read a configuration when the server says that it has changed.
    violation: The client does not read a configuration after its notification
    expected: a read {window} after the notification, or after the answer to its listener that names the configuration
    window: (0s, 15s]
    tier: core
    sources:
      - spec runtime-push-reconnect §2b
      - nacos 2.5.1 client/config/impl/ClientWorker.java:668

  - id: client.config.checksum
    description: A client must listen with the MD5 of the content that it has read.
    violation: The client listens with a wrong MD5, so the server reports a change each time
    expected: the MD5 of the content in UTF-8, and an empty text for a configuration that does not exist
    tier: core
    sources:
      - spec config-spec §4
      - nacos 2.5.1 client/config/impl/CacheData.java:506

  - id: client.config.quiet
    description: A client should send few requests while its configurations do not change.
    violation: The client keeps the server busy although nothing changes
    expected: at most 40 requests in 8 s for 11 configurations; the Java client sends none
    variants: [idle]
    sources:
      - nacos 2.5.1 client/config/impl/ClientWorker.java:822

  - id: client.config.changes
    description: A client must tell a listener when its configuration is created, changed or deleted.
    violation: Listeners miss a change of a configuration
    expected: >-
      a callback with the new content, or without any, {window} after the change; also for the last of nine quick changes, and for
      the return to an earlier content
    window: (0s, 20s]
    tier: core
    variants: [created, changed, deleted, quickly, back]
    sources:
      - spec runtime-push-reconnect §2b
      - nacos 2.5.1 client/config/impl/CacheData.java:321

  - id: client.config.every-listener
    description: A client that accepts several listeners for a configuration must tell all of them.
    violation: Of two listeners of a configuration, one is never called
    expected: both are called {window} after a change
    window: (0s, 20s]
    variants: [two]
    sources:
      - nacos 2.5.1 client/config/impl/CacheData.java:217

  - section: Errors
    id: client.config.failed-read-repeated
    description: A client should read a changed configuration again if that has failed.
    violation: One failed read makes the client miss a change
    expected: another read {window} after the last one that failed
    window: (0s, 30s]
    sources:
      - nacos 2.5.1 client/config/impl/ClientWorker.java:947

  - id: client.config.failed-read-pauses
    description: A client should pause between reads of a configuration that fail.
    violation: The client floods a server whose reads fail
    expected: no 16 pauses in a row with a mean below 60 ms; the Java client limits itself to 5 a second
    sources:
      - nacos 2.5.1 client/config/impl/Limiter.java:49

  - id: client.config.failed-read-not-delivered
    description: A client must not take a read that has failed for a change of the configuration.
    violation: An error of the server reaches listeners as a deletion or as content
    expected: listeners get only contents that were published
    tier: core
    variants: [listener]
    sources:
      - nacos 2.5.1 client/config/impl/ClientWorker.java:947

  - id: client.config.notification-during-listen
    description: A client must not lose a notification that comes while it waits for the answer to a listen request.
    violation: A change that comes during a listen request does not reach its listener
    expected: a callback {window} after the change, although the answer to the request does not name it
    window: (0s, 20s]
    variants: [grpc]
    sources:
      - spec runtime-push-reconnect §2b
      - nacos 2.5.1 client/config/impl/ClientWorker.java:1058

  - id: client.config.lost-notification
    description: A client must find a change whose notification was lost.
    violation: One lost notification leaves the client with old content for good
    expected: the listener is called {window} after the change; the Java client compares all checksums every 3 minutes
    window: (0s, 330s]
    variants: [grpc]
    sources:
      - spec runtime-push-reconnect §7b
      - nacos 2.5.1 client/config/impl/ClientWorker.java:603
