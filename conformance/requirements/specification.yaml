# The official specification of Nacos 3.2 and 3.3, which is part of alibaba/nacos: its rules by page and section, in our own
# words. The verb of a sentence is the level of the rule; a sentence without must, should or may states a fact. A letter
# distinguishes the rules of a section.
#
# A requirement cites a rule in its sources: "spec naming-instance-lifecycle §1a". Every rule is either cited, or listed below
# its page under
#   noSuite   with the area that would test it. Remove it here when the area exists.
#   excluded  with the reason why no check can test it.

- page: naming-instance-lifecycle
  file: specs/en/naming/naming-instance-lifecycle-spec.md
  commit: 0b883019
  rules:
    1a: A service must have either ephemeral or persistent instances, and reject those of the other type.
    1b: A service that is created must have a type from then on.
    1c: A service that has instances cannot be deleted.
    1d: A registration may create its service.
    1e: Persistent instances stay until they are removed explicitly.
    2: A registration without a cluster must use the default cluster.
    3a: A heartbeat over v3 is a registration with heartBeat=true.
    3b: A heartbeat without the data of an unknown instance is answered with the code INSTANCE_NOT_FOUND.
    4a: Deregistering an unknown instance should succeed.
    4b: A deregistration removes the instance from the client that owns it.
    4c: A service without instances may be removed after a configurable time.
    5a: A full update replaces the operational metadata of an instance, and checks the weight.
    5b: A partial update changes only what the request contains.
    5c: An instance with another address, port or cluster is another instance.
    6a: A batch must contain only ephemeral instances.
    6b: A batch replaces the previous batch of its connection.
    7: The server must announce what it removes in the same way as other changes.

- page: naming-resource
  file: specs/en/naming/naming-resource-spec.md
  commit: 5c1cb039
  rules:
    1a: Namespace, group and name identify a service.
    1b: An empty namespace is the default namespace where the API supports it.
    5: An instance has the cluster DEFAULT and the weight 1 and is healthy, enabled and ephemeral unless its registration says otherwise.
    7a: The name and group of a service must not be blank.
    7b: The address of an instance must not be blank, and its port must be a number from 0 to 65535.
    7c: A cluster name must consist of allowed characters.
    7d: The heartbeat timeout and the delete timeout must not be shorter than the heartbeat interval.

- page: naming-health-protection
  file: specs/en/naming/naming-health-protection-spec.md
  commit: 0ae679cf
  rules:
    1: Instance lists for clients should omit disabled instances.
    2: The health of ephemeral instances depends on their clients alone; the server does not probe them.
    2.1a: An instance may become unhealthy when its heartbeat timeout has passed.
    2.1b: An instance may be removed when its delete timeout has passed, unless this is switched off.
    2.1c: Three metadata keys set the heartbeat interval, the heartbeat timeout and the delete timeout of an instance.
    2.2: An instance registered over gRPC lives as long as its connection, without heartbeats.
    3.1a: The server probes persistent instances over TCP, HTTP or MySQL, or not at all, as their cluster says.
    3.1b: Only the responsible server should change the health of an instance, and only while health checks are switched on.
    3.1c: While the settings of a cluster are unavailable after a restart, the server must not change the health of its instances.
    3.2: An administrator can set the health of an instance only if its cluster has the checker NONE; other requests must be rejected.
    4a: Clients should not select instances with a weight of 0 or below.
    4b: The server stores the weight and returns it in lists.
    5a: If the ratio of healthy instances is not above the protection threshold, all instances are shown as healthy and the list says so.
    5b: The ratio is calculated after all filters, including the one for health.
    5c: The protection threshold changes what lists show, not the instances.

- page: naming-discovery-subscription
  file: specs/en/naming/naming-discovery-subscription-spec.md
  commit: d425f3d3
  rules:
    1a: The result of a query contains the service, group, clusters, cache duration, time of last use, instances and the state of the protection threshold.
    1b: A query may filter instances by cluster, enabled state and health.
    2a: The server records a subscription with its connection, and responds with the current instances.
    2b: The server pushes later changes until the client unsubscribes.
    2c: The HTTP API for clients has neither long polling nor push.
    4a: A client can watch patterns of service names; the server sends the existing matches in batches, then additions and deletions.
    4b: When a limit is reached, the server may reject a pattern or omit matches.
  excluded: {2c: A black-box test cannot prove that a feature does not exist. Up to Nacos 3.1 the older APIs have push over UDP.}

- page: naming-metadata-selector
  file: specs/en/naming/naming-metadata-selector-spec.md
  commit: 0b432d54
  rules:
    1a: Metadata of an administrator must override registered metadata with the same key.
    1b: The server should announce changed metadata as a change of the service.
    2a: Metadata keys that begin with "preserved." control the server, for example the generation of instance ids.
    2b: Requests of users must not set metadata keys that begin with "__nacos.agent.endpoint.".
    3: New features must not use the selector of services.
    4: The settings of health checks must belong to the cluster, not to the identity of an instance.
    5a: The metadata of removed services and instances is deleted after a configurable time.
    5b: Before it deletes the metadata of an instance, the server must check that no other client has registered the instance.
  excluded: {3: It is a rule for developers of Nacos.}

- page: naming-persistent-cp-consistency
  file: specs/en/naming/naming-persistent-cp-consistency-spec.md
  commit: 0ae679cf
  rules:
    2: Persistent instances, settings of services and settings of instances must be committed independently of each other.
    4: Updating a service must not change its type.
    6: A read should show what its node has applied so far.
    7a: Without a majority of the cluster, writes of persistent data must fail.
    7b: There are no batches of persistent instances.
  excluded: {2: No client can make one Raft group fail alone.}

- page: naming-ephemeral-distro-consistency
  file: specs/en/naming/naming-ephemeral-distro-consistency-spec.md
  commit: 60ad0af2
  rules:
    2: Each client must belong to one node, which alone sends its data to the others.
    4: Changes, closed connections and failed verifications must reach all nodes.
    5: The data for a starting node must not include clients that live by a connection.
    8: Nodes may show different ephemeral instances for a while.
  excluded: {5: Only nodes see this data.}

- page: remote-connection
  file: specs/en/design/foundation-remote-connection-spec.md
  commit: 2c607c2a
  rules:
    2a: The server must reject ordinary requests before the connection is set up.
    2b: Requests and responses to pushes must count as activity of the client.
    4: A connection setup that is rejected must leave nothing behind.
    5a: A starting server rejects all requests except server checks.
    5b: The server responds with an error to invalid and unknown requests.
    7: When a connection ends, the server must remove it and everything that belongs to it.
    8a: The server asks idle clients for a response, and removes those that do not give one.
    8b: An overloaded server may ask clients to reconnect to another address, but must not ask other nodes.

- page: grpc-api
  file: specs/en/grpc-api/api-spec.md
  commit: 1a24802c
  rules:
    2a: The simple class name in metadata.type selects the operation, and the body must be JSON.
    2b: The names of headers are case-insensitive.
    3a: The gRPC port for clients is the HTTP port + 1000, the one for other nodes + 1001.
    3b: Clients cannot send the requests that are meant for other nodes.
    4a: A server check is answered before the connection is set up, with the connection id.
    4b: The server acknowledges a setup request that contains abilities with its own abilities.
    5: A request has succeeded only if its resultCode is 200. The errorCode tells the cause, and is 500 for unexpected errors.
    6: Queries and subscriptions need the permission to read a service, registrations the permission to write it.
    7.1: A health check needs no identity and no special source.
    7.3a: A batch request registers or deregisters instances.
    7.3b: A push contains the namespace, group and name of the service beside its instances.
    7.3c: A service list over gRPC can have a selector.
  excluded: {3a: "nacos-tck connects to this port by default, so every check over gRPC depends on it."}

- page: runtime-push-reconnect
  file: specs/en/client/runtime-push-reconnect-spec.md
  commit: 09819c09
  rules:
    2a: A push for a service contains its current instances.
    2b: A push for a configuration must contain its name only.
    3: The server must remove the instances and subscriptions of a closed connection.
    4a: The server may repeat a failed push for a service, and must not change data because of it.
    4b: The server may repeat a failed push for a configuration a limited number of times, and then close the connection.
    5: After a reconnection, clients must restore their ephemeral instances, batches and subscriptions.
    7: Pushes are ordered within a node, not within the cluster.
    7b: A client must be able to recover from a push that it has missed.

- page: http-api
  file: specs/en/http-api/api-spec.md
  commit: 0448cecc
  rules:
    2.3: GET reads, POST creates or starts something, PUT changes and DELETE removes.
    2.4: Responses in JSON should have the fields code, message and data.

- page: http-response-error
  file: specs/en/http-api/response-error-spec.md
  commit: 1a24802c
  rules:
    1: A successful response has code 0.
    2: The readiness check may respond with status 500 while the server is not ready.
    3a: A missing parameter is answered with status 400 and the code PARAMETER_MISSING, an invalid one with PARAMETER_VALIDATE_ERROR.
    3b: The status and code of other errors come from their cause; without a code it is SERVER_ERROR.
    3c: A request without permission is answered with status 403 and the code ACCESS_DENIED.
    3d: Old v3 routes that are switched off respond with status 410 and the code API_DEPRECATED.
    4: Responses of naming and configuration may still be plain text.
  excluded: {3d: "The only such routes are those for AI, which nacos-tck does not test."}

- page: v3-api-surface
  file: specs/en/http-api/v3-api-surface.md
  commit: 909cee3b
  rules:
    4: Clients register, renew, deregister and list instances under /v3/client/ns/instance.
    5: A service that is created over the HTTP API is persistent.

- page: api-integration-test
  file: specs/en/testing/api-integration-test-spec.md
  commit: 1465bf1c
  rules:
    3.3: Invalid input should be rejected with status 400, not 500.

- page: InstanceRegisterOpenApiITCase
  file: test/openapi-test/src/test/java/com/alibaba/nacos/test/openapi/client/naming/InstanceRegisterOpenApiITCase.java
  commit: 000805c3
  rules:
    missing: A registration without service name, address or port has status 400 and code 10000.
    weight: A registration with weight 10001 has status 400 and code 21001.
    cluster: A registration in the cluster "cluster1,cluster2" has status 400 and code 20002.
    heartbeat: A heartbeat of an unknown instance has status 200 and code 21003.

- page: InstanceListOpenApiITCase
  file: test/openapi-test/src/test/java/com/alibaba/nacos/test/openapi/client/naming/InstanceListOpenApiITCase.java
  commit: 1212f399
  rules:
    clusters: A list without a cluster contains the instances of all clusters.
    healthy: The parameter healthyOnly has no effect.
    unknown: The list of an unknown service is empty, with code 0.
    missing: A list without service name has status 400 and code 10000.

- page: InstanceDeregisterOpenApiITCase
  file: test/openapi-test/src/test/java/com/alibaba/nacos/test/openapi/client/naming/InstanceDeregisterOpenApiITCase.java
  commit: 2a110314
  rules:
    unknown: Deregistering an unknown instance has code 0.
    missing: A deregistration without service name, address or port has status 400 and code 10000.
    cluster: A deregistration from the cluster "cluster1,cluster2" has status 400 and code 20002.

- page: client-ability-negotiation
  file: specs/en/client/client-ability-negotiation-spec.md
  commit: 20a6b7ca
  rules:
    3a: A client that does not receive the announced abilities in time must close the connection.
    3b: An unknown ability must count as unsupported, and clients must ask for abilities again after each reconnection.
    5: Clients should register persistent instances over gRPC only if the server has this ability, otherwise over HTTP.

- page: client-local-cache-redo
  file: specs/en/client/client-local-cache-redo-spec.md
  commit: 0004ea91
  rules:
    2a: A configuration is read from the failover file, then from the server, then from the snapshot; a missing one deletes the snapshot.
    2b: The option configSnapshotEnabled is read once for each process.
    2c: A failover file that appears or changes must update the listeners of its configuration.
    4: Caches and failover files must change what the client sees, never the server. A client may ignore empty pushes.
    6: Data is restored only while the client is connected; a disconnection must mark everything as not registered.
    7: A client restores ephemeral instances and subscriptions, but should not restore persistent instances.
    9: A client that is closed must end its tasks and connections, and leave its files.
  excluded: {2b: It describes an option of the Java client that other clients do not have.}

- page: client-connection-failover
  file: specs/en/client/client-connection-failover-spec.md
  commit: 0154ff29
  rules:
    2: A client leaves a server that is no longer in its address list.
    3a: A client that starts without a server may connect later, but its calls must show that it has no connection.
    3b: A client reconnects when its stream fails or ends, a health check fails, or the server asks for it.
    3c: A client may try the server that a reset names. If that fails, it goes through its list.
    4: A client checks a connection that is idle, and reconnects if the check fails.
    5.1: Each HTTP request must have a new UUID in the header Nacos-Request-Id.
    7: Cached data must not hide that a request was rejected for its permissions.
    7b: A client must attach its identity to each request for data.
    7c: A client whose identity is refused may log in again and repeat the request.

- page: config-spec
  file: specs/en/config/config-spec.md
  commit: 0b883019
  rules:
    4: The content of a configuration is any text, and its MD5 is its version.

- page: config-resource
  file: specs/en/config/config-resource-spec.md
  commit: 28ed0d9e
  rules:
    1a: Namespace, group and dataId identify a configuration; an empty namespace is the namespace public.
    1b: Ids in JSON must be texts of digits, and must be used only inside the requested namespace.
    2: An unknown type is stored as text.
    3: Listeners should be told about changed metadata.
    4a: The dataId and group must consist of letters, digits and "_-.:", and must not be "." or "..".
    4b: Namespace, tags, description and the other fields have maximum lengths.

- page: config-publish-query
  file: specs/en/config/config-publish-query-spec.md
  commit: dd9de2e3
  rules:
    1: A publication with another MD5 than the current one must change nothing and cause no notification.
    2: Deleting an unknown configuration succeeds.
    3a: A query looks for a gray variant first, then for the requested tag, then for the formal content.
    3b: The content type of the HTTP response follows the type of the configuration.
    4: Administrators read decrypted content; clients may get encrypted content with its key.

- page: config-listener-watch
  file: specs/en/config/config-listener-watch-spec.md
  commit: d425f3d3
  rules:
    1: A listener sends the MD5 that it knows, and gets an immediate response where it differs.
    2: A push must contain no content, and listeners must end with their connection.
    4: A client can watch up to 20 patterns with 500 matches each.

- page: config-gray-release
  file: specs/en/config/config-gray-release-spec.md
  commit: 54957d22
  rules:
    3: Of several gray variants the one with the highest priority applies. There must be no more than 10.
    4: Deleting a gray variant keeps the formal content.

- page: config-consistency-dump-visibility
  file: specs/en/config/config-consistency-dump-visibility-spec.md
  commit: 208a317a
  rules:
    4: A node must show a publication as soon as its own cache has it, and tell the other nodes.
    5: With embedded storage, a node must wait for a leader before it loads its cache.
    8: Periodic comparisons with the storage repair what a node has missed.
  excluded: {8: "It needs a node that misses a notification. The chaos scenarios cause that, and compare all nodes afterwards."}

- page: config-persistence-history
  file: specs/en/config/config-persistence-history-spec.md
  commit: 00de91ef
  rules:
    5a: The history must say who changed what and when.
    5b: The history is kept for 30 days.
  excluded: {5b: No row of a run is old enough.}

- page: config-capacity-ops
  file: specs/en/config/config-capacity-ops-spec.md
  commit: 10102a2f
  rules:
    1: The number and size of configurations are limited for the cluster, each group and each namespace.
    4: The limits apply only if isCapacityLimitCheck is on.
    5: Requests about capacity must name a group or a namespace.
    6: Operations on the embedded database must be off by default, and for administrators only.

- page: lock
  file: specs/en/lock/lock-spec.md
  commit: 4fc53be9
  rules:
    3: Type and key identify a lock, without a namespace.
    4: A lock that is free or expired is granted, and anyone can release it.
    5: A negative lease time means 30 s; the maximum is 30 minutes.
    6: Without a majority of the cluster, locks must be neither granted nor released.
    7a: Only a connection with the label module=lock must release its locks when it closes.
    7b: A client must ask for the ability before it uses locks.
    9: Lock requests should need write permission.
  excluded: {6: "It needs nodes that fail, which conformance runs do not cause."}

- page: http-authorization
  file: specs/en/http-api/authorization-spec.md
  commit: 2a110314
  rules:
    3.1: Authentication must be switched separately for clients, administrators and the console, and is on by default.
    4: Login and the health of the server are open to all.

- page: auth-permission
  file: specs/en/auth/auth-permission-spec.md
  commit: 2a110314
  rules:
    Auth-Scope-Switches: Authentication of clients can be switched on each running node.
  excluded: {Auth-Scope-Switches: The switch is in a file on the server.}

- page: default-auth-plugin
  file: specs/en/auth/default-auth-plugin-spec.md
  commit: 2a110314
  rules:
    Identity-a: Credentials are a token in the header or parameters, a user name with password, or the identity of a server.
    Identity-b: Blank or wrong credentials must be rejected, also where anonymous requests are allowed.
    Login: A login returns the token without the usual fields. All wrong credentials must have the same response, with status 403.
    Managed-Plugin-Configuration: The secret must be Base64 of at least 32 bytes. Tokens expire after 5 hours.
    Auth-Framework-Configuration: Authentication of clients must not start without the identity of the server.
    Permission-Resource-Format-a: A permission names namespace, group and resource, each of which can be "*".
    Permission-Resource-Format-b: Only administrators must be able to manage users, roles and permissions.
    RBAC-Storage-Model: The role ROLE_ADMIN has every permission.
    Default-Auth-APIs: It must be possible to create the first administrator only once.
  excluded: {Auth-Framework-Configuration: A server that does not start cannot be tested.}

- page: cluster-membership
  file: specs/en/design/foundation-cluster-membership-spec.md
  commit: 0b883019
  rules:
    2: Nodes are known by address, and have a state.
    3: The list of nodes comes from a file, a setting or an address server; a standalone server knows only itself.
    4: An empty list must never replace the known nodes, and a report must never add a node.
    5: A node that does not respond becomes SUSPICIOUS, and then DOWN.
  excluded:
    3: nacos-tck cannot start the server with other settings.
    4: A check would damage the member list of a cluster that violates it.
    5: It needs a node that fails, which conformance runs do not cause.

- page: cp-consistency
  file: specs/en/design/foundation-cp-consistency-spec.md
  commit: 0b695035
  rules:
    5: Raft requests must contain the identity of the server, which is checked when all nodes send it.
  excluded: {5: Only nodes send Raft requests.}

- page: server-lifecycle-env
  file: specs/en/design/foundation-server-lifecycle-env-spec.md
  commit: "09350317"
  rules:
    2: A server must not start with a deployment type other than merged, server or console.
  excluded: {2: nacos-tck cannot start the server with other settings.}

- page: core-operations
  file: specs/en/core/core-operations-spec.md
  commit: c31d405d
  rules:
    2: The default namespace always exists. Deleting another namespace may keep its data.
    4: The liveness check shows whether the process responds, the readiness check whether its modules are ready.
    5: Moving connections to other nodes must lose no data.
  excluded: {5: "Clients restore the data themselves, which the area redo tests on one node."}
