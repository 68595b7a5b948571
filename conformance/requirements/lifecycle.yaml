area: lifecycle
about: >-
  How instances and services are created, identified and removed. Over HTTP the address identifies an instance. Over gRPC
  an instance belongs to the connection that registered it. Since Nacos 2.0, reads can show a change up to 0.65 s late.
variants: [http]

windows:
  visible: {"1.4": "(0s, 0.1s]", "2.0": "(0s, 0.65s]"}
  cleaned: {"2.0": "(59.9s, 120s]"}

requirements:

  - section: Registration
    id: naming.lifecycle.registration-visible
    description: Every read of a service must show an instance at most 0.65 s after its registration.
    violation: A registered instance is not listed in time
    tier: core
    expected: listed {window} after the response
    window: visible
    variants: [http-list, http-detail, http-statuses, grpc-query, grpc-list]
    sources:
      - nacos 2.5.1 naming/core/v2/index/ServiceStorage.java:77
      - nacos 2.5.1 naming/push/v2/task/PushExecuteTask.java:81
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.registration-creates-service
    description: Registering an instance must create its service if it does not exist.
    violation: The service of a newly registered instance is not in the service list in time
    tier: core
    expected: in the service list {window} after the response
    window: "(0s, 0.2s]"
    variants: [http, grpc]
    sources:
      - spec naming-instance-lifecycle §1d
      - nacos 2.5.1 naming/core/v2/ServiceManager.java:61
      - nacos 2.5.1 naming/core/v2/service/impl/EphemeralClientOperationServiceImpl.java:59
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.registration-answer
    description: The server must respond to an accepted registration with the success response of the API.
    violation: A valid registration does not get the exact success response, or has no effect
    tier: core
    expected: 'v1 "ok"; over v2 and v3 code 0, message "success", data "ok"; gRPC InstanceResponse with resultCode 200'
    variants: [http, grpc]
    sources:
      - spec grpc-api §5
      - spec http-api §2.4
      - spec http-response-error §1
      - spec v3-api-surface §4
      - nacos 2.5.1 naming/controllers/InstanceController.java:109
      - nacos 2.5.1 naming/controllers/v2/InstanceControllerV2.java:106
      - nacos 2.5.1 naming/remote/rpc/handler/InstanceRequestHandler.java:58
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.answer-type
    description: The server should respond to writes over v1 with text, and to reads over v1 and all requests over v2 and v3 with JSON.
    violation: An HTTP response has the wrong content type
    tier: strict
    lines:
      "1.4": {notTested: not verified against a real server of this line yet}
      2.2.0: {expected: "text/plain for the registration over v1, application/json for all others, when the request has no Accept header"}
    sources:
      - nacos 2.5.1 naming/controllers/InstanceController.java:109
      - nacos 2.5.1 naming/controllers/v2/InstanceControllerV2.java:109
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.view-names-service
    description: An instance list must contain the service name, with the group as prefix over HTTP, the group name, the cluster filter, the cache duration, its time, and whether the protection threshold is reached.
    violation: An instance list has a wrong or missing service name, group or other list property
    lines:
      "1.4": {notApplicable: the list has no groupName}
      "2.0": {expected: "name is group@@service, groupName the group; over v3 the list contains only instances"}
    variants: [legacy]
    sources:
      - spec naming-discovery-subscription §1a
      - nacos 2.5.1 naming/core/v2/index/ServiceStorage.java:81
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:190
      - measured on 2.0.4, 2.5.1 and 3.0.3

  - id: naming.lifecycle.reading-creates-nothing
    description: Reading a service that does not exist should not create it.
    violation: Reading the instances of an unknown service creates the service, or is an error
    expected: not in the service list
    variants: [http, grpc]
    sources:
      - nacos 2.5.1 naming/core/v2/index/ServiceStorage.java:83
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.unknown-service-empty
    description: The instance list of a service that does not exist must be empty, not an error.
    violation: The instance list of an unknown service is an error, or is not empty
    tier: core
    expected: success with no hosts
    variants: [http, grpc]
    sources:
      - spec InstanceListOpenApiITCase §unknown
      - nacos 2.5.1 naming/core/v2/index/ServiceStorage.java:83
      - nacos 2.5.1 naming/remote/rpc/handler/ServiceQueryRequestHandler.java:59
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.list-without-cluster
    description: An instance list over v3 that names no cluster should contain the instances of all clusters.
    violation: A v3 instance list that names no cluster omits the instances of some clusters
    expected: instances of all clusters
    variants: [v3]
    defects:
      - id: list-without-cluster-incomplete
        severe: true
        versions: [3.0..3.2.0]
        effect: An instance list over v3 that names no cluster omits the instances of all clusters but DEFAULT.
        checks: [v3]
        explore: [{differences: 'list-instances\.v3\.entries', steps: cluster=a, ofReference: true}]
    sources:
      - spec InstanceListOpenApiITCase §clusters
      - measured on 3.0.3

  - id: naming.lifecycle.read-after-write
    description: Every read must show the changed data of an instance at most 0.65 s after it registered again.
    violation: Reads do not show the new data of an instance in time after it registers again
    tier: core
    expected: the new values {window} after the response
    window: visible
    sources:
      - nacos 2.5.1 naming/core/v2/index/ServiceStorage.java:77
      - nacos 2.5.1 naming/constants/PushConstants.java:31
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - section: Instance ids
    id: naming.lifecycle.instance-id
    description: An instance registered over v1 or gRPC should have an id that consists of its address, cluster and grouped service name.
    violation: The id of an instance does not consist of its address, cluster and grouped service name
    tier: strict
    lines:
      "1.4": {expected: ip#port#cluster#group@@service}
      "2.0": {expected: "ip#port#cluster#group@@service over v1, no id over gRPC", exceptChecks: [grpc]}
      "2.5": {expected: ip#port#cluster#group@@service}
    variants: [v1, grpc]
    sources:
      - nacos 2.5.1 naming/pojo/instance/InstanceIdGeneratorManager.java:52
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.distinct-ids
    description: Instances registered over v1 or gRPC should have different ids, because load balancers use them as keys.
    violation: Instances of a service have the same id, or none
    lines:
      "1.4": {expected: "an id for each instance over v1, and none over gRPC", exceptChecks: [grpc]}
      "2.5": {expected: an id for each instance}
    variants: [v1, grpc]
    sources:
      - measured on 2.0.3, 2.3.2 and 3.1.0

  - id: naming.lifecycle.instance-id-absent
    description: An instance registered over v2 or v3 may have no id.
    violation: An instance registered over v2 or v3 is listed with an id, unlike in Nacos
    tier: strict
    expected: no instanceId in lists
    variants: [v2, v3]
    sources:
      - nacos 2.5.1 naming/controllers/v2/InstanceControllerV2.java:447
      - measured on 2.5.1

  - id: naming.lifecycle.instance-id-generator
    description: The metadata preserved.instance.id.generator may select how the id of an instance registered over v1 is generated.
    violation: The metadata preserved.instance.id.generator gives another instance id than in Nacos
    lines:
      "1.4": {expected: snowflake gives the smallest free number}
      "2.0": {notApplicable: the metadata key has no effect}
      2.3.1: {expected: snowflake gives number#cluster#group@@service}
      "3.0": {notTested: not verified against a real server of this line yet}
    variants: [v1]
    sources:
      - spec naming-metadata-selector §2a
      - nacos 2.5.1 naming/pojo/instance/InstanceIdGeneratorManager.java:52
      - measured on 1.4.8, 2.0.4 and 2.5.1

  - section: Defaults
    id: naming.lifecycle.default-namespace-and-group
    description: An HTTP registration or list without namespace and group must use the namespace public and the group DEFAULT_GROUP.
    violation: An HTTP request without namespace and group does not use public and DEFAULT_GROUP
    tier: core
    expected: found under namespaceId=public and groupName=DEFAULT_GROUP
    sources:
      - spec naming-resource §1b
      - nacos 2.5.1 api/common/Constants.java:187
      - nacos 2.5.1 naming/pojo/instance/HttpRequestInstanceBuilder.java:92
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.default-cluster
    description: A registration without cluster must use the cluster DEFAULT.
    violation: An instance registered without a cluster is not in the cluster DEFAULT
    tier: core
    expected: clusterName DEFAULT
    sources:
      - spec naming-instance-lifecycle §2
      - spec naming-resource §5
      - nacos 2.5.1 naming/pojo/instance/HttpRequestInstanceBuilder.java:115
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.default-ephemeral
    description: A registration without type must create an ephemeral instance.
    violation: An instance registered without a type is not ephemeral
    tier: core
    expected: ephemeral true
    sources:
      - spec naming-resource §5
      - nacos 2.5.1 naming/misc/SwitchDomain.java:107
      - nacos 2.5.1 naming/pojo/instance/HttpRequestInstanceBuilder.java:97
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.default-weight
    description: A registration without weight must create an instance with weight 1.
    violation: An instance registered without a weight does not have weight 1
    tier: core
    expected: weight 1.0
    sources:
      - spec naming-resource §5
      - nacos 2.5.1 naming/pojo/instance/HttpRequestInstanceBuilder.java:105
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.default-enabled
    description: A registration without enabled state must create an enabled instance.
    violation: An instance registered without an enabled state is not enabled
    tier: core
    expected: enabled true
    sources:
      - spec naming-resource §5
      - nacos 2.5.1 naming/pojo/instance/HttpRequestInstanceBuilder.java:123
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.default-metadata
    description: A registration without metadata must create an instance with empty metadata.
    violation: An instance registered without metadata is not listed with an empty metadata object
    tier: core
    expected: an empty object
    sources:
      - nacos 2.5.1 naming/pojo/instance/HttpRequestInstanceBuilder.java:92
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.default-ephemeral-switch
    description: The switch defaultInstanceEphemeral may set the type of instances that are registered without one.
    violation: The switch defaultInstanceEphemeral does not set the default type of instances
    lines:
      "1.4": {expected: false makes persistent instances}
      "2.0": {notTested: lists of this line show persistent instances as ephemeral at first}
      "2.5": {expected: false makes persistent instances}
    variants: [v1, v3]
    sources:
      - spec naming-resource §5
      - nacos 2.5.1 naming/misc/SwitchDomain.java:107
      - nacos 2.5.1 naming/pojo/instance/HttpRequestInstanceBuilder.java:97
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - section: Registered data
    id: naming.lifecycle.registration-keeps-data
    description: An instance registered over gRPC must have the weight, cluster and metadata of its registration.
    violation: An instance registered over gRPC is listed with the wrong weight, cluster or metadata
    tier: core
    lines:
      "2.0": {notTested: not verified against a real server of this line yet}
      2.2.0: {expected: as registered}
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/core/v2/client/AbstractClient.java:72
      - measured on 2.5.1 and 3.1.0

  - id: naming.lifecycle.any-address
    description: The server must accept IPv6 addresses and host names as addresses of instances.
    violation: An instance with an IPv6 address or a host name is not listed as registered
    tier: core
    expected: listed as registered
    variants: [grpc]
    sources:
      - measured on 2.0.3, 2.3.2 and 3.1.0

  - id: naming.lifecycle.service-of-request
    description: A gRPC registration must use the service that the request names, not the service name in the data of the instance.
    violation: An instance registered over gRPC is not listed in the service that the request names
    tier: core
    expected: listed in the service of the request
    variants: [grpc]
    sources:
      - measured on 2.0.3, 2.3.2 and 3.1.0

  - id: naming.lifecycle.request-forms
    description: >-
      The server should take the parameters of a valid HTTP request from its query, and those of a publication from its body. It should need no
      parameter that has a default, and accept the headers of the official clients.
    violation: A valid HTTP request works only in another form
    tier: core
    expected: each request has its effect in its usual form
    variants: [all]
    sources: [measured on 2.5.1 and 3.2.2]

  - id: naming.lifecycle.null-properties
    description: The server should take null for an optional property of a request for instances over gRPC, as Go, Rust and C# send it.
    violation: A request for instances over gRPC has no effect if an optional property is null
    expected: the instance is registered, found by a query and a subscription, and deregistered
    variants: [grpc]
    sources: [measured on 2.5.1 and 3.2.2]

  - id: naming.lifecycle.registration-in-form
    description: The server must accept the parameters of an HTTP registration in the request body.
    violation: An HTTP registration with its parameters in the request body is not understood
    tier: core
    expected: registered with the weight in the body
    defects:
      - id: registration-in-form-rejected
        severe: true
        versions: [1.4.4..1.4]
        effect: Unless nacos.core.auth.enabled is true, a registration with its parameters in the request body is rejected.
        checks: [v1]
      - id: form-lost-in-distro-filter
        severe: true
        versions: [3.2.2..]
        effect: >-
          Unless nacos.core.auth.enabled is true, a registration over v3 with its parameters in the request body is rejected with
          "parameter missing". Put them into the query.
        checks: [v3]
        explore: [{differences: '.*\.v3\.outcome', lastStep: spelling=form, ofReference: true}]
        sources:
          - "https://github.com/alibaba/nacos/pull/15262"
          - nacos 3.2.2 core/utils/ReuseHttpServletRequest.java:59
          - measured on 3.2.2 and 3.3.0-SNAPSHOT
    sources:
      - nacos 2.5.1 naming/controllers/InstanceController.java:109
      - nacos 2.5.1 naming/controllers/v2/InstanceControllerV2.java:109
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.metadata-text-kept
    description: The server must preserve Unicode text in metadata keys and values.
    violation: Unicode text in the metadata of an instance is not listed as registered
    tier: core
    lines:
      "1.4": {notTested: not verified against a real server of this line yet}
      2.2.0: {expected: as registered}
    sources:
      - nacos 2.5.1 naming/misc/UtilsAndCommons.java:158
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.disabled-not-listed
    description: Instance lists must omit disabled instances, and instance statuses must include them.
    violation: A disabled instance is in the instance list, or missing from the instance statuses
    tier: core
    lines:
      "1.4": {notTested: not verified against a real server of this line yet}
      2.2.0: {expected: "in the statuses, not in the lists"}
    variants: [http, grpc]
    sources:
      - spec naming-health-protection §1
      - nacos 2.5.1 naming/utils/ServiceUtil.java:186
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.reads-of-one-service
    description: Instance lists, details and statuses must not show instances that have the same address in other groups or namespaces.
    violation: Reads of a service mix up instances with the same address in other groups or namespaces
    tier: core
    expected: each service shows only its own instance and metadata
    sources:
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:200
      - nacos 2.5.1 naming/controllers/InstanceController.java:436
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.unknown-instance-status
    description: The error for reading an instance that is not registered should have status 404.
    violation: Reading an instance that is not registered gives another status than 404
    tier: strict
    lines:
      "1.4": {notApplicable: the status is 500 over v1}
      2.4.2: {expected: status 404}
    sources:
      - nacos 2.4.2 naming/exception/ResponseExceptionHandler.java
      - measured on 2.3.2, 2.4.3 and 3.0.3

  - id: naming.lifecycle.services-of-one-group
    description: A service list must contain only services of the requested group and namespace.
    violation: A service list contains services of another group or namespace, or omits its own
    tier: core
    lines:
      "1.4": {notTested: not verified against a real server of this line yet}
      2.2.0: {expected: no service of other groups or namespaces}
    variants: [http, grpc]
    sources:
      - nacos 2.5.1 naming/core/ServiceOperatorV2Impl.java:139
      - measured on 2.5.1 and 3.0.3

  - section: Names, groups and namespaces
    id: naming.lifecycle.service-identity
    description: Services that differ in namespace, group or name must be independent of each other.
    violation: Services that differ in namespace, group or name do not keep their instances apart
    tier: core
    expected: each list shows only its own instance
    sources:
      - spec naming-resource §1a
      - nacos 2.5.1 naming/core/v2/pojo/Service.java:106
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.namespace-unchecked
    description: The server should accept registrations in a namespace that was never created.
    violation: An instance cannot be registered in a namespace that was never created
    expected: accepted and listed
    sources:
      - nacos 2.5.1 naming/controllers/InstanceController.java:109
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.grouped-name
    description: The server must accept group@@name as service name over v1, and then ignore the parameter groupName.
    violation: The service name group@@name over v1 does not select that service in that group
    tier: core
    expected: both notations show the same service
    variants: [v1]
    sources:
      - nacos 2.5.1 naming/web/ServiceNameFilter.java:52
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.namespace-literal
    description: An empty namespace over gRPC must not be the namespace public.
    violation: The empty namespace over gRPC is not kept apart from the namespace public
    expected: listed under the empty namespace and not under public
    variants: [grpc]
    sources:
      - spec naming-resource §1b
      - nacos 2.5.1 naming/remote/rpc/handler/InstanceRequestHandler.java:59
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.null-over-grpc
    description: The server may reject a gRPC request with null as its namespace, type or batch, or as the instance to deregister.
    lines:
      "1.4": {notApplicable: this line has no gRPC API}
      "2.0": {notTested: not verified against a real server of this line yet}
      "2.5": {expected: "errorCode 500; a deregistration takes effect nevertheless, and most queries succeed"}
    notTested: Client libraries send no such request.
    sources:
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.blank-query
    description: The server may accept a gRPC query without a service name or group.
    lines:
      "1.4": {notApplicable: this line has no gRPC API}
      "2.0": {notTested: not verified against a real server of this line yet}
      "2.5": {expected: success with no hosts}
    notTested: Accepting and rejecting it are both valid.
    sources:
      - measured on 2.5.1 and 3.0.3

  - section: Repeated registration
    id: naming.lifecycle.reregistration-replaces
    description: Registering an address again must replace the weight and metadata of the instance.
    violation: Registering an address again does not replace the weight and metadata of its instance
    tier: core
    expected: one host with only the new weight and metadata
    variants: [http, grpc]
    sources:
      - nacos 2.5.1 naming/core/v2/client/AbstractClient.java:72
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.cluster-move-replaces
    description: Registering an address again with another cluster should move the instance to that cluster, although the specification calls it another instance.
    violation: Registering an address again with another cluster does not move its instance there
    lines:
      "1.4": {notApplicable: "two hosts, one in each cluster"}
      "2.0": {expected: "one host, in the new cluster"}
    sources:
      - spec naming-instance-lifecycle §5c
      - nacos 2.5.1 naming/core/v2/client/impl/IpPortBasedClient.java:69
      - nacos 2.5.1 naming/core/v2/client/AbstractClient.java:72
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - section: Deregistration
    id: naming.lifecycle.deregistration-visible
    description: Every read must omit an instance at most 0.65 s after its deregistration.
    violation: A deregistered instance stays listed for too long
    tier: core
    expected: absent {window} after the response
    window: visible
    variants: [http, grpc]
    sources:
      - nacos 2.5.1 naming/core/v2/service/impl/EphemeralClientOperationServiceImpl.java:102
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.deregistration-final
    description: A deregistered instance must stay absent until it registers again.
    violation: A deregistered instance does not stay absent
    tier: core
    expected: absent for 10 s
    variants: [http, grpc]
    sources:
      - nacos 2.5.1 naming/core/v2/service/impl/EphemeralClientOperationServiceImpl.java:102
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.requests-in-order
    description: The server must apply registrations and deregistrations of an instance in their order, however quickly they follow each other.
    violation: Quick registrations and deregistrations of an instance are not applied in their order
    tier: core
    expected: the result of the last request
    variants: [http, grpc]
    sources:
      - measured on 2.0.3, 2.3.2 and 3.1.0

  - id: naming.lifecycle.deregistration-spares-others
    description: Deregistering an instance must not remove other instances of the service.
    violation: Deregistering an instance removes other instances of the service
    tier: core
    expected: still listed
    variants: [http, grpc]
    sources:
      - nacos 2.5.1 naming/core/v2/service/impl/EphemeralClientOperationServiceImpl.java:102
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.deregistration-of-one-instance
    description: An HTTP deregistration must not remove instances at other ports, in other groups or in other namespaces.
    violation: An HTTP deregistration affects other ports, groups or namespaces, or leaves its instance
    tier: core
    lines:
      "1.4": {notTested: not verified against a real server of this line yet}
      2.2.0: {expected: all others are still listed}
    sources:
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:113
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.deregistration-of-others
    description: A gRPC deregistration must not remove instances that were registered over other connections or over HTTP.
    violation: A gRPC deregistration of an instance of another client removes it, or is an error
    tier: core
    lines:
      "2.0": {notTested: not verified against a real server of this line yet}
      2.2.0: {expected: success; still listed after 3 s}
    variants: [grpc]
    sources:
      - spec naming-instance-lifecycle §4b
      - nacos 2.5.1 naming/core/v2/service/impl/EphemeralClientOperationServiceImpl.java:102
      - measured on 2.5.1 and 3.1.0

  - id: naming.lifecycle.deregistration-of-one-service
    description: A gRPC deregistration must not remove what the connection has registered in other services.
    violation: A gRPC deregistration removes the instance of the connection in another service
    tier: core
    expected: listed in the other service
    variants: [grpc]
    sources:
      - measured on 2.0.3, 2.3.2 and 3.1.0

  - id: naming.lifecycle.deregistration-answer
    description: The server must respond to a deregistration with the success response of the API.
    violation: A deregistration does not get the exact success response of its API
    tier: core
    expected: 'v1 "ok"; over v2 and v3 code 0, message "success", data "ok"; gRPC InstanceResponse with resultCode 200'
    variants: [http, grpc]
    sources:
      - spec v3-api-surface §4
      - nacos 2.5.1 naming/controllers/InstanceController.java:138
      - nacos 2.5.1 naming/controllers/v2/InstanceControllerV2.java:129
      - nacos 2.5.1 naming/remote/rpc/handler/InstanceRequestHandler.java:82
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.answer-names-type
    description: The response to a registration or deregistration over gRPC should repeat the type of the request.
    violation: The response to a gRPC registration or deregistration does not repeat the request type
    tier: strict
    lines:
      "2.0": {notApplicable: responses have no type}
      2.1.2: {expected: registerInstance or deregisterInstance}
    variants: [register-grpc, deregister-grpc]
    sources:
      - nacos 2.1.2 api/naming/remote/response/InstanceResponse.java
      - measured on 2.0.4, 2.1.2 and 2.5.1

  - id: naming.lifecycle.deregistration-of-nothing
    description: Deregistering an unknown instance must succeed and change nothing.
    violation: Deregistering an unknown instance is an error, or removes other instances
    tier: core
    expected: success, other instances still listed
    variants: [http, grpc]
    imprecise:
      statement: Deregistering an unknown instance does nothing.
      servers: All lines do so, also for an unknown service or the wrong type, so success does not show that anything was removed.
    sources:
      - spec naming-instance-lifecycle §4a
      - spec InstanceDeregisterOpenApiITCase §unknown
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:113
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.deregistration-of-unknown-service
    description: Deregistering an instance of an unknown service must succeed and change nothing.
    violation: Deregistering an instance of an unknown service is an error, or changes other services
    tier: core
    expected: success, other services unchanged
    sources:
      - spec naming-instance-lifecycle §4a
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:113
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.deregistration-of-other-kind
    description: Deregistering an ephemeral instance as a persistent one should succeed and not remove it.
    violation: Deregistering an ephemeral instance as a persistent one removes it, or is an error
    expected: success, still listed
    sources:
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:113
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.deregistration-ignores-cluster
    description: An HTTP deregistration should remove the instance at its address even if it names another cluster.
    violation: An HTTP deregistration that names another cluster does not remove the instance in time
    lines:
      "1.4": {notApplicable: "success, but nothing is removed, because the cluster must match"}
      "2.0": {expected: "absent {window} after the response", window: visible}
    sources:
      - spec naming-instance-lifecycle §5c
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:113
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - section: Validation
    id: naming.lifecycle.missing-parameter-refused
    description: The server must reject a registration without service name, address or port, and register nothing.
    violation: A registration without service name, address or port is accepted or takes effect
    lines:
      "1.4": {expected: status 400 or above; nothing listed}
      "2.0": {notTested: not verified against a real server of this line yet}
      2.2.0: {expected: "status 400 or above; nothing listed. Over gRPC, instances without an address are accepted."}
    sources:
      - spec naming-resource §7a
      - spec naming-resource §7b
      - nacos 2.5.1 naming/pojo/instance/HttpRequestInstanceBuilder.java:92
      - nacos 2.5.1 core/utils/WebUtils.java:70
      - nacos 2.5.1 naming/model/form/InstanceForm.java:69
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.missing-parameter-text
    description: The error for a missing service name, address or port should have the same text as in Nacos.
    violation: A registration without service name, address or port gets the wrong error status or text
    tier: strict
    lines:
      "1.4": {expected: "status 400: caused: Param 'X' is required.;", values: {status: "400", text: "caused: Param '{param}' is required.;"}}
      "2.0": {notTested: not verified against a real server of this line yet}
      2.4.2: {expected: v1 400 Param 'X' is required.; v2 and v3 400 with code 10000 and Required parameter 'X' type T is not present; gRPC ErrorResponse 500 for an empty service name, values: {status: "400", text: "Param '{param}' is required."}}
    variants: [http, grpc]
    defects:
      - id: nameless-registration-accepted
        versions: [2.0..2.2.4]
        effect: A registration over gRPC without a service name creates a service that stays. While the client is connected, service lists for administrators return status 400.
        sources:
          - nacos 2.0.3 naming/core/v2/pojo/Service.java:96
          - measured on 2.0.3
    sources:
      - spec http-response-error §3a
      - spec InstanceRegisterOpenApiITCase §missing
      - nacos 2.5.1 naming/pojo/instance/HttpRequestInstanceBuilder.java:92
      - nacos 2.5.1 core/utils/WebUtils.java:70
      - nacos 2.5.1 naming/model/form/InstanceForm.java:69
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.missing-parameter-named
    description: The server should reject a deregistration without service name, address or port, and an instance list without service name, and name the missing parameter.
    violation: A deregistration or instance list that lacks a parameter is accepted or gets a wrong error
    expected: &named-parameter status 400 and the name of the parameter; over v2 and v3 with code 10000
    values: {namelessWrite: named}
    inCluster: # Nacos 1.x looks for the owner of the service before it checks the parameters
      "1.4": {expected: "status 400 and the name of the parameter, but status 500 for a deregistration without service name", values: {namelessWrite: server-error}}
      "2.0": {expected: *named-parameter}
    sources:
      - spec InstanceListOpenApiITCase §missing
      - spec InstanceDeregisterOpenApiITCase §missing
      - nacos 2.5.1 core/utils/WebUtils.java:70
      - measured on 1.4.8, 2.0.4, 2.5.1 and 3.0.3

  - id: naming.lifecycle.weight-bounds-refused
    description: The server should reject an HTTP registration with a weight below 0 or above 10000, and register nothing.
    violation: An HTTP registration with a weight below 0 or above 10000 is accepted or takes effect
    lines:
      "1.4": {expected: status 400 or above; nothing listed}
      "2.0": {notTested: not verified against a real server of this line yet}
      2.2.0: {expected: status 400 or above; nothing listed}
    sources:
      - nacos 2.5.1 naming/pojo/instance/HttpRequestInstanceBuilder.java:105
      - nacos 2.5.1 naming/controllers/v2/InstanceControllerV2.java:437
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.weight-bounds-text
    description: The error for a weight below 0 or above 10000 should have the same text as in Nacos.
    violation: The error for a registration with a weight out of range has the wrong status or text
    tier: strict
    lines:
      "1.4": {expected: "status 500: caused: instance format invalid: The weights range from 0.0 to 10000.0;", values: {status: "500", text: "caused: instance format invalid: The weights range from 0.0 to 10000.0;"}}
      "2.0": {notTested: not verified against a real server of this line yet}
      2.4.2: {expected: "status 400: instance format invalid: The weights range from 0.0 to 10000.0; code 21001 over v2 and v3", values: {status: "400", text: "instance format invalid: The weights range from 0.0 to 10000.0"}}
    sources:
      - spec http-response-error §3b
      - spec InstanceRegisterOpenApiITCase §weight
      - nacos 2.5.1 naming/pojo/instance/HttpRequestInstanceBuilder.java:105
      - nacos 2.5.1 naming/controllers/v2/InstanceControllerV2.java:437
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.port-bounds-refused
    description: The server must reject a registration whose port is not a number from 0 to 65535, and register nothing.
    violation: A registration with an invalid port is accepted or takes effect
    assumes: [nacos.core.param.check.enabled]
    lines:
      "1.4": {notApplicable: a negative port is accepted}
      "2.5": {expected: status 400 or above; nothing listed}
    sources:
      - spec naming-resource §7b
      - nacos 2.5.1 common/paramcheck/DefaultParamChecker.java:377
      - nacos 2.5.1 common/paramcheck/ParamCheckRule.java:26
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.port-bounds-text
    description: The error for a port that is not a number from 0 to 65535 should have the same text as in Nacos.
    violation: The error for a registration with an invalid port has the wrong status or text
    assumes: [nacos.core.param.check.enabled]
    tier: strict
    lines:
      "1.4": {notApplicable: a negative port is accepted}
      "2.5": {expected: "status 400: Param 'port' is illegal, the value should be between 0 and 65535.; gRPC InstanceResponse with errorCode 400 and the same text", values: {code: "0"}}
      "3.2": {expected: "status 400, over v3 with code 20002: Param 'port' is illegal, the value should be between 0 and 65535.; gRPC InstanceResponse with errorCode 400 and the same text", values: {code: "20002"}}
    variants: [http, grpc]
    sources:
      - spec http-response-error §4
      - nacos 2.5.1 common/paramcheck/DefaultParamChecker.java:377
      - nacos 2.5.1 common/paramcheck/ParamCheckRule.java:26
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.cluster-characters-refused
    description: The server must reject a registration whose cluster contains other characters than letters, digits and hyphens, and register nothing.
    violation: A registration with invalid characters in its cluster is accepted or takes effect
    lines:
      "1.4": {expected: status 400 or above; nothing listed}
      "2.0": {notApplicable: accepted}
      2.1.1: {expected: "status 400 or above; nothing listed. Batches over gRPC are accepted with underscores."}
    sources:
      - spec naming-resource §7c
      - nacos 2.5.1 api/naming/utils/NamingUtils.java:160
      - nacos 2.5.1 api/common/Constants.java:225
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.cluster-characters-text
    description: The error for invalid characters in a cluster should have the same text as in Nacos.
    violation: The error for a registration with an invalid cluster name has the wrong status or text
    tier: strict
    lines:
      "1.4": {expected: "status 400: caused: cluster name can only have these characters: 0-9a-zA-Z-, current: X;", values: {status: "400", text: "caused: cluster name can only have these characters: 0-9a-zA-Z-, current: {value};"}}
      "2.0": {notApplicable: accepted}
      2.1.1: {notTested: "the status and text differ between v1, v2 and gRPC"}
      2.4.2: {expected: "status 400: Instance 'clusterName' should be characters with only 0-9a-zA-Z-. (current: X); code 21004 over v2 and v3; gRPC ErrorResponse 400", values: {status: "400", text: "Instance 'clusterName' should be characters with only 0-9a-zA-Z-. (current: {value})"}}
    variants: [http, grpc]
    sources:
      - nacos 2.5.1 api/naming/utils/NamingUtils.java:160
      - nacos 2.5.1 api/common/Constants.java:225
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.name-characters-refused
    description: The server should reject a registration with spaces or other invalid characters in a name or address, and register nothing.
    violation: A registration with invalid characters in a name or address is accepted or takes effect
    assumes: [nacos.core.param.check.enabled]
    lines:
      "1.4": {notApplicable: a dot in a namespace is accepted}
      "2.0": {notApplicable: spaces are accepted}
      "2.5": {expected: status 400 or above; nothing listed}
    sources:
      - nacos 2.5.1 common/paramcheck/ParamCheckRule.java:26
      - nacos 2.5.1 core/paramcheck/ParamCheckerFilter.java:87
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.name-characters-text
    description: The error for invalid characters in a name or address should have the same text as in Nacos.
    violation: The error for a registration with an invalid name or address has the wrong status or text
    assumes: [nacos.core.param.check.enabled]
    tier: strict
    lines:
      "1.4": {notApplicable: "other texts, and a dot in a namespace is accepted"}
      "2.0": {notApplicable: spaces are accepted}
      "2.5": {expected: "status 400: Param 'X' is illegal, illegal characters should not appear in the param.; gRPC InstanceResponse with errorCode 400 and the same text", values: {code: "0"}}
      "3.2": {expected: "status 400, over v3 with code 20002: Param 'X' is illegal, illegal characters should not appear in the param.; gRPC InstanceResponse with errorCode 400 and the same text", values: {code: "20002"}}
    variants: [http, grpc]
    sources:
      - spec InstanceRegisterOpenApiITCase §cluster
      - spec InstanceDeregisterOpenApiITCase §cluster
      - nacos 2.5.1 common/paramcheck/ParamCheckRule.java:26
      - nacos 2.5.1 core/paramcheck/ParamCheckerFilter.java:87
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.name-lengths-refused
    description: The server should reject a registration with a name that is too long, and register nothing.
    violation: A registration with an overlong name is accepted or takes effect
    assumes: [nacos.core.param.check.enabled]
    lines:
      "1.4": {notApplicable: accepted}
      "2.5": {expected: status 400 or above; nothing listed}
    sources:
      - nacos 2.5.1 common/paramcheck/ParamCheckRule.java:26
      - nacos 2.5.1 core/paramcheck/ParamCheckerFilter.java:87
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.name-lengths-text
    description: The error for a name that is too long should have the same text as in Nacos.
    violation: The error for a registration with an overlong name has the wrong status or text
    assumes: [nacos.core.param.check.enabled]
    tier: strict
    lines:
      "1.4": {notApplicable: accepted}
      "2.5": {expected: "status 400: Param 'X' is illegal, the param length should not exceed N., with N 512 for services, 128 for groups, 64 for namespaces and clusters", values: {code: "0"}}
      "3.2": {expected: "status 400, over v3 with code 20002: Param 'X' is illegal, the param length should not exceed N., with N 512 for services, 128 for groups, 64 for namespaces and clusters", values: {code: "20002"}}
    sources:
      - nacos 2.5.1 common/paramcheck/ParamCheckRule.java:26
      - nacos 2.5.1 core/paramcheck/ParamCheckerFilter.java:87
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.metadata-length-refused
    description: The server should reject a registration whose metadata keys and values have more than 1024 characters, and register nothing.
    violation: A registration with more than 1024 characters of metadata is accepted or takes effect
    assumes: [nacos.core.param.check.enabled]
    lines:
      "1.4": {notApplicable: accepted}
      "2.5": {expected: status 400 or above; nothing listed}
    sources:
      - nacos 2.5.1 common/paramcheck/DefaultParamChecker.java:408
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.metadata-length-text
    description: The error for metadata of more than 1024 characters should have the same text as in Nacos.
    violation: The error for a registration with overlong metadata has the wrong status or text
    assumes: [nacos.core.param.check.enabled]
    tier: strict
    lines:
      "1.4": {notApplicable: accepted}
      "2.5": {expected: "status 400: Param 'Metadata' is illegal, the param length should not exceed 1024.; gRPC InstanceResponse with errorCode 400 and the same text", values: {code: "0"}}
      "3.2": {expected: "status 400, over v3 with code 20002: Param 'Metadata' is illegal, the param length should not exceed 1024.; gRPC InstanceResponse with errorCode 400 and the same text", values: {code: "20002"}}
    variants: [http, grpc]
    sources:
      - nacos 2.5.1 common/paramcheck/DefaultParamChecker.java:408
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.metadata-syntax-refused
    description: The server should reject a registration whose metadata is neither a flat JSON object nor a list of key=value pairs, and register nothing.
    violation: A registration with malformed metadata is accepted or takes effect
    lines:
      "1.4": {expected: status 400 or above; nothing listed}
      "2.0": {notTested: not verified against a real server of this line yet}
      2.2.0: {expected: status 400 or above; nothing listed}
      "3.0": {expected: "status 400 or above, over v3 with authentication also status 200 without a body; nothing listed"}
    sources:
      - nacos 3.0.3 core/auth/AbstractWebAuthFilter.java:137
      - nacos 2.5.1 naming/misc/UtilsAndCommons.java:158
      - nacos 2.5.1 core/paramcheck/ParamCheckerFilter.java:87
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.metadata-syntax-text
    description: The error for metadata of another format should have the same text as in Nacos. Its status is 500, although the specification asks for 400.
    violation: The error for a registration with malformed metadata has the wrong status or text
    tier: strict
    lines:
      "1.4": {expected: "status 500: caused: metadata format incorrect:X;"}
      "2.0": {notTested: not verified against a real server of this line yet}
      2.2.0: {expected: status 500 with a message about the metadata format, exceptChecks: [v2]}
      "2.5": {expected: status 500 with a message about the metadata format}
      "3.0": {expected: "status 500 with a message about the metadata format, over v3 with authentication also status 200 without a body"}
    defects:
      - id: malformed-metadata-is-server-error
        versions: [1.4..]
        effect: A registration with malformed metadata returns status 500, so that clients repeat it on other servers.
    sources:
      - spec api-integration-test §3.3
      - nacos 2.5.1 naming/misc/UtilsAndCommons.java:158
      - nacos 2.5.1 core/paramcheck/ParamCheckerFilter.java:87
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.weight-bounds-inclusive
    description: The server must accept the weights 0 and 10000.
    violation: An instance with the weight 0 or 10000 is rejected, or listed with another weight
    expected: listed with their weight
    sources:
      - spec naming-health-protection §4b
      - nacos 2.5.1 naming/pojo/instance/HttpRequestInstanceBuilder.java:105
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.weight-kept
    description: The server should not change small weights.
    violation: An instance with a small weight is not listed with exactly that weight
    expected: 0.001 is listed as 0.001
    defects:
      - id: small-weight-raised
        versions: ["1.4"]
        effect: A weight below 0.01 becomes 0.01, so that an instance with a weight of 0.001 gets ten times as many requests as intended.
        checks: [v1]
        explore: [{differences: '.*\.weight', steps: 'weight=0\.001', ofReference: true}]
    sources:
      - spec naming-health-protection §4b
      - nacos 2.5.1 naming/pojo/instance/HttpRequestInstanceBuilder.java:105
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.port-bounds-inclusive
    description: The server must accept the port 65535.
    violation: An instance with the port 65535 is rejected or not listed
    expected: listed
    sources:
      - spec naming-resource §7b
      - nacos 2.5.1 common/paramcheck/ParamCheckRule.java:26
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.metadata-notations
    description: The server should accept metadata as a JSON object and as key=value pairs separated by commas, and list the values as strings.
    violation: Metadata sent as a JSON object or as key=value pairs is not listed as the same strings
    expected: both formats give the same metadata
    sources:
      - nacos 2.5.1 naming/misc/UtilsAndCommons.java:158
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.metadata-length-inclusive
    description: The server should accept metadata whose keys and values have 1024 characters.
    violation: An instance with exactly 1024 characters of metadata is rejected or not listed
    expected: listed
    sources:
      - nacos 2.5.1 common/paramcheck/DefaultParamChecker.java:408
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.refused-without-effect
    description: A rejected request should not change the instances that its connection has registered.
    violation: An invalid gRPC request is accepted, or changes the instances of its connection
    assumes: [nacos.core.param.check.enabled]
    lines:
      "2.0": {notApplicable: "invalid ports, clusters and metadata are accepted"}
      "2.5": {expected: a resultCode other than 200; only the first instance is listed}
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/remote/rpc/handler/InstanceRequestHandler.java:58
      - measured on 2.5.1

  - id: naming.lifecycle.unknown-verb
    description: The server should reject a gRPC instance request of an unknown type with code 400, and name the type. This includes batches for deregistration, which the specification mentions.
    violation: A gRPC instance request of an unknown type is accepted, or gets the wrong error
    tier: strict
    lines:
      "2.0": {expected: ErrorResponse with resultCode 500 and errorCode 400, values: {result: "500"}, exceptChecks: [grpc-batch]}
      2.3.2: {expected: ErrorResponse with code 400 and Unsupported request type X, values: {result: "400"}}
    variants: [grpc, grpc-batch]
    sources:
      - spec grpc-api §7.3a
      - nacos 2.5.1 naming/remote/rpc/handler/InstanceRequestHandler.java:62
      - nacos 2.5.1 naming/remote/rpc/handler/BatchInstanceRequestHandler.java:62
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.missing-instance
    description: The server should reject a gRPC instance request without an instance with code 400.
    violation: A gRPC instance request without an instance is not rejected with code 400
    lines:
      "2.0": {notApplicable: ErrorResponse with code 500}
      "2.5": {expected: ErrorResponse with errorCode 400}
    variants: [grpc]
    sources:
      - spec grpc-api §5
      - nacos 2.5.1 naming/core/v2/service/impl/EphemeralClientOperationServiceImpl.java:56
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.unknown-route
    description: The server should respond to an unknown path or method of v1 with status 501 and a message that names them.
    violation: An unknown path or method of v1 does not get status 501 with a message that names it
    tier: strict
    expected: "status 501 with a message that starts with no such api:METHOD:"
    variants: [v1]
    sources:
      - nacos 2.5.1 naming/web/DistroFilter.java:93
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - section: Services
    id: naming.lifecycle.service-create
    description: A service must be listed after its creation, and have the settings that it was created with.
    violation: A created service is not listed, or lacks the settings that it was created with
    expected: listed with its threshold and metadata
    sources:
      - spec http-api §2.3
      - nacos 2.5.1 naming/core/ServiceOperatorV2Impl.java:80
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.service-create-existing
    description: The server should reject the creation of a service that exists.
    violation: Creating a service that already exists succeeds
    expected: an error
    sources:
      - nacos 2.5.1 naming/core/ServiceOperatorV2Impl.java:80
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.service-create-existing-text
    description: The error for creating a service that exists should have the same status and text as in Nacos.
    violation: The error for creating a service that exists has the wrong status or text
    tier: strict
    lines:
      "1.4": {expected: "status 400: caused: specified service already exists, serviceName : G@@S;", values: {status: "400", text: "caused: specified service already exists, serviceName : {grouped};"}}
      "2.0": {expected: "status 500: caused: specified service G@@S already exists!;", values: {status: "500", text: "caused: specified service {grouped} already exists!;"}, exceptChecks: [v2]}
      2.4.2: {expected: "status 400: specified service G@@S already exists!; code 21007 over v2 and v3", values: {status: "400", text: "specified service {grouped} already exists!"}}
    sources:
      - nacos 2.5.1 naming/core/ServiceOperatorV2Impl.java:80
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.service-update
    description: Updating a service must replace its protection threshold and metadata.
    violation: Updating a service does not replace its protection threshold and metadata
    expected: only the new threshold and metadata
    sources:
      - spec http-api §2.3
      - nacos 2.5.1 naming/core/v2/metadata/ServiceMetadataProcessor.java:148
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.service-delete
    description: A deleted service must be neither listed nor readable.
    violation: A service cannot be deleted, or is still listed or readable afterwards
    expected: not listed; reading its settings is an error
    sources:
      - spec http-api §2.3
      - nacos 2.5.1 naming/core/ServiceOperatorV2Impl.java:109
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.service-get-unknown
    description: Reading the settings of an unknown service should fail.
    violation: Reading the settings of an unknown service succeeds
    expected: an error
    defects:
      - id: unknown-service-found
        versions: [2.0.0..2.0.3]
        effect: Reading a service that does not exist, or was deleted, returns default settings instead of an error, and deleting it succeeds.
        checks: [v1]
        alsoFails: [naming.lifecycle.service-delete.v1, naming.lifecycle.service-delete-unknown.v1, naming.service.settings-apart.v1]
        sources: ["nacos 2.0.3 naming/core/ServiceOperatorV2Impl.java:93", measured on 2.0.3]
    sources:
      - nacos 2.5.1 naming/core/ServiceOperatorV2Impl.java:124
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.service-get-unknown-text
    description: The error for reading an unknown service should have the same status and text as in Nacos.
    violation: The error for reading an unknown service has the wrong status or text
    tier: strict
    lines:
      "1.4": {expected: "status 500: caused: service G@@S is not found!;", values: {status: "500", text: "caused: service {grouped} is not found!;"}}
      "2.0": {notApplicable: the request succeeds}
      2.0.4: {expected: "status 500: caused: service not found, namespace: NS, serviceName: G@@S;", values: {status: "500", text: "caused: service not found, namespace: public, serviceName: {grouped};"}, exceptChecks: [v2]}
      2.4.2: {expected: "status 400: service not found, namespace: NS, serviceName: G@@S; code 21008 over v2 and v3", values: {status: "400", text: "service not found, namespace: public, serviceName: {grouped}"}}
    sources:
      - nacos 2.5.1 naming/core/ServiceOperatorV2Impl.java:124
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.service-update-unknown
    description: Updating an unknown service should fail.
    violation: Updating an unknown service succeeds
    expected: an error
    sources:
      - nacos 2.5.1 naming/core/ServiceOperatorV2Impl.java:89
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.service-update-unknown-text
    description: The error for updating an unknown service should have the same status and text as in Nacos.
    violation: The error for updating an unknown service has the wrong status or text
    tier: strict
    lines:
      "1.4": {expected: "status 500: caused: service G@@S not found!;", values: {status: "500", text: "caused: service {grouped} not found!;"}, exceptChecks: [v2]}
      2.4.2: {expected: "status 400: service G@@S not found!; code 21008 over v2 and v3", values: {status: "400", text: "service {grouped} not found!"}}
    sources:
      - nacos 2.5.1 naming/core/ServiceOperatorV2Impl.java:89
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.service-delete-unknown
    description: Deleting an unknown service should fail.
    violation: Deleting an unknown service succeeds
    expected: an error
    sources:
      - nacos 2.5.1 naming/core/ServiceOperatorV2Impl.java:109
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.service-delete-unknown-text
    description: The error for deleting an unknown service should have the same status and text as in Nacos.
    violation: The error for deleting an unknown service has the wrong status or text
    tier: strict
    lines:
      "1.4": {expected: "status 400: caused: specified service not exist, serviceName : G@@S;", values: {status: "400", text: "caused: specified service not exist, serviceName : {grouped};"}}
      "2.0": {notApplicable: the request succeeds}
      2.0.4: {expected: "status 500: caused: service G@@S not found!;", values: {status: "500", text: "caused: service {grouped} not found!;"}, exceptChecks: [v2]}
      2.4.2: {expected: "status 400: service G@@S not found!; code 21008 over v2 and v3", values: {status: "400", text: "service {grouped} not found!"}}
    sources:
      - nacos 2.5.1 naming/core/ServiceOperatorV2Impl.java:109
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.service-delete-occupied
    description: Deleting a service that has an instance must fail.
    violation: Deleting a service that has an instance succeeds, or removes the instance
    lines:
      "1.4": {notApplicable: deleted with its instances}
      "2.0": {expected: an error; the instance is still listed}
    sources:
      - spec naming-instance-lifecycle §1c
      - nacos 2.5.1 naming/core/ServiceOperatorV2Impl.java:118
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.service-delete-occupied-text
    description: The error for deleting a service that has an instance should state this reason.
    violation: The error for deleting a service that has an instance has the wrong status or text
    tier: strict
    lines:
      "1.4": {notApplicable: the service is deleted with its instances}
      "2.0": {expected: "status 500: caused: Service G@@S is not empty, can't be delete. Please unregister instance first;", values: {status: "500", text: "caused: Service {grouped} is not empty, can't be delete. Please unregister instance first;"}, exceptChecks: [v2]}
      2.4.2: {expected: "Service G@@S is not empty, can't be delete. Please unregister instance first; code 21009 over v2 and v3", values: {status: "400", text: "Service {grouped} is not empty, can't be delete. Please unregister instance first"}}
    sources:
      - nacos 2.5.1 naming/core/ServiceOperatorV2Impl.java:118
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.service-delete-emptied
    description: Deleting a service should succeed after its last instance was removed.
    violation: A service cannot be deleted after its last instance was removed
    expected: deleted
    sources:
      - nacos 2.5.1 naming/core/ServiceOperatorV2Impl.java:109
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - section: Ephemeral and persistent instances
    id: naming.lifecycle.one-kind-per-service
    description: The server must reject persistent instances of an ephemeral service, and ephemeral instances of a persistent one.
    violation: A service accepts an instance of the other type, ephemeral or persistent
    tier: core
    lines:
      "1.4": {notApplicable: both types are accepted}
      "2.0": {expected: an error; the instance is not listed}
    variants: [http-persistent, http-ephemeral, grpc]
    imprecise:
      statement: The type of an instance has to be that of its service.
      servers: Nacos 1.4 allows both types in a service. Later releases reject the instance, with status 500 or 400.
    defects:
      - id: types-mixed
        versions: [2.0.0..2.0.3]
        effect: A service accepts both ephemeral and persistent instances.
        checks: [v1-persistent, v1-ephemeral]
        sources: ["nacos 2.0.3 naming/core/v2/service/impl/EphemeralClientOperationServiceImpl.java:49", measured on 2.0.3]
    sources:
      - spec naming-instance-lifecycle §1a
      - nacos 2.5.1 naming/core/v2/service/impl/EphemeralClientOperationServiceImpl.java:59
      - nacos 2.5.1 naming/core/v2/service/impl/PersistentClientOperationServiceImpl.java:106
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.one-kind-per-service-text
    description: The error for an instance of the wrong type should name the service and both types.
    violation: The error for an instance of the wrong type for its service has the wrong status or text
    tier: strict
    lines:
      "1.4": {notApplicable: both types are accepted}
      2.0.4: {expected: "status 500: caused: errCode: 400, errMsg: Current service G@@S is K service, can't register L instance. ;", values: {status: "500", text: "caused: errCode: 400, errMsg: Current service {grouped} is {kind} service, can't register {other} instance. ;"}, exceptChecks: [v2-persistent, v2-ephemeral]}
      2.3.2: {expected: "status 400: caused: errCode: 400, errMsg: Current service G@@S is K service, can't register L instance. ;", values: {status: "400", text: "caused: errCode: 400, errMsg: Current service {grouped} is {kind} service, can't register {other} instance. ;"}, exceptChecks: [v2-persistent, v2-ephemeral]}
      2.4.2: {expected: "errCode: 400, errMsg: Current service G@@S is K service, can't register L instance. with a space at the end; code 30000 over v2 and v3", values: {status: "400", text: "errCode: 400, errMsg: Current service {grouped} is {kind} service, can't register {other} instance. "}}
    variants: [http-persistent, http-ephemeral, grpc-register, grpc-batch]
    sources:
      - spec naming-instance-lifecycle §6a
      - spec naming-persistent-cp-consistency §7b
      - spec http-response-error §3b
      - nacos 2.5.1 naming/core/v2/service/impl/EphemeralClientOperationServiceImpl.java:62
      - nacos 2.5.1 naming/core/v2/service/impl/PersistentClientOperationServiceImpl.java:110
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.kind-outlives-instances
    description: A service should keep its type after its last instance was removed.
    violation: A service accepts instances of the other type once its last instance is removed
    lines:
      "1.4": {notApplicable: services have no type}
      2.0.4: {expected: an error for the other type}
    sources:
      - spec naming-instance-lifecycle §1b
      - nacos 2.5.1 naming/core/v2/ServiceManager.java:61
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.kind-chosen-at-creation
    description: A service that was created as ephemeral must accept ephemeral instances. Without a type it is persistent.
    violation: A service that was created as ephemeral does not accept an ephemeral instance
    expected: accepted and listed
    variants: [v2, v3]
    sources:
      - spec naming-instance-lifecycle §1b
      - spec v3-api-surface §5
      - nacos 2.5.1 naming/model/form/ServiceForm.java:77
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.kind-fixed
    description: Updating a service should not change its type.
    violation: Updating a service changes whether it is ephemeral
    expected: ephemeral stays true
    variants: [v2, v3]
    sources:
      - spec naming-persistent-cp-consistency §4
      - nacos 2.5.1 naming/core/v2/metadata/ServiceMetadataProcessor.java:148
      - measured on 2.5.1 and 3.0.3

  - section: gRPC connections
    id: naming.lifecycle.server-check-before-set-up
    description: The server must respond to a server check before the connection is set up, and return the connection id.
    violation: A server check before the connection setup does not return a connection id
    tier: core
    expected: ServerCheckResponse with resultCode 200 and a connectionId
    variants: [grpc]
    sources:
      - spec grpc-api §4a
      - nacos 2.5.1 core/remote/grpc/GrpcRequestAcceptor.java:101
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.connection-id-stable
    description: A connection id should consist of time, address and port, and should not change while the connection is open.
    violation: A connection id has the wrong form, or changes while the connection is open
    tier: strict
    expected: milliseconds_address_port, the same before and after the setup
    variants: [grpc]
    sources:
      - nacos 2.5.1 core/remote/grpc/AddressTransportFilter.java:48
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.request-before-set-up
    description: The server must reject a request with error code 301 before the connection is set up.
    violation: A gRPC request before the connection setup does not get the error 301 of Nacos
    tier: core
    expected: ErrorResponse with errorCode 301 and Connection is unregistered.
    variants: [grpc]
    sources:
      - spec remote-connection §2a
      - spec grpc-api §7.1
      - nacos 2.5.1 core/remote/grpc/GrpcRequestAcceptor.java:125
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.open-stream-is-no-set-up
    description: Opening the stream alone must not set up the connection.
    violation: A gRPC request after opening the stream, but before the setup, does not get error 301
    expected: still errorCode 301
    variants: [grpc]
    sources:
      - spec remote-connection §2a
      - nacos 2.5.1 core/remote/grpc/GrpcBiStreamRequestAcceptor.java:107
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.unknown-request-type
    description: The server must reject a request of an unknown type with error code 302, before and after the connection is set up.
    violation: A gRPC request of an unknown type does not get the error 302 of Nacos
    tier: core
    expected: ErrorResponse with errorCode 302 and RequestHandler Not Found
    variants: [grpc-before-set-up, grpc]
    sources:
      - spec remote-connection §5b
      - spec grpc-api §2a
      - nacos 2.5.1 core/remote/grpc/GrpcRequestAcceptor.java:116
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.unreadable-request
    description: The server must reject a request whose body is not valid JSON with error code 502.
    violation: A gRPC request whose body is not valid JSON does not get error code 502
    expected: ErrorResponse with errorCode 502
    variants: [grpc]
    sources:
      - spec remote-connection §5b
      - nacos 2.5.1 core/remote/grpc/GrpcRequestAcceptor.java:147
      - measured on 2.0.4, 2.5.1 and 3.0.3

  - id: naming.lifecycle.node-request-refused
    description: The server should reject requests that only nodes of a cluster send with error code 502.
    violation: A client that sends a request meant for cluster nodes does not get the error 502 of Nacos
    lines:
      "2.0": {notApplicable: clients may send them}
      2.4.3: {expected: ErrorResponse with errorCode 502 and invoke X from sdk is forbidden}
    variants: [grpc]
    sources:
      - spec grpc-api §3b
      - nacos 2.5.1 core/remote/grpc/BaseGrpcServer.java:183
      - measured on 2.0.4, 2.5.1 and 3.0.3

  - id: naming.lifecycle.starting-server-refuses
    description: A server that is still starting should reject every request with error code 300. It also rejects server checks, which the specification allows.
    lines:
      "1.4": {notApplicable: this line has no gRPC API}
      "2.0": {expected: ErrorResponse with errorCode 300 and Server is starting}
    notTested: nacos-tck waits until a restarted server is ready.
    sources:
      - spec remote-connection §5a
      - nacos 2.5.1 core/remote/grpc/GrpcRequestAcceptor.java:88
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.set-up
    description: The server must accept requests after the connection setup request.
    violation: gRPC requests do not succeed after the connection setup
    tier: core
    expected: health checks succeed and its instances are listed
    variants: [grpc]
    sources:
      - nacos 2.5.1 core/remote/grpc/GrpcBiStreamRequestAcceptor.java:107
      - nacos 2.5.1 core/remote/ConnectionManager.java:102
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.set-up-acknowledged
    description: The server must acknowledge a connection setup request that contains abilities, and return its own abilities.
    violation: A setup request with abilities is not acknowledged in time with those of the server
    tier: core
    lines:
      "2.0": {notApplicable: this line does not send abilities}
      "2.5": {expected: "a SetupAckRequest with an abilityTable {window} after the request", window: "(0s, 1s]"}
    variants: [grpc]
    sources:
      - spec grpc-api §4b
      - nacos 2.5.1 core/remote/grpc/GrpcBiStreamRequestAcceptor.java:150
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.no-abilities-no-acknowledgement
    description: The server should not acknowledge a connection setup request without abilities.
    violation: A setup request without abilities is acknowledged, or its connection is not served
    lines:
      "2.0": {expected: "no SetupAckRequest, and the connection is served"}
      2.3.0: {notApplicable: every setup request is acknowledged}
      2.3.1: {expected: "no SetupAckRequest, and the connection is served"}
    variants: [grpc]
    sources:
      - spec grpc-api §4b
      - nacos 2.5.1 core/remote/grpc/GrpcBiStreamRequestAcceptor.java:150
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.set-up-twice
    description: The server should also acknowledge a second setup request on the same connection.
    violation: A second setup request on a connection is not acknowledged in time
    lines:
      "2.0": {notApplicable: setup requests are not acknowledged}
      "2.5": {expected: "a second SetupAckRequest {window} after the request", window: "(0s, 1s]"}
    variants: [grpc]
    sources:
      - nacos 2.5.1 core/remote/grpc/GrpcBiStreamRequestAcceptor.java:150
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.set-up-stays
    description: A second setup request should change neither the module of the connection nor its instances.
    violation: A second setup request changes the module of its connection or removes its instances
    expected: still a naming client, its instance still listed
    variants: [grpc]
    sources:
      - nacos 2.5.1 core/remote/ConnectionManager.java:102
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.naming-label-needed
    description: A connection without the label module=naming should neither register instances nor subscribe.
    violation: A connection without module=naming can register or subscribe, or gets the wrong response
    lines:
      "2.0": {expected: an ErrorResponse, values: {answer: "error"}}
      2.0.3: {expected: "success, but nothing changes", values: {answer: "success"}}
      2.3.2: {expected: ErrorResponse with errorCode -401, values: {answer: "refusal"}}
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/core/v2/client/manager/impl/ConnectionBasedClientManager.java:60
      - nacos 2.5.1 naming/core/v2/service/impl/EphemeralClientOperationServiceImpl.java:140
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.reads-need-no-label
    description: A connection without the label module=naming should be able to query services.
    violation: A connection without the label module=naming cannot query services
    expected: QueryServiceResponse with resultCode 200
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/remote/rpc/handler/ServiceQueryRequestHandler.java:59
      - measured on 2.5.1 and 3.0.3

  - section: Instances over gRPC
    id: naming.lifecycle.one-publication-per-connection
    description: A second registration in a service must replace the first one of the same connection.
    violation: A second registration of a connection in a service does not replace its first
    tier: core
    expected: one host, the second
    variants: [grpc]
    withoutAPI: both hosts, because a client of HTTP can register several instances of a service
    sources:
      - nacos 2.5.1 naming/core/v2/client/AbstractClient.java:72
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.publications-per-service
    description: A registration must not change the instances that the same connection has registered in other services.
    violation: A gRPC registration changes the instance of the connection in another service
    tier: core
    expected: still listed
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/core/v2/client/AbstractClient.java:46
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.deregistration-ignores-address
    description: A gRPC deregistration should remove what the connection has registered in the service, whatever address it names.
    violation: A gRPC deregistration that names another address leaves the instance of its connection
    expected: absent {window} after the response
    window: visible
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/core/v2/service/impl/EphemeralClientOperationServiceImpl.java:102
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.http-cannot-deregister-grpc
    description: An HTTP deregistration of an instance registered over gRPC must succeed and not remove it.
    violation: An HTTP deregistration of an instance registered over gRPC removes it, or is an error
    lines:
      "1.4": {notTested: not verified against a real server of this line yet}
      "2.0": {expected: "success; still listed after 5 s"}
    sources:
      - spec naming-instance-lifecycle §4b
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:113
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.publishers-stand-apart
    description: An address that two connections register with different metadata should be listed twice.
    violation: An address that two connections register with different metadata is not listed twice
    tier: core
    expected: two hosts of one address
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/core/v2/index/ServiceStorage.java:107
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.apis-stand-apart
    description: An address that registers over gRPC and with other metadata over HTTP should be two instances.
    violation: An address registered over both gRPC and HTTP is not kept as two separate instances
    expected: listed twice, and once after the connection has closed
    variants: [grpc]
    sources:
      - measured on 2.0.3, 2.3.2 and 3.1.0

  - id: naming.lifecycle.connection-close-spares-others
    description: An address that two connections have registered must stay listed when one of them closes.
    violation: An address registered by two connections vanishes or has wrong data when one closes
    tier: core
    expected: always listed, in the end with the metadata of the other connection
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/core/v2/index/ServiceStorage.java:107
      - measured on 2.5.1 and 3.0.3

  - section: Batch registration
    id: naming.lifecycle.batch-visible
    description: All instances of a batch must be listed at most 0.65 s after their registration.
    violation: The instances of a batch registration are not all listed in time
    tier: core
    lines:
      "2.0": {notApplicable: this line has no batch registration}
      2.1.1: {expected: "all listed {window} after the response", window: visible}
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/core/v2/service/impl/EphemeralClientOperationServiceImpl.java:77
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.batch-answer
    description: The server must respond to a batch registration with success and the type of the request.
    violation: A batch registration does not get a success response with its type, or has no effect
    tier: core
    lines:
      "2.0": {notApplicable: this line has no batch registration}
      2.1.1: {expected: BatchInstanceResponse with resultCode 200}
    variants: [grpc]
    sources:
      - spec grpc-api §7.3a
      - nacos 2.5.1 naming/remote/rpc/handler/BatchInstanceRequestHandler.java:59
      - measured on 2.5.1 and 3.0.3
    defects:
      - id: batch-answer-without-type
        versions: [2.1.1]
        simulatedIn: []
        effect: The response to a batch registration does not name the type of the request.
        checks: [grpc]
        sources: ["nacos 2.1.1 api/naming/remote/response/BatchInstanceResponse.java", measured on 2.1.1]

  - id: naming.lifecycle.batch-keeps-data
    description: Each instance of a batch must have the weight, cluster and metadata of its registration.
    violation: An instance of a batch is listed with the wrong weight, cluster or metadata
    tier: core
    lines:
      "2.0": {notApplicable: this line has no batch registration}
      2.1.1: {expected: three instances with their own data}
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/core/v2/service/impl/EphemeralClientOperationServiceImpl.java:77
      - measured on 2.5.1 and 3.1.0

  - id: naming.lifecycle.batch-unchecked
    description: The server may accept a batch with the same address twice, or with timeouts below the heartbeat interval.
    lines:
      "1.4": {notApplicable: this line has no gRPC API}
      "2.0": {notApplicable: this line has no batches}
      2.1.1: {expected: all instances are listed}
    notTested: Accepting and rejecting it are both valid.
    sources:
      - nacos 2.5.1 naming/core/v2/service/impl/EphemeralClientOperationServiceImpl.java:77
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.batch-with-grouped-names
    description: The server may reject a batch whose instances contain a service name with a group.
    lines:
      "1.4": {notApplicable: this line has no gRPC API}
      "2.0": {notApplicable: this line has no batches}
      "2.5": {expected: errorCode 400}
    notTested: Accepting and rejecting it are both valid.
    sources:
      - source of Nacos 2.5.1

  - id: naming.lifecycle.clusters-stand-apart
    description: An address that a batch registers in two clusters should be two instances.
    violation: An address that a batch registers in two clusters is not listed twice
    lines:
      "2.0": {notApplicable: "the server has no batches"}
      2.1.1: {expected: "listed twice"}
    variants: [grpc]
    sources:
      - spec naming-instance-lifecycle §5c
      - measured on 2.3.2 and 3.1.0

  - id: naming.lifecycle.batch-replaces
    description: A batch must replace everything that the connection has registered in the service.
    violation: A batch does not replace what its connection has registered in the service
    tier: core
    lines:
      "2.0": {notApplicable: this line has no batch registration}
      2.1.1: {expected: only the new batch}
    variants: [grpc]
    sources:
      - spec naming-instance-lifecycle §6b
      - nacos 2.5.1 naming/core/v2/service/impl/EphemeralClientOperationServiceImpl.java:77
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.single-replaces-batch
    description: A single registration must replace the batch that the connection has registered in the service.
    violation: A single registration does not replace the batch of its connection in the service
    tier: core
    lines:
      "2.0": {notApplicable: this line has no batch registration}
      2.1.1: {expected: only the single instance}
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/core/v2/client/AbstractClient.java:72
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.empty-batch-withdraws
    description: An empty batch should remove everything that the connection has registered in the service.
    violation: An empty batch is rejected, or leaves instances of its connection in the service
    lines:
      "2.0": {notApplicable: this line has no batch registration}
      2.1.1: {expected: success and no hosts}
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/core/v2/service/impl/EphemeralClientOperationServiceImpl.java:77
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.deregistration-ends-batch
    description: A deregistration must remove the whole batch that the connection has registered in the service.
    violation: A deregistration leaves instances of the batch of its connection in the service
    tier: core
    lines:
      "2.0": {notApplicable: this line has no batch registration}
      2.1.1: {expected: no hosts}
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/core/v2/service/impl/EphemeralClientOperationServiceImpl.java:102
      - measured on 2.5.1 and 3.0.3

  - section: Closed and idle connections
    id: naming.lifecycle.connection-close-removes
    description: The server must remove the instances of a gRPC client when its TCP connection closes.
    violation: An instance stays listed for too long after its gRPC connection closes
    tier: core
    lines:
      "1.4": {notTested: not verified against a real server of this line yet}
      "2.0": {expected: "absent {window} after the close", window: visible}
    variants: [query, list]
    sources:
      - spec naming-health-protection §2.2
      - spec remote-connection §7
      - nacos 2.5.1 core/remote/grpc/AddressTransportFilter.java:67
      - nacos 2.5.1 core/remote/ConnectionManager.java:147
      - nacos 2.5.1 naming/core/v2/client/manager/impl/ConnectionBasedClientManager.java:99
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.connection-close-removes-all
    description: The server must remove the instances of a closed connection from all services, including batches.
    violation: A closed connection leaves instances in some of the services where it registered
    tier: core
    lines:
      "2.0": {notTested: "the check registers a batch, which this line does not support"}
      2.1.1: {expected: three empty lists 2 s later}
    variants: [grpc]
    sources:
      - spec runtime-push-reconnect §3
      - nacos 2.5.1 naming/core/v2/client/manager/impl/ConnectionBasedClientManager.java:99
      - measured on 2.5.1 and 3.1.0

  - id: naming.lifecycle.connection-close-pushed
    description: The server must notify the subscribers of a service when the connection of an instance closes.
    violation: Subscribers are not notified in time when the connection of an instance closes
    tier: core
    expected: pushed {window} after the close
    window: visible
    variants: [grpc]
    sources:
      - spec naming-instance-lifecycle §7
      - nacos 2.5.1 naming/core/v2/index/ClientServiceIndexesManager.java:99
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.connection-close-unsubscribes
    description: The server must remove the subscriptions of a gRPC client when its TCP connection closes.
    violation: A subscriber stays listed for too long after its gRPC connection closes
    tier: core
    expected: not in the subscriber list {window} after the close
    window: "(0s, 1s]"
    variants: [grpc]
    sources:
      - spec naming-discovery-subscription §2a
      - spec remote-connection §7
      - spec runtime-push-reconnect §3
      - nacos 2.5.1 naming/core/v2/client/manager/impl/ConnectionBasedClientManager.java:99
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.half-closed-stream-keeps
    description: The server should keep the instances of a client that half-closes its stream and continues to send requests.
    violation: An active gRPC client loses its instances when it half-closes its stream
    expected: listed for 8 s with health checks
    variants: [grpc]
    sources:
      - nacos 2.5.1 core/remote/grpc/GrpcBiStreamRequestAcceptor.java:178
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.half-closed-stream-serves
    description: The server should respond to requests on a connection whose stream is half-closed.
    violation: Requests do not succeed on a connection whose stream is half-closed
    expected: health checks succeed
    variants: [grpc]
    sources:
      - nacos 2.5.1 core/remote/grpc/GrpcBiStreamRequestAcceptor.java:178
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.health-checks-keep
    description: The server must keep the instances of a gRPC client that sends health checks.
    violation: A gRPC client loses its instances although it sends health checks
    tier: core
    expected: listed for 39 s
    variants: [grpc]
    sources:
      - spec remote-connection §2b
      - nacos 2.5.1 core/remote/grpc/GrpcRequestAcceptor.java:193
      - nacos 2.5.1 core/remote/NacosRuntimeConnectionEjector.java:59
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.active-client-not-questioned
    description: The server must not send a detection request to a gRPC client that sends a request at least every 20 s.
    violation: An active gRPC client gets a detection request
    tier: core
    expected: no ClientDetectionRequest in 39 s
    variants: [grpc]
    sources:
      - spec remote-connection §2b
      - nacos 2.5.1 core/remote/NacosRuntimeConnectionEjector.java:59
      - nacos 2.5.1 core/remote/grpc/GrpcRequestAcceptor.java:193
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.idle-client-questioned
    description: The server must send a detection request to a gRPC client that has sent nothing for 20 s.
    violation: An idle gRPC client does not get a detection request on time
    lines:
      "2.0": {notTested: not verified against a real server of this line yet}
      "2.5": {expected: "a ClientDetectionRequest {window} after the last request", window: "(20s, 28.5s]"}
    variants: [grpc]
    sources:
      - spec remote-connection §8a
      - nacos 2.5.1 core/remote/NacosRuntimeConnectionEjector.java:59
      - measured on 2.5.1 and 3.1.0

  - id: naming.lifecycle.silent-client-removed
    description: The server must remove a gRPC client that does not respond to the detection request.
    violation: A gRPC client that ignores the detection request is not removed on time
    tier: core
    lines:
      "2.0": {expected: "absent {window} after the last request", window: "(21s, 26s]"}
      "2.5": {expected: "absent {window} after the last request; later than 29 s only if the server first waits for another client", window: "(25s, 34s]"}
    variants: [grpc]
    defects:
      - id: silent-clients-stay
        versions: ["2.2"]
        effect: The instances of a client whose machine has lost power stay listed for up to two hours.
        checks: [grpc]
        alsoFails: [naming.connection.removed-client-notices.grpc]
        scenario: half-open
        chaos:
          - checks: [chaos.dead-instances]
            symptoms:
              - code: silent-client-stays
                where:
                  data: [grpc-instances]
                  fault: [connections]
                  given: [had-silent-connection]
                  wrong: [extra]
                  nodes: all
                  lasts: to-the-end
        sources: ["nacos 2.2.4 core/remote/NacosRuntimeConnectionEjector.java:40", measured on 2.2.3]
    imprecise:
      statement: A connection is closed after 20 s of silence.
      servers: They first send a detection request, and remove the client after 20 to 28 s if it does not respond.
    sources:
      - spec remote-connection §8a
      - nacos 2.5.1 core/remote/ConnectionManager.java:249
      - nacos 2.5.1 core/remote/NacosRuntimeConnectionEjector.java:59
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.answering-client-stays
    description: The server should keep a gRPC client that responds to detection requests and sends nothing else.
    tier: core
    lines:
      "1.4": {notApplicable: this line has no gRPC API}
      "2.0": {expected: "stays, or is removed although it has responded"}
    notTested: A race condition in Nacos removes about half of the clients that respond, so both results are valid.
    defects:
      - id: responding-clients-removed
        versions: [2.5..]
        effect: A client that is idle for 20 s and responds to the detection request can lose its connection and its instances.
    sources:
      - spec remote-connection §8a
      - nacos 2.5.1 core/remote/NacosRuntimeConnectionEjector.java:93
      - measured on 2.5.1 and 3.0.3

  - section: Subscriptions
    id: naming.lifecycle.subscribing-creates-nothing
    description: Subscribing to a service that does not exist should not create it.
    violation: Subscribing to an unknown service creates the service, or is an error
    expected: not in the service list
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/core/v2/service/impl/EphemeralClientOperationServiceImpl.java:121
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.subscription-answer
    description: The response to a subscription must contain the current instances of the service.
    violation: The response to a subscription does not contain exactly the current instances
    tier: core
    expected: SubscribeServiceResponse with the current hosts
    variants: [grpc]
    sources:
      - spec naming-discovery-subscription §2a
      - nacos 2.5.1 naming/remote/rpc/handler/SubscribeServiceRequestHandler.java:71
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.first-subscription-pushed
    description: The first subscription of a connection to a service should cause a push, even if the service does not exist.
    violation: The first subscription of a connection to a service causes no push in time
    tier: core
    expected: pushed {window} after the response
    window: visible
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/core/v2/index/ClientServiceIndexesManager.java:143
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.second-subscription-not-pushed
    description: A repeated subscription of a connection to a service should not cause a push.
    violation: A repeated subscription to a service causes a push
    expected: no push
    variants: [grpc]
    defects:
      - id: every-subscription-pushed
        versions: [2.0.0]
        effect: Every repeated subscription causes a push.
        checks: [grpc]
        sources: [alibaba/nacos#5404, measured on 2.0.0]
    sources:
      - nacos 2.5.1 naming/core/v2/index/ClientServiceIndexesManager.java:143
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.registration-pushed
    description: The server must push a new instance to subscribers of the service, even if they subscribed before the service existed.
    violation: A new instance is not pushed to a subscriber in time
    tier: core
    expected: pushed {window} after the response
    window: visible
    variants: [grpc]
    sources:
      - spec naming-discovery-subscription §2b
      - spec runtime-push-reconnect §2a
      - nacos 2.5.1 naming/core/v2/index/ClientServiceIndexesManager.java:119
      - nacos 2.5.1 naming/push/v2/task/PushDelayTask.java:39
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.every-subscriber-pushed
    description: The server must push a change to all subscribers of the service.
    violation: A change of a service is not pushed to all its subscribers in time
    tier: core
    lines:
      "2.0": {notTested: not verified against a real server of this line yet}
      2.2.0: {expected: "pushed to both connections {window} after the response", window: visible}
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/push/v2/task/PushExecuteTask.java:57
      - measured on 2.5.1 and 3.1.0

  - id: naming.lifecycle.push-names-service
    description: A push must contain the service name without the group, and the group name.
    violation: A push has a wrong service name or group name, or does not arrive in time
    tier: core
    lines:
      "2.0": {notTested: not verified against a real server of this line yet}
      2.2.0: {expected: "name and groupName in the serviceInfo {window} after the response; the specification has them beside it, too", window: visible}
    variants: [grpc]
    sources:
      - spec grpc-api §7.3b
      - nacos 2.5.1 naming/push/v2/task/PushExecuteTask.java:57
      - nacos 2.5.1 naming/push/v2/task/PushDataWrapper.java:30
      - measured on 2.5.1 and 3.1.0

  - id: naming.lifecycle.push-concerns-one-service
    description: The server must not push changes of services that have the same name in other groups or namespaces.
    violation: A subscriber gets pushes for a service of the same name in another group or namespace
    tier: core
    lines:
      "2.0": {notTested: not verified against a real server of this line yet}
      2.2.0: {expected: no push}
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/push/v2/task/PushExecuteTask.java:57
      - measured on 2.5.1 and 3.1.0

  - id: naming.lifecycle.subscriptions-add-up
    description: A connection must be able to subscribe to several services.
    violation: A connection that subscribes to several services does not get pushes for each in time
    tier: core
    lines:
      "2.0": {notTested: not verified against a real server of this line yet}
      2.2.0: {expected: "a push for each service {window} after the response", window: visible}
    variants: [grpc, grpc-default-group]
    sources:
      - nacos 2.5.1 naming/core/v2/client/AbstractClient.java:107
      - measured on 2.5.1 and 3.1.0

  - id: naming.lifecycle.unsubscription-of-one-client
    description: Unsubscribing must not end the subscriptions of other connections.
    violation: Unsubscribing stops the pushes to another connection, or not those to its own
    tier: core
    lines:
      "2.0": {notTested: not verified against a real server of this line yet}
      2.2.0: {expected: "a push to the other connection only, {window} after the response", window: visible}
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/core/v2/client/AbstractClient.java:121
      - measured on 2.5.1 and 3.1.0

  - id: naming.lifecycle.subscription-stays
    description: A subscription must stay when its connection deregisters an instance or unsubscribes another service, and when another subscriber disconnects.
    violation: A subscription ends with an unrelated deregistration, unsubscription or disconnection
    tier: core
    expected: "a push {window} after the next registration"
    window: "(0s, 0.65s]"
    variants: [grpc]
    sources:
      - spec naming-discovery-subscription §2b
      - measured on 2.0.3, 2.3.2 and 3.1.0

  - id: naming.lifecycle.registration-push-delayed
    description: The server should push a change after 0.5 s, so that several changes cause one push.
    violation: A new instance is pushed before the delay of 0.5 s has passed, too late or never
    expected: pushed {window} after the response
    window: "(0.49s, 0.65s]"
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/constants/PushConstants.java:31
      - nacos 2.5.1 naming/push/v2/task/PushDelayTask.java:57
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.deregistration-pushed
    description: The server must push the remaining instances to subscribers when an instance deregisters, even if none remains.
    violation: The remaining instances are not pushed to subscribers in time after a deregistration
    tier: core
    expected: pushed {window} after the response
    window: visible
    variants: [grpc]
    sources:
      - spec naming-discovery-subscription §2b
      - nacos 2.5.1 naming/push/v2/task/PushExecuteTask.java:57
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.unsubscription-silences
    description: The server must not push changes to a client after it has unsubscribed.
    violation: A client cannot unsubscribe, or still gets pushes afterwards
    tier: core
    expected: no push
    variants: [grpc]
    sources:
      - spec naming-discovery-subscription §2b
      - nacos 2.5.1 naming/core/v2/client/AbstractClient.java:120
      - measured on 2.5.1 and 3.0.3

  - section: Removal of empty services
    id: naming.lifecycle.empty-service-cleaned
    description: The server must remove a service that has had no instances for at least 60 s.
    violation: A service without instances is not removed on time
    lines:
      "1.4": {expected: "removed {window} after it became empty", window: "(120s, 170s]", exceptChecks: [staggered]}
      "2.0": {expected: "removed {window} after it became empty", window: cleaned}
    variants: [emptied, never-used, staggered]
    sources:
      - spec naming-instance-lifecycle §4c
      - nacos 2.5.1 naming/core/v2/cleaner/EmptyServiceAutoCleanerV2.java:64
      - measured on 1.4.8, 2.5.1 and 3.0.3
      - nacos 1.4.8 naming/core/ServiceManager.java:1057

  - id: naming.lifecycle.occupied-service-stays
    description: The server must not remove a service that has an instance, even if the instance is disabled or unhealthy.
    violation: A service is removed although it has an instance
    tier: core
    lines:
      "1.4": {notTested: not verified against a real server of this line yet}
      "2.5": {expected: in the service list for 2 minutes}
    variants: [disabled, unhealthy]
    sources:
      - nacos 2.5.1 naming/core/v2/cleaner/EmptyServiceAutoCleanerV2.java:64
      - measured on 2.5.1 and 3.1.0

  - id: naming.lifecycle.subscribed-service-cleaned
    description: The server should also remove an empty service that has subscribers, and keep their subscriptions.
    violation: An empty service with subscribers is not removed on time, or loses its subscriptions
    expected: removed {window} after its creation
    window: cleaned
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/core/v2/cleaner/EmptyServiceAutoCleanerV2.java:78
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.service-metadata-outlives
    description: A removed service should have its settings again when an instance registers within a minute.
    violation: A removed empty service has lost its settings when an instance registers soon after
    expected: the threshold and type of its creation
    variants: [v2, v3]
    sources:
      - nacos 2.5.1 naming/core/v2/ServiceManager.java:61
      - nacos 2.5.1 naming/core/v2/metadata/NamingMetadataManager.java:260
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.service-metadata-expires
    description: A removed service should lose its settings when no instance registers within a minute.
    violation: The settings of a removed empty service do not expire in time
    expected: threshold 0
    variants: [v2, v3]
    sources:
      - spec naming-metadata-selector §5a
      - nacos 2.5.1 naming/core/v2/cleaner/ExpiredMetadataCleaner.java:39
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.instance-metadata-outlives
    description: A deregistered instance should have its operational metadata again when it registers within a minute.
    violation: An instance that returns within a minute loses the metadata that an operator has set
    lines:
      "1.4": {notApplicable: lost with the instance}
      "2.0": {expected: present after 50 s}
    variants: [v1, v3]
    sources:
      - nacos 2.5.1 naming/core/v2/metadata/NamingMetadataManager.java:260
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.instance-metadata-expires
    description: A deregistered instance should lose its operational metadata when it does not register within a minute.
    violation: Metadata that an operator has set does not expire in time after its instance deregisters
    lines:
      "1.4": {expected: lost with the instance}
      "2.0": {expected: lost after 66 s}
    variants: [v1, v3]
    sources:
      - spec naming-metadata-selector §5a
      - nacos 2.5.1 naming/core/v2/cleaner/ExpiredMetadataCleaner.java:39
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.persistent-metadata-expires
    description: What operators have changed on a persistent instance should expire after its deregistration.
    violation: The changes of an operator do not expire in time after a persistent instance deregisters
    expected: the registered weight when it registers again after 66 s
    variants: [v1, v3]
    defects:
      - id: persistent-metadata-stays
        versions: [2.0..2.5.0]
        effect: A persistent instance gets the weight and metadata that operators gave an earlier one at its address, however long ago.
        checks: [v1]
        sweep: [{cases: 'update\.\S+ \(persistent', unsent: true}]
    sources:
      - measured on 2.0.3, 2.5.1 and 3.1.0

  - id: naming.lifecycle.settings-outlive-instance-metadata
    description: A service should keep its settings when the operational metadata of its instances expires.
    violation: A service loses its settings when the metadata that an operator gave one of its instances expires
    expected: the same protect threshold more than 66 s after the instance has deregistered
    variants: [v1, v3]
    defects:
      - id: settings-lost-with-instance-metadata
        severe: true
        versions: [2.0..2.4.3]
        effect: A minute after the last instance that an operator had changed is gone, its service loses its threshold, metadata and clusters.
        checks: [v1]
        sources: ["https://github.com/alibaba/nacos/issues/12970", measured on 2.0.4 and 2.2.3; the source of the others is the same]
    sources:
      - measured on 1.4.8, 2.5.1, 3.0.3 and 3.2.2

  - id: naming.lifecycle.cleaning-configurable
    description: The intervals for removing empty services and expired metadata may be configurable at startup.
    lines:
      "1.4": {notApplicable: "the settings have other names: nacos.naming.empty-service.*"}
      "2.0": {expected: nacos.naming.clean.empty-service.* and nacos.naming.clean.expired-metadata.*}
    notTested: The server reads the settings at startup, and nacos-tck cannot restart it with others.
    imprecise:
      statement: Four settings replace the one with which Nacos 1.x removes empty services.
      servers: None of them switches the removal off, and it includes services that were created by a request.
    sources:
      - spec naming-instance-lifecycle §4c
      - nacos 2.5.1 naming/misc/GlobalConfig.java:46
      - measured on 2.5.1

  - id: naming.lifecycle.nameless-service-breaks-no-list
    description: A request with an empty service name or group should not break the service lists.
    violation: A request with an empty service name or group breaks the service lists
    lines:
      "1.4": {notTested: "the check lists the services of an unused namespace, which fails on this line"}
      "2.0": {notTested: not verified against a real server of this line yet}
      "2.5": {expected: the lists are unchanged}
    variants: [legacy]
    defects:
      - id: nameless-service-breaks-lists
        severe: true
        versions: ["2.5"]
        simulatedIn: []
        effect: After one request with an empty service name or group, every service list of the namespace returns status 400.
        checks: [legacy]
    sources:
      - spec naming-resource §7a
      - nacos 2.5.1 naming/web/ServiceNameFilter.java:67
      - nacos 2.5.1 naming/controllers/v2/InstanceControllerV2.java:460
      - measured on 2.5.1, which then returns 400 for the service lists of the namespace

  - id: naming.lifecycle.nameless-service-stops-no-cleaning
    description: A request with an empty group should not prevent the removal of other empty services.
    violation: After a request with an empty group, empty services are not removed on time
    lines:
      "1.4": {notTested: "the check waits for 120 s, and this line needs up to 170 s to remove an empty service"}
      "2.0": {notTested: not verified against a real server of this line yet}
      "2.5": {expected: "an empty service is removed {window} after its creation", window: cleaned}
    variants: [v1]
    defects:
      - id: nameless-service-stops-cleaning
        versions: ["2.5"]
        simulatedIn: []
        effect: After one request with an empty group, the server removes no empty service any more.
        checks: [v1]
    sources:
      - nacos 2.5.1 naming/core/v2/cleaner/EmptyServiceAutoCleanerV2.java:64
      - measured on 2.5.1, which then removes no empty service any more

  - section: Requirements without checks
    id: naming.lifecycle.both-kinds-in-one-service
    description: A service may have ephemeral and persistent instances at the same time.
    violation: A service cannot have ephemeral and persistent instances at once, unlike in Nacos 1
    lines:
      "1.4": {expected: both are listed}
      "2.0": {notApplicable: a service has instances of one type}
    variants: [v1]
    sources:
      - spec naming-instance-lifecycle §1a
      - nacos 1.4.8 naming/consistency/KeyBuilder.java:44
      - measured on 1.4.8

  - id: naming.lifecycle.cluster-settings-stay
    description: A service may keep the settings of clusters without instances, and not show these clusters.
    lines:
      "1.4": {expected: a cluster without instances is shown}
      "2.0": {expected: a cluster without instances is not shown}
    notTested: naming.service.empty-cluster covers what is shown, and naming.health.check-port settings that precede the instances.
    sources:
      - nacos 2.5.1 naming/core/v2/index/ServiceStorage.java:106
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.admin-list-of-empty-cluster
    description: Administrative instance lists may return status 404 for a cluster without instances.
    lines:
      "1.4": {notTested: measured on 2.5.1 and 3.0.3 only}
      "2.0": {expected: "status 404: cluster X is not found!"}
    notTested: naming.errors.unknown-cluster covers it.
    sources:
      - nacos 2.5.1 naming/core/CatalogServiceV2Impl.java:116
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.disabled-service
    description: The server may reject instance lists and heartbeats of a disabled service.
    lines:
      "1.4": {expected: service is disabled now.}
      "2.0": {notTested: known from the source code of 1.4.8 only}
    notTested: No request can disable a service.
    sources:
      - nacos 1.4.8 naming/controllers/InstanceController.java:643

  - id: naming.lifecycle.persistent-survives
    description: Persistent instances must stay registered when their client stops and when the server restarts.
    violation: A restart loses a persistent instance or its data, or brings back a deregistered one
    tier: core
    expected: listed with its data at most 10 s after the restart; a deregistered one stays absent
    variants: [restart]
    defects:
      - id: slow-start-hides-data
        versions: ["1.4"]
        only: [single]
        simulatedIn: []
        effect: If a single server needs more than 5 s to set up its naming, as on a busy machine, it starts without its persistent services and instances.
        workaround: Restart the server when the machine is less busy.
        sources:
          - nacos 1.4.8 naming/consistency/persistent/ClusterVersionJudgement.java:54
          - measured on 1.4.8
    sources:
      - spec naming-instance-lifecycle §1e
      - nacos 2.5.1 naming/core/v2/service/impl/PersistentClientOperationServiceImpl.java:254
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.persistent-needs-quorum
    description: A server without a majority of its cluster must reject persistent instances and accept ephemeral ones.
    expected: status 500 for the persistent one
    notTested: It needs a node that fails, which conformance runs do not cause.
    sources:
      - spec naming-persistent-cp-consistency §7a
      - nacos 2.5.1 naming/core/v2/service/impl/PersistentClientOperationServiceImpl.java:106

  - id: naming.lifecycle.ephemeral-forgotten-at-restart
    description: A standalone server should have no ephemeral instances after a restart until their clients register again.
    violation: A standalone server still lists ephemeral instances after a restart
    expected: no hosts
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/core/v2/client/manager/impl/EphemeralIpPortClientManager.java:63
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.lifecycle.reconnection-restores-nothing
    description: A new connection must not take over the instances and subscriptions of a lost one.
    tier: core
    lines:
      "1.4": {notApplicable: this line has no gRPC API}
      "2.0": {expected: the client must register and subscribe again}
    notTested: The server cannot recognize a client that reconnects, so no request could show this.
    sources:
      - nacos 2.5.1 naming/core/v2/client/manager/impl/ConnectionBasedClientManager.java:99
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.connection-close-spreads
    description: All nodes of a cluster must remove the instances of a closed connection.
    lines:
      "1.4": {notApplicable: this line has no gRPC API}
      "2.0": {expected: absent on other nodes 2.5 to 3.2 s after the close}
      "2.5": {expected: absent on other nodes 1.5 to 2.2 s after the close}
    notTested: naming.cluster.connection-end-replicated tests it.
    sources:
      - spec naming-ephemeral-distro-consistency §4
      - nacos 2.5.1 naming/consistency/ephemeral/distro/v2/DistroClientDataProcessor.java:115

  - id: naming.lifecycle.lost-member-expires
    description: The nodes of a cluster must remove the clients of a lost node after 180 s without renewal.
    tier: core
    lines:
      "1.4": {notApplicable: this line has no gRPC API}
      "2.0": {expected: absent 180 to 185 s after the last renewal}
    notTested: It needs a node that fails, which conformance runs do not cause.
    sources:
      - nacos 2.5.1 naming/core/v2/client/manager/impl/ConnectionBasedClientManager.java:127

  - id: naming.lifecycle.transport-keep-alive-idle
    description: The server may ignore HTTP/2 keep-alive when it decides whether a client is alive.
    lines:
      "1.4": {notApplicable: this line has no gRPC API}
      "2.0": {expected: keep-alive every 2 hours by default}
    notTested: The default keep-alive of 2 hours is longer than a test run.
    imprecise:
      statement: The keep-alive of gRPC tells the server whether a client is alive.
      servers: It comes only after 2 hours. Closed TCP connections, health checks of clients and detection requests decide.
    sources:
      - nacos 2.5.1 core/remote/grpc/GrpcServerConstants.java:72

  - id: naming.lifecycle.reset-keeps-client
    description: The server should keep the instances of a client that it has asked to reconnect until the connection closes.
    violation: A client that is asked to reconnect loses its instances before its connection closes
    expected: listed until the close
    variants: [grpc]
    sources:
      - nacos 2.5.1 core/remote/ConnectionManager.java:279
      - measured on 2.5.1 and 3.0.3

  - id: naming.lifecycle.vanished-client-refused
    description: The server should reject a registration over a connection that it has just removed with error code -401.
    lines:
      "1.4": {notApplicable: this line has no gRPC API}
      "2.0": {expected: "success, but nothing is registered"}
      2.3.2: {expected: ErrorResponse with errorCode -401}
    notTested: Only a race between two requests could show it.
    defects:
      - id: registration-lost-with-connection
        versions: [2.0..2.3.1]
        effect: A registration over a connection that the server has just removed returns success and is lost.
    sources:
      - nacos 2.5.1 naming/core/v2/service/impl/EphemeralClientOperationServiceImpl.java:140

tolerated:
  - reason: Nacos stores a service in a file with its name, which the file system may not allow.
    releases: ..2.0
    sweep: [{cases: '(register|create-service)\S+ with (\d+ characters as )?(namespaceId|groupName|serviceName)', unsent: true}]
  - reason: Nacos looks for a service before it writes, so an update at the same moment can bring a deleted service back.
    sweep: [{cases: 'delete-service\S+ \d+ ms before "update-service'}]
