# Where the reference server differs from the recordings of real servers on purpose. `make golden` and the tests fail on
# every other difference, and on an entry that is out of date.
#
#   scenario   its name in refserver/internal/replay/testdata/scenarios
#   defect     the id of a known defect of Nacos in the catalogue, if that is the cause; a test keeps the lines equal to its releases
#   lines      the lines of the reference server that differ; 3.1 stands for the releases 3.1 of line 3.0
#   differs    for each step (* for any step), what `make golden` prints for it; * stands for any text
#   why        the reason for not doing what the real server does

# The differences in the sweep and in explore, on which no client depends. exemption.go explains the keys.
tolerated:
  - reason: Only these releases show the time of a beta, and the reference server does not.
    releases: 2.0..2.2
    sweep: [{cases: 'get-beta\.v1', properties: [lastModified]}]
  - reason: The error of Nacos for a blank name has the default group in it.
    sweep: [{cases: '(get-service|list-cluster)\.v1 with serviceName=" ?"', wording: true}]
  - reason: A space counts as no value, and a refused publication has the code 500 in place of 400.
    releases: "2.2"
    sweep: [{cases: '\S+\.grpc with \S+=" "|publish\.grpc with .*additionMap', wording: true}]
  - reason: An archive without metadata is refused with status 500 in place of 200.
    releases: 3.2..
    sweep: [{cases: 'import-config\.console with file=(stray|.*without metadata)', wording: true}]
  - reason: The reference server of line 1.4 never reads naming parameters from a form. Nacos 1.4 does if authentication is on.
    releases: "1.4"
    explore: [{differences: '.*\.v1\.outcome', lastStep: spelling=form}]
  - reason: >-
      Whether Nacos 2.0 shows a persistent instance as ephemeral depends on the last request for its service, which the reference
      server does not simulate.
    releases: "2.0"
    explore: [{differences: '.*\.ephemeral', steps: persistent}]
  # Source: nacos 2.0.4 config/server/service/ConfigCacheService.java, removeBeta
  - reason: Nacos notifies listeners over gRPC when a beta that does not exist is stopped, and the reference server does not.
    releases: 2.0..2.2
    explore: [{differences: 'notifications\.grpc\.entries', steps: delete-beta}]
  # Source: nacos 2.2.3 naming/core/v2/service/impl/PersistentClientOperationServiceImpl.java, onInstanceDeregister
  - reason: >-
      Nacos can push after the deregistration of a persistent instance that does not exist, and the reference server does not. That
      push shows the effect of a new protect threshold.
    releases: 2.0..
    explore:
      - differences: 'pushes\..*\.(healthy|reachProtectionThreshold)'
        steps: '-service.*deregister(-persistent|\.\w+\([^)]*type=persistent)'
  # Source: nacos 3.0.3 config/server/remote/RpcConfigChangeNotifier.java:99
  - reason: Nacos 3 omits the namespace public from a notification if an earlier listener has not named it. The order is random.
    releases: 3.0..
    explore: [{differences: 'notifications\.grpc\.tenant', steps: 'listen\.grpc\([^)]*namespace=public'}]

# No test compares these differences, on which no client depends. Paths are below /nacos/v3/admin.
uncompared:
  - lines: ["3.2", "3.3"]
    differs: /core/plugin and the routes of the console for plugins are not served, and the Raft groups of members lack plugin_state.
    why: The reference server has no plugins.
  - lines: ["3.2", "3.3"]
    differs: The grayRule of /cs/config/gray has = in place of \u003d.
    why: Both are the same JSON.
  - lines: ["3.2", "3.3"]
    differs: An empty file at /cs/ops/derby/import gets code 30000 at once. Nacos 3.2 answers after more than 20 s, and 3.3 with code 500.
    why: The reference server has no embedded database.
  - lines: ["3.3"]
    differs: The id of /cs/capacity is a text, and on the snapshot of 3.3 a number.
    why: It is a text on 3.2.2, and the release 3.3.0 was not measured.
  - lines: ["3.2", "3.3"]
    differs: A grayPriority that is no number is ignored outside /cs/config/gray, as are an empty all and serviceNameParam={.
    why: Nacos fails in a converter of Spring, or in a regular expression of Java.
  - lines: ["3.2", "3.3"]
    differs: 300 letters as appName, srcUser, configTags or desc are refused, where Nacos with embedded storage acknowledges them.
    why: They do not fit the columns of the database.

divergences:
  - scenario: blank-service-name
    defect: nameless-service-breaks-lists
    lines: ["2.5"]
    differs:
      "2": &listing
        - ".status: 400 ≠ 200"
        - '.contentType: "text/plain;charset=UTF-8" ≠ "application/json"'
        - ".body: \"Param 'serviceName' is illegal, serviceName is blank\" ≠ *"
      "3": *listing
      "4": *listing
      "7":
        - ".status: 200 ≠ 400"
        - ".body.code: 0 ≠ 20002"
        - '.body.message: "success" ≠ "parameter validate error"'
        - ".body.data: \"ok\" ≠ \"Param 'serviceName' is illegal, serviceName is blank\""
    why: >-
      A service without a name makes every listing of its namespace fail on the real server, and the cleaner of empty
      services stops for good. The reference server gives the same answer to the registration, but does not create the service.
  - scenario: v1-unknown-routes
    lines: ["2.0"]
    differs:
      "9":
        - '.body: "upgraded                       = true\nisAll20XVersion                = true* ≠ "upgraded                       = true\nisAll20XVersion                = true*'
    why: >-
      The upgrade metrics count and name all services of the server, so they differ between any two runs.
  - scenario: big-message
    lines: ["2.0"]
    differs:
      "2":
        - '.details: "Stream removed (RST_STREAM (Received RST_STREAM with error code 8))" ≠ "the message is too big"'
    why: >-
      A real 2.0.4 resets the stream of a call whose message is too big, which clients report as CANCELLED. The reference
      server ends the call with the status CANCELLED, so that only the text differs.
  - scenario: poisoned-service
    defect: empty-beat-freezes-service
    lines: ["1.4"]
    differs:
      "6": [".body: 1 items ≠ 2 items"]
      "7": [".body.code: 20404 ≠ 10200", ".body.lightBeatEnabled: absent ≠ true"]
      "10": [".body[0]: 8080 ≠ 8081"]
    why: >-
      After a beat without an address, the real server loses all later changes of the service, although it reports success.
      The reference server gives the same answer to the beat, but registers nothing.
  - scenario: core-ops
    lines: ["1.4"]
    differs:
      "derby":
        - ".body.data: 1 items ≠ 0 items"
    why: >-
      A real 1.4.8 runs any query on its embedded database. The reference server has no such database and returns no rows.
  - scenario: health-state
    lines: ["1.4", "2.5", "3.0", "3.2", "3.3"]
    differs:
      "actuator-prom":
        - ".status: 404 ≠ 200"
        - ".contentType: *"
        - ".body*"
    why: >-
      Real servers serve metrics for Prometheus only if the property management.endpoints.web.exposure.include is set. The
      reference server has no such property and always serves them.
  - scenario: auth-token-use
    lines: ["1.4"]
    differs:
      "nodes-none": &recorded14
        - ".body.data[0].extendInfo.lastRefreshTime: *"
        - ".body.data[0].extendInfo.raftPort: *"
        - ".body.data[0].address: *"
      "nodes-query": *recorded14
      "nodes-bearer": *recorded14
      "nodes-user-password-query": *recorded14
      "nodes-user-wrong-password": *recorded14
      "nodes-garbage": *recorded14
      "nodes-expired": *recorded14
    why: &itself >-
      The list of cluster members contains ports and times of the recorded server.
  - scenario: auth-token-use
    lines: ["2.5"]
    differs:
      "nodes-query": &recorded25
        - ".body.data[0].extendInfo.lastRefreshTime: *"
        - ".body.data[0].extendInfo.raftPort: *"
        - ".body.data[0].address: *"
        - ".body.data[0].extendInfo.raftMetaData.metaDataMap.*.leader: *"
        - ".body.data[0].extendInfo.raftMetaData.metaDataMap.*.raftGroupMember[0]: *"
      "nodes-bearer": *recorded25
      "nodes-user-password-query": *recorded25
    why: *itself
  - scenario: plain-sweep-v3
    lines: ["3.0", "3.2"]
    differs:
      "post_v3_auth_user_admin":
        - ".body[1]: 409 ≠ 0"
    why: >-
      The recorded server already had an administrator. The replay starts a new server, where this request creates one.
  - scenario: persistent
    lines: ["3.1"]
    differs:
      "16": [".body.serviceInfo.hosts[0].healthy: false ≠ true"]
    why: >-
      The recorded server listened on 127.0.0.1 alone, so the health check of its port at 127.0.0.2 failed.
  - scenario: health-state
    lines: ["3.1"]
    differs:
      "state-v3": ['.body[1].version: "3.1.0-bugfix" ≠ "3.1.0"']
      "con-state": ['.body.version: "3.1.0-bugfix" ≠ "3.1.0"']
      "actuator-prom":
        - '.status: 404 ≠ 200'
        - '.contentType: *'
        - '.body: *'
    why: >-
      The recorded server is a build of the community, with its own version and without Spring's actuator.
  - scenario: idle-but-answering
    lines: ["3.2", "3.3"]
    differs:
      "5": ['.rpcError: "Unavailable" ≠ absent', '.details: *', '.type: absent ≠ "ErrorResponse"', '.body: absent ≠ {"errorCode":301,*',
        '.clientIp: absent ≠ *', '.headers: absent ≠ *', '.typeUrl: absent ≠ *']
    why: >-
      The real server closes the TCP connection of an ejected client as soon as the client confirms the end of HTTP/2. The gRPC
      library of the reference server cannot end one connection in this way, so the connection stays open for 30 s, and its
      requests are refused as unregistered. A client reconnects in both cases.
  - scenario: body-errors
    lines: ["3.3"]
    differs: &parser
      "*": ['.body.message: "errCode: 101, errMsg: Nacos deserialize for class * ≠ "errCode: 101, errMsg: Nacos deserialize for class *']
    why: &jackson >-
      The real server appends the diagnosis of its JSON parser, Jackson 3, to the name of the class. The reference server has
      another parser, and gives the same codes and the name of the class alone.
  - scenario: cfg-grpc-errors
    lines: ["3.3"]
    differs: *parser
    why: *jackson
  - scenario: lock
    lines: ["3.3"]
    differs: *parser
    why: *jackson
  - scenario: health-state
    lines: ["3.3"]
    differs:
      "actuator-health": ['.status: 503 ≠ 200', '.body.status: "DOWN" ≠ "UP"', '.body.groups: * ≠ absent']
    why: >-
      Spring's actuator calls the recorded snapshot DOWN while the server is ready and serves all requests. That is the defect
      actuator-reports-down, which the reference server does not copy.
  # The snapshot of 3.3 is three months older than the release 3.3.0. Line 3.3 follows the release in what its documents say.
  - scenario: health-state
    lines: ["3.3"]
    differs:
      "*": ['*.version: "3.3.0-SNAPSHOT" ≠ "3.3.0"']
    why: The line reports the version of the release.
  - scenario: cluster-port
    lines: ["3.3"]
    differs: &abilities
      "*":
        - 'seen[0].body.abilityTable.mcpDraftRelease: absent ≠ true'
        - 'seen[0].body.abilityTable.rad*V1: absent ≠ true'
    why: &announced The Java client 3.3.0 lists three more abilities of its server.
  - scenario: fuzzy-watch
    lines: ["3.3"]
    differs: *abilities
    why: *announced
  - scenario: setup-abilities
    lines: ["3.3"]
    differs: *abilities
    why: *announced
  - scenario: setup-broken
    lines: ["3.3"]
    differs: *abilities
    why: *announced
  - scenario: setup-twice
    lines: ["3.3"]
    differs: *abilities
    why: *announced
  - scenario: subscribe-push
    lines: ["3.3"]
    differs: *abilities
    why: *announced
  - scenario: v3-service
    defect: one-page-too-many
    lines: ["3.3"]
    differs: {"18": [".body.data.pagesAvailable: 2 ≠ 1"]}
    why: The release notes of 3.3.0 say that a full last page is no longer followed by an empty one.
  - scenario: cfg-v3-admin-ids-and-namespaces
    defect: ids-cross-namespaces
    lines: ["3.3"]
    differs: {"export": [".body*"], "clone": [".body*"], "cloned": ["*"], "removed": ["*"]}
    why: &namespaces >-
      The specification of 3.3.0 lets export, clone and deletion by id reach only the namespace that the request names. An export
      then needs no ids, and a clone takes its source from sourceNamespaceId, by default the target itself.
  - scenario: cfg-v3-admin-export-import-clone
    lines: ["3.3"]
    differs: {"export-no-ids": ["*"], "clone": [".body*"], "cloned": [".body*"], "clone-conflict": [".body*"]}
    why: *namespaces
  - scenario: plain-sweep-v3
    lines: ["3.3"]
    differs: {"get_v3_admin_cs_config_export": ["*"]}
    why: *namespaces
  - scenario: plain-sweep-v3
    lines: ["3.3"]
    differs: {"post_v3_auth_user_login": ["*"]}
    why: &logins >-
      The specification of 3.3.0 answers every wrong login with status 403 and the same text, so that nobody learns which users exist.
  - scenario: auth-bootstrap
    lines: ["3.3"]
    differs: {"*": ['.body: * ≠ "User not found! *', '.contentType: * ≠ "text/plain;charset=UTF-8"', '.status: 500 ≠ 403']}
    why: *logins
  - scenario: auth-login
    lines: ["3.3"]
    differs: {"*": ['.body: * ≠ "User not found! *', '.contentType: * ≠ "text/plain;charset=UTF-8"', '.status: 500 ≠ 403']}
    why: *logins
  - scenario: auth-sweep-v3
    lines: ["3.3"]
    differs: {"post_v3_auth_user_login": ["*"]}
    why: *logins
  - scenario: auth-sweep-v3-shipped
    lines: ["3.3"]
    differs: {"post_v3_auth_user_login": ["*"]}
    why: *logins
  - scenario: auth-token-use
    lines: ["3.3"]
    differs: {"cs-unknown-user": ["*"], "v3c-unknown-user": ["*"], "v3a-unknown-user": ["*"], "v3con-unknown-user": ["*"]}
    why: *logins
  - scenario: auth-users-v3
    lines: ["3.3"]
    differs: {"user-create-unauthenticated": ["*"], "login-old-password": ["*"], "login-deleted": ["*"]}
    why: *logins
  - scenario: auth-sweep-v3-shipped
    lines: ["3.3"]
    differs:
      "*": ['.status: 400 ≠ 403', '.body[0]: 400 ≠ 403', '.body[1]: * ≠ 10001', '.contentType: * ≠ "application/json;charset=UTF-8"']
    why: &accounts >-
      Since 3.2.4, users, roles and permissions belong to the API of administrators, and so does cloning in 3.3.0. With the shipped
      switches, the snapshot lets anybody use these routes.
  - scenario: auth-shipped-switches
    lines: ["3.3"]
    differs:
      "user-create-open": ["*"]
      "user-create-query-open": ["*"]
      "user-search-open": ["*"]
      "user-list-open": ["*"]
      "password-open": ["*"]
      "user-create-dup": ["*"]
      "delete-open": ["*"]
      "delete-open-v": ["*"]
      "clone-open": ["*"]
    why: *accounts
  # Line 2.2 is put together from the decisions of 2.0 and 2.5. These details of 2.2.3 are like neither, or concern no client.
  - scenario: capacity
    lines: ["2.2"]
    differs:
      "*": [".body.message: *"]
      "set-nobody": [".body: *"]
    why: Both fail with an SQL error, whose text differs.
  - scenario: core-cluster
    lines: ["2.2"]
    differs:
      "self": [".body[3]: *", ".body[5]: *"]
      "nodes": [".body[3]: *", ".body[5]: *"]
      "leave": [".body.data: *", ".body.message: *"]
      "v2-self": [".body[3]: *", ".body[5]: *"]
    why: Members have the properties of 2.5, and the refusal to remove one is in another property.
  - scenario: core-ops
    lines: ["2.2"]
    differs:
      "derby": [".body.data: *"]
      "derby-not-select": [".body.message: *"]
    why: The reference server has no embedded database that could run a query.
  - scenario: health-state
    lines: ["2.2"]
    differs:
      "v2-live": [".body.*", ".status: 404 ≠ 200"]
      "v2-ready": [".body.*", ".status: 404 ≠ 200"]
      "state-v1": [".body.auth_enabled: *", ".body.auth_system_type: *", ".body.login_page_enabled: *"]
      "guide": [".body.*", ".status: 404 ≠ 200"]
      "announcement": [".body.data: *"]
      "actuator-prom": [".body: *", ".contentType: *", ".status: *"]
      "prom-sd": [".body.*", ".status: 403 ≠ 404"]
    why: These routes of the console and its state are those of 2.0 or 2.5. No client uses them. Metrics are always served.
  - scenario: namespaces-v1
    lines: ["2.2"]
    differs:
      "list-envelope": [".body[3].namespaceDesc: *"]
    why: The default namespace has the description of 2.0.
  - scenario: namespaces-v2
    lines: ["2.2"]
    differs:
      "dup": [".body.code: *", ".body.data: *", ".body.message: *", ".status: *"]
      "list-first": [".body[2].namespaceDesc: *"]
    why: The default namespace has the description of 2.0, and one that exists is refused as on 2.5.
  - scenario: v2-clients
    lines: ["2.2"]
    differs:
      "10": [".body.data[0].cluster: *"]
    why: Publishers have their cluster, as on 2.5.
  - scenario: v2-other-missing
    lines: ["2.2"]
    differs:
      "23": [".body: *", ".contentType: *"]
    why: The same error is text, as on 2.5.
  - scenario: big-message
    lines: ["2.2"]
    differs:
      "2": [".details: *"]
    why: As on line 2.0.
  - scenario: cfg-grpc-publish-query-remove
    lines: ["2.2"]
    differs:
      "query-unknown-tag": [".body.contentType: *", ".body.tag: *"]
    why: A query for an unknown tag is answered as on 2.0.
  - scenario: cfg-grpc-errors
    lines: ["2.2"]
    differs:
      "p-six-tags": [".body.errorCode: *"]
      "p-long-desc": [".body.errorCode: *"]
    why: Both refuse the publication; the error code is that of 2.0.
  - scenario: cfg-grpc-size
    lines: ["2.2"]
    differs:
      "m11": [".details: *"]
    why: As big-message on line 2.0.
  - scenario: cfg-v1-publish-get-delete
    lines: ["2.2"]
    differs:
      "read": [".hdr.Encrypted-Data-Key: *"]
    why: An empty key of encryption is sent, as on 2.5.
  - scenario: cfg-v1-search
    lines: ["2.2"]
    differs:
      "*": [".body.pageItems[*].encryptedDataKey: *"]
    why: An empty key of encryption is null, not empty.
  - scenario: cfg-v1-history
    lines: ["2.2"]
    differs:
      "previous": [".body.encryptedDataKey: *"]
    why: An empty key of encryption is empty, not null.
  - scenario: cfg-v1-export-import-clone
    lines: ["2.2"]
    differs:
      "import-bad-policy": [".body: *"]
    why: Both refuse the policy, with another text.
  - scenario: cfg-v1-capacity
    lines: ["2.2"]
    differs:
      "*": [".body.message: *"]
      "set-no-target": [".body: *"]
    why: Both fail with an SQL error, whose text differs.
  - scenario: cfg-v1-internal-endpoints
    lines: ["2.2"]
    differs:
      "derby-delete": [".body.message: *"]
    why: The reference server has no embedded database that could run a query.
  - scenario: cfg-v1-beta
    lines: ["2.2"]
    differs:
      "query-beta": [".body.data.encryptedDataKey: *", ".body.data.lastModified: *"]
    why: A beta has the properties of 2.0, and an empty key of encryption is null.
  - scenario: cfg-v1-beta-without-formal-and-cas
    lines: ["2.2"]
    differs:
      "unlisted": [".contentType: *"]
      "old-ip": [".contentType: *"]
    why: The text for a missing configuration has the content type of 2.0.
  - scenario: cfg-v1-tag
    lines: ["2.2"]
    differs:
      "explicit-unknown": [".contentType: *"]
      "both": [".contentType: *"]
      "after-delete-tag": [".contentType: *"]
    why: The text for a missing configuration has the content type of 2.0.
  - scenario: cfg-v2-publish-get-delete
    lines: ["2.2"]
    differs:
      "absent": [".contentType: *", ".hdr.Content-Type: *"]
      "read": [".hdr.Encrypted-Data-Key: *"]
      "read-tenant-param": [".body.data: *"]
      "gone": [".contentType: *"]
      "public-gone": [".contentType: *"]
    why: Configurations over v2 are served as on 2.5, which has other headers and also reads the parameter tenant.
  - scenario: cfg-v2-cas-tag-beta
    lines: ["2.2"]
    differs:
      "r-tag": [".hdr.tag: *"]
      "r-unknown-tag": [".contentType: *"]
    why: Configurations over v2 are served as on 2.5, which has other headers.
  - scenario: cfg-v2-history-and-search
    lines: ["2.2"]
    differs:
      "search-detail-star": [".body.pageItems[*].encryptedDataKey: *"]
      "search-detail-star-without-search": [".body.pageItems[*].encryptedDataKey: *"]
      "detail-pair": [".body.*", ".status: 404 ≠ 200"]
      "detail-pair-newest": [".body.*", ".status: 404 ≠ 200"]
      "previous": [".body.data.encryptedDataKey: *"]
    why: Configurations over v2 are served as on 2.5, which has more routes for the history.
