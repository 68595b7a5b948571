area: exclusivity
about: >-
  Ephemeral and persistent instances beside each other. Since Nacos 2.0, a service has instances of one type only. The area
  lifecycle tests how a service gets its type, and that the server rejects the other one.
variants: [grpc]

requirements:

  - section: Persistent instances over gRPC
    id: naming.exclusivity.persistent-over-grpc
    description: The server must accept persistent instances over gRPC.
    violation: A persistent instance sent over gRPC is rejected, or not listed as persistent
    tier: core
    lines:
      "2.0": {notApplicable: the server has no such request}
      "2.5": {expected: listed as persistent}
    sources:
      - spec naming-instance-lifecycle §1a
      - nacos 2.5.1 naming/remote/rpc/handler/PersistentInstanceRequestHandler.java:60
      - measured on 2.5.1, 3.0.3 and 3.1.0

  - id: naming.exclusivity.type-of-request
    description: The server may choose the type of an instance by the type of the gRPC request, and ignore its property ephemeral.
    lines:
      "1.4": {notApplicable: this line has no gRPC API}
      "2.0": {notTested: not verified against a real server of this line yet}
      "2.5": {expected: "InstanceRequest registers an ephemeral instance, PersistentInstanceRequest a persistent one"}
    notTested: Client libraries choose the request by this property, so the two never differ.
    sources:
      - measured on 2.5.1 and 3.0.3

  - id: naming.exclusivity.persistent-without-connection
    description: A persistent instance must stay registered when the connection closes over which it registered.
    violation: A persistent instance disappears when the connection that registered it closes
    tier: core
    lines:
      "2.0": {notApplicable: the server has no such request}
      "2.5": {expected: still listed}
    sources:
      - spec naming-instance-lifecycle §1e
      - measured on 2.5.1, 3.0.3 and 3.1.0

  - id: naming.exclusivity.persistent-deregistration
    description: A client must be able to deregister a persistent instance over any connection.
    violation: A persistent instance cannot be deregistered over another connection
    lines:
      "2.0": {notApplicable: the server has no such request}
      "2.5": {expected: not listed any more}
    sources:
      - spec naming-instance-lifecycle §1e
      - measured on 2.5.1, 3.0.3 and 3.1.0

  - id: naming.exclusivity.repeated-deregistration
    description: Deregistering a persistent instance over gRPC must also succeed if it is not registered, because clients repeat requests.
    violation: Deregistering an unregistered persistent instance over gRPC is an error
    tier: core
    lines:
      "2.0": {notApplicable: the server has no such request}
      "2.5": {expected: success}
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/remote/rpc/handler/PersistentInstanceRequestHandler.java:60
      - measured on 2.5.1 and 3.0.3

  - id: naming.exclusivity.persistent-refused-over-grpc
    description: The server must reject a persistent instance over gRPC if the service is ephemeral.
    violation: An ephemeral service accepts a persistent instance over gRPC, or is changed by it
    lines:
      "2.0": {notApplicable: the server has no such request}
      "2.5": {expected: "an error; the ephemeral instance is still listed"}
    sources:
      - spec naming-instance-lifecycle §1a
      - nacos 2.5.1 naming/core/v2/service/impl/PersistentClientOperationServiceImpl.java:106
      - measured on 2.5.1, 3.0.3 and 3.1.0

  - id: naming.exclusivity.persistent-refused-over-grpc-text
    description: The error for a persistent instance of an ephemeral service over gRPC should have the same text as in Nacos.
    violation: The gRPC error for a persistent instance of an ephemeral service has a wrong code or text
    tier: strict
    lines:
      "2.0": {notApplicable: the server has no such request}
      "2.5":
        expected: "errCode: 400, errMsg: Current service G@@S is ephemeral service, can't register persistent instance. with a space at the end"
        values: {text: "errCode: 400, errMsg: Current service {service} is ephemeral service, can't register persistent instance. "}
    sources:
      - nacos 2.5.1 naming/core/v2/service/impl/PersistentClientOperationServiceImpl.java:110
      - measured on 2.5.1, 3.0.3 and 3.1.0

  - id: naming.exclusivity.batch-refused
    description: The server should reject a batch if the service is persistent.
    violation: A persistent service accepts a batch registration, or is changed by it
    lines:
      "2.0": {notApplicable: this line has no batches}
      2.1.1: {expected: "an error, and only the persistent instance is listed"}
    variants: [grpc]
    sources:
      - nacos 2.5.1 naming/core/v2/service/impl/EphemeralClientOperationServiceImpl.java:77
      - measured on 2.5.1 and 3.0.3

  - section: The other type
    id: naming.exclusivity.persistent-only-as-such
    description: Deregistering a persistent instance as an ephemeral one must succeed and not remove it.
    violation: Deregistering a persistent instance as an ephemeral one removes it, or is an error
    expected: success, and still listed
    variants: [http]
    sources:
      - spec naming-instance-lifecycle §4a
      - nacos 2.5.1 naming/core/InstanceOperatorClientImpl.java:113

  - id: naming.exclusivity.deletion-frees-name
    description: After a service was deleted, the server must accept instances of the other type under its name.
    violation: The name of a deleted service cannot be used for instances of the other type
    expected: accepted and listed
    variants: [http]
    sources:
      - spec naming-instance-lifecycle §1b
      - measured on 2.5.1, 3.0.3 and 3.1.0
