# Where the reference server differs from the recordings of real servers on purpose. `make golden` and the tests fail on
# every other difference, and on an entry that is out of date.
#
#   scenario   its name in refserver/internal/replay/testdata/scenarios
#   lines      the lines of the reference server that differ; 3.1 stands for the releases 3.1 of line 3.0
#   differs    for each step (* for any step), what `make golden` prints for it; * stands for any text
#   why        the reason for not doing what the real server does
#
# No server of line 3.2 was recorded. It is compared with the recordings of 3.1.0 that use neither v1 nor v2, so its entries are
# what Nacos has changed since.
divergences:
  - scenario: blank-service-name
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
    lines: ["1.4", "2.5", "3.0"]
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
    lines: ["3.0"]
    differs:
      "post_v3_auth_user_admin":
        - ".body[1]: 409 ≠ 0"
    why: >-
      The recorded server already had an administrator. The replay starts a new server, where this request creates one.
  - scenario: persistent
    lines: ["3.1", "3.2"]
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
  - scenario: cluster-port
    lines: ["3.2"]
    differs:
      "*":
        - 'seen[0].body.abilityTable.agentCardV1: absent ≠ true'
    why: The server announces the ability agentCardV1 too.
  - scenario: fuzzy-watch
    lines: ["3.2"]
    differs:
      "*":
        - 'seen[0].body.abilityTable.agentCardV1: absent ≠ true'
    why: The server announces the ability agentCardV1 too.
  - scenario: setup-abilities
    lines: ["3.2"]
    differs:
      "*":
        - 'seen[0].body.abilityTable.agentCardV1: absent ≠ true'
    why: The server announces the ability agentCardV1 too.
  - scenario: setup-broken
    lines: ["3.2"]
    differs:
      "*":
        - 'seen[0].body.abilityTable.agentCardV1: absent ≠ true'
    why: The server announces the ability agentCardV1 too.
  - scenario: setup-twice
    lines: ["3.2"]
    differs:
      "*":
        - 'seen[0].body.abilityTable.agentCardV1: absent ≠ true'
    why: The server announces the ability agentCardV1 too.
  - scenario: subscribe-push
    lines: ["3.2"]
    differs:
      "*":
        - 'seen[0].body.abilityTable.agentCardV1: absent ≠ true'
    why: The server announces the ability agentCardV1 too.
  - scenario: namespaces-v3
    lines: ["3.2"]
    differs:
      "console-bad":
        - '.body: "Param *" ≠ {"code":20002,*'
        - '.contentType: null ≠ "application/json;charset=UTF-8"'
    why: Illegal parameters are answered in the envelope, not with text.
  - scenario: v3-heartbeat
    lines: ["3.2"]
    differs:
      "8":
        - '.body: "Param *" ≠ {"code":20002,*'
        - '.contentType: null ≠ "application/json;charset=UTF-8"'
    why: Illegal parameters are answered in the envelope, not with text.
  - scenario: v3-register-invalid
    lines: ["3.2"]
    differs:
      "*":
        - '.body: "Param *" ≠ {"code":20002,*'
        - '.contentType: null ≠ "application/json;charset=UTF-8"'
      "7":
        - '.body: 2 items ≠ 3 items'
    why: Illegal parameters are answered in the envelope, not with text.
  - scenario: cfg-v3-client-get
    lines: ["3.2"]
    differs:
      "bad-dataId":
        - '.body: "Param *" ≠ {"code":20002,*'
        - '.contentType: null ≠ "application/json;charset=UTF-8"'
        - '.hdr.Content-Type: null ≠ "application/json;charset=UTF-8"'
    why: Illegal parameters are answered in the envelope, not with text.
  - scenario: cfg-v3-admin-errors
    lines: ["3.2"]
    differs:
      "*":
        - '.body: "Param *" ≠ {"code":20002,*'
        - '.contentType: null ≠ "application/json;charset=UTF-8"'
    why: Illegal parameters are answered in the envelope, not with text.
  - scenario: v3-instance-basic
    lines: ["3.2"]
    differs:
      "11":
        - '.status: 404 ≠ 200'
        - '.body.code: 30000 ≠ 0'
        - '.body.data: "cluster DEFAULT is not found!" ≠ []'
        - '.body.message: "server error" ≠ "success"'
    why: Lists that name no cluster contain all clusters.
  - scenario: v3-list
    lines: ["3.2"]
    differs:
      "*":
        - '.body*: 2 items ≠ 3 items'
      "11":
        - '.body[1]: 3 items ≠ 4 items'
    why: Lists that name no cluster contain all clusters.
  - scenario: v3-custom-timeouts
    lines: ["3.2"]
    differs:
      "1":
        - 'values: 4 items ≠ 3 items'
    why: Lists that name no cluster contain all clusters.
  - scenario: v3-renewal
    lines: ["3.2"]
    differs:
      "1.1.0":
        - 'values: 4 items ≠ 3 items'
    why: Lists that name no cluster contain all clusters.
  - scenario: core-ops
    lines: ["3.2"]
    differs:
      "v3-raft-empty":
        - '.status: 200 ≠ 400'
        - '.body.code: 0 ≠ 10000'
        - '.body.data: null ≠ "Raft command is required."'
        - '.body.message: "success" ≠ "parameter missing"'
      "v3-log-empty":
        - '.status: 500 ≠ 400'
        - '.body.code: 30000 ≠ 10000'
        - '.body.data: null ≠ "Log name is required."'
    why: Commands for Raft groups and changes of log levels need all their parameters.
  - scenario: v3-cluster-health
    lines: ["3.2"]
    differs:
      "12":
        - '.status: 400 ≠ 200'
        - '.body.code: 30000 ≠ 0'
        - '.body.data: "errCode: 400, errMsg: Current service *'
        - '.body.message: "server error" ≠ "success"'
    why: The health of persistent instances that are not probed can be set.
  - scenario: cfg-v3-admin-list
    lines: ["3.2"]
    differs:
      "tags":
        - '.body.data.pageItems[0].md5: null ≠ *'
    why: Searches by tag return the md5 too.
  - scenario: auth-sweep-v3
    lines: ["3.2"]
    differs:
      "*":
        - '.body[1]: "Code: 401, *" ≠ 10001'
        - '.contentType: "application/json" ≠ "application/json;charset=UTF-8"'
      "post_v3_auth_user_login": ["*"]
    why: Refusals have code 10001 in the envelope, a failed login a text, and accounts belong to the API of administrators.
  - scenario: auth-sweep-v3-shipped
    lines: ["3.2"]
    differs:
      "*":
        - '.body[1]: * ≠ 10001'
        - '.status: 400 ≠ 403'
        - '.body[0]: 400 ≠ 403'
        - '.contentType: "application/json" ≠ "application/json;charset=UTF-8"'
      "post_v3_auth_user_login": ["*"]
    why: Refusals have code 10001 in the envelope, a failed login a text, and accounts belong to the API of administrators.
  - scenario: auth-users-v3
    lines: ["3.2"]
    differs:
      "*":
        - '.status: 200 ≠ 500'
        - '.contentType: null ≠ "application/json"'
        - '.body: "" ≠ {"error":"Internal Server Error",*'
      "user-create-unauthenticated":
        - '.status: 200 ≠ 403'
        - '.contentType: null ≠ "application/json;charset=UTF-8"'
        - '.body: "" ≠ {"code":10001,*'
      "login-deleted": ["*"]
      "login-after-reload": ["*"]
    why: The filter for authentication no longer turns errors into empty responses.
  - scenario: cfg-v3-admin-export-import-clone
    lines: ["3.2"]
    differs: {"export-no-ids": ["*"], "clone": ["*"], "cloned": ["*"], "clone-conflict": ["*"]}
    why: An export needs no ids, and configurations are cloned from the namespace in sourceNamespaceId, by default the target itself.
  - scenario: plain-sweep-v3
    lines: ["3.2"]
    differs: {"get_v3_admin_cs_config_export": ["*"], "con_get_v3_console_cs_config_export2": ["*"], "post_v3_auth_user_login": ["*"]}
    why: An export needs no ids, and a failed login returns 403 with a text.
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
