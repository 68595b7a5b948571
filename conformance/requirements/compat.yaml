area: compat
about: >-
  Which operations of older versions of the API a server still has, and how it rejects the others. What the operations do is tested
  in the other areas. Also whether it understands requests as real clients write them, and keeps unusual values.

requirements:

  - section: Operations of Nacos 1
    id: naming.compat.operations
    description: The server should have the operations over v1 that the documentation of Nacos 2 calls compatible with Nacos 1.
    violation: A v1 operation that Nacos 2 documents as compatible with Nacos 1 is missing
    expected: a successful response to each
    variants:
      - register
      - deregister
      - update
      - list
      - get
      - beat
      - create-service
      - delete-service
      - update-service
      - get-service
      - list-services
      - get-switches
      - set-switch
      - metrics
      - servers
      - set-health
      - update-metadata
      - delete-metadata
    defects:
      - id: server-list-removed
        versions: [2.2.0..3.0]
        fixUnknown: true
        effect: GET /v1/ns/operator/servers is answered 501, although the documentation calls it supported. /v1/core/cluster/nodes has the list.
        checks: [servers]
    sources:
      - https://nacos.io/docs/v2/upgrading/200-compatibility/
      - measured on 1.4.8, 2.0.4, 2.5.1, 3.0.3 and 3.1.0

  - id: naming.compat.internal-operations
    description: The server may lack the obsolete and internal operations of Nacos 1, such as those below /v1/ns/api, /v1/ns/raft and /v1/ns/distro.
    lines:
      "1.4": {expected: served}
      "2.0": {notTested: not verified against a real server of this line yet}
      "2.5": {expected: status 501}
    notTested: Having and lacking them are both valid.
    sources:
      - source of Nacos 1.4.8 and 2.5.1

  - section: Operations that Nacos 3 disables
    id: naming.compat.closed-operations
    description: The server should reject the operations for administrators and for the console that v3 replaces.
    violation: An old admin or console operation that v3 replaces is not rejected with status 410
    lines:
      "1.4": {notApplicable: the operations are part of the API}
      "3.0": {expected: "status 410, unless the configuration enables them"}
      "3.2": {notTested: not verified against a real server of this line yet}
    variants: [admin, console]
    sources:
      - nacos 3.0.3 core/controller/compatibility/ApiCompatibilityFilter.java:62
      - measured on 3.0.3 and 3.1.0

  - id: naming.compat.successors-named
    description: The response to a disabled operation should name the operation that replaces it, and the setting that enables it.
    violation: The response to a disabled operation omits its successor or the setting that enables it
    lines:
      "1.4": {notApplicable: the operations are part of the API}
      "3.0": {expected: "the method and path of the new operation, if there is one"}
      "3.2": {notApplicable: the operations do not exist}
    variants: [admin, console]
    defects:
      - id: successor-does-not-exist
        versions: ["3.0"]
        effect: >-
          The responses for /v1/ns/health name /v3/admin/health, which is answered 404. The new operations are below
          /v3/admin/ns/health.
    sources:
      - nacos 3.0.3 core/controller/compatibility/ApiCompatibilityFilter.java:117
      - measured on 3.0.3 and 3.1.0

  - id: naming.compat.enabled-operations
    description: Operations that the configuration enables again should work as in Nacos 2.
    lines:
      "1.4": {notApplicable: the operations are part of the API}
      "3.0": {expected: "as on line 2.5, but the service list with instances, and reading a service with instances over v2, fail with status 500"}
      "3.2": {notTested: not verified against a real server of this line yet}
    notTested: The server reads the settings at startup, and nacos-tck cannot restart it with others.
    sources:
      - measured on 3.0.3

  - id: naming.compat.statuses-stay-open
    description: The server may serve the instance statuses over v2 while the rest of v2 is disabled.
    lines:
      "1.4": {notApplicable: no operations are disabled}
      "3.0": {expected: served}
      "3.2": {notTested: not verified against a real server of this line yet}
    notTested: Serving and rejecting them are both valid.
    sources:
      - measured on 3.0.3

  - section: Requests as clients send them
    id: naming.compat.official-clients
    description: The server must understand requests in the form in which each official client sends them.
    violation: A request in the form that an official client sends is not understood
    tier: core
    expected: the client can use the answers, and its instances and configurations behave as on Nacos
    variants: [java-v1, node-v1, python-v1, go-v1, java-grpc, go-grpc,
      java1-register, java1-stay-alive, java1-discover, java1-subscribe, java1-publish, java1-read-config, java1-listen, java1-log-in,
      java2-register, java2-stay-alive, java2-discover, java2-subscribe, java2-publish, java2-read-config, java2-listen, java2-log-in,
      go-register, go-stay-alive, go-discover, go-subscribe, go-publish, go-read-config, go-listen, go-log-in,
      python-register, python-stay-alive, python-discover, python-subscribe, python-publish, python-read-config, python-listen, python-log-in,
      node-register, node-stay-alive, node-discover, node-subscribe, node-publish, node-read-config, node-listen, node-log-in,
      rust-register, rust-stay-alive, rust-discover, rust-subscribe, rust-publish, rust-read-config, rust-listen, rust-log-in,
      csharp-register, csharp-stay-alive, csharp-discover, csharp-subscribe, csharp-publish, csharp-read-config, csharp-listen, csharp-log-in,
      java3-publish, java3-read-config, java3-listen, java3-log-in,
      java1-subscribe-early, java1-listen-early,
      java2-discover-unsubscribed, java2-subscribe-early, java2-subscribe-closed, java2-listen-early,
      go-subscribe-early, go-subscribe-closed, go-read-config-early, go-listen-early,
      python-subscribe-early, python-subscribe-closed, python-read-config-early, python-listen-early,
      node-subscribe-early, node-read-config-early, node-listen-early,
      rust-discover-unsubscribed, rust-subscribe-early, rust-subscribe-closed, rust-listen-early,
      csharp-discover-unsubscribed, csharp-subscribe-early, csharp-subscribe-closed, csharp-listen-early,
      go1-register, go1-stay-alive, go1-discover, go1-subscribe, go1-publish, go1-read-config, go1-listen, go1-log-in,
      go1-subscribe-early, go1-read-config-early, go1-listen-early]
    sources:
      - recorded from nacos-client 1.4.8, nacos-naming 2.6.0 and nacos-sdk-python 0.1.16
      - the source of nacos-sdk-go 1.1.6 and 2.3, and of nacos-client 2.5.1
      - recorded from nacos-client 2.5.1 and 3.2.1, nacos-sdk-go 1.1.6 and 2.3.5, nacos-sdk-python 3.2.0, nacos 2.6.3 for Node and nacos-sdk 0.8.3 for Rust
      - the source of these clients, and of nacos-sdk-csharp 1.3.10
    defects:
      - id: go-client-cannot-register
        severe: true
        versions: [1.4.4..1.4]
        effect: nacos-sdk-go 1.x cannot register instances, because it sends the parameters in the request body.
        checks: [go-v1, go1-register, go1-stay-alive]
        sources: [measured on 1.4.8]

  - id: naming.compat.other-clients
    description: The server should treat empty optional parameters as missing and ignore unknown ones, because clients of other projects send both.
    violation: A request with empty optional parameters or unknown ones is not understood
    expected: the instance is registered, renewed, listed and deregistered
    variants: [use-nacos-v1, apisix-v1, empty-http]
    sources:
      - recorded from use-nacos 0.1.6
      - the discovery module of Apache APISIX
      - nacos 2.5.1 core/utils/WebUtils.java

  - section: Barer requests than those of the Java and Go clients
    id: naming.compat.content-type-optional
    description: The server should accept a write without a body that has no Content-Type, as the Python and Node clients send it.
    violation: A write without the header Content-Type is not understood
    expected: the instance is registered, listed, renewed, updated and deregistered
    variants: [http]
    sources:
      - measured on 2.5.1 and 3.2.2

  - id: naming.compat.client-headers-optional
    description: The server should accept a request whose headers do not name an official client.
    violation: A request without the User-Agent and the Request-Module of an official client is not understood
    expected: the instance is registered, listed, renewed, updated and deregistered
    variants: [http]
    sources:
      - measured on 2.5.1 and 3.2.2

  - id: naming.compat.metadata-optional
    description: The server should accept a registration without the parameter metadata.
    violation: A registration without the parameter metadata is not understood
    expected: the instance is registered, listed and deregistered
    variants: [http]
    sources:
      - measured on 2.5.1 and 3.2.2

  - id: naming.compat.namespace-optional
    description: The server should accept a registration and a deregistration without the parameter namespaceId.
    violation: A write without the parameter namespaceId is not understood
    expected: the instance is registered, listed and deregistered
    variants: [http]
    sources:
      - measured on 2.5.1 and 3.2.2

  - id: naming.compat.type-optional
    description: The server should accept a registration and a deregistration without the parameter ephemeral.
    violation: A write without the parameter ephemeral is not understood
    expected: the instance is registered, listed and deregistered
    variants: [http]
    sources:
      - measured on 2.5.1 and 3.2.2

  - id: naming.compat.group-parameter
    description: The server should take the group from the parameter groupName if the name of the service has none.
    violation: The parameter groupName is not understood unless the name of the service has the group too
    expected: the instance is listed in its group, and not in the default group
    variants: [v1]
    sources:
      - measured on 2.5.1 and 3.2.2

  - section: Unusual values
    id: naming.compat.values-kept
    description: Every API must show metadata exactly as it was registered over any other, also with the characters that URLs and JSON reserve.
    violation: Unusual metadata or names of an instance are not listed exactly as registered
    tier: core
    expected: 'the same keys and values, whether Chinese, long, empty, or like a number; names may contain ":._-"'
    variants: &pairs [v1-to-v1, v1-to-v2, v1-to-v3, v1-to-grpc, v2-to-v1, v2-to-v2, v2-to-grpc, v3-to-v1, v3-to-v3, v3-to-grpc,
      grpc-to-v1, grpc-to-v2, grpc-to-v3, grpc-to-grpc]
    sources:
      - Dubbo registers URLs and JSON as metadata, and names with colons

  - id: naming.compat.reserved-characters-in-names
    description: Every API should keep the characters that URLs and JSON reserve in the names of services.
    violation: A service name with characters that URLs and JSON reserve is not kept as sent
    lines:
      "1.4": {notApplicable: such names are rejected}
      "2.0": {expected: the instance is listed under the same name}
    variants: *pairs
    sources:
      - nacos 2.5.1 common/paramcheck/ParamCheckRule.java

  - id: naming.compat.administered-values-kept
    description: The server should keep metadata that administrators give to services and instances exactly as it was sent.
    violation: Metadata that an administrator gives to a service or instance is not kept as sent
    expected: the same keys and values in the service, the instance and the list
    variants: [http]
    sources:
      - nacos 2.5.1 naming/misc/UtilsAndCommons.java
