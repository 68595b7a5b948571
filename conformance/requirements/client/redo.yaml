area: redo
about: >-
  A server forgets the ephemeral instances, subscriptions and listeners of a client with its connection, and all of them when it
  restarts. The client has to restore them, which Nacos calls redo.
variants: [cut, outage, failover]

requirements:

  - section: What is restored
    id: client.redo.instances
    description: A client must register its ephemeral instances again, with the same fields, after the server has lost them.
    violation: Instances stay lost after a reconnection, or come back with other fields
    expected: each instance is registered {window} after the fault
    window: (0s, 60s]
    tier: core
    sources:
      - spec runtime-push-reconnect §5
      - spec client-local-cache-redo §6
      - nacos 2.5.1 client/naming/remote/gprc/redo/RedoScheduledTask.java:58

  - id: client.redo.prompt
    description: A client should register its instances again soon after a short loss of its connection.
    violation: Instances are missing for long after a short loss of the connection
    expected: each instance is registered {window} after the cut; the Java client needs up to 6 s
    window: (0s, 15s]
    variants: [cut]
    sources:
      - nacos 2.5.1 client/naming/remote/gprc/redo/RedoScheduledTask.java:58

  - id: client.redo.subscriptions
    description: A client must subscribe again after the server has lost its subscriptions.
    violation: Subscriptions stay lost after a reconnection
    expected: each service is subscribed to {window} after the fault
    window: (0s, 60s]
    tier: core
    sources:
      - spec runtime-push-reconnect §5
      - nacos 2.5.1 client/naming/remote/gprc/redo/RedoScheduledTask.java:105

  - id: client.redo.listeners
    description: A client must listen to its configurations again after a reconnection, and read those that have changed meanwhile.
    violation: Listeners stay lost after a reconnection, or miss what was published meanwhile
    expected: each configuration is listened to, and each changed one read, {window} after the fault
    window: (0s, 60s]
    tier: core
    variants: [cut, outage, failover, repeated-cuts, added-in-outage]
    sources:
      - spec client-local-cache-redo §7
      - nacos 2.5.1 client/config/impl/ClientWorker.java:722

  - id: client.redo.after-any-reconnection
    description: A client must restore its instances, subscriptions and listeners whatever has made it reconnect.
    violation: Some kinds of reconnections lose instances, subscriptions or listeners
    expected: >-
      all are back {window} after the fault, or after the reconnection that follows silence or a redirect; for a client that does not
      reconnect, the check does not apply
    window: (0s, 60s]
    tier: core
    variants: [stream-end, forgotten, reset, starting, silence, redirect, dead-redirect]
    sources:
      - spec client-local-cache-redo §6

  - id: client.redo.missed-changes
    description: A client must tell the listeners of its application what has changed while it had no connection.
    violation: A listener does not get a change that was made during a cut
    expected: the listener has the change {window} after the cut
    window: (0s, 60s]
    tier: core
    variants: [naming, config]
    sources:
      - spec runtime-push-reconnect §5

  - id: client.redo.later-changes
    description: The listeners of an application must get changes after a reconnection as they did before.
    violation: A listener gets no changes after a reconnection
    expected: the listener has the change {window} after it; for a client that has not restored it, the check does not apply
    window: (0s, 25s]
    tier: core
    variants: [naming, config]
    sources:
      - spec runtime-push-reconnect §5

  - id: client.redo.batch
    description: A client should restore all instances of a batch.
    violation: Instances of a batch stay lost after a reconnection
    expected: each instance is registered {window} after the cut
    window: (0s, 60s]
    variants: [cut]
    sources:
      - spec runtime-push-reconnect §5

  - id: client.redo.batch-member
    description: A client should keep the other instances of a batch when one of them is deregistered.
    violation: Deregistering one instance of a batch removes the others too, or not that one
    expected: the rest of the batch is registered; a plain deregistration makes the server remove the whole batch
    variants: [deregistered]
    sources:
      - nacos 2.5.1 client/naming/remote/gprc/NamingGrpcClientProxy.java:283

  - id: client.redo.fuzzy-watches
    description: A client must restore its fuzzy watches after a reconnection.
    violation: Fuzzy watches stay lost after a reconnection
    expected: each pattern is watched {window} after the cut
    window: (0s, 60s]
    variants: [cut]
    sources:
      - spec client-local-cache-redo §7
      - nacos 3.0.3 client/naming/cache/NamingFuzzyWatchServiceListHolder.java:260

  - section: What is not restored
    id: client.redo.last-intent
    description: A client must restore an instance as the application has registered it last.
    violation: An instance that was registered several times comes back in an old state, or not at all
    expected: the last registration is repeated {window} after the outage; for a client that restores nothing, the check does not apply
    window: (0s, 60s]
    tier: core
    variants: [outage]
    sources:
      - spec client-local-cache-redo §6
      - nacos 2.5.1 client/naming/remote/gprc/redo/data/RedoData.java:127

  - id: client.redo.nothing-withdrawn
    description: A client must not restore an instance that the application has deregistered, before or during an outage.
    violation: A deregistered instance comes back after a reconnection
    expected: the server does not have it when the rest has been restored
    tier: core
    variants: [instance, instance-in-outage]
    sources:
      - spec client-local-cache-redo §6
      - nacos 2.5.1 client/naming/remote/gprc/redo/data/RedoData.java:127

  - id: client.redo.nothing-cancelled
    description: A client should not restore a subscription or a listener that the application has removed.
    violation: A subscription or a listener that was removed comes back after a reconnection
    expected: the server does not have it when the rest has been restored
    variants: [subscription, listener]
    sources:
      - spec client-local-cache-redo §6

  - id: client.redo.nothing-stored
    description: A client should not repeat registrations of persistent instances, or publications, after a reconnection.
    violation: The client overwrites stored data after a reconnection
    expected: no such request; an operator may have changed the data meanwhile
    variants: [persistent, publication]
    sources:
      - spec client-local-cache-redo §7

  - section: Errors during a redo
    id: client.redo.repeated
    description: A client should repeat a redo that the server has answered with an error.
    violation: A redo that meets an error is not repeated, so the data stays lost
    expected: all is back {window} after the last error
    window: (0s, 60s]
    variants: [error-response, typed-error]
    sources:
      - spec client-local-cache-redo §6
      - nacos 2.5.1 client/naming/remote/gprc/redo/RedoScheduledTask.java:58

  - id: client.redo.pauses
    description: A client should pause before it repeats a registration that the server keeps rejecting.
    violation: The client repeats a rejected registration in a busy loop
    expected: at most 35 requests for one instance in 15 s; the Java client sends up to 20
    variants: [error-response]
    sources:
      - nacos 2.5.1 common/remote/client/RpcClient.java:633
