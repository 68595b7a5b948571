area: discovery
about: >-
  A naming client turns the lists that it gets from a server into callbacks, reads and choices of instances. The time limits allow for
  a client over HTTP that gets no push and polls every 10 s.
variants: [listener]

requirements:

  - section: Listeners and reads
    id: client.discovery.first-list
    description: A client must give the first listener of a service its present instances.
    violation: A new listener does not get the instances that a service has already
    expected: a callback with the whole list {window} after the subscription
    window: (0s, 20s]
    tier: core
    sources:
      - spec runtime-push-reconnect §2a
      - nacos 2.5.1 client/naming/cache/ServiceInfoHolder.java:140

  - id: client.discovery.late-listener
    description: A client should give the present instances also to a listener of a service to which it has subscribed already.
    violation: A listener that comes after another one or after a read hears nothing until the next change
    expected: a callback with the whole list {window} after the subscription
    window: (0s, 20s]
    variants: [listener, after-read]
    sources:
      - nacos 2.5.1 client/naming/NacosNamingService.java:587

  - id: client.discovery.changes
    description: A client must tell its listeners when an instance is added or removed, or changes its weight, metadata or health.
    violation: Listeners miss a change of a service
    expected: a callback with the new list {window} after the change
    window: (0s, 20s]
    tier: core
    variants: [added, removed, weight, metadata, health]
    sources:
      - spec runtime-push-reconnect §2a
      - nacos 2.5.1 client/naming/cache/InstancesDiffer.java:79

  - id: client.discovery.unusual-data
    description: A client must show every valid list of instances as the server sends it.
    violation: The client drops or changes instances with unusual but valid data
    expected: >-
      reads return the list, and listeners get it {window} after a change: with IPv6 addresses, host names, the lowest and highest
      ports of one host, extreme weights, metadata that needs escaping, and 100 instances
    window: (0s, 20s]
    variants: [ipv6, host-names, one-host, weights, metadata, long]
    sources:
      - nacos 2.5.1 client/naming/NacosNamingService.java:365

  - id: client.discovery.reads-follow
    description: A read of a subscribed service must show its changes.
    violation: Reads keep returning an old list of a subscribed service
    expected: the new list {window} after the listeners have it
    window: (0s, 20s]
    tier: core
    variants: [instances]
    sources:
      - nacos 2.5.1 client/naming/NacosNamingService.java:365

  - id: client.discovery.clusters
    description: A client must give each listener and each read the instances of its own clusters, whatever others have asked for.
    violation: Listeners or reads for different clusters of one service disturb each other
    expected: exactly the instances of those clusters, {window} after a change
    window: (0s, 20s]
    variants: [listeners, read]
    sources:
      - nacos 2.5.1 client/naming/NacosNamingService.java:333

  - id: client.discovery.all-clusters
    description: A client must give a listener that names no cluster the instances of all clusters.
    violation: A listener without clusters misses the instances of some clusters
    expected: the instances of two clusters that are not the default one, {window} after a change
    window: (0s, 20s]
    sources:
      - nacos 2.5.1 client/naming/NacosNamingService.java:333

  - id: client.discovery.default-namespace
    description: A client without a namespace must use the namespace public for naming, and name it in requests over gRPC.
    violation: Without a namespace, the client uses one that other clients do not see
    expected: '"namespace":"public"; servers take an empty name as a namespace of its own. Over HTTP, they fill in the default'
    tier: core
    variants: [requests]
    sources:
      - nacos 2.5.1 client/naming/utils/InitUtils.java:81

  - section: Repeated, old and empty lists
    id: client.discovery.unchanged-list
    description: A client should not call its listeners for a list that has not changed.
    violation: Listeners are called although nothing has changed
    expected: no callback for the same instances and properties in another order, with a newer lastRefTime
    variants: [grpc, udp]
    sources:
      - nacos 2.5.1 client/naming/cache/ServiceInfoHolder.java:140

  - id: client.discovery.older-list-not-delivered
    description: A client should not give its listeners a list that is older than the one that it has.
    violation: A push that arrives late takes listeners back to an old list
    expected: no callback for a push whose lastRefTime is 5 s older
    variants: [grpc, udp]
    sources:
      - nacos 2.5.1 client/naming/cache/InstancesDiffer.java:56

  - id: client.discovery.older-list-not-read
    description: A client should not answer reads with a list that is older than the one that it had.
    violation: A push that arrives late takes reads back to an old list
    expected: the newer list, after a push whose lastRefTime is 5 s older. The Java client logs such a push as out of date, but stores it
    variants: [grpc, udp]
    sources:
      - spec client-local-cache-redo §4
      - nacos 2.5.1 client/naming/cache/InstancesDiffer.java:56

  - id: client.discovery.empty-list-delivered
    description: A client should tell its listeners that a service has lost its last instance, unless an option protects it from empty lists.
    violation: Listeners keep the last instance of a service, and no option changes that
    expected: a callback without instances {window} after the removal, with the protection turned off if the client has one
    window: (0s, 20s]
    sources:
      - spec client-local-cache-redo §4
      - nacos 2.5.1 client/naming/cache/ServiceInfoHolder.java:154

  - id: client.discovery.empty-list-ignored
    description: A client may offer an option with which it keeps the last list of a service when it gets an empty one.
    violation: The protection from empty lists has no effect
    expected: with the option, no callback, and reads return the last list
    variants: [option]
    sources:
      - spec client-local-cache-redo §4
      - nacos 2.5.1 client/naming/cache/ServiceInfoHolder.java:154

  - id: client.discovery.empty-list-pauses
    description: A client should keep the pause between its queries of a service when it has ignored an empty list.
    violation: With protection from empty lists, the client floods the server with queries
    expected: at most 6 queries of a service without instances in 10 s
    variants: [wire]
    sources:
      - nacos 2.5.1 client/naming/core/ServiceInfoUpdateService.java:194

  - section: Choice of instances
    id: client.discovery.usable-only
    description: A client must not choose an instance that is unhealthy, disabled or has the weight 0.
    violation: The client sends traffic to instances that cannot take it
    expected: >-
      only the other instances. A client may let the server leave out unhealthy instances. Servers list a disabled instance only by a
      defect of Nacos 2.0, in the answer to a subscription, so only the selection of all usable instances is tested with one
    tier: core
    variants: [select-unhealthy, select-weightless, select-disabled, pick-unhealthy, pick-weightless]
    sources:
      - spec naming-health-protection §4a
      - nacos 2.5.1 client/naming/NacosNamingService.java:322
      - nacos 2.5.1 client/naming/core/Balancer.java:70

  - id: client.discovery.weights
    description: A client should pick instances in proportion to their weights.
    violation: Traffic does not follow the weights of the instances
    expected: the shares of 4,000 picks are within six standard deviations, for the weights 1, 3 and 6, and for 0.5, 1 and 2.5
    variants: [whole, fractional]
    sources:
      - nacos 2.5.1 client/naming/core/Balancer.java:70
