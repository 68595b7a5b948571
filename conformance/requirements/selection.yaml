area: selection
about: >-
  Which instances a client gets, and with which weights: the data from which it chooses where to send a request. The area
  discovery has the filters of each API, selectors and the pages of service lists; lifecycle has the bounds of the weight.

windows:
  pushed: {"2.0": "(0s, 0.65s]"}

requirements:

  - section: Names
    id: naming.selection.exact-cluster-names
    description: A cluster filter must compare whole names with their case, and skip unknown clusters.
    violation: A cluster filter does not select exactly the clusters with the requested names
    tier: core
    expected: east selects neither east-2 nor EAST
    variants: [http, grpc]
    sources:
      - spec naming-discovery-subscription §1b
      - measured on 2.0.3, 2.3.2 and 3.1.0

  - id: naming.selection.exact-service-names
    description: An instance list must contain only the service with exactly the requested name.
    violation: An instance list mixes up services whose names differ in letter case or length
    tier: core
    expected: orders selects neither ORDERS nor a longer name
    variants: [http, grpc]
    sources:
      - spec naming-resource §1a
      - measured on 2.0.3, 2.3.2 and 3.1.0

  - section: Weight and enabled state
    id: naming.selection.registered-weight
    description: An instance list must show the weight of the last registration, also if it is 0, a fraction or the default.
    violation: An instance is not listed with the weight of its last registration
    tier: core
    expected: the weights 0, 2.25 and 1
    variants: [http, grpc]
    sources:
      - spec naming-health-protection §4b
      - measured on 2.0.3, 2.3.2 and 3.1.0

  - id: naming.selection.updated-weight
    description: An operator must be able to stop the traffic of an instance with the weight 0, and to restore it with the weight 1.
    violation: An operator cannot set the weight of an instance to 0, or back to 1
    tier: core
    expected: listed with the weight 0, then with 1
    variants: [http, grpc]
    sources:
      - spec naming-health-protection §4b
      - measured on 2.3.2 and 3.1.0

  - id: naming.selection.weight-pushed
    description: The server must notify subscribers when only the weight of an instance changes.
    violation: Subscribers are not notified in time when only the weight of an instance changes
    tier: core
    expected: "the new weight {window} after the request"
    window: pushed
    variants: [grpc-registered, grpc-updated]
    sources:
      - measured on 2.3.2 and 3.1.0

  - id: naming.selection.registration-disables
    description: An instance must be able to disable and enable itself by registering again.
    violation: An instance cannot disable or enable itself by registering again
    tier: core
    expected: not listed after enabled=false, listed after enabled=true
    variants: [http, grpc]
    sources:
      - spec naming-health-protection §1
      - measured on 2.0.3, 2.3.2 and 3.1.0

  - id: naming.selection.parameter-enable
    description: A registration over v1 must accept the parameter enable in place of enabled, because clients of Nacos 1.x send it.
    violation: A v1 registration does not honour the parameter enable in place of enabled
    tier: core
    expected: not listed with enable=false
    variants: [v1]
    sources:
      - measured on 2.0.3, 2.3.2 and 3.1.0

  - id: naming.selection.choice-of-clients
    description: A client should choose neither disabled instances nor those with a weight of 0 or below.
    expected: the server lists instances with the weight 0, and the client skips them
    notTested: It is a rule for client libraries, which the server cannot influence.
    imprecise:
      statement: Instances with a weight of 0 or below are not selected.
      servers: They list them. Only client libraries skip them.
    sources:
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - section: Subscribers
    id: naming.selection.subscription-has-unhealthy
    description: The response to a subscription must contain unhealthy instances as such, because clients filter them.
    violation: The response to a subscription omits an unhealthy instance, or shows the wrong health
    tier: core
    expected: a healthy and an unhealthy instance
    variants: [grpc]
    sources:
      - spec naming-discovery-subscription §2a
      - measured on 2.0.3, 2.3.2 and 3.1.0

  - id: naming.selection.subscription-omits-disabled
    description: The response to a subscription must omit disabled instances.
    violation: The response to a subscription contains a disabled instance, or omits an enabled one
    expected: only the enabled instances
    variants: [grpc]
    defects:
      - id: subscription-lists-disabled
        versions: [2.0.0..2.1.0]
        simulatedIn: ["2.0"]
        effect: A new subscriber knows disabled instances until its first push.
        checks: [grpc]
        explore: [{differences: 'subscribe\.grpc\.entries', steps: enabled=false, ofReference: true}]
        sources: [measured on 2.0.3]
    imprecise:
      statement: Consumers never get disabled instances.
      servers: Nacos 2.0 returns them in the response to a subscription.
    sources:
      - spec naming-health-protection §1
      - measured on 2.3.2 and 3.1.0

  - id: naming.selection.clusters-of-each-subscriber
    description: Subscribers of different clusters of a service must each get the instances of their own clusters.
    violation: Subscribers of different clusters do not each get just their own instances in time
    tier: core
    lines:
      "2.0": {notApplicable: "pushes contain the instances of all clusters"}
      2.1.2: {expected: "different pushes {window} after the registrations", window: pushed}
    variants: [grpc]
    sources:
      - measured on 2.3.2 and 3.1.0

  - id: naming.selection.clusters-named
    description: Pushes and responses to subscriptions must name the clusters as they were subscribed, because clients find their listeners by this text.
    violation: A push or the response to a subscription does not name the clusters as subscribed
    tier: core
    lines:
      "2.0": {notApplicable: "pushes contain the instances of all clusters"}
      2.1.2: {expected: "the same clusters in the same order, in a push {window} after a registration", window: pushed}
    variants: [grpc]
    sources:
      - measured on 2.3.2 and 3.1.0

  - id: naming.selection.data-pushed
    description: A push must contain the weight, health, state, type, cluster and metadata of each instance.
    violation: A push has wrong or missing data of an instance, or does not arrive in time
    tier: core
    expected: "as registered, {window} after the registration"
    window: pushed
    variants: [grpc]
    sources:
      - spec runtime-push-reconnect §2a
      - measured on 2.0.3, 2.3.2 and 3.1.0

  - section: Length and order
    id: naming.selection.long-list
    description: An instance list for clients must contain all instances, without pages.
    violation: The instance list of a large service is incomplete
    tier: core
    lines:
      "2.0": {notApplicable: "the check needs a batch"}
      2.1.1: {expected: "130 instances over gRPC and over HTTP"}
    variants: [grpc-query, grpc-list]
    sources:
      - measured on 2.3.2 and 3.1.0

  - id: naming.selection.long-list-pushed
    description: A push must contain all instances of a large service.
    violation: The push for a large service is incomplete, late or missing
    tier: core
    lines:
      "2.0": {notApplicable: "the check needs a batch"}
      2.1.1: {expected: "130 instances {window} after their registration", window: pushed}
    variants: [grpc]
    sources:
      - measured on 2.3.2 and 3.1.0

  - id: naming.selection.instance-pages
    description: The pages of the instance list for administrators should contain every instance once, and the number of all.
    violation: The pages of the admin instance list omit or repeat instances, or have the wrong total
    expected: three instances on pages of two and one
    variants: [v1]
    sources:
      - measured on 2.0.3 and 2.3.2

  - id: naming.selection.any-order
    description: Lists of instances and services may have any order.
    expected: the order of a hash table
    notTested: Every order is valid, so all checks compare sets.
    sources:
      - nacos 2.5.1 naming/core/v2/index/ServiceStorage.java:107
