area: listeners
about: >-
  These requirements hold for the listeners of services and for those of configurations alike.
variants: [naming, config]

requirements:

  - section: Removal
    id: client.listeners.remaining
    description: A client must keep calling the other listeners of a service or configuration when one is removed.
    violation: The removal of one listener silences the others
    expected: the remaining listener is called {window} after a change
    window: (0s, 20s]
    tier: core
    sources:
      - nacos 2.5.1 client/naming/NacosNamingService.java:517
      - nacos 2.5.1 client/config/impl/CacheData.java:246

  - id: client.listeners.removed
    description: A client must not call a listener that was removed.
    violation: A removed listener is still called
    expected: no callback for a change that comes a second after the removal
    sources:
      - nacos 2.5.1 client/naming/event/InstancesChangeNotifier.java:75
      - nacos 2.5.1 client/config/impl/CacheData.java:246

  - id: client.listeners.unsubscribes
    description: A client should stop listening at the server when the last listener of a service or configuration is removed.
    violation: The client does not tell the server that its last listener was removed
    expected: over gRPC a request that ends it, over HTTP the last poll, {window} after the removal
    window: (0s, 15s]
    sources:
      - nacos 2.5.1 client/naming/NacosNamingService.java:517
      - nacos 2.5.1 client/config/impl/ClientWorker.java:952

  - section: Listeners that misbehave
    id: client.listeners.calling
    description: A client should keep working when a listener calls it.
    violation: A listener that calls its client blocks it
    expected: the call returns, with a result or an error, and all listeners are called {window} after the next change
    window: (0s, 20s]
    sources:
      - nacos 2.5.1 client/naming/event/InstancesChangeNotifier.java:104
      - nacos 2.5.1 client/config/impl/CacheData.java:321

  - id: client.listeners.adding
    description: A client should keep working when a listener adds another listener.
    violation: A listener that adds a listener blocks its client, or the new listener is lost
    expected: >-
      the call returns, with an error or with a listener that the server learns of, and the former listeners are called {window} after
      the next change
    window: (0s, 20s]
    sources:
      - nacos 2.5.1 client/naming/event/InstancesChangeNotifier.java:104
      - nacos 2.5.1 client/config/impl/CacheData.java:321

  - id: client.listeners.throwing
    description: A client should keep working when a listener throws an exception.
    violation: An exception in one listener stops the client
    expected: all listeners are called {window} after the next change
    window: (0s, 20s]
    sources:
      - nacos 2.5.1 common/notify/DefaultPublisher.java:207
      - nacos 2.5.1 client/config/impl/CacheData.java:459
