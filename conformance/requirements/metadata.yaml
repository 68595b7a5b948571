area: metadata
about: >-
  What operators change about instances: metadata, weight, and whether they are enabled. Since Nacos 2.0, the server stores
  these changes apart from what clients register, and they win. In Nacos 1.4 the last writer wins.
variants: [http]

windows:
  visible: {"2.0": "(0s, 0.65s]"}

requirements:

  - section: Updates
    id: naming.metadata.update-overrides-metadata
    description: Metadata that an operator sets must override registered metadata with the same key.
    violation: An instance has the wrong metadata after an operator updates it
    tier: core
    lines:
      "1.4": {expected: the update replaces all registered metadata, values: {metadata: "b=2,c=3"}}
      "2.0": {expected: "the metadata of the operator, and registered keys that the update omits", values: {metadata: "a=1,b=2,c=3"}}
    variants: [http, grpc]
    sources:
      - spec naming-metadata-selector §1a
      - nacos 2.5.1 naming/utils/InstanceUtil.java:80
      - measured on 1.4.8, 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.metadata.update-overrides-weight
    description: A weight that an operator sets must replace the registered one.
    violation: The weight that an operator sets does not replace the registered weight of an instance
    tier: core
    expected: the weight of the operator
    variants: [http, grpc]
    imprecise:
      statement: Operational metadata overrides registered metadata with the same key.
      servers: It also replaces the weight and the enabled state, with their defaults if the update omits them.
    sources:
      - nacos 2.5.1 naming/utils/InstanceUtil.java:80
      - measured on 1.4.8, 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.metadata.update-disables
    description: An instance that an operator disables must disappear from instance lists until the operator enables it.
    violation: An instance stays listed when an operator disables it, or stays hidden when enabled again
    tier: core
    expected: not listed, then listed again
    sources:
      - nacos 2.5.1 naming/utils/InstanceUtil.java:80
      - measured on 1.4.8, 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.metadata.update-of-one-instance
    description: An update must not change instances at other ports, or at the same address in other clusters or services.
    violation: An instance update changes instances at other ports or in other clusters or services
    tier: core
    expected: the others as they have registered
    variants: [http]
    sources:
      - spec naming-instance-lifecycle §5c
      - measured on 2.3.2 and 3.1.0

  - id: naming.metadata.update-in-detail
    description: The details of an instance should show the weight and metadata that an operator has set.
    violation: The details of an instance lack the weight or metadata that an operator has set
    expected: as in the instance list
    variants: [http]
    sources:
      - measured on 2.3.2 and 3.1.0

  - id: naming.metadata.update-keeps-health
    description: An update should not make an unhealthy instance healthy.
    violation: An update makes an unhealthy instance healthy
    expected: unhealthy until its next heartbeat
    variants: [http]
    sources:
      - measured on 2.3.2 and 3.1.0

  - id: naming.metadata.update-registers-nothing
    description: An update of an unknown instance should not register it.
    violation: An update of an unknown instance registers it
    lines:
      "1.4": {notApplicable: "it registers the instance, unless a Java client sends it"}
      "2.0": {expected: "not listed"}
    variants: [http]
    sources:
      - measured on 2.3.2 and 3.1.0

  - id: naming.metadata.update-replaces-update
    description: An update must replace all that an earlier update has set.
    violation: A second update of an instance does not replace all that the first has set
    lines:
      "1.4": {expected: no metadata after an update without metadata, values: {metadata: ""}}
      "2.0": {expected: only the registered metadata after an update without metadata, values: {metadata: "e=5"}}
    sources:
      - spec naming-instance-lifecycle §5a
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:125
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.metadata.update-checks-weight
    description: The server must reject an update with a weight above 10000, and change nothing.
    violation: An instance update with a weight above 10000 is accepted, or changes the weight
    expected: an error, and the former weight
    sources:
      - spec naming-instance-lifecycle §5a
      - nacos 2.5.1 naming/controllers/v2/InstanceControllerV2.java:150
      - measured on 1.4.8, 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.metadata.update-checks-weight-text
    description: The error for an update with a weight above 10000 should have the same status and text as in Nacos.
    violation: The error for an update with a weight above 10000 has the wrong status or text
    tier: strict
    lines:
      "1.4": {expected: "status 500: caused: instance format invalid: The weights range from 0.0 to 10000.0;", values: {status: "500", text: "caused: instance format invalid: The weights range from 0.0 to 10000.0;"}, exceptChecks: [v2]}
      2.4.2: {expected: "status 400: instance format invalid: The weights range from 0.0 to 10000.0; code 21001 over v2 and v3", values: {status: "400", text: "instance format invalid: The weights range from 0.0 to 10000.0"}}
    sources:
      - nacos 2.5.1 naming/controllers/v2/InstanceControllerV2.java:150
      - measured on 1.4.8, 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.metadata.update-needs-service
    description: The server should reject an update of an instance whose service does not exist.
    violation: An update of an instance of an unknown service is accepted
    lines:
      "1.4": {notApplicable: the update registers the instance}
      "2.0": {expected: an error}
    sources:
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:125
      - measured on 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.metadata.update-needs-service-text
    description: The error for an update in an unknown service should have the same status and text as in Nacos.
    violation: The error for an instance update in an unknown service has the wrong status or text
    tier: strict
    lines:
      "1.4": {notApplicable: the update registers the instance}
      "2.0":
        exceptChecks: [v2]
        expected: "status 500: service not found"
        values:
          status: "500"
          text: "caused: service not found, namespace: public, service: Service{namespace='public', group='DEFAULT_GROUP', name='{service}', ephemeral=true, revision=0};"
      2.4.2:
        expected: "status 400: service not found; code 21004 over v2 and v3"
        values:
          status: "400"
          text: "service not found, namespace: public, service: Service{namespace='public', group='DEFAULT_GROUP', name='{service}', ephemeral=true, revision=0}"
    sources:
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:125
      - measured on 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.metadata.update-pushed
    description: The server should push the change of an operator to subscribers.
    violation: The change of an instance by an operator is not pushed to subscribers in time
    expected: pushed {window} after the response
    window: visible
    variants: [grpc, grpc-disabled]
    sources:
      - spec naming-metadata-selector §1b
      - nacos 2.5.1 naming/core/v2/metadata/InstanceMetadataProcessor.java:107
      - measured on 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.metadata.reserved-for-agents
    description: The server must reject requests of users that set metadata keys beginning with "__nacos.agent.endpoint.".
    lines:
      "1.4": {notApplicable: Nacos does not reserve these keys}
      3.3.0: {expected: rejected}
    notTested: Not verified against a real server yet.
    sources:
      - spec naming-metadata-selector §2b

  - id: naming.metadata.internal-keys
    description: Metadata keys of users should not collide with those that the server uses internally.
    expected: any key is listed as registered
    notTested: Nacos then fails to build the list every second, for as long as the instance is registered.
    defects:
      - id: internal-key-breaks-lists
        versions: [2.5.1..]
        effect: One instance with the metadata key publishInstanceWeight makes every list of its service return status 500.
    sources:
      - nacos 2.5.1 naming/utils/InstanceUtil.java:53

  - id: naming.metadata.null-values
    description: The server may reject an update with null as a metadata value, or omit the key.
    expected: status 500 up to Nacos 2.5.1, omitted since 2.5.2
    notTested: Both results are valid.
    sources:
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:139

  - section: Registrations after an update
    id: naming.metadata.registration-keeps-metadata
    description: Metadata that an operator has set must stay when the instance registers again with other values.
    violation: An instance that registers again loses the metadata of an operator, or its own other keys
    tier: core
    lines:
      "1.4": {notApplicable: the registration replaces it}
      "2.0": {expected: "the metadata of the operator, and the other registered keys"}
    variants: [http, grpc]
    sources:
      - spec naming-metadata-selector §1a
      - nacos 2.5.1 naming/utils/InstanceUtil.java:80
      - measured on 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.metadata.registration-keeps-weight
    description: The weight that an operator has set must stay when the instance registers again with another one.
    violation: An instance that registers again loses the weight that an operator has set
    tier: core
    lines:
      "1.4": {notApplicable: the registration replaces it}
      "2.0": {expected: the weight of the operator}
    variants: [http, grpc]
    sources:
      - nacos 2.5.1 naming/utils/InstanceUtil.java:80
      - measured on 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.metadata.registration-keeps-disabled
    description: An instance that an operator has disabled must stay disabled when it registers again as enabled.
    violation: An instance that an operator has disabled is listed again when it registers again
    tier: core
    lines:
      "1.4": {notApplicable: the registration enables it}
      "2.0": {expected: not listed}
    sources:
      - nacos 2.5.1 naming/utils/InstanceUtil.java:80
      - measured on 2.5.1, 3.0.3 and 3.1.0

  - id: naming.metadata.restart-keeps-update
    description: Weight and metadata that an operator has set should apply again when an instance deregisters and returns after seconds.
    violation: An instance that deregisters and soon returns loses the changes of an operator
    lines:
      "1.4": {notApplicable: lost with the instance}
      "2.0": {expected: "the weight and metadata of the operator, and the other registered keys"}
    variants: [http, grpc]
    sources:
      - nacos 2.5.1 naming/core/v2/metadata/NamingMetadataManager.java:260
      - measured on 2.0.4, 2.5.1 and 3.0.3

  - id: naming.metadata.return-keeps-update
    description: Weight and metadata that an operator has set must apply again when an instance returns after a lost connection, after missing heartbeats, or as a persistent one.
    violation: An expired, disconnected or persistent instance returns without the changes of an operator
    tier: core
    lines:
      "1.4": {notApplicable: "they are removed with the instance"}
      "2.0": {expected: "the values of the operator"}
    variants: [grpc-reconnected, expired, persistent]
    sources:
      - spec naming-metadata-selector §5a
      - measured on 2.3.2 and 3.1.0

  - id: naming.metadata.update-survives
    description: Weight and metadata that an operator has set should stay when the server restarts.
    violation: A restart of the server loses the weight or metadata that an operator has set
    lines:
      "1.4": {notApplicable: changes of operators are not stored apart from the instance}
      "2.0": {notTested: not verified against a real server of this line yet}
      "2.5": {expected: "as set, for a persistent instance and for an ephemeral one that registers again"}
    variants: [persistent, ephemeral]
    defects:
      - id: update-hidden-after-restart
        versions: [2.0..]
        simulatedIn: []
        effect: >-
          A node that starts from a Raft snapshot, or catches up by one, can list an instance without the weight and metadata that
          an operator has set, until its service changes.
        workaround: The values are still stored, and need no rollback. Repair the lists after each start of a node.
        scenario: restart
        chaos:
          - checks: [chaos.metadata]
            symptoms:
              - code: hidden-after-snapshot
                where:
                  data: [metadata]
                  fault: [start-from-snapshot]
                  written: [before]
                  given: [began-in-recovery, instance-listed, was-right]
                  wrong: [missing]
                  nodes: all
              - code: hidden-after-snapshot
                where:
                  data: [metadata]
                  fault: [restart]
                  written: [before]
                  given: [updates-from-snapshot, began-in-recovery, instance-listed, was-right]
                  wrong: [missing]
                  nodes: all
          - checks: [chaos.read-back]
            symptoms:
              - code: hidden-after-snapshot
                where:
                  data: [persistent-instances, ephemeral-instances]
                  writes: [update|update-partly|update-metadata]
                  fault: [start-from-snapshot, catch-up-by-snapshot]
                  written: [before, during]
                  wrong: [weight, enabled, metadata]
                  nodes: all
                  lasts: to-the-end
              - code: hidden-after-snapshot
                where:
                  data: [persistent-instances, ephemeral-instances]
                  writes: [update|update-partly|update-metadata]
                  fault: [restart]
                  written: [before, during]
                  given: [updates-from-snapshot]
                  wrong: [weight, enabled, metadata]
                  nodes: all
                  lasts: to-the-end
        sources: [measured on 2.5.1 and 3.2.2, NamingMetadataManager.loadInstanceMetadataSnapshot is the same from 2.0.0 to 3.3.2]
    sources:
      - nacos 2.5.1 naming/core/v2/metadata/InstanceMetadataProcessor.java:88
      - measured on 2.3.2 and 3.1.0

  - id: naming.metadata.beat-keeps-update
    description: Weight and metadata that an operator has set must stay when the instance sends heartbeats.
    violation: A heartbeat overwrites the weight or metadata that an operator has set
    tier: core
    expected: the values of the operator after a light and a full heartbeat
    variants: [http]
    sources:
      - spec naming-metadata-selector §1a
      - measured on 2.3.2 and 3.1.0

  - id: naming.metadata.last-writer-wins
    description: A registration should replace what operators have changed if the server does not store their changes apart.
    violation: A registration does not replace the changes of an operator, unlike in Nacos 1
    lines:
      "1.4": {expected: only the registered weight and metadata}
      "2.0": {notApplicable: the changes of operators win}
    variants: [v1]
    sources:
      - nacos 1.4.8 naming/core/ServiceManager.java:552
      - measured on 1.4.8

  - id: naming.metadata.kept-for-other-client
    description: The server must keep the changes of an operator when one of two clients that have registered the instance disconnects.
    lines:
      "1.4": {notApplicable: lost with the instance}
      "2.0": {notApplicable: "lost after a minute, against the official specification"}
      3.3.0: {expected: kept}
    notTested: No release that keeps the changes was run.
    sources:
      - spec naming-metadata-selector §5b
      - https://github.com/alibaba/nacos/issues/11890

  - id: naming.metadata.kept-for-ever
    description: The server may keep the changes of an operator without a time limit if the instance was part of a batch or persistent.
    expected: kept for batches, and in Nacos 2.0 for persistent instances
    notTested: Keeping and removing them are both valid.
    sources:
      - nacos 2.5.1 naming/core/v2/metadata/NamingMetadataManager.java:235

  - id: naming.metadata.expiry-spares-service
    description: Removing expired metadata should change neither the settings nor the instances of a service that is in use.
    expected: the service stays as it is
    notTested: It takes up to four minutes, and only the source of Nacos 2.0 shows the defect.
    defects:
      - id: expiry-removes-service-settings
        versions: [2.0.4]
        fixUnknown: true
        effect: A service loses its protection threshold a minute after its last updated instance has gone.
    sources:
      - nacos 2.0.4 naming/core/v2/metadata/NamingMetadataManager.java:152

  - section: Partial updates
    id: naming.metadata.partial-update-keeps-metadata
    description: A partial update of the weight must not change metadata.
    violation: A partial update of the weight changes the metadata, or does not set the weight
    lines:
      "1.4": {expected: as before, values: {metadata: "b=2,c=3"}}
      "2.0": {expected: as before, values: {metadata: "a=1,b=2,c=3"}}
    variants: [v1, v3]
    sources:
      - spec naming-instance-lifecycle §5b
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:147
      - measured on 1.4.8, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.metadata.partial-update-keeps-weight
    description: A partial update of the metadata must replace all metadata that operators have set, and not change their weight.
    violation: A partial update of the metadata gives the wrong metadata, or changes the weight
    lines:
      "1.4": {expected: the new metadata alone and the former weight, values: {metadata: "c=4"}}
      "2.0": {expected: "the new metadata, registered metadata, and the former weight", values: {metadata: "a=1,b=1,c=4"}}
    variants: [v1, v3]
    defects:
      - id: partial-update-over-v3-resets-weight
        versions: [3.0..]
        effect: Every partial update over v3 that omits the weight sets it to 1.
        checks: [v3]
    sources:
      - spec naming-instance-lifecycle §5b
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:147
      - nacos 3.0.3 naming/model/form/InstanceForm.java:87
      - measured on 1.4.8, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.metadata.first-partial-update-keeps-weight
    description: The first partial update of the metadata should not change the registered weight.
    violation: The first partial update of the metadata changes the registered weight of an instance
    expected: the registered weight
    variants: [v1, v3]
    defects:
      - id: first-partial-update-resets-weight
        versions: [2.0..]
        effect: The first partial update of an instance sets its weight to 1 and enables it.
        checks: [v1, v3]
        sweep: [{cases: 'update-partly\S+ .*without weight', properties: [weight]}]
        explore: [{differences: '.*\.(weight|enabled)', steps: update-partly, ofReference: true}]
    sources:
      - spec naming-instance-lifecycle §5b
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:155
      - measured on 1.4.8, 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.metadata.partial-update-unchecked
    description: A partial update may accept any weight and ignore the parameter healthy.
    expected: no error
    notTested: A server that is stricter is also valid. On Nacos 1.4, an invalid weight makes later partial updates fail.
    sources:
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - section: Updates of several instances
    id: naming.metadata.batch-changes-named-instances
    description: A metadata update that names instances should add its keys to these instances only.
    violation: A batch metadata update does not add its keys to exactly the instances that it names
    expected: "the new keys beside the others, and no change of other instances"
    inCluster: # the request has no address, so one fixed node serves it
      "2.0": {expected: "a change of the named instances once all nodes have them, {window} after their registration", window: "(0s, 3.2s]"}
      "2.5": {expected: "a change of the named instances once all nodes have them, {window} after their registration", window: "(0s, 2.2s]"}
    sources:
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:277
      - measured on 1.4.8, 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.metadata.batch-answer
    description: The response to a metadata update of several instances should list those that were changed.
    violation: The response to a batch metadata update does not list exactly the changed instances
    tier: strict
    expected: "updated: ip:port:unknown:cluster:ephemeral"
    sources:
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:289
      - measured on 1.4.8, 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.metadata.batch-without-instances
    description: A metadata update that names no instances should change all instances of the service.
    violation: A metadata update that names no instances does not change all instances of the service
    lines:
      "1.4": {notApplicable: it changes nothing}
      "2.0": {expected: all instances have the new key}
    inCluster:
      "2.0": {expected: all instances that have reached all nodes have the new key}
    sources:
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:315
      - measured on 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.metadata.batch-removes-keys
    description: Operators should be able to remove metadata keys that they have set.
    violation: An instance has the wrong metadata after an operator removes keys
    lines:
      "1.4": {expected: "removed, and so are registered keys", values: {metadata: "y=1"}}
      "2.0": {expected: "removed; registered keys stay", values: {metadata: "a=1,y=1,z=1"}}
    sources:
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:277
      - measured on 1.4.8, 2.0.4, 2.5.1, 3.0.3 and 3.1.0

tolerated:
  - reason: Nacos reads the old values before it writes, so one of two changes at the same moment can be lost.
    sweep: [{cases: 'update\S+ \d+ ms before "(update-partly|\w+-metadata)'}]
  - reason: Nacos writes the whole instance back, so a change can undo a registration or a deregistration at the same moment.
    releases: "1.4"
    sweep: [{cases: '\S+ \d+ ms before "(update-partly|\w+-metadata)'}]
