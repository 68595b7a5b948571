area: protection
about: >-
  The protection threshold of a service. If too few of its instances are healthy, lists show all as healthy, so that clients
  spread their requests instead of overloading the healthy ones.
variants: [http, grpc]

requirements:

  - section: The ratio
    id: naming.protection.threshold-reached
    description: If the ratio of healthy instances is the protection threshold or less, lists must show all instances as healthy.
    violation: A list does not show all instances as healthy when the protection threshold is reached
    tier: core
    expected: with the threshold 0.5, all are shown as healthy if one of two or one of four is
    sources:
      - spec naming-health-protection §5a
      - nacos 2.5.1 naming/utils/ServiceUtil.java:213
      - nacos 1.4.8 naming/controllers/InstanceController.java:748
      - measured on 1.4.8, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.protection.threshold-not-reached
    description: If the ratio of healthy instances in the requested clusters is above the protection threshold, lists must show the health of each instance.
    violation: A list shows the wrong health although the protection threshold is not reached
    tier: core
    expected: three of four healthy instances and the threshold 0.5 give one unhealthy instance, although half of the service is unhealthy
    sources:
      - nacos 2.5.1 naming/utils/ServiceUtil.java:213
      - nacos 1.4.8 naming/controllers/InstanceController.java:702
      - measured on 1.4.8, 2.5.1 and 3.1.0

  - id: naming.protection.exact-ratio
    description: The server must compare the ratio and the protection threshold with the same precision, and round neither.
    violation: The protection threshold is applied wrongly when the healthy ratio is at or just above it
    expected: seven of ten healthy instances reach 0.7, but not 0.69
    variants: [above, equal]
    sources:
      - spec naming-health-protection §5a
      - measured on 2.3.2 and 3.1.0

  - id: naming.protection.ends-with-recovery
    description: Lists must show the health of each instance again when enough instances have recovered.
    violation: A list does not show the real health again once enough instances have recovered
    tier: core
    expected: unhealthy instances are shown as such after the eighth of ten is healthy, at the threshold 0.7
    variants: [list]
    sources:
      - spec naming-health-protection §5a
      - measured on 2.3.2 and 3.1.0

  - id: naming.protection.any-cause
    description: The protection threshold must also apply to instances that miss their heartbeats, and to persistent instances.
    violation: The protection threshold is applied wrongly to persistent instances or missed heartbeats
    tier: core
    expected: one of two healthy instances and the threshold 0.6 give two healthy instances
    variants: [heartbeats, persistent]
    sources:
      - spec naming-health-protection §5a
      - measured on 2.3.2 and 3.1.0

  - id: naming.protection.disabled-not-counted
    description: Disabled instances must not count in the ratio.
    violation: Disabled instances count in the ratio for the protection threshold
    expected: one of two healthy instances, beside two disabled ones, reaches the threshold 0.5
    defects:
      - id: disabled-instances-counted
        versions: ["1.4"]
        effect: Disabled instances count as unhealthy, so that disabling some makes lists show the unhealthy ones as healthy.
        checks: [v1]
    sources:
      - spec naming-health-protection §5b
      - nacos 2.5.1 naming/utils/ServiceUtil.java:186
      - measured on 1.4.8, 2.5.1 and 3.1.0

  - id: naming.protection.weights-not-counted
    description: Instances should count in the ratio whatever their weight is.
    violation: The weights of instances affect whether the protection threshold is reached
    expected: healthy instances with the weight 0 count as healthy
    variants: [list]
    sources:
      - measured on 2.3.2 and 3.1.0

  - id: naming.protection.healthy-only-first
    description: A list with healthyOnly=true must not contain unhealthy instances when the threshold is reached.
    violation: A healthyOnly list has the wrong instances when the protection threshold is reached
    tier: core
    expected: only the healthy instance
    variants: [legacy, grpc]
    defects:
      - id: protection-overrides-healthy-only
        versions: [1.4..2.0.3]
        effect: When the protection threshold is reached, a list with healthyOnly=true contains unhealthy instances, shown as healthy.
        checks: [v1, grpc]
    sources:
      - spec naming-health-protection §5b
      - nacos 2.5.1 naming/utils/ServiceUtil.java:186
      - measured on 1.4.8, 2.5.1 and 3.1.0

  - id: naming.protection.threshold-zero
    description: A service with the protection threshold 0 may show all instances as healthy when none is.
    violation: With protection threshold 0 and no healthy instance, a list does not show all as healthy
    expected: two unhealthy instances are shown as healthy
    sources:
      - nacos 2.5.1 naming/utils/ServiceUtil.java:213
      - measured on 1.4.8, 2.5.1 and 3.1.0

  - id: naming.protection.threshold-negative
    description: A negative protection threshold may mean 0, or before Nacos 2.0 that it is never reached.
    violation: A negative protection threshold has another effect than in this release of Nacos
    lines:
      "1.4": {expected: two unhealthy instances are shown as unhealthy, values: {state: unhealthy}}
      "2.0": {expected: two unhealthy instances are shown as healthy, values: {state: healthy}}
    sources:
      - nacos 2.5.1 naming/utils/ServiceUtil.java:209
      - measured on 1.4.8, 2.5.1 and 3.1.0

  - id: naming.protection.settings-needed
    description: The protection threshold may be ignored until the service is created or updated by a request.
    violation: A service without settings does not list its instances as unhealthy when all of them are
    lines:
      "1.4": {notApplicable: "every service has the threshold 0, so that none healthy means all are shown as healthy"}
      "2.0": {expected: two unhealthy instances are shown as unhealthy}
    defects:
      - id: threshold-ignored-without-service
        versions: [2.0..]
        effect: A protection threshold is ignored until the service is created or updated by a request, so that registering instances is not enough.
    imprecise:
      statement: The protection applies when the ratio is the threshold or less.
      servers: Since 2.0 it applies only after the service or one of its clusters got settings. Then the default 0 is reached when no instance is healthy.
    sources:
      - nacos 2.5.1 naming/utils/ServiceUtil.java:188
      - measured on 1.4.8, 2.5.1 and 3.1.0

  - section: What clients see
    id: naming.protection.threshold-reported
    description: Lists must report whether the protection threshold is reached.
    violation: An instance list has a wrong or missing reachProtectionThreshold
    tier: core
    lines:
      "1.4": {notApplicable: lists do not report it}
      "2.0": {expected: "reachProtectionThreshold is true when all instances are shown as healthy, also if they are and the threshold is 1; false otherwise and in empty lists"}
    variants: [legacy, grpc]
    sources:
      - spec naming-health-protection §5a
      - nacos 2.5.1 naming/utils/ServiceUtil.java:213
      - measured on 2.5.1 and 3.1.0

  - id: naming.protection.health-kept
    description: The protection threshold must not change the health of instances.
    violation: The protection threshold changes the stored health of an instance
    expected: unhealthy when the instance is read by its address, in the statuses, and in lists after the threshold is lowered to 0.4
    sources:
      - spec naming-health-protection §5c
      - nacos 2.5.1 naming/utils/ServiceUtil.java:217
      - measured on 1.4.8, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.protection.removal-continues
    description: The protection threshold must not keep instances beyond their delete timeout.
    violation: The protection threshold keeps an instance beyond its delete timeout
    tier: core
    expected: removed as without a threshold
    variants: [list]
    sources:
      - spec naming-health-protection §5c
      - measured on 2.3.2 and 3.1.0

  - id: naming.protection.protection-pushed
    description: Pushes and responses to subscriptions must show all instances as healthy when the threshold is reached.
    violation: A gRPC subscriber does not see in time that the protection threshold makes all healthy
    tier: core
    expected: "two healthy instances and reachProtectionThreshold {window} after the second one registers as unhealthy"
    window: "(0s, 0.65s]"
    variants: [grpc]
    defects:
      - id: subscription-unprotected
        versions: [2.0.0..2.0.3]
        effect: The response to a subscription of all clusters ignores the protection threshold.
        checks: [grpc]
        sources: ["nacos 2.0.3 naming/remote/rpc/handler/SubscribeServiceRequestHandler.java:74", measured on 2.0.3]
    sources:
      - spec naming-health-protection §5a
      - nacos 2.5.1 naming/push/v2/executor/PushExecutorRpcImpl.java:58
      - measured on 2.5.1 and 3.1.0

  - id: naming.protection.protection-in-datagrams
    description: Pushes over UDP must show all instances as healthy when the threshold is reached.
    violation: A UDP subscriber does not see in time that the protection threshold makes all healthy
    tier: core
    expected: "a healthy instance {window} after it registers as unhealthy"
    window: "(0s, 1.1s]"
    variants: [udp]
    sources:
      - measured on 2.3.2 and 3.1.0

  - id: naming.protection.threshold-not-pushed
    description: The server may leave subscribers without a push when only the threshold changes.
    violation: A change of only the protection threshold causes a push, unlike in Nacos
    expected: no push until the next change of an instance
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/core/v2/metadata/ServiceMetadataProcessor.java:125
      - measured on 2.5.1 and 3.1.0

  - id: naming.protection.console-flag
    description: The service list for administrators may show whether the protection threshold is reached.
    expected: triggerFlag, from all instances of the service
    notTested: Nacos computes it with another precision than for lists, so it is false for seven of ten at 0.7, where lists are protected.
    sources:
      - nacos 2.5.1 naming/core/CatalogServiceV2Impl.java:180

  - id: naming.protection.after-selector
    description: The ratio should be that of the instances that the selector of the service leaves.
    expected: counted again after the selector
    notTested: A selector removes instances only on servers with a plugin that has the labels.
    sources:
      - nacos 2.5.1 naming/utils/ServiceUtil.java:199
