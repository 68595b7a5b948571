area: details
about: >-
  Exact texts, properties and corner cases in which the release lines differ. They matter to those who replace a server without
  changing its clients and scripts. Each source names a decision in `nacos-tck list lines --json`, which
  has the code or recording behind it. JSON is compared without white space.
variants: [v1]

requirements:

  - section: Instances
    id: naming.details.list-format
    description: An instance list should have the properties of its release line.
    violation: An instance list over v1 has other properties than in this release of Nacos
    tier: strict
    lines:
      "1.4": {expected: 'status 200, with `"dom":`', values: {status: "200", with: '"dom":'}}
      "2.0": {expected: 'status 200, with `"allIPs":false`, without `"dom":`', values: {status: "200", with: '"allIPs":false', without: '"dom":'}}
      "3.0": {expected: 'status 200, with `"allIps":false`, without `"dom":`', values: {status: "200", with: '"allIps":false', without: '"dom":'}}
    sources: [decision V1.ClassicLists]

  - id: naming.details.null-beat
    description: A heartbeat whose JSON is null should count as a light heartbeat.
    violation: A heartbeat whose JSON is null is not accepted as a light heartbeat
    tier: strict
    lines:
      "1.4": {expected: 'status 200, with `"code":10200`', values: {status: "200", with: '"code":10200'}}
      "2.0": {notApplicable: 'it causes an internal error'}
    sources: [decision Heartbeat.NullBeatFails]

  - id: naming.details.invalid-interval
    description: The response to a heartbeat should have a fixed interval if that of the instance is not a number.
    violation: An instance whose heartbeat interval is not a number is told the wrong interval
    assumes: [clientBeatInterval]
    tier: strict
    lines:
      "1.4": {expected: 'status 200, with `"clientBeatInterval":5000`', values: {status: "200", with: '"clientBeatInterval":5000'}}
      "2.0": {expected: 'status 200, with `"clientBeatInterval":0`', values: {status: "200", with: '"clientBeatInterval":0'}}
    sources: [decision Heartbeat.InvalidIntervalIsZero]

  - id: naming.details.beat-without-metadata
    description: An instance that a full heartbeat registers without metadata should have empty metadata, in Nacos 1 null.
    violation: An instance registered by a full heartbeat without metadata is listed with wrong metadata
    tier: strict
    lines:
      "1.4": {expected: 'status 200, with `"metadata":null,"port"`', values: {status: "200", with: '"metadata":null,"port"'}}
      "2.0": {expected: 'status 200, with `"metadata":{}`, without `"metadata":null,"port"`', values: {status: "200", with: '"metadata":{}', without: '"metadata":null,"port"'}}
    sources: [decision Heartbeat.FullBeatNullMetadata]

  - id: naming.details.generated-id
    description: The id generator snowflake should count the instances of a service from 0.
    violation: The id generator snowflake does not number the instances of a service from 0
    tier: strict
    lines:
      "1.4": {expected: 'status 200, with `"instanceId":"0"`', values: {status: "200", with: '"instanceId":"0"'}}
      "2.0": {notApplicable: 'ids contain the cluster and the service'}
    sources: [decision Registration.SmallIDs]

  - id: naming.details.kept-id
    description: An instance that registers again should keep its id.
    violation: An instance loses its id when it registers again
    tier: strict
    lines:
      "1.4": {expected: 'status 200, with `"instanceId":"0"`', values: {status: "200", with: '"instanceId":"0"'}}
      "2.0": {notApplicable: 'every registration makes an id'}
    sources: [decision Registration.KeepsID]

  - id: naming.details.application
    description: The instance list for administrators should contain the application of an instance.
    violation: The instance list for administrators omits the application of an instance
    tier: strict
    lines:
      "1.4": {expected: 'status 200, with `"app":"tck-shop"`', values: {status: "200", with: '"app":"tck-shop"'}}
      "2.0": {notApplicable: 'instances have no application'}
    sources: [decision Registration.Apps]

  - id: naming.details.type-of-instance
    description: A persistent instance beside ephemeral ones should be listed as persistent.
    violation: A persistent instance beside ephemeral ones is not listed as persistent
    tier: strict
    lines:
      "1.4": {expected: 'status 200, with `"ephemeral":false`', values: {status: "200", with: '"ephemeral":false'}}
      "2.0": {notApplicable: 'a service has instances of one type'}
    sources: [decision View.KindOfInstance]

  - id: naming.details.health-of-clusters
    description: An address in several clusters may have the same health in all of them after the next change of its service.
    violation: An address in several clusters does not get the same health in all, unlike in Nacos
    tier: strict
    lines:
      "1.4": {expected: 'status 200, with `"clusterName":"a"`, without `"healthy":false`', values: {status: "200", with: '"clusterName":"a"', without: '"healthy":false'}}
      "2.0": {notApplicable: 'an address is in one cluster of a service'}
    sources: [decision Registration.SharesBeats]

  - id: naming.details.instance-of-unknown-cluster
    description: The error for an instance in an unknown cluster should have the same status and text as in Nacos.
    violation: The error for reading an instance in an unknown cluster has the wrong status or text
    tier: strict
    lines:
      "1.4": {expected: 'status 500, with `no ips found for cluster nowhere`', values: {status: "500", with: 'no ips found for cluster nowhere'}}
      "2.0": {expected: 'status 500, with `no matched ip found!`', values: {status: "500", with: 'no matched ip found!'}}
      2.4.2: {expected: 'status 404, with `no matched ip found!`', values: {status: "404", with: 'no matched ip found!'}}
    sources: [decision View.DetailOfCluster, decision HTTP.FailureStatus]

  - id: naming.details.instance-of-unknown-service
    description: The error for an instance of an unknown service should have the same status and text as in Nacos.
    violation: The error for reading an instance of an unknown service has the wrong status or text
    tier: strict
    lines:
      "1.4": {expected: 'status 500, with `no service {group}@@{service}-unknown found!`', values: {status: "500", with: 'no service {group}@@{service}-unknown found!'}}
      "2.0": {expected: 'status 500, with `no ips found for cluster DEFAULT`', values: {status: "500", with: 'no ips found for cluster DEFAULT'}}
      2.4.2: {expected: 'status 404, with `no ips found for cluster DEFAULT`', values: {status: "404", with: 'no ips found for cluster DEFAULT'}}
    sources: [decision Texts.NoService]

  - id: naming.details.patch-of-unknown-instance
    description: The error for a partial update of an unknown instance should have the same status and text as in Nacos.
    violation: The error for a partial update of an unknown instance has the wrong status or text
    tier: strict
    lines:
      "1.4": {expected: 'status 400, with `instance not found`', values: {status: "400", with: 'instance not found'}}
      "2.0": {expected: 'status 500, with `no matched ip found!`', values: {status: "500", with: 'no matched ip found!'}}
      2.4.2: {expected: 'status 404, with `no matched ip found!`', values: {status: "404", with: 'no matched ip found!'}}
    sources: [decision Texts.PatchUnknown]

  - id: naming.details.order-of-errors
    description: A registration with an invalid weight and invalid metadata should get the same one of both errors as in Nacos.
    violation: A registration with both an invalid weight and invalid metadata gets the wrong error
    tier: strict
    lines:
      "1.4": {expected: 'status 500, with `metadata format incorrect`', values: {status: "500", with: 'metadata format incorrect'}}
      "2.0": {expected: 'status 500, with `The weights range`', values: {status: "500", with: 'The weights range'}}
      "2.5": {expected: 'status 500, with `metadata format incorrect`', values: {status: "500", with: 'metadata format incorrect'}}
    sources: [decision V1.ClassicWrites]

  - id: naming.details.null-in-metadata
    description: The server should accept an update with a metadata value that is null.
    violation: An instance update with null as a metadata value is rejected
    tier: strict
    lines:
      "1.4": {expected: 'status 200, with `ok`', values: {status: "200", with: 'ok'}}
    variants: [v1, v3]
    defects:
      - id: null-in-metadata-is-server-error
        versions: [2.0..2.5.1]
        simulatedIn: ["2.0", "2.2", "2.5"]
        effect: An update of an instance with a metadata value that is null returns status 500 without a reason.
        checks: [v1]
    sources: [decision Metadata.SkipsNulls]

  - id: naming.details.batch-without-instances
    description: A metadata update that names neither instances nor their type should change all instances, in Nacos 1 none.
    violation: A metadata update that names neither instances nor their type reports the wrong instances
    tier: strict
    lines:
      "1.4": {expected: 'status 200, with `"updated":[]`', values: {status: "200", with: '"updated":[]'}}
      "2.0": {expected: 'status 200, with `:DEFAULT:ephemeral`', values: {status: "200", with: ':DEFAULT:ephemeral'}}
    sources: [decision V1.BatchNeedsTargets]

  - id: naming.details.invalid-cluster
    description: The error for a cluster name with an underscore should have the same status and text as in Nacos.
    violation: The error for a cluster name with an underscore has the wrong status or text
    tier: strict
    lines:
      "1.4": {expected: 'status 400, with `cluster name can only have these characters`', values: {status: "400", with: 'cluster name can only have these characters'}}
      "2.0": {notApplicable: 'the name is accepted'}
      2.1.1: {expected: 'status 500, with `should be characters with only 0-9a-zA-Z-. (current: a_b)`', values: {status: "500", with: 'should be characters with only 0-9a-zA-Z-. (current: a_b)'}}
      2.4.2: {expected: 'status 400, with `should be characters with only 0-9a-zA-Z-. (current: a_b)`', values: {status: "400", with: 'should be characters with only 0-9a-zA-Z-. (current: a_b)'}}
    sources: [decision Services.ClusterSyntax, decision Texts.BadCluster]

  - section: Services
    id: naming.details.unknown-service
    description: The error for reading an unknown service should have the same status and text as in Nacos.
    violation: The v1 error for reading an unknown service differs from that of this Nacos release
    tier: strict
    lines:
      "1.4": {expected: 'status 500, with `service {group}@@{service}-unknown is not found!`', values: {status: "500", with: 'service {group}@@{service}-unknown is not found!'}}
      "2.0": {notApplicable: the request succeeds}
      2.0.4: {expected: 'status 500, with `service not found, namespace: public`', values: {status: "500", with: 'service not found, namespace: public'}}
      2.4.2: {expected: 'status 400, with `service not found, namespace: public`', values: {status: "400", with: 'service not found, namespace: public'}}
    sources: [decision Texts.GetUnknown]

  - id: naming.details.invalid-service
    description: The error for a service name with a slash should have the same status and text as in Nacos.
    violation: The error for a service name with a slash has the wrong status or text
    tier: strict
    lines:
      "1.4": {expected: 'status 400, with `dom name can only have these characters`', values: {status: "400", with: 'dom name can only have these characters'}}
      "2.0": {notApplicable: 'the name is accepted'}
    sources: [decision Texts.BadService]

  - id: naming.details.cluster-of-unknown-service
    description: The error for changing a cluster of an unknown service should have the same status and text as in Nacos.
    violation: The error for changing a cluster of an unknown service has the wrong status or text
    tier: strict
    lines:
      "1.4": {expected: 'status 500, with `service not found:{group}@@{service}-unknown`', values: {status: "500", with: 'service not found:{group}@@{service}-unknown'}}
      2.4.2: {expected: 'status 400, with `service not found:{group}@@{service}-unknown`', values: {status: "400", with: 'service not found:{group}@@{service}-unknown'}}
      "3.0": {expected: 'status 400, with `service not found groupName: {group},serviceName:`', values: {status: "400", with: 'service not found groupName: {group},serviceName:'}}
    variants: [v1, v3]
    sources: [decision Services.NamesGroupApart]

  - id: naming.details.empty-group
    description: The error for reading a service with an empty group should have the same status and text as in Nacos.
    violation: The error for reading a service with an empty group has the wrong status or text
    tier: strict
    lines:
      "1.4": {expected: 'status 500, with `not found`', values: {status: "500", with: 'not found'}}
      "2.0": {notApplicable: the request succeeds}
      2.0.4: {expected: 'status 500, with `not found`', values: {status: "500", with: 'not found'}}
      2.1.2: {expected: 'status 400, with `groupName can''t be empty`', values: {status: "400", with: 'groupName can''t be empty'}}
    sources: [decision HTTP.ChecksGroupedNames]

  - id: naming.details.second-separator
    description: A grouped name with a second @@ should be read as in Nacos.
    violation: A grouped service name with a second @@ is read differently than in Nacos
    assumes: [nacos.core.param.check.enabled]
    tier: strict
    lines:
      "1.4": {expected: 'status 500, with `@@more is not found!`', values: {status: "500", with: '@@more is not found!'}}
      "2.0": {expected: 'status 200, with `"name":"{service}"`', values: {status: "200", with: '"name":"{service}"'}}
      "2.5": {expected: 'status 400, with `Param ''serviceName'' is illegal`', values: {status: "400", with: 'Param ''serviceName'' is illegal'}}
    sources: [decision V1.KeepsSeparators]

  - id: naming.details.selector-format
    description: A service without selector should have the selector of the type none.
    violation: A service without selector does not show the selector of the type none as Nacos does
    tier: strict
    lines:
      "1.4": {expected: 'status 200, with `"selector":{"type":"none"}`', values: {status: "200", with: '"selector":{"type":"none"}'}}
      2.0.4: {expected: 'status 200, with `"selector":{"contextType":"NONE","type":"none"}`', values: {status: "200", with: '"selector":{"contextType":"NONE","type":"none"}'}}
    sources: [decision V1.SelectorContext]

  - id: naming.details.grouped-names
    description: The names of the services of a namespace should contain their group, except in Nacos 1.
    violation: The list of service names includes or omits the group contrary to this Nacos release
    tier: strict
    lines:
      "1.4": {expected: 'status 200, with `["{service}"]`', values: {status: "200", with: '["{service}"]'}}
      "2.0": {expected: 'status 200, with `["{group}@@{service}"]`', values: {status: "200", with: '["{group}@@{service}"]'}}
    sources: [decision V1.NamesAreGrouped]

  - id: naming.details.names-of-unknown-namespace
    description: A namespace without services should have an empty list of names.
    violation: A namespace without services does not give an empty list of service names
    tier: strict
    lines:
      "1.4": {expected: 'status 200, with `:[]`', values: {status: "200", with: ':[]'}}
    defects:
      - id: unused-namespace-is-server-error
        versions: ["1.4"]
        effect: Reading the service names of a namespace that never had a service returns status 500.
        checks: [v1]
    sources: [decision V1.UnknownNamespaceFails]

  - id: naming.details.subscriber-format
    description: A list of subscribers should contain their clusters, except in Nacos 1.
    violation: A list of subscribers has other properties than in this release of Nacos
    tier: strict
    lines:
      "1.4": {notApplicable: the list needs a page number}
      1.4.2: {expected: 'status 200, with `"addrStr":`, without `"cluster":`', values: {status: "200", with: '"addrStr":', without: '"cluster":'}}
      "2.0": {notApplicable: the list needs a page number}
      2.0.1: {expected: 'status 200, with `"cluster":"DEFAULT"`', values: {status: "200", with: '"cluster":"DEFAULT"'}}
    sources: [decision V1.SubscriberPlaces]

  - id: naming.details.subscriber-identity
    description: A UDP port that subscribes two clusters one after the other should be one subscriber, in Nacos 1 two.
    violation: A UDP port that subscribes to two clusters in turn gives the wrong subscriber count
    tier: strict
    lines:
      "1.4": {notApplicable: the list needs a page number}
      1.4.2: {expected: 'status 200, with `"count":2`', values: {status: "200", with: '"count":2'}}
      "2.0": {notApplicable: the list needs a page number}
      2.0.1: {expected: 'status 200, with `"count":1`', values: {status: "200", with: '"count":1'}}
    sources: [decision Datagrams.Pollers]

  - id: naming.details.subscribers-by-prefix
    description: A list of subscribers should not contain those of other namespaces.
    violation: A list of subscribers counts subscribers of another namespace
    tier: strict
    lines:
      "1.4": {expected: 'status 200, with `"count":0`', values: {status: "200", with: '"count":0'}}
    defects:
      - id: subscribers-of-other-namespaces
        versions: ["1.4"]
        effect: A list of subscribers contains those of all namespaces whose id begins with the requested one.
        checks: [v1]
    sources: [decision V1.SubscribersOfPrefix]

  - section: Parameters, headers and error pages
    id: naming.details.missing-parameter
    description: The error for reading a service without a name should have the same status and text as in Nacos.
    violation: The error for reading a service without a name has the wrong status or text
    tier: strict
    lines:
      "1.4": {expected: 'status 500, with `Required String parameter ''serviceName'' is not present`', values: {status: "500", with: 'Required String parameter ''serviceName'' is not present'}}
      1.4.4: {expected: 'status 500, with `for method parameter type String is not present`', values: {status: "500", with: 'for method parameter type String is not present'}}
      "2.0": {expected: 'status 500, with `Required String parameter ''serviceName'' is not present`', values: {status: "500", with: 'Required String parameter ''serviceName'' is not present'}}
      2.1.1: {expected: 'status 500, with `for method parameter type String is not present`', values: {status: "500", with: 'for method parameter type String is not present'}}
      2.4.2: {expected: 'status 400, with `Parameter ''serviceName'' is missing`', values: {status: "400", with: 'Parameter ''serviceName'' is missing'}}
    sources: [decision HTTP.MissingStatus, decision HTTP.NamesMethodParameters]

  - id: naming.details.parameter-dom
    description: The parameter dom should stand for serviceName only in Nacos 1.
    violation: The parameter dom of an instance list is treated differently than in this Nacos release
    tier: strict
    lines:
      "1.4": {expected: 'status 200, with `"dom":"{service}"`', values: {status: "200", with: '"dom":"{service}"'}}
      "2.0": {expected: 'status 400, with `Param ''serviceName'' is required.`', values: {status: "400", with: 'Param ''serviceName'' is required.'}}
    sources: [decision HTTP.AcceptsDom]

  - id: naming.details.escaped-error
    description: The error for an unsupported method should be escaped for HTML.
    violation: The error for an unsupported method is not escaped for HTML, or has the wrong status
    tier: strict
    lines:
      2.2.0: {notApplicable: errors are not escaped}
      "2.5": {expected: 'status 500, with `&#39;PATCH&#39;`', values: {status: "500", with: '&#39;PATCH&#39;'}}
    variants: [v2]
    sources: [decision HTTP.EscapesErrors]

  - id: naming.details.charset
    description: The content type of an instance list should have a charset only in the releases with Spring Boot 2.1.
    violation: The content type of an instance list, or its charset, differs from that of Nacos
    tier: strict
    lines:
      "1.4": {expected: 'status 200, with `Content-Type: application/json;charset=UTF-8`', values: {status: "200", with: 'Content-Type: application/json;charset=UTF-8'}}
      1.4.4: {expected: 'status 200, with `Content-Type: application/json`, without `charset=`', values: {status: "200", with: 'Content-Type: application/json', without: 'charset='}}
      "2.0": {expected: 'status 200, with `Content-Type: application/json;charset=UTF-8`', values: {status: "200", with: 'Content-Type: application/json;charset=UTF-8'}}
      2.1.1: {expected: 'status 200, with `Content-Type: application/json`, without `charset=`', values: {status: "200", with: 'Content-Type: application/json', without: 'charset='}}
    sources: [decision HTTP.TellsCharset]

  - id: naming.details.vary
    description: Responses should say that they depend on the header Origin, even if the request has none.
    violation: 'An HTTP response lacks the header Vary: Origin'
    tier: strict
    lines:
      "1.4": {notApplicable: 'they do not'}
      1.4.4: {expected: 'status 200, with `Vary: Origin`', values: {status: "200", with: 'Vary: Origin'}}
      "2.0": {notApplicable: 'they do not'}
      2.1.1: {expected: 'status 200, with `Vary: Origin`', values: {status: "200", with: 'Vary: Origin'}}
      "3.0": {notApplicable: 'only those of the console do'}
    sources: [decision HTTP.SecuresAnswers]

  - id: naming.details.invalid-accept
    description: The server may reject a request with an invalid header Accept.
    violation: A request with an invalid header Accept gets another status than in Nacos
    tier: strict
    lines:
      "1.4": {expected: 'status 406', values: {status: "406"}}
      1.4.4: {expected: 'status 500', values: {status: "500"}}
      "2.0": {expected: 'status 406', values: {status: "406"}}
      2.1.1: {expected: 'status 500', values: {status: "500"}}
    sources: [decision HTTP.UnreadableAccept]

  - id: naming.details.unacceptable-error
    description: A client that accepts neither JSON nor HTML should get the same error for an unknown path as in Nacos.
    violation: A client that accepts neither JSON nor HTML gets the wrong error for an unknown path
    tier: strict
    lines:
      "1.4": {expected: 'status 500, with `Could not find acceptable representation`', values: {status: "500", with: 'Could not find acceptable representation'}}
      1.4.4: {expected: 'status 501', values: {status: "501"}}
      "2.0": {expected: 'status 500, with `Could not find acceptable representation`', values: {status: "500", with: 'Could not find acceptable representation'}}
      2.1.1: {expected: 'status 501', values: {status: "501"}}
    sources: [decision HTTP.ExplainsUnacceptable]

  - section: Operators
    id: naming.details.metrics-format
    description: The metrics should count the services that the node is responsible for only up to Nacos 2.0.
    violation: The metrics have other properties for services than in this release of Nacos
    tier: strict
    lines:
      "1.4": {expected: 'status 200, with `"responsibleServiceCount":`', values: {status: "200", with: '"responsibleServiceCount":'}}
      2.2.0: {expected: 'status 200, with `"serviceCount":`, without `"responsibleServiceCount":`', values: {status: "200", with: '"serviceCount":', without: '"responsibleServiceCount":'}}
    sources: [decision V1.MetricsOfServices]

  - id: naming.details.push-state
    description: The details of pushes should contain their latency, in Nacos 1 the pushes that are not acknowledged.
    violation: The details of pushes have other properties than in this release of Nacos
    tier: strict
    lines:
      "1.4": {expected: 'status 200, with `"data":[`', values: {status: "200", with: '"data":['}}
      "2.0": {expected: 'status 200, with `"avgPushCost":`', values: {status: "200", with: '"avgPushCost":'}}
    sources: [decision V1.PushPackets]

  - id: naming.details.server-health
    description: The health of the server should have the same text as in Nacos.
    violation: The health report of the server has another text than in Nacos
    tier: strict
    lines:
      "1.4": {expected: 'status 200, with `healthy! total services: raft`', values: {status: "200", with: 'healthy! total services: raft'}}
      "2.0": {expected: 'status 200, with `healthy! total services:`, without `raft`', values: {status: "200", with: 'healthy! total services:', without: 'raft'}}
    sources: [decision V1.RaftServices]

  - id: naming.details.checkers
    description: The server should list the types of health checks with their default settings.
    violation: The types of health checks are not listed with their default settings
    tier: strict
    lines:
      "1.4": {notApplicable: 'there is no such list'}
      "2.0": {expected: 'status 200, with `"expectedResponseCode":200`', values: {status: "200", with: '"expectedResponseCode":200'}}
    sources: [decision V1.Checkers]

  - id: naming.details.version-switches
    description: The switches should contain the oldest clients that get pushes over UDP.
    violation: The switches omit the oldest client versions that get pushes over UDP
    tier: strict
    lines:
      "1.4": {expected: 'status 200, with `"pushGoVersion":`', values: {status: "200", with: '"pushGoVersion":'}}
    sources: [decision HTTP.RenamesVersions]

  - id: naming.details.double-write-switch
    description: The switches should say whether changes are also written for Nacos 1.
    violation: The switches omit doubleWriteEnabled
    tier: strict
    lines:
      "1.4": {notApplicable: 'there is no such switch'}
      "2.0": {expected: 'status 200, with `"doubleWriteEnabled":`', values: {status: "200", with: '"doubleWriteEnabled":'}}
      2.2.0: {notApplicable: 'there is no such switch'}
    sources: [decision V1.DoubleWriteSwitch]

  - id: naming.details.server-list
    description: The list of servers should contain their abilities, except in Nacos 1.
    violation: The list of servers has other properties than in this release of Nacos
    tier: strict
    lines:
      "1.4": {expected: 'status 200, with `"servers":`, without `"abilities":`', values: {status: "200", with: '"servers":', without: '"abilities":'}}
      "2.0": {expected: 'status 200, with `"abilities":`', values: {status: "200", with: '"abilities":'}}
      2.2.0: {notApplicable: 'there is no such list'}
    sources: [decision V1.PeerAbilities, decision V1.PeerRoutes]

  - id: naming.details.distro-status
    description: The server should report the status of Distro.
    violation: The server does not report the status of Distro
    tier: strict
    lines:
      "1.4": {expected: 'status 200, with `"status":`', values: {status: "200", with: '"status":'}}
      "2.0": {notApplicable: 'there is no such operation'}
    sources: [decision V1.PeersSeeServices]

  - id: naming.details.upgrade-metrics
    description: The server should report the progress of an upgrade from Nacos 1.
    violation: The server does not report the progress of an upgrade from Nacos 1
    tier: strict
    lines:
      "1.4": {notApplicable: 'there is no such operation'}
      "2.0": {expected: 'status 200, with `isAll20XVersion`', values: {status: "200", with: 'isAll20XVersion'}}
      2.2.0: {notApplicable: 'there is no such operation'}
    sources: [decision V1.UpgradeRoutes]

  - id: naming.details.oldest-list
    description: The server should list instances at the path of the oldest clients.
    violation: Instances are not listed at /v1/ns/api/srvIPXT, the path of the oldest clients
    tier: strict
    lines:
      "1.4": {expected: 'status 200, with `"hosts":`', values: {status: "200", with: '"hosts":'}}
      "2.0": {notApplicable: 'there is no such operation'}
    sources: [decision V1.DomRoutes]

  - id: naming.details.probe-switch
    description: The server should reject too short intervals in the switch tcpHealthParams.
    violation: Too short intervals in the switch tcpHealthParams are not rejected as in Nacos
    tier: strict
    lines:
      "1.4": {notApplicable: 'the switch cannot be set'}
      2.4.2: {expected: 'status 400, with `min check time for http or tcp is too small`', values: {status: "400", with: 'min check time for http or tcp is too small'}}
    sources: [decision V1.ProbeSwitches]

  - id: naming.details.batch-switch
    description: The server should reject too short intervals in a change of all switches.
    violation: Too short health check intervals in a change of all switches are not rejected as in Nacos
    tier: strict
    lines:
      "1.4": {expected: 'status 400, with `min check time for http or tcp is too small`', values: {status: "400", with: 'min check time for http or tcp is too small'}}
      2.4.2: {notApplicable: 'switches are set one by one'}
    sources: [decision V1.BatchSwitch]

  - id: naming.details.csharp-switch
    description: The switch pushVersion should accept clients in C#.
    violation: The switch pushVersion rejects a version for C# clients
    tier: strict
    lines:
      "1.4": {notApplicable: 'it does not know them'}
      2.4.2: {expected: 'status 200, with `ok`', values: {status: "200", with: 'ok'}}
    sources: [decision V1.CSharpSwitch]

  - section: gRPC
    id: naming.details.query-format
    description: The response to a query should have the properties of its release line.
    violation: The response to a gRPC service query has other properties than in this Nacos release
    tier: strict
    lines:
      "2.0": {expected: 'with `"allIPs":false`', values: {with: '"allIPs":false'}}
      "3.0": {expected: 'with `"allIps":false`', values: {with: '"allIps":false'}}
    variants: [grpc]
    sources: [decision View.CamelAllIPs]

  - id: naming.details.unparsable-request
    description: The error for a request that is not JSON should have the same text as in Nacos.
    violation: The error for a gRPC request that is not JSON has the wrong text
    tier: strict
    lines:
      "2.0": {expected: 'with `Nacos deserialize for class`', values: {with: 'Nacos deserialize for class'}}
      2.1.1: {expected: 'with `Nacos deserialize failed.`', values: {with: 'Nacos deserialize failed.'}}
      3.3.0-SNAPSHOT: {expected: 'with `Nacos deserialize for class`', values: {with: 'Nacos deserialize for class'}}
    variants: [grpc]
    sources: [decision Requests.NamesClass]

  - id: naming.details.long-request
    description: The server should accept a request of 64 KiB. Nacos accepts 10 MiB.
    violation: A gRPC request of 64 KiB is rejected
    tier: strict
    lines:
      "2.0": {expected: 'with `"resultCode":200`', values: {with: '"resultCode":200'}}
    variants: [grpc]
    sources: [decision Connections.MaxMessage]

  - id: naming.details.missing-instance
    description: The error for a registration without instance should have the same text as in Nacos.
    violation: The error for a gRPC registration without an instance has the wrong text
    tier: strict
    lines:
      "2.0": {notApplicable: 'it causes an internal error'}
      "2.5": {expected: 'with `Instance can not be null.`', values: {with: 'Instance can not be null.'}}
      # Source: alibaba/nacos#15454, of which the client 3.2.4 has the other half
      3.2.3: {expected: "with `Required parameter 'instance' is missing.`", values: {with: "Required parameter 'instance' is missing."}}
    variants: [grpc]
    sources: [decision Requests.ChecksInstances]

  - id: naming.details.null-headers
    description: The server should accept a request whose headers are null.
    violation: A gRPC request whose headers are null is rejected
    tier: strict
    lines:
      "2.0": {expected: 'with `"resultCode":200`', values: {with: '"resultCode":200'}}
    variants: [grpc]
    defects:
      - id: null-headers-are-server-error
        versions: [2.4.0..]
        effect: Requests whose headers are null fail with an internal error if the client has not named its application.
        checks: [grpc]
    sources: [decision Requests.HeaderApps]

  - id: naming.details.reset-format
    description: A request to reconnect to a certain server should contain the id of the connection, except in Nacos 2.0.
    violation: A reset request to a client has other properties than in this release of Nacos
    tier: strict
    lines:
      "2.0": {expected: 'with `"serverIp":`, without `"connectionId":`', values: {with: '"serverIp":', without: '"connectionId":'}}
      "2.5": {expected: 'with `"connectionId":`', values: {with: '"connectionId":'}}
    variants: [grpc]
    sources: [decision Connections.ResetNamesConnection]

  - id: naming.details.reset-wait
    description: The server should wait 3 s for a client that it has asked to reconnect.
    violation: The server waits too briefly or too long for a client that it has asked to reconnect
    tier: strict
    lines:
      "2.0": {expected: "the administrator gets a response {window} after the request", window: "(2.9s, 3.5s]"}
    variants: [grpc]
    sources: [decision Connections.ResetWait]

  - id: naming.details.watch-batches
    description: The server should send the services that match a pattern in batches of 10.
    violation: The services that match a fuzzy watch are not sent in time in batches of 10
    tier: strict
    lines:
      "2.0": {notApplicable: 'patterns cannot be watched'}
      "3.0": {expected: "two batches for 11 services, {window} after the request", window: "(0s, 2s]"}
    variants: [grpc]
    sources: [decision Watch.Batch, decision Watch.MaxMatches, decision Watch.MaxPatterns]

  - section: Pushes over UDP
    id: naming.details.major-version
    description: A client whose version has only a major number should get pushes, except up to Nacos 2.0.
    violation: A client with only a major version gets or misses UDP pushes, unlike in this Nacos release
    tier: strict
    lines:
      "1.4": {expected: no push, values: {pushes: "0"}}
      "2.5": {expected: a push, values: {pushes: "1"}}
    variants: [udp]
    sources: [decision Datagrams.NeedsMinorVersion]

  - id: naming.details.snapshot-version
    description: A client whose version is the oldest for pushes, with a fourth part, should get pushes before Nacos 2.5.3.
    violation: A client with a four-part version gets or misses UDP pushes, unlike in this Nacos release
    tier: strict
    lines:
      "1.4": {expected: a push, values: {pushes: "1"}}
      2.5.3: {expected: no push, values: {pushes: "0"}}
    variants: [udp]
    sources: [decision Datagrams.SnapshotsAreOlder, "nacos 79acb212ee brings Jackson 2.16, which compares the fourth part", measured on 2.5.5]

  - id: naming.details.unknown-deregistration
    description: The deregistration of an unknown instance should cause a push only in Nacos 1.
    violation: Deregistering an unknown instance causes the wrong number of UDP pushes
    tier: strict
    lines:
      "1.4": {expected: a push, values: {pushes: "1"}}
      "2.0": {expected: no push, values: {pushes: "0"}}
    variants: [udp]
    sources: [decision Deregister.VainChanges]

  - id: naming.details.first-success
    description: The first successful checks of a healthy instance should cause a push only in Nacos 1.
    violation: The first health checks of a healthy instance cause the wrong number of UDP pushes
    assumes: [checkTimes]
    tier: strict
    lines:
      "1.4": {expected: a push, values: {pushes: "1"}}
      "2.0": {expected: no push, values: {pushes: "0"}}
    variants: [udp]
    sources: [decision HealthChecks.AnnouncesFirstPass]

  - section: Health checks
    id: naming.details.check-encoding
    description: Health checks over HTTP should accept gzip only in Nacos 1.
    violation: HTTP health checks send other Accept-Encoding or User-Agent headers than in Nacos
    assumes: [tcpHealthParams]
    tier: strict
    lines:
      "1.4": {expected: 'with `"Accept-Encoding":["gzip"]`', values: {with: '"Accept-Encoding":["gzip"]'}}
      "2.0": {expected: 'with `"User-Agent":`, without `"Accept-Encoding":`', values: {with: '"User-Agent":', without: '"Accept-Encoding":'}}
    variants: [ok]
    sources: [decision HealthChecks.AcceptsGzip]

  - id: naming.details.check-connection
    description: Health checks over HTTP should ask to keep their connection.
    violation: HTTP health checks do not send the keep-alive header that Nacos sends
    assumes: [tcpHealthParams]
    tier: strict
    lines:
      "1.4": {expected: 'with `"Connection":["Keep-Alive"]`', values: {with: '"Connection":["Keep-Alive"]'}}
      "3.0": {expected: 'with `"Connection":["keep-alive"]`', values: {with: '"Connection":["keep-alive"]'}}
    variants: [ok]
    sources: [decision HealthChecks.ConnectionHeader]

  - id: naming.details.check-without-content
    description: An instance that answers with status 205 should become unhealthy after three checks, since Nacos 3 after one.
    violation: An instance that answers health checks with status 205 does not become unhealthy on time
    assumes: [checkTimes, tcpHealthParams, httpHealthParams]
    tier: strict
    lines:
      "1.4": {expected: "unhealthy {window} after the registration", window: "(0s, 20.6s]", values: {checks: "3"}}
      "3.0": {expected: "unhealthy {window} after the registration", window: "(0s, 8s]", values: {checks: "1"}}
    variants: [empty]
    sources: [decision HealthChecks.ResetContentCounts]

  - id: naming.details.check-repeated
    description: A health check that gets status 429 should be repeated from Nacos 3.0 to 3.2.0.
    violation: An instance that answers every second health check with status 429 has the wrong health
    assumes: [checkTimes, tcpHealthParams, httpHealthParams]
    tier: strict
    lines:
      "1.4": {expected: an instance that answers every second request so is unhealthy, values: {state: unhealthy}}
      "3.0": {expected: it is healthy, values: {state: healthy}}
      3.2.1: {expected: it is unhealthy, values: {state: unhealthy}}
    variants: [limited]
    sources: [decision HealthChecks.Repeats]

  - id: naming.details.counted-checks
    description: An instance that registers again as unhealthy should need three new successful checks.
    violation: An instance registered again as unhealthy recovers too early, too late or never
    tier: strict
    lines:
      "1.4": {notApplicable: 'earlier checks count'}
      "2.0": {expected: "healthy {window} after the registration", window: "(0s, 18s]"}
    variants: [instance]
    sources: [decision HealthChecks.CountsSurvive]
