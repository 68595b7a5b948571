area: errors
about: >-
  Which requests the server rejects: missing and invalid parameters, wrong methods and paths. Registrations with invalid
  parameters are in the area lifecycle. Requirements with a name ending in -text are about the exact words of an error.
variants: [http]

requirements:

  - section: Parameters
    id: naming.errors.missing-parameter
    description: The server must reject a request without a required parameter, and change nothing.
    violation: A request without a required parameter is accepted, or changes something
    expected: an error
    tier: core
    sources:
      - spec http-response-error §3a
      - nacos 2.5.1 naming/controllers/ServiceController.java:192
      - nacos 2.5.1 naming/model/form/ServiceForm.java:59
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.errors.missing-parameter-text
    description: The error for a missing parameter should name it.
    violation: The error for a missing parameter does not name the parameter
    expected: "the name in quotation marks: 'serviceName'"
    tier: strict
    sources:
      - nacos 2.5.1 naming/controllers/ServiceController.java:192
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.errors.characters
    description: The server must reject a request with invalid characters in a name or address, and change nothing.
    violation: A request with invalid characters in a name or address is accepted, or changes something
    assumes: [nacos.core.param.check.enabled]
    lines:
      "1.4": {notApplicable: "only the name and group of a new service are checked"}
      "2.0": {notApplicable: names are not checked}
      "2.5": {expected: an error}
    variants: [http, grpc]
    defects:
      - id: http-parameters-unchecked
        versions: [2.4.0..2.4.1]
        effect: Over HTTP, the characters and lengths of names, ports and the size of metadata are not checked.
        checks: [v1, v2]
        alsoFails: [naming.errors.lengths.v1, naming.errors.lengths.v2, naming.errors.ports.v1, naming.errors.ports.v2,
          naming.lifecycle.port-bounds-refused.v1, naming.lifecycle.port-bounds-refused.v2, naming.lifecycle.name-characters-refused.v1,
          naming.lifecycle.name-characters-refused.v2, naming.lifecycle.name-lengths-refused.v1, naming.lifecycle.name-lengths-refused.v2,
          naming.lifecycle.metadata-length-refused.v1, naming.lifecycle.metadata-length-refused.v2]
        sources: [nacos 2.4.0 core/paramcheck/CheckConfiguration.java, measured on 2.4.0]
    sources:
      - spec naming-resource §7c
      - nacos 2.5.1 common/paramcheck/ParamCheckRule.java:26
      - measured on 2.5.1 and 3.0.3

  - id: naming.errors.characters-text
    description: The error for invalid characters should have the same text as in Nacos.
    violation: The error for a request with invalid characters has the wrong text
    assumes: [nacos.core.param.check.enabled]
    lines:
      "1.4": {notApplicable: "only the name and group of a new service are checked"}
      "2.0": {notApplicable: names are not checked}
      "2.5": {expected: "Param 'serviceName' is illegal, illegal characters should not appear in the param."}
    tier: strict
    sources:
      - nacos 2.5.1 common/paramcheck/DefaultParamChecker.java:165
      - measured on 2.5.1 and 3.0.3

  - id: naming.errors.other-characters
    description: A service name may contain other characters than letters, digits and "-._:".
    violation: A service name with a tilde is accepted or rejected contrary to this release of Nacos
    lines:
      "1.4": {expected: a name with a tilde is rejected, values: {names: some}}
      "2.0": {expected: a name with a tilde is accepted, values: {names: any}}
    defects:
      - id: slash-in-name-stops-nodes
        versions: ["2.0"]
        only: [cluster]
        simulatedIn: []
        effect: After a service with a slash in its name was created or changed by a request, the nodes of a cluster no longer start.
        sources: [measured on 2.0.4; nacos 2.0.4 naming/consistency/persistent/raft/RaftStore.java:83]
    sources:
      - nacos 1.4.8 naming/core/Service.java:62
      - nacos 2.5.1 common/paramcheck/ParamCheckRule.java:26
      - measured on 1.4.8 and 2.5.1

  - id: naming.errors.lengths
    description: The server should reject a request with a name, address or metadata that is too long, and change nothing.
    violation: A request with an overlong name, address or metadata is accepted, or changes something
    assumes: [nacos.core.param.check.enabled]
    lines:
      "1.4": {notApplicable: lengths are not checked}
      "2.5": {expected: "an error for more than 64 characters of a namespace or cluster, 128 of a group or address, 512 of a service name, and 1024 of metadata"}
    sources:
      - nacos 2.5.1 common/paramcheck/ParamCheckRule.java:26
      - measured on 2.5.1 and 3.0.3

  - id: naming.errors.lengths-text
    description: The error for a value that is too long should have the same text as in Nacos.
    violation: The error for a request with an overlong value has the wrong text
    assumes: [nacos.core.param.check.enabled]
    lines:
      "1.4": {notApplicable: lengths are not checked}
      "2.5": {expected: "Param 'serviceName' is illegal, the param length should not exceed 512."}
    tier: strict
    sources:
      - nacos 2.5.1 common/paramcheck/DefaultParamChecker.java:165
      - measured on 2.5.1 and 3.0.3

  - id: naming.errors.greatest-lengths
    description: The server should accept names and metadata of the greatest length.
    violation: A service with names and metadata of the greatest valid length cannot be created
    expected: "a service whose namespace has 64 characters, its group 128, its name 512, and its metadata 1024"
    defects:
      - id: long-service-lost
        severe: true
        versions: [1.4.1..1.4.8]
        effect: Creating a service whose names together are too long for a file name returns success, but the service does not exist.
        checks: [v1]
        sources: ["nacos 1.4.8 core/storage/kv/FileKvStorage.java:93", measured on 1.4.8]
    sources:
      - nacos 2.5.1 common/paramcheck/ParamCheckRule.java:26
      - measured on 1.4.8 and 2.5.1

  - id: naming.errors.ports
    description: The server must reject a request whose port is not a number from 0 to 65535, and change nothing.
    violation: A request with an invalid port is accepted, or changes something
    assumes: [nacos.core.param.check.enabled]
    lines:
      "1.4": {notApplicable: "only the form of the number is checked"}
      "2.5": {expected: an error}
    sources:
      - spec naming-resource §7b
      - nacos 2.5.1 common/paramcheck/ParamCheckRule.java:54
      - measured on 2.5.1 and 3.0.3

  - id: naming.errors.ports-text
    description: The error for an invalid port should have the same text as in Nacos.
    violation: The error for a request with an invalid port has the wrong text
    assumes: [nacos.core.param.check.enabled]
    lines:
      "1.4": {notApplicable: "only the form of the number is checked"}
      "2.5": {expected: "Param 'port' is illegal, the value should be between 0 and 65535."}
    tier: strict
    sources:
      - nacos 2.5.1 common/paramcheck/DefaultParamChecker.java:165
      - measured on 2.5.1 and 3.0.3

  - id: naming.errors.metadata
    description: The server should reject a request whose metadata is neither a flat JSON object nor a list of key=value pairs, and change nothing.
    violation: A request with malformed metadata is accepted, or changes something
    expected: an error
    defects:
      - id: error-code-as-http-status
        versions: [3.2.0..3.2.1]
        effect: A request over v3 with malformed metadata gets the HTTP status 40001, which HTTP clients take for a broken connection.
        checks: [v3]
        alsoFails: [naming.errors.metadata-text.v3, naming.lifecycle.metadata-syntax-refused.v3, naming.lifecycle.metadata-syntax-text.v3]
        sources: ["nacos 3.2.0 core/auth/AbstractWebAuthFilter.java:171", measured on 3.2.0; the source of 3.2.1 is the same]
    sources:
      - nacos 2.5.1 naming/misc/UtilsAndCommons.java:158
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.errors.metadata-text
    description: The error for metadata of another format should have the same text as in Nacos.
    violation: The error for a request with malformed metadata has the wrong text
    expected: "metadata format incorrect, and the metadata"
    tier: strict
    defects:
      - id: authentication-swallows-errors
        versions: ["3.0"]
        only: [authentication]
        simulatedIn: []
        effect: Where v3 asks for a login, a request with malformed metadata has no effect, but gets status 200 without a body.
        checks: [v3]
        explore: [{differences: '.*\.v3\.outcome', lastStep: metadata=malformed}]
        sources: ["nacos 3.0.3 core/auth/AbstractWebAuthFilter.java:137", measured on 3.1.1]
      - id: error-pages-lack-message
        versions: [3.3.0-SNAPSHOT..3.3.1]
        simulatedIn: ["3.3"]
        effect: Error pages have no message, because Spring Boot 4 ignores the property server.error.include-message.
        checks: [v3]
        alsoFails: [naming.lifecycle.metadata-syntax-text.v3]
        sources: [measured on 3.3.0-SNAPSHOT, nacos 5a79731e81]
    sources:
      - nacos 2.5.1 naming/misc/UtilsAndCommons.java:158
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.errors.numbers
    description: The server should reject a request with a text in place of a protection threshold or weight, and change nothing.
    violation: A request with text as protection threshold or weight is accepted, or changes something
    expected: an error
    sources:
      - spec http-response-error §3a
      - nacos 2.5.1 naming/controllers/ServiceController.java:102
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.errors.numbers-text
    description: The error for a text in place of a number should contain the text.
    violation: The error for text in place of a number does not quote the text
    expected: the text
    tier: strict
    sources:
      - nacos 2.5.1 naming/exception/ResponseExceptionHandler.java:36
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.errors.blank-address
    description: The server must reject the registration of an instance with a blank address over v2 and v3.
    violation: An instance with a blank address is accepted over v2 or v3
    expected: an error
    variants: [v2, v3]
    defects:
      - id: blank-address-registered
        versions: [1.4..2.5]
        fixUnknown: true
        effect: An instance with a blank address can be registered over v1, and Nacos 1.4 never removes it.
    sources:
      - spec naming-resource §7b
      - nacos 2.5.1 naming/model/form/InstanceForm.java:87
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.errors.enabled-words
    description: An instance that registers with enabled=1 should be disabled over v1, and enabled over v2 and v3. Other words than true and false are disabled or rejected.
    violation: A registration with a value such as enabled=1 is treated differently than in Nacos
    expected: "over v1 only true, on, yes, y and t mean true; over v2 and v3 other words are rejected"
    sources:
      - nacos 2.5.1 common/utils/ConvertUtils.java:159
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.errors.repeated-parameter
    description: A request may contain a parameter twice.
    expected: one of the values
    notTested: Which of two values applies over v1 depends on their hashes.
    sources:
      - nacos 2.5.1 core/utils/ReuseHttpRequest.java:47
      - measured on 1.4.8 and 2.5.1

  - section: Paths, methods and content types
    id: naming.errors.wrong-method
    description: The server should reject a request with a method that the path does not have.
    violation: A request with a method that its path does not have gets the wrong status
    tier: strict
    lines:
      2.2.0: {expected: status 500, values: {status: "500"}}
      "3.0": {expected: status 405, values: {status: "405"}}
      3.2.2: {expected: status 501, values: {status: "501"}}
    variants: [v2, v3]
    sources:
      - measured on 2.5.1, 3.0.3, 3.2.2 and 3.3.0-SNAPSHOT

  - id: naming.errors.unknown-path
    description: The server should respond to a request for an unknown path with status 404.
    violation: A request for an unknown path gets another status than 404
    lines:
      2.2.0: {expected: status 404, values: {status: "404"}}
      3.2.2: {expected: "status 404, or 501 as over v1", values: {status: "501"}}
    variants: [v2, v3]
    sources:
      - "since 3.2.2 the filter that forwards requests in a cluster also sees those over v3, and answers 501: alibaba/nacos#15262"
      - measured on 2.5.1, 3.0.3, 3.2.0 and 3.2.2

  - id: naming.errors.trailing-slash
    description: The server may accept a slash at the end of a path.
    lines:
      "1.4": {expected: accepted}
      "3.0": {expected: status 404}
    notTested: Accepting and rejecting it are both valid.
    sources:
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.errors.unencoded-characters
    description: The server may reject a URL with braces, brackets or quotes that are not percent-encoded.
    expected: status 400 with an HTML page
    notTested: Client libraries send no such request.
    sources:
      - the default of Tomcat

  - id: naming.errors.json-body
    description: The server should not read parameters from a JSON body.
    violation: A request with its parameters in a JSON body is accepted, or creates a service
    expected: "an error, and no new service"
    sources:
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - section: What does not exist
    id: naming.errors.unknown-instance
    description: The server should respond with an error to a request for an instance that does not exist.
    violation: A request for an instance that does not exist gets no error
    expected: an error
    sources:
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:210
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.errors.unknown-service-statuses
    description: The statuses of an unknown service may be an error or an empty list.
    violation: The instance statuses of an unknown service get another response than in Nacos
    lines:
      "1.4": {expected: an error, values: {answer: error}}
      "2.0": {expected: an empty list, values: {answer: empty}}
    variants: [v1]
    sources:
      - nacos 1.4.8 naming/controllers/InstanceController.java:548
      - measured on 1.4.8 and 2.5.1

  - id: naming.errors.unknown-cluster
    description: The instance list for administrators should be an error for an unknown service and for a cluster without instances.
    violation: The admin instance list of an unknown service or an empty cluster gives no error
    expected: an error
    variants: [v1, v3]
    sources:
      - nacos 2.5.1 naming/core/CatalogServiceV2Impl.java:116
      - measured on 1.4.8, 2.5.1 and 3.0.3

  - id: naming.errors.page-0
    description: A service list should treat page 0 as the first page over v1 and v2, and reject it over v3.
    violation: Page 0 of a service list is not the first page (v1, v2), or not rejected as invalid (v3)
    expected: the first page, or code 20002
    sources:
      - nacos 2.5.1 naming/utils/ServiceUtil.java:53
      - nacos 3.0.3 core/utils/PageUtil.java:52
      - measured on 1.4.8, 2.5.1 and 3.0.3
