area: cache
about: >-
  A client keeps lists of instances and snapshots of configurations for the time when no server answers. Failover files are written by
  operators, and override what the server says.

requirements:

  - section: Lists of instances
    id: client.cache.view-kept
    description: A client should keep the last list of a subscribed service during an outage.
    violation: The application loses its instances when the server is down
    expected: after 11 s of an outage, a read returns the list, and no listener has got an empty one
    variants: [read, listener]
    sources:
      - spec client-local-cache-redo §4
      - nacos 2.5.1 client/naming/NacosNamingService.java:365

  - id: client.cache.disk-list-replaced
    description: A client that has loaded a list from disk must replace it with that of the server.
    violation: A list from disk is used for good, with instances that are gone
    expected: repeated reads return the list of the server {window} after the start
    window: (0s, 20s]
    tier: core
    variants: [instances, select, pick]
    sources:
      - spec client-local-cache-redo §4
      - nacos 2.5.1 client/naming/NacosNamingService.java:365

  - id: client.cache.disk-list-used
    description: A client may answer with the list that an earlier process has written to disk, while no server answers.
    violation: The lists on disk do not help during an outage
    expected: the first read of the service returns that list
    variants: [outage]
    sources:
      - spec client-local-cache-redo §4
      - nacos 2.5.1 client/naming/cache/ServiceInfoHolder.java:64

  - section: Snapshots of configurations
    id: client.cache.snapshot-read
    description: A client should read the snapshot of a configuration when no server answers.
    violation: Configurations that were read before are missing during an outage
    expected: the content of the last read or callback, also in a process that starts during the outage
    variants: [same-process, new-process, after-change]
    sources:
      - spec client-local-cache-redo §2a
      - nacos 2.5.1 client/config/NacosConfigService.java:203

  - id: client.cache.snapshot-dropped
    description: A client should delete the snapshot of a configuration when the server says that it does not exist.
    violation: A deleted configuration comes back during an outage
    expected: no content, or an error
    variants: [deleted]
    sources:
      - spec client-local-cache-redo §2a
      - nacos 2.5.1 client/config/impl/ClientWorker.java:1184

  - section: Errors of the server
    id: client.cache.last-value
    description: While its server refuses all requests, a client should show the last list or content that it has got, or an error.
    violation: After an error of the server, the application gets older data or none
    expected: >-
      reads return what the listener had got last, or fail; no listener gets other data; in an outage after the errors, a client with
      snapshots returns that content
    variants: [unavailable-naming, unavailable-config, login-refused-naming, login-refused-config]
    sources:
      - spec client-local-cache-redo §2a
      - nacos 2.5.1 client/config/impl/ClientWorker.java:1169

  - section: Failover files
    id: client.cache.failover-content
    description: A client must prefer the failover file of a configuration to the server.
    violation: Reads ignore the failover file of a configuration
    expected: reads return the content of the file {window} after it was written
    window: (0s, 20s]
    variants: [read]
    sources:
      - spec client-local-cache-redo §2a
      - nacos 2.5.1 client/config/NacosConfigService.java:174

  - id: client.cache.failover-listener
    description: A client must tell the listeners of a configuration the content of its failover file.
    violation: A failover file does not reach the listeners of its configuration
    expected: a callback {window} after the file was written, which leaves time for a long poll to end
    window: (0s, 45s]
    variants: [config]
    sources:
      - spec client-local-cache-redo §2c
      - nacos 2.5.1 client/config/impl/ClientWorker.java:869

  - id: client.cache.failover-list
    description: A client may answer with the failover file of a service while the switch for that is on.
    violation: Reads ignore the failover file of a service
    expected: reads return the instances of the file {window} after the switch was turned on, and for as long as it is on
    window: (0s, 20s]
    variants: [read, stays]
    sources:
      - spec client-local-cache-redo §4
      - nacos 2.5.1 client/naming/NacosNamingService.java:334

  - id: client.cache.failover-ends
    description: A client must leave the server unchanged during a failover, and return to its data afterwards.
    violation: The data of a failover file outlasts the failover
    expected: no write, and reads return the data of the server {window} after the switch was turned off or the file deleted
    window: (0s, 20s]
    variants: [naming, config]
    sources:
      - spec client-local-cache-redo §4
      - nacos 2.5.1 client/naming/backups/FailoverReactor.java:91
