area: lifecycle
about: >-
  Several clients can live in one process or on one host, and an application can close a client and go on.
variants: [naming, config]

requirements:

  - section: Several clients
    id: client.lifecycle.clients-apart
    description: Clients of other servers or namespaces in one process must each see only their own data.
    violation: A client gets the data of another client in its process
    expected: reads return the own data, and listeners get only that, {window} after a change
    window: (0s, 20s]
    tier: core
    sources:
      - spec config-resource §1a
      - nacos 2.5.1 client/naming/utils/CacheDirUtil.java:50

  - id: client.lifecycle.processes-apart
    description: A client must see only its own data while a client of another server and namespace runs on the same host.
    violation: A client gets the data of another process on its host
    expected: reads return the own data, and listeners get only that, {window} after a change
    window: (0s, 20s]
    tier: core
    sources:
      - spec config-resource §1a
      - nacos 2.5.1 client/config/impl/LocalConfigInfoProcessor.java:206

  - id: client.lifecycle.snapshots-apart
    description: Clients of different namespaces must not share the snapshots in their cache folder.
    violation: During an outage, a client reads the configuration of another namespace
    expected: the content of the own namespace
    variants: [namespaces]
    sources:
      - nacos 2.5.1 client/config/impl/LocalConfigInfoProcessor.java:206

  - section: Closing
    id: client.lifecycle.silent-after-close
    description: A client that is closed must end its tasks and its gRPC connections.
    violation: A closed client keeps sending requests, or stays connected
    expected: >-
      from 3 s after the close, for 12 s, no request, attempt to connect or callback, also if it was closed during an outage; no read of
      an address server from 33 s after the close. The client may read what a long poll from before the close has named
    tier: core
    variants: [connected, outage, address-server]
    sources:
      - spec client-local-cache-redo §9
      - nacos 2.5.1 client/naming/NacosNamingService.java:562

  - id: client.lifecycle.close-succeeds
    description: A client should close without an error, also if it is closed already.
    violation: Closing a client fails or hangs
    expected: four calls return without an error
    sources:
      - nacos 2.5.1 client/naming/NacosNamingService.java:562

  - id: client.lifecycle.files-kept
    description: A client should leave its snapshots on disk when it is closed.
    violation: Closing a client deletes the snapshots that its next start may need
    expected: the files with the content of a configuration are still in the cache folder
    variants: [snapshot]
    sources:
      - spec client-local-cache-redo §9

  - id: client.lifecycle.program-ends
    description: A client should not keep its process alive when the program of the application has come to its end.
    violation: The process does not end after its program
    expected: >-
      the process ends with the exit code 0 {window} after the program, which has closed its clients or, where the language permits
      that, has left them open. That leaves time for a long poll to end
    window: (0s, 40s]
    variants: [closed, open]
    sources:
      - nacos 2.5.1 client/naming/NacosNamingService.java:562
      - nacos 2.5.1 common/executor/NameThreadFactory.java:46

  - section: Waiting
    id: client.lifecycle.processor-time
    description: A client should use almost no processor time while it has nothing to do but wait.
    violation: A client that only has to wait keeps a processor busy
    expected: at most 15% of a core, in the best of three intervals of 4 s
    variants: [idle, closed, closed-in-outage, unused, missing, withdrawn, outage, reconnected, errors, forbidden]
    sources:
      - nacos 2.5.1 client/config/impl/ClientWorker.java:779

  - id: client.lifecycle.request-rate
    description: A client should send few requests while it has nothing to do but wait.
    violation: A client that only has to wait floods its server
    expected: at most 250 requests and attempts to connect in 10 s, for up to seven instances and listeners, and no loop with pauses below 25 ms
    variants: [unused, missing, withdrawn, outage, reconnected, errors, forbidden]
    sources:
      - nacos 2.5.1 client/config/impl/ClientWorker.java:779

  - section: Arguments
    id: client.lifecycle.arguments-reused
    description: A call should have the same effect when the application makes it again with the same objects.
    violation: A call with objects that were used before has another effect
    expected: the server has all instances again, and the listener gets a change {window} after it
    window: (0s, 20s]
    variants: [instance, batch, subscription]
    sources:
      - nacos 2.5.1 client/naming/remote/gprc/NamingGrpcClientProxy.java:134
