area: discovery
about: >-
  What clients, gateways and consoles read: lists of instances by cluster and health, lists of services, subscribers, and the
  properties that readers rely on.
variants: [http]

windows:
  visible: {"2.0": "(0s, 0.65s]"}

requirements:

  - section: Instances
    id: naming.discovery.clusters-selected
    description: An instance list for some clusters must contain the instances of exactly these clusters.
    violation: An instance list for some clusters does not contain exactly their instances
    tier: core
    expected: the instances of one cluster, those of two, and none for an unknown cluster
    variants: [http, grpc]
    sources:
      - spec naming-discovery-subscription §1b
      - nacos 2.5.1 naming/utils/ServiceUtil.java:252
      - measured on 1.4.8, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.discovery.healthy-only
    description: An instance list with healthyOnly=true must contain only healthy instances.
    violation: An instance list with healthyOnly=true does not contain exactly the healthy instances
    tier: core
    expected: no unhealthy instance; over v3 only the list for administrators has the filter
    variants: [http, grpc]
    sources:
      - spec naming-discovery-subscription §1b
      - nacos 2.5.1 naming/utils/ServiceUtil.java:252
      - measured on 1.4.8, 2.5.1 and 3.1.0

  - id: naming.discovery.label-selector
    description: A service with a selector of labels should list all instances if the server does not know the labels of the client.
    violation: A label selector hides instances from a client whose labels are unknown
    expected: all instances on a server without the plugin that has the labels
    sources:
      - nacos 2.5.1 naming/selector/LabelSelector.java:62
      - measured on 1.4.8, 2.5.1 and 3.1.0

  - id: naming.discovery.instance-data
    description: An instance list must contain the weight, health, state, type, cluster, service and metadata of each instance.
    violation: An instance list has wrong or missing data of an instance, such as weight or metadata
    tier: core
    lines:
      "1.4": {expected: "as registered, with weight 0 as a number; only Java clients get the name of the service with its group", values: {name: service}}
      "2.0": {expected: "as registered, with weight 0 as a number and the name of the service with its group", values: {name: grouped}}
    variants: [http, grpc]
    sources:
      - spec naming-health-protection §4b
      - nacos 2.5.1 api/naming/pojo/Instance.java:36
      - measured on 1.4.8, 2.5.1 and 3.1.0

  - id: naming.discovery.own-instance-id
    description: An instance that registers over gRPC with an id should be listed with this id.
    violation: An instance that registers over gRPC with its own id is not listed with that id
    lines:
      "2.0": {notTested: not verified against a real server of this line yet}
      2.2.0: {expected: instanceId as registered}
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/core/v2/service/ClientOperationService.java:94
      - measured on 2.3.2 and 3.1.0

  - id: naming.discovery.text-weight-refused
    description: The server should reject a registration over HTTP whose weight is text, and register nothing.
    violation: An HTTP registration whose weight is text is accepted, or registers the instance
    expected: status 400 over v1, status 500 over v2 and v3
    sources:
      - nacos 2.5.1 naming/pojo/instance/HttpRequestInstanceBuilder.java:105
      - measured on 1.4.8, 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.discovery.nan-weight
    description: A registration with the weight NaN should not lead to lists with a weight that is not a number.
    violation: A registration with the weight NaN leads to lists with a weight that is not a number
    lines:
      "1.4": {expected: "the instance is rejected, or listed with a number"}
      "3.0": {notTested: "it is only known that 3.1.0 lists the weight 1"}
    defects:
      - id: nan-weight-breaks-lists
        severe: true
        versions: [1.4..2.5]
        effect: After one registration with the weight NaN, instance lists contain a text instead of a number, and many clients cannot read them.
        checks: [legacy]
    sources:
      - nacos 2.5.1 naming/pojo/instance/HttpRequestInstanceBuilder.java:105
      - measured on 2.0.3, 2.3.2 and 3.1.0

  - id: naming.discovery.any-weight-over-grpc
    description: The server may accept weights above 10000 over gRPC.
    violation: An instance registered over gRPC does not keep a weight above 10000, unlike in Nacos
    expected: a weight of 20000 is listed
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/remote/rpc/handler/InstanceRequestHandler.java:65
      - measured on 2.5.1, 3.0.3 and 3.1.0

  - id: naming.discovery.list-time
    description: An instance list must contain its time in milliseconds, because clients ignore older lists, and the cache duration.
    violation: An instance list has a wrong or missing lastRefTime or cacheMillis
    tier: core
    expected: lastRefTime in milliseconds and a positive cacheMillis
    variants: [legacy, grpc]
    sources:
      - nacos 2.5.1 naming/utils/ServiceUtil.java:246
      - measured on 1.4.8, 2.5.1 and 3.1.0

  - id: naming.discovery.further-properties
    description: Lists may contain further properties, in any order and more than once.
    lines:
      "1.4": {expected: "dom, env, useSpecifiedURL, metadata and an MD5 checksum, fewer for an unknown service; valid and marked for each instance, for administrators also lastBeat and app"}
      "2.0": {expected: "allIPs, valid and an empty checksum; the heartbeat times of each instance"}
      "3.0": {expected: "as before, with allIps in place of allIPs"}
    notTested: They differ between lines that the same clients use. instance-data and list-time test those that clients need.
    sources:
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.discovery.obsolete-parameters
    description: The server may ignore the parameters isCheck, env and tid of an instance list, and app of a partial update.
    lines:
      "1.4": {expected: they are read; with isCheck=true the list is an empty object}
      "2.0": {notTested: not verified against a real server of this line yet}
      "2.5": {expected: ignored}
    notTested: Reading and ignoring them are both valid.
    sources:
      - source of Nacos 1.4.8 and 2.5.1

  - id: naming.discovery.disabled-for-administrators
    description: The instance list for administrators should contain disabled and unhealthy instances with their state.
    violation: Administrators do not see a disabled or unhealthy instance with its state
    expected: every instance of the cluster, and the disabled one when it is read by its address
    variants: [v1, v3]
    sources:
      - nacos 2.5.1 naming/core/CatalogServiceV2Impl.java:116
      - measured on 1.4.8, 2.5.1 and 3.1.0

  - section: Services
    id: naming.discovery.service-count
    description: Every page of a service list must contain the number of all services, because readers stop when they have so many.
    violation: A page of a service list has the wrong total number of services
    tier: core
    expected: the number of all services, on pages after the last one too
    variants: [http, grpc]
    defects:
      - id: service-count-of-one-page
        versions: [2.0.0..2.0.3]
        effect: A service list contains the number of services on its page, so that readers stop after the first page.
        checks: [v1, grpc]
        sources:
          - nacos 2.0.3 naming/remote/rpc/handler/ServiceListRequestHandler.java:56
          - measured on 2.0.3
    sources:
      - nacos 2.5.1 naming/core/ServiceOperatorV2Impl.java:139
      - measured on 1.4.8, 2.5.1 and 3.1.0

  - id: naming.discovery.service-pages
    description: The pages of a service list must contain every service once.
    violation: The pages of a service list omit or repeat services
    tier: core
    expected: three services on pages of two, one and none
    variants: [http, grpc]
    sources:
      - nacos 2.5.1 naming/core/ServiceOperatorV2Impl.java:139
      - measured on 1.4.8, 2.5.1 and 3.1.0
    defects:
      - id: page-beyond-the-end-full
        versions: [2.0.0]
        effect: A page beyond the end of a service list contains all services, so a client that reads until an empty page never ends.
        checks: [v1, grpc]
        sources: [nacos 2.0.0 naming/utils/ServiceUtil.java, measured on 2.0.0]
      - id: service-pages-ignored
        versions: [3.0.0..3.0.1]
        effect: Every page of a service list over v3 contains all services.
        checks: [v3]
        sources: ["nacos 3.0.1 naming/core/CatalogServiceV2Impl.java:175", measured on 3.0.1]

  - id: naming.discovery.invalid-page-over-grpc
    description: The server may accept a page number or size below 1 in a service list over gRPC.
    lines:
      "1.4": {notApplicable: this line has no gRPC API}
      "2.0": {notTested: not verified against a real server of this line yet}
      "2.5": {expected: the first page for such a number; no names and the full count for such a size}
    notTested: Accepting and rejecting it are both valid.
    sources:
      - measured on 2.5.1 and 3.0.3

  - id: naming.discovery.service-selector
    description: A service list over gRPC should omit the services that its selector excludes.
    violation: A service list over gRPC contains services that its selector excludes
    expected: no service for a selector that matches none
    variants: [grpc]
    defects:
      - id: service-selector-ignored
        versions: [2.0..]
        effect: A service list over gRPC contains services that its selector excludes.
        checks: [grpc]
        sweep: [{cases: 'list-services\S+ with selector'}]
    sources:
      - spec grpc-api §7.3c
      - nacos 2.5.1 naming/remote/rpc/handler/ServiceListRequestHandler.java:55
      - measured on 2.5.1 and 3.1.0

  - id: naming.discovery.service-summary
    description: The service list for administrators should contain the numbers of clusters, instances and healthy instances of each service.
    violation: The service list for administrators has wrong counts of clusters or instances
    expected: clusterCount, ipCount with disabled instances, and healthyInstanceCount
    variants: [v1, v3]
    sources:
      - nacos 2.5.1 naming/core/CatalogServiceV2Impl.java:144
      - measured on 1.4.8, 2.5.1 and 3.1.0

  - section: Subscriptions
    id: naming.discovery.subscription-clusters
    description: The response to a subscription of some clusters must contain the instances of exactly these clusters.
    violation: The response to a subscription does not contain exactly the instances of its clusters
    tier: core
    expected: the instances of the cluster
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/remote/rpc/handler/SubscribeServiceRequestHandler.java:80
      - measured on 2.0.4, 2.5.1 and 3.1.0

  - id: naming.discovery.pushed-clusters
    description: Pushes must contain only the instances of the subscribed clusters.
    violation: A gRPC push is late or missing, or does not match the subscribed clusters
    tier: core
    expected: "the instances of the cluster {window} after a registration in it"
    window: visible
    variants: [grpc]
    defects:
      - id: pushes-ignore-clusters
        versions: [2.0.0..2.1.1]
        simulatedIn: ["2.0"]
        effect: Subscribers of one cluster receive the instances of all clusters.
        checks: [grpc]
        explore: [{differences: 'pushes\..*', steps: clusters=, ofReference: true}]
    sources:
      - nacos 2.5.1 naming/utils/ServiceUtil.java:168
      - measured on 2.0.4, 2.5.1 and 3.1.0

  - id: naming.discovery.enabled-state-pushed
    description: Subscribers must be notified when an instance is disabled or enabled again.
    violation: Subscribers are not notified in time when an instance is disabled or enabled
    tier: core
    expected: "a push without the instance, and later one with it, each {window} after the request"
    window: visible
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/core/v2/metadata/InstanceMetadataProcessor.java:107
      - measured on 2.5.1 and 3.1.0

  - id: naming.discovery.subscribers-listed
    description: The server should list the subscribers of a service for administrators until their subscriptions end.
    violation: The list of subscribers omits a subscriber, or keeps one whose subscription has ended
    expected: both subscribers, then one; clients with the same address and version are listed as one
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/controllers/ServiceController.java:252
      - measured on 2.5.1 and 3.1.0

  - id: naming.discovery.subscriber-properties
    description: A list of subscribers may contain the port and the clusters of each.
    lines:
      "1.4": {expected: neither}
      "2.0": {notTested: not verified against a real server of this line yet}
      "2.5": {expected: port and cluster}
    notTested: Both results are valid.
    sources:
      - source of Nacos 1.4.8 and 2.5.1

  - id: naming.discovery.subscriber-pages
    description: Every page of a list of subscribers should contain the number of all subscribers.
    violation: A page of a list of subscribers has the wrong entries or the wrong total
    expected: one subscriber on the second page of two, and the number 2
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/controllers/ServiceController.java:252
      - measured on 2.5.1 and 3.1.0

  - section: Patterns of services
    id: naming.discovery.watched-services
    description: The server must send a client the services that match a pattern, and later each one that is added or removed.
    violation: A fuzzy watch does not report an existing, added or removed service in time
    variants: [grpc]
    lines:
      "2.0": {notApplicable: the server has no such requests}
      "3.0": {expected: "the existing service {window} after the request, then the new and the removed one", window: "(0s, 1.2s]"}
    sources:
      - spec naming-discovery-subscription §4a
      - measured on 3.0.3 and 3.1.0

  - id: naming.discovery.watch-finished
    description: The server must tell a client when it has sent all existing services of a pattern, because the client waits for that.
    violation: A fuzzy watch does not report in time that all existing services have been sent
    tier: core
    lines:
      "2.0": {notApplicable: "the server has no such requests"}
      "3.0": {expected: "a last message {window} after the request", window: "(0s, 2s]"}
    variants: [grpc]
    sources:
      - measured on 3.1.0

  - id: naming.discovery.watch-limits
    description: The server may reject patterns of services or omit matches when a limit is reached.
    notTested: The limits are 20 patterns for the whole server and 500 services for each.
    lines:
      "1.4": {notApplicable: the server has no such requests}
      "3.0": {expected: "20 patterns, 500 services for each"}
    sources:
      - spec naming-discovery-subscription §4b
      - nacos 3.0.3 naming/core/v2/index/NamingFuzzyWatchContextService.java:156
