area: application
about: >-
  These requirements are for a whole application, which "nacos-tck client watch" runs unchanged. A watch also has the checks of the other
  areas that need nothing but the traffic.
variants: [watch]

requirements:

  - id: client.application.connects
    description: An application must reach the servers whose addresses it is given.
    violation: The application does not use the servers
    expected: a connection or an accepted request in the first half of the run
    tier: core
    sources:
      - spec client-connection-failover §2

  - id: client.application.api-served
    description: An application must use an API that the release line of its servers has.
    violation: The application uses an API that its servers lack
    expected: each request for a service or a configuration has a route or a handler, or is repeated over another version of the API
    tier: core
    sources:
      - spec client-connection-failover §2

  - id: client.application.keeps-items
    description: While nothing fails, the servers must have the instances, subscriptions and listeners that an application has asked for.
    violation: The application loses an instance, a subscription or a listener without any fault
    expected: before the first fault, each instance that was not deregistered is listed and healthy, and each subscription and listener is alive
    tier: core
    sources:
      - spec client-local-cache-redo §6

  - id: client.application.callable
    description: An application must register its instances so that consumers can call them.
    violation: No consumer can call the application
    expected: at some time, the servers list each instance as enabled and healthy, with a weight above 0 and the address of a host
    tier: core
    sources:
      - nacos 2.5.1 client/naming/NacosNamingService.java:322

  - id: client.application.pauses
    description: An application should pause between equal requests.
    violation: The application sends requests in a busy loop
    expected: no request is repeated for 5 s with pauses below 60 ms
    sources:
      - nacos 2.5.1 client/config/impl/Limiter.java:49

  - id: client.application.keeps-running
    description: An application must keep running while its servers fail.
    violation: The application ends
    expected: the application runs until it is asked to end
    tier: core
    sources:
      - spec client-connection-failover §3b

  - id: client.application.deregistration-works
    description: An application that deregisters at its shutdown should remove all its instances.
    violation: An instance stays although the application deregisters
    expected: after the end of the application, the servers list none of its instances
    sources:
      - nacos 2.5.1 client/naming/NacosNamingService.java:211
