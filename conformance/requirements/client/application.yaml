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

  - id: client.application.keeps-items
    description: While nothing fails, the servers must have the instances, subscriptions and listeners that an application has asked for.
    violation: The application loses an instance, a subscription or a listener without any fault
    expected: before the first fault, each instance that was not deregistered is listed and healthy, and each subscription and listener is alive
    tier: core
    sources:
      - spec client-local-cache-redo §6

  - id: client.application.keeps-running
    description: An application must keep running while its servers fail.
    violation: The application ends
    expected: the application runs until it is asked to end
    tier: core
    sources:
      - spec client-connection-failover §3b
