area: service
about: >-
  How administrators create, change, find and delete services. The area lifecycle has the requirements for single requests:
  what creating, updating, reading and deleting a service return, and when empty services are removed.
variants: [http]

requirements:

  - section: Settings
    id: naming.service.settings-apart
    description: Services of the same name in different groups or namespaces must have settings of their own.
    violation: Services of the same name in different groups or namespaces do not keep separate settings
    expected: an update and a deletion change only the service that they name
    tier: core
    sources:
      - spec naming-resource §1a
      - nacos 2.5.1 naming/core/v2/pojo/Service.java:106
      - nacos 1.4.8 naming/core/ServiceManager.java:871

  - id: naming.service.update-replaces-all
    description: An update of a service should replace all its settings, so that omitted metadata and an omitted selector are removed.
    violation: An update of a service keeps settings that it omits, or does not apply the new ones
    expected: the new threshold, no metadata and no selector
    sources:
      - nacos 2.5.1 naming/core/v2/metadata/ServiceMetadataProcessor.java:148
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.service.update-keeps-clusters
    description: An update of a service should not change the settings of its clusters.
    violation: An update of a service changes the settings of its clusters
    expected: the checker NONE stays
    variants: [checker]
    sources:
      - measured on 2.3.2 and 3.1.0

  - id: naming.service.settings-survive
    description: A service should keep its settings when the server restarts.
    violation: A service loses its settings when the server restarts
    lines:
      "1.4": {notTested: not verified against a real server of this line yet}
      "2.5": {expected: the same protection threshold and metadata}
    variants: [restart]
    sources:
      - measured on 2.3.2 and 3.1.0

  - id: naming.service.omitted-threshold
    description: An update of a service without a protection threshold should be rejected over v1, and set the threshold to 0 over v2 and v3.
    violation: A service update without threshold is not rejected (v1), or does not set it to 0 (v2, v3)
    expected: an error over v1, threshold 0 over v2 and v3
    sources:
      - nacos 2.5.1 naming/controllers/ServiceController.java:196
      - nacos 2.5.1 naming/model/form/ServiceForm.java:70
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.service.clusters-shown
    description: The settings of a service should contain the clusters of its instances, and how the server checks their health.
    violation: The settings of a service do not show exactly its clusters and their health checkers
    expected: both clusters, checked by TCP
    sources:
      - nacos 2.5.1 naming/core/ServiceOperatorV2Impl.java:124
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.service.empty-cluster
    description: The settings of a service may omit a cluster when its last instance has deregistered.
    violation: A service shows or omits a cluster without instances contrary to this release of Nacos
    lines:
      "1.4": {expected: the cluster stays, values: {clusters: all}}
      "2.0": {expected: the cluster is omitted, values: {clusters: occupied}}
    sources:
      - nacos 1.4.8 naming/core/Service.java:104
      - nacos 2.5.1 naming/core/v2/index/ServiceStorage.java:106
      - measured on 1.4.8 and 2.5.1

  - section: Selectors
    id: naming.service.selector-kept
    description: A service should keep the selector that it was created with.
    violation: A service does not keep the selector that it was created with
    expected: the type label and the expression
    sources:
      - nacos 2.5.1 naming/selector/SelectorManager.java:132
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.service.selector-checked
    description: The server should not create a service with a selector of an unknown type or with an invalid expression.
    violation: A service with an invalid selector is accepted or created
    expected: an error, and no such service
    sources:
      - nacos 2.5.1 naming/selector/SelectorManager.java:132
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.service.selector-type-text
    description: The error for a selector of an unknown type should have the same text as in Nacos.
    violation: The error for a selector of an unknown type has the wrong status or text
    lines:
      "1.4": {expected: "status 400: caused: No enum constant com.alibaba.nacos.api.selector.SelectorType.zone;", values: {status: "400", text: "caused: No enum constant com.alibaba.nacos.api.selector.SelectorType.zone;"}}
      2.0.4: {expected: "status 500: caused: not match any type of selector!;", values: {status: "500", text: "caused: not match any type of selector!;"}, exceptChecks: [v2]}
      2.4.2: {expected: "status 400: not match any type of selector!; code 21006 over v2 and v3", values: {status: "400", text: not match any type of selector!}}
    tier: strict
    sources:
      - nacos 2.5.1 naming/controllers/ServiceController.java:295
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.service.selector-expression-text
    description: The error for a selector with an invalid expression should have the same text as in Nacos. Its status is 500, although the specification asks for 400.
    violation: The error for a selector with an invalid expression has the wrong status or text
    lines:
      "1.4": {expected: "status 500: caused: parse expression failed!;", values: {status: "500", text: "caused: parse expression failed!;"}}
      2.0.4: {expected: "status 500: caused: Selector parses failed: parse expression failed!;", values: {status: "500", text: "caused: Selector parses failed: parse expression failed!;"}, exceptChecks: [v2]}
      2.4.2: {expected: "status 500: Selector parses failed: parse expression failed!; code 30000 over v2 and v3", values: {status: "500", text: "Selector parses failed: parse expression failed!"}}
    tier: strict
    sources:
      - spec api-integration-test §3.3
      - nacos 2.5.1 naming/selector/SelectorManager.java:132
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.service.malformed-selector
    description: The server should reject a selector that is not JSON.
    expected: an error
    notTested: Nacos 2.5 and 3 respond with status 101 and no body, after which HTTP clients wait for another protocol.
    defects:
      - id: malformed-selector-switches-protocols
        versions: [2.5..]
        effect: A service with a selector that is not JSON is rejected with status 101, which HTTP clients take for a change of the protocol.
    sources:
      - nacos 2.5.1 naming/exception/ResponseExceptionHandler.java:36
      - measured on 2.5.1 and 3.0.3

  - id: naming.service.selector-types
    description: The server may list the types that selectors can have.
    violation: The server does not list the selector types label and none
    lines:
      "1.4": {notApplicable: this list does not exist}
      2.0.4: {expected: label and none}
    variants: [v1, v3]
    sources:
      - nacos 2.5.1 naming/selector/SelectorManager.java:121
      - measured on 2.5.1 and 3.0.3

  - section: Deletion
    id: naming.service.settings-deleted
    description: A service that is deleted and created again should not have its former settings.
    violation: A service that is deleted and created again does not have the default settings
    expected: the threshold 0 and no metadata
    sources:
      - nacos 2.5.1 naming/core/v2/metadata/ServiceMetadataProcessor.java:158
      - nacos 1.4.8 naming/core/ServiceManager.java:440

  - id: naming.service.subscription-kept
    description: Clients that have subscribed a service must be notified about its instances after it was deleted and created again.
    violation: A subscriber gets no push in time after its service is deleted and created again
    expected: pushed {window} after the registration
    window: "(0s, 0.65s]"
    variants: [grpc]
    tier: core
    sources:
      - nacos 2.5.1 naming/core/v2/index/ClientServiceIndexesManager.java:91

  - id: naming.service.delete-counts-disabled
    description: Deleting a service whose only instance is disabled must fail.
    violation: A service whose only instance is disabled can be deleted
    lines:
      "1.4": {notApplicable: deleted with its instances}
      "2.0": {expected: "an error, and the service is still listed"}
    sources:
      - spec naming-instance-lifecycle §1c
      - nacos 2.5.1 naming/core/ServiceOperatorV2Impl.java:118
      - measured on 2.5.1 and 3.0.3

  - id: naming.service.delete-removes-instances
    description: Deleting a service may remove its instances.
    violation: Deleting a service does not remove it together with its instances, unlike in Nacos 1
    lines:
      "1.4": {expected: the service is no longer listed}
      "2.0": {notApplicable: a service with instances cannot be deleted}
    variants: [v1]
    sources:
      - nacos 1.4.8 naming/core/ServiceManager.java:233
      - measured on 1.4.8

  - section: Search
    id: naming.service.search
    description: Administrators should be able to search services by a part of their name and of their group.
    violation: A service search by a part of the name or group returns the wrong services
    expected: exactly the services that match
    variants: [v1, v3]
    sources:
      - nacos 2.5.1 naming/core/CatalogServiceV2Impl.java:144
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.service.search-occupied
    description: Administrators should be able to hide services without instances.
    violation: A service list that hides empty services does not contain exactly those with instances
    expected: only the service with an instance
    variants: [v1, v3]
    sources:
      - nacos 2.5.1 naming/core/CatalogServiceV2Impl.java:144
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.service.search-with-instances
    description: The service list for administrators should contain the instances of each service on request.
    violation: The service list for administrators omits services or instances when asked for both
    expected: all services, and the address of the instance
    variants: [v1, v3]
    defects:
      - id: list-with-instances-empty
        severe: true
        versions: [2.0.0..2.0.1]
        effect: The service list for administrators has an empty body when it is requested with instances.
        checks: [v1]
        sources: [nacos 2.0.1 naming/core/CatalogServiceV2Impl.java, measured on 2.0.0]
    sources:
      - nacos 2.5.1 naming/core/CatalogServiceV2Impl.java:186
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.service.first-page-with-instances
    description: The service list with instances may count its pages from 0.
    lines:
      "1.4": {expected: from 0}
      "2.0": {notTested: not verified against a real server of this line yet}
      "2.5": {expected: from 1}
    notTested: Both results are valid.
    sources:
      - source of Nacos 1.4.8 and 2.5.1

  - id: naming.service.search-by-address
    description: Administrators may be able to search services by the address of an instance over v1.
    violation: A v1 search by the address of an instance finds other services than in this Nacos release
    lines:
      "1.4": {expected: the service of the instance, values: {count: "1"}}
      "2.0": {expected: "all services, because the address is ignored", values: {count: "3"}}
    variants: [v1]
    sources:
      - nacos 1.4.8 naming/controllers/CatalogController.java:163
      - measured on 1.4.8 and 2.5.1

  - id: naming.service.search-pages
    description: The service list for administrators should be readable in pages, each with the number of all services.
    violation: A page of the service list for administrators has the wrong size or the wrong total
    expected: "2 of 3 services, then 1 of 3"
    variants: [v1]
    sources:
      - nacos 2.5.1 naming/core/CatalogServiceV2Impl.java:144
      - measured on 1.4.8 and 2.5.1

  - id: naming.service.page-count
    description: A page of the service list for administrators should contain the number of pages.
    violation: The service list for administrators has the wrong number of pages
    expected: for 3 services, 2 pages of 2 and 3 pages of 1
    variants: [v3]
    defects:
      - id: one-page-too-many
        versions: [3.0..3.3.0-SNAPSHOT]
        fixSource: The release notes say
        effect: If the last page of a list is full, the server counts one page more, which is empty.
        checks: [v3]
        sweep: [{cases: '(summarize-services|list-cluster|list-subscribers)\S+ .*with pageSize=', properties: [pagesAvailable]}]
    sources:
      - nacos 3.0.3 core/utils/PageUtil.java:52
      - https://github.com/alibaba/nacos/issues/15446
      - measured on 3.0.3, 3.2.2 and 3.3.0-SNAPSHOT

  - section: Names over v1
    id: naming.service.names-of-namespace
    description: The server should list the names of all services of a namespace, and those that contain an expression.
    violation: The service names of a namespace, or those that match an expression, are listed wrongly
    expected: the names in the property services or META-INF/services
    variants: [v1]
    sources:
      - nacos 2.5.1 naming/controllers/ServiceController.java:232
      - measured on 1.4.8, 2.0.4 and 2.5.1

  - id: naming.service.names-property
    description: The names of all services of a namespace should be in the property services.
    violation: The service names of a namespace are not in the property services
    expected: the property services
    variants: [v1]
    defects:
      - id: names-in-wrong-property
        severe: true
        versions: [2.2.1..2.5]
        effect: The list of service names is in the property META-INF/services, where clients of earlier versions do not find it.
        checks: [v1]
    sources:
      - nacos 2.5.1 naming/controllers/ServiceController.java:232
      - measured on 1.4.8, 2.0.4 and 2.5.1

  - id: naming.service.names-of-all-groups
    description: The group "*" may stand for all groups in a service list over v1.
    violation: The group "*" in a v1 service list does not stand for all groups, unlike in Nacos 1
    lines:
      "1.4": {expected: the services of all groups}
      "2.0": {notApplicable: it is the name of a group}
    variants: [v1]
    sources:
      - nacos 1.4.8 naming/controllers/ServiceController.java:200
      - measured on 1.4.8 and 2.5.1

  - id: naming.service.names-selected
    description: A service list over v1 may contain only the services that its selector matches.
    violation: A v1 service list with a selector contains other services than in this Nacos release
    lines:
      "1.4": {expected: the service with the metadata, values: {count: "1"}}
      "2.0": {expected: "all services, because the selector is ignored", values: {count: "3"}}
    variants: [v1]
    sources:
      - nacos 1.4.8 naming/controllers/ServiceController.java:200
      - measured on 1.4.8 and 2.5.1
