area: namespace
about: >-
  The list of namespaces, and what they keep apart. The area [operator](operator.md) tests the entry of the default namespace, and
  that a namespace cannot be created twice.
variants: [http]

requirements:

  - section: The list of namespaces
    id: namespace.created
    description: The server must list a namespace that was created.
    violation: A namespace cannot be created, or is not listed exactly once afterwards
    expected: listed once
    sources: [the maintainer client of Nacos 3 manages namespaces with these requests, &all "measured on 1.4.8, 2.5.1 and 3.0.3"]
    defects:
      - id: namespaces-unreadable-on-derby
        severe: true
        versions: [2.4.2]
        only: [embedded-storage]
        simulatedIn: []
        effect: With embedded storage, reading namespaces fails with an SQL error. The repair 2.4.2.1 does not have this defect.
        checks: [v1, v2]
        alsoFails:
          - namespace.renamed.v1
          - namespace.renamed.v2
          - namespace.details.v1
          - namespace.details.v2
          - namespace.deleted.v1
          - namespace.deleted.v2
          - naming.operator.default-namespace.v1
          - naming.operator.default-namespace.v2
          - naming.operator.deleted-namespace.v1
          - naming.operator.deleted-namespace.v2
        sources: ["https://github.com/alibaba/nacos/pull/12659", measured on 2.4.2]

  - id: namespace.renamed
    description: The server should change the name of a namespace, and of no other.
    violation: Renaming a namespace has no effect, or renames another
    expected: the new name in the list
    sources: [*all]

  - id: namespace.details
    description: The server should show the name and the description of a namespace.
    violation: A namespace is shown with the wrong name or description
    expected: as they were set
    sources: [*all]

  - id: namespace.deleted
    description: The server must stop listing a deleted namespace, and keep the others.
    violation: A deleted namespace stays listed, or another one disappears with it
    expected: only the deleted one is gone
    sources: [spec core-operations §2, *all]

  - id: namespace.deletion-of-nothing
    description: The server should acknowledge the deletion of a namespace that does not exist.
    violation: Deleting a namespace that does not exist is an error
    tier: strict
    expected: success
    sources: [*all]

  - id: namespace.invalid-id
    description: The server should reject a namespace whose id has a slash and a space.
    violation: A namespace whose id has a slash and a space is accepted
    expected: an error
    sources: [*all]

  - id: namespace.generated-id
    description: The server may choose a UUID for a namespace without an id.
    expected: a new entry in the list
    notTested: The response does not name the id, so a run that is killed could not delete the namespace.
    sources: [*all]

  - id: namespace.configs-counted
    description: The list of namespaces should have the number of configurations in each.
    violation: The list of namespaces has the wrong number of configurations
    assumes: [nacos.functionMode]
    tier: strict
    expected: configCount 1
    variants: [v1, v3]
    sources: [*all]

  - id: namespace.stored
    description: A server with a data directory must keep its namespaces when it restarts.
    violation: A restart of the server loses a namespace
    assumes: [nacos.functionMode]
    expected: listed
    variants: [restart]
    sources: [*all]

  - section: What namespaces keep apart
    id: namespace.isolation
    description: The server must keep services and configurations of the same name in two namespaces apart, also when one is deleted.
    violation: Services or configurations of the same name in two namespaces affect each other
    assumes: [nacos.functionMode]
    tier: core
    expected: each has its own instance and content
    variants: [config-http, config-grpc, naming-http, naming-grpc]
    sources: [spec config-resource §1a, spec naming-resource §1a, *all]

  - id: namespace.public
    description: The server should serve a configuration without a namespace to a client that names the namespace public.
    violation: A configuration published without a namespace is not served under the namespace public
    assumes: [nacos.functionMode]
    lines:
      "1.4": {expected: the content}
      "2.0": {expected: the content over HTTP; over gRPC public is another namespace, exceptChecks: [grpc]}
      2.5.1: {expected: the content}
    variants: [http, grpc]
    defects:
      - id: public-is-another-namespace
        severe: true
        versions: [2.5.0..2.5.1]
        simulatedIn: ["2.5"]
        effect: Over HTTP, a configuration of the default namespace is not found under the name public, not even if it was published so.
        checks: [legacy]
        explore: [{differences: '(.*-config.*|list-history|get-beta)\..*\.(outcome|entries|tenant)', steps: namespace=public, ofReference: true}]
    sources: [spec config-resource §1a, *all]

  - id: namespace.public-listener
    description: The server should not report a current configuration as changed to a listener that names the namespace public.
    violation: A listener that names the namespace public is told that a current configuration changed
    assumes: [nacos.functionMode]
    expected: no changed configuration
    variants: [grpc]
    defects:
      - id: public-listener-loops
        severe: true
        versions: [2.0..2.5]
        effect: A client with the namespace public is never notified, and can read its configuration in a loop. Leave the namespace empty.
        checks: [grpc]
        explore: [{differences: '(listen|notifications)\..*', steps: namespace=public, ofReference: true}]
    sources: ["https://github.com/alibaba/nacos/issues/5056", measured on 2.5.1 and 3.0.3]

  - section: The spellings of the default namespace
    id: namespace.default-configs
    description: The server must take a namespace that is absent or empty for the default one when a client reads, publishes or removes.
    violation: A request for a configuration misses the default namespace if its namespace is absent or empty
    assumes: [nacos.functionMode]
    tier: core
    expected: each request has its effect on the same configuration
    variants: [absent-http, empty-http, empty-grpc]
    sources: [spec config-resource §1a, &six "measured on 1.4.8, 2.0.4, 2.2.3, 2.5.1, 3.0.3 and 3.2.2"]

  - id: namespace.default-listeners
    description: The server must notify a listener whose namespace is absent or empty, and name no namespace in the notification.
    violation: A listener of the default namespace misses a change if its namespace is absent or empty
    assumes: [nacos.functionMode]
    tier: core
    expected: a notification without a namespace
    variants: [absent-v1, empty-v1, empty-grpc]
    defects:
      - id: empty-namespace-in-poll
        severe: true
        versions: [3.0.0]
        simulatedIn: []
        effect: A long poll whose namespace is empty, as the Python client sends it, is never notified.
        checks: [empty-v1]
        sources: ["https://github.com/alibaba/nacos/pull/13405"]
    sources: [spec config-resource §1a, *six]

  - id: namespace.named-configs
    description: The server should take the namespace public for the default one when a client reads, publishes or removes a configuration.
    violation: A request for a configuration in the namespace public misses the default namespace
    assumes: [nacos.functionMode]
    lines:
      "1.4": &unnamed {notApplicable: "the default namespace of configurations has no name, and only some requests accept public for it"}
      3.0.0: {expected: each request has its effect on the same configuration}
    variants: [named-http, named-grpc]
    sources: [spec config-resource §1a, &newer "measured on 3.0.3 and 3.2.2"]

  - id: namespace.named-listeners
    description: The server should notify a listener of the namespace public of a change in the default one, under that name.
    violation: A listener of the namespace public misses a change in the default namespace
    assumes: [nacos.functionMode]
    lines:
      "1.4": *unnamed
      3.0.0: {expected: a notification with the namespace public}
    variants: [named-v1, named-grpc]
    sources: [spec config-resource §1a, *newer]

  - id: namespace.default-instances
    description: Over HTTP, the server must take a namespace that is absent, empty or public for the same one in all requests of clients.
    violation: The requests of a client differ in what they take for the default namespace
    assumes: [nacos.functionMode]
    tier: core
    expected: each request concerns the same instance
    variants: &spellings [absent-http, empty-http, named-http]
    sources: [spec naming-resource §1a, *six]

  - id: namespace.default-administration
    description: The server should take a namespace that is absent, empty or public for the same one in the requests of administrators.
    violation: Reads or updates of administrators miss an instance or a service of the default namespace
    assumes: [nacos.functionMode]
    expected: each request finds the instance or its service
    variants: *spellings
    sources: [spec naming-resource §1a, *six]
