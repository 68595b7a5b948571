area: concurrency
about: >-
  One process has 24 clients, whose settings and calls a seed chooses. They make calls from several threads, while the servers cut their
  connections at random times for 20 s. A crash of the process fails all checks of this area.
variants: [naming, config]

requirements:

  - id: client.concurrency.calls-recover
    description: Concurrent calls must return while connections flap, and succeed again afterwards.
    violation: A client stays blocked after its connection has flapped
    expected: each call returns within 30 s, and the calls of each client succeed {window} after the last fault
    window: (0s, 60s]
    sources:
      - nacos 2.5.1 common/remote/client/RpcClient.java:473

  - id: client.concurrency.instances-restored
    description: After its connection has flapped, a client must have on the server the instances that the application has asked for.
    violation: Instances are lost or come back after concurrent calls on a flapping connection
    expected: >-
      {window} after the last fault, the server has each instance whose last call was a registration, and no other. The application
      repeats the calls that have failed
    window: (0s, 60s]
    variants: [registered, deregistered]
    sources:
      - nacos 2.5.1 client/naming/remote/gprc/redo/NamingGrpcRedoService.java:58

  - id: client.concurrency.data-current
    description: After its connection has flapped, a client must have the data of the server, and follow its changes.
    violation: A client keeps old data after its connection has flapped
    expected: reads and listeners have a change that was made during the faults {window} after the last fault, and listeners get the next change
    window: (0s, 60s]
    sources:
      - nacos 2.5.1 client/naming/remote/gprc/redo/NamingGrpcRedoService.java:60
      - nacos 2.5.1 client/config/impl/ClientWorker.java:817

  - id: client.concurrency.listeners-added-again
    description: A listener that is added just after the removal of the last listener must get changes.
    violation: A listener that is removed and added again gets no changes
    expected: in each round, all new listeners get a change {window} after it, which leaves time for a long poll to end
    window: (0s, 40s]
    sources:
      - nacos 2.5.1 client/config/impl/ClientWorker.java:196

  - id: client.concurrency.closes
    description: An application must be able to close several clients at the same time.
    violation: Closing several clients at the same time fails, hangs or ends the process
    expected: each call returns without an error, and the process goes on
    sources:
      - nacos 2.5.1 common/remote/client/RpcClientFactory.java:42
