inDatabase: true
defaultNamespace: ""

parameters:
  namespace: {class: name, as: {all: namespaceId, v1: tenant, grpc: tenant}, kind: name, names: true, ordinary: "tck-sweep_{space}", limit: 64, default: true, variants: [""]}
  group: {class: name, as: {v3: groupName, console: groupName}, kind: name, names: true, ordinary: "tck-g_{id}", valid: ["$.x:x"], limit: 128}
  dataId: {class: name, kind: name, names: true, ordinary: "tck-c_{id}", valid: ["$.x:x", <200>], invalid: [<257>]}
  content: {class: text, ordinary: "new=1", valid: [" a\r\n\tb+c&d=%41'\"\\ \n", 中文, "null", <70000>], invalid: [<absent>, "", " "]}
  type: {as: {grpc: additionMap.type}, kind: word, ordinary: properties, valid: [<absent>, yaml], unusual: [json, text], variants: [json]}
  desc: {class: text, as: {grpc: additionMap.desc}, kind: text, ordinary: new, limit: 128}
  appName: {as: {grpc: additionMap.appName}, ordinary: new-app, valid: [<absent>], unusual: ["", 中文, <128>]}
  tags:
    as: {all: configTags, v1: config_tags, grpc: additionMap.config_tags}
    ordinary: red
    valid: [<absent>, "a,b,c,d,e"]
    unusual: [""]
    invalid: ["a,b,c,d,e,f"]
    limit: 64
  use: {as: {grpc: additionMap.use, v3: "", console: ""}, ordinary: new-use, limit: 32}
  effect: {as: {grpc: additionMap.effect, v3: "", console: ""}, ordinary: new-effect, limit: 32}
  schema: {as: {grpc: additionMap.schema, v3: "", console: ""}, ordinary: new-schema}
  srcUser: {as: {v1: src_user, grpc: additionMap.src_user}, unusual: ["tck-author-{id}"]}
  importer: {as: {all: src_user, console: srcUser}, unusual: ["tck-author-{id}"]}
  encryptedDataKey: {as: {grpc: additionMap.encryptedDataKey}, unusual: ["tck-key-{id}"]}
  casMd5: {as: {all: "header:casMd5", grpc: casMd5}, valid: ["{md5}", "0"], unusual: [""]}
  betaIps: {as: {all: "header:betaIps", grpc: additionMap.betaIps}, ordinary: 127.1.0.2, valid: ["127.1.0.2,127.1.0.3"]}
  tag: {as: {grpc: additionMap.tag}, names: true, ordinary: blue, limit: 16}
  readTag: {as: {all: tag}, ordinary: "{tag}", malformed: [unknown, "a b"]}
  # What a client says about itself decides which release it gets, and who the author is.
  clientTag: {as: {all: "header:Vipserver-Tag", grpc: "label:Vipserver-Tag"}, valid: [blue, other]}
  requestTag: {as: {all: "", grpc: "header:Vipserver-Tag"}, valid: [blue, other]}
  askedTag: {as: {all: tag}, valid: [blue]}
  region: {as: {all: "", grpc: "label:app_region"}, valid: [hz, sh]}
  realIP: {as: {all: "header:X-Real-IP", grpc: ""}, valid: ["{address}"]}
  forwardedFor: {as: {all: "header:X-Forwarded-For", grpc: ""}, valid: ["{address}, 127.1.0.3", 127.1.0.3]}
  clientApp: {as: {all: "header:Client-AppName", grpc: "label:AppName"}, valid: [tck-app]}
  notify: {as: {all: "header:notify"}, valid: ["true"]}
  grayName: {kind: name, names: true, ordinary: blue}
  grayRuleExp: {kind: word, ordinary: region=hz, valid: [region=sh], malformed: [<absent>]}
  grayMatchRuleExp: {valid: [region=bj, ""]}
  grayPriority: {kind: number, ordinary: "3"}
  # Ids are either those of the case, or so high that no server has them.
  configId: {ordinary: "9000000000000000001"}
  historyId: {ordinary: "9000000000000000001"}
  ids: {ordinary: "{configId}", valid: ["9000000000000000001,{configId}", "{configId},9000000000000000001"], malformed: [x]}
  exportedIds: {as: {all: ids}, ordinary: "", valid: ["{configId}"], malformed: [x]}
  nid: {ordinary: "{historyId}", malformed: [<absent>, x, "-1"]}
  previousOf: {as: {all: id}, ordinary: "{configId}", malformed: [<absent>, x, "-1"]}
  policy: {kind: word, ordinary: OVERWRITE, valid: [SKIP, ABORT, <absent>]}
  archive:
    as: {all: "file:"}
    class: archive
    ordinary: "{group}/{dataId}|imported|.metadata.yml|metadata:\n- {dataId: {dataId}, group: {group}, type: yaml, appName: imported, desc: imported}"
    unusual:
      - "{group}/{dataId}|without metadata"
      - "{group}/{dataId}|old format|.meta.yml|{group}.{dataId}.app=imported"
      - "$|stray|a|{group}/unlisted|a"
      - "$\n- {dataId: missing, group: {group}, type: text}"
    malformed: [<absent>, "stray|a", ".metadata.yml|metadata: []", ".metadata.yml|metadata:\n- {dataId: a}", ".metadata.yml|metadata:\n- {group: a}",
      ".metadata.yml|metadata:\n- {dataId: a, group: a}", ".meta.yml|a"]
  clones:
    as: {all: "body:"}
    ordinary: '[{"cfgId":"{configId}","dataId":"{copy}","group":"{group}","configId":"{configId}","targetDataId":"{copy}","targetGroupName":"{group}"}]'
    # Not [null]: without any id, a server can clone a whole namespace.
    malformed: ["[]", "{", '[{"cfgId":"{configId}","configId":"{configId}"}]',
      '[{"cfgId":"{configId}","configId":"{configId}"},{"cfgId":"{configId}","configId":"{configId}"}]']
  copy: {ordinary: "tck-copy_{id}"}
  search: {ordinary: blur, valid: [accurate]}
  dataIdPattern: {as: {all: dataId}, kind: pattern, ordinary: "", valid: ["tck-c_{id}", "tck-c_*", "tck-d-*", "*_x", "tck-*{id}", "*", tck-c]}
  groupPattern: {as: {all: group, v3: groupName, console: groupName}, kind: pattern, ordinary: "tck-g_{id}", valid: ["", "*_x", "*{id}", tck-g]}
  appFilter: {as: {all: appName}, valid: [old-app, old, ""], malformed: ["'"]}
  tagFilter: {as: {all: configTags, v1: config_tags, v2: config_tags}, valid: [green, "green,red", none, ""], malformed: ["'", ","]}
  typeFilter: {as: {all: type, v1: types, v2: ""}, valid: [yaml, "yaml,json", ""], malformed: ["'"]}
  contentFilter: {as: {all: configDetail, v2: config_detail}, ordinary: "*old*", valid: ["*new*", "*none*", ""], malformed: ["'"]}
  md5: {ordinary: 149603e6c03516362a8da23f624db945}
  listened:
    as: {grpc: configListenContexts}
    kind: json
    ordinary: '[{"dataId":"{dataId}","group":"{group}","tenant":"{namespace}","md5":"{md5}"}]'
    malformed: ['[{"group":"{group}","tenant":"{namespace}","md5":"{md5}"}]', '[{"dataId":"{dataId}","group":"{group}","tenant":"{namespace}"}]']
  polled:
    as: {all: Listening-Configs}
    ordinary: "{dataId}\x02{group}\x02{md5}\x02{namespace}\x01"
    malformed: [<absent>, "", "a\x01", "a\x02b\x02c\x02d\x02e\x01"]
  ip: {ordinary: "{address}", malformed: [<absent>, ""]}
  all: {kind: boolean}
  aggregation: {as: {v1: ""}, kind: boolean}
  quota: {kind: number, ordinary: "7", valid: [<absent>]}
  maxSize: {ordinary: "70000", valid: [<absent>]}
  maxAggrCount: {valid: ["9"]}
  maxAggrSize: {valid: ["90"]}
  sql: {ordinary: "select * from tck_none", valid: ["select count(*) from config_info where 1 = 0", "delete from tck_none"]}
  pageNo: {kind: number, pages: true, ordinary: "1", valid: ["2"], malformed: [<absent>]}
  pageSize: {kind: number, pages: true, ordinary: "100", valid: ["2", "1"], malformed: [<absent>, "501"]}

states:
  namespace: ["create-namespace namespace=tck-sweep_{space}"]
  config: [&old publish content=old type=yaml desc=old appName=old-app tags=green use=old effect=old schema=old]
  identified: [*old, get-config-details]
  copied: [*old, get-config-details, "publish dataId={copy}"]
  beta: [*old, publish-beta content=beta betaIps=127.1.0.9]
  ownBeta: [*old, "publish-beta content=beta betaIps={address}"]
  deleted: [*old, delete-config]
  tagged: [*old, publish-tagged]
  gray: [*old, publish-gray]
  history: [*old, pause, publish content=second, pause, publish content=third, get-config-details, list-history]
  listened: [*old, pause, listen]
  listenedInDefault: [publish namespace=<absent> content=old, pause, listen namespace=<absent>]
  dotted: [publish dataId=$.yaml]
  quota: [set-capacity]
  twins:
    - publish dataId=tck-z_{id} type=json
    - *old
    - publish dataId=tck-d-{id}
    - publish dataId=tck-c_{id}_x tags=<absent> appName=<absent>
    - publish dataId=tck-a_{id}
    - publish group=$_x
    - publish namespace=$_x
    - get-config-details
  # In SQL, the _ of the ordinary names matches these names too.
  lookalikes: [*old, "publish dataId=tck-c-{id}", "publish group=tck-g-{id}", "publish namespace=tck-sweep-{space}"]

changes:
  an update: [get-config, publish content=changed type=text desc=changed appName=changed tags=changed]
  a deletion: [get-config, delete-config]
  a deletion and a new creation: [get-config, delete-config, pause, publish content=again desc=<absent> tags=<absent>]

operations:
  - name: publish
    access: write
    routes: &publish
      v1-client: POST /v1/cs/configs
      v2: POST /v2/cs/config
      v3: POST /v3/admin/cs/config
      console: POST /v3/console/cs/config
      grpc: ConfigPublishRequest
    parameters: [namespace, group, dataId, content, type, desc, appName, tags, use, effect, schema, srcUser, encryptedDataKey, casMd5, clientApp, forwardedFor]
    pairs: [type, desc, appName, tags]
    reads: &configReads [get-config, get-config-details]
    readBack: {}
    undo: [delete-config]
    cases:
      again: {given: config}
      again with the same content: {given: config, with: content=old}
      again with only content: {given: config, with: type=<absent> desc=<absent> appName=<absent> tags=<absent>}
      with the current checksum: {given: config, with: "casMd5={md5}"}
      with an outdated checksum: {given: config, with: casMd5=0, over: http, effect: none}
      beside a beta: {given: beta}
      beside a tag: {given: tagged, reads: [get-config, get-config-details, get-tagged]}
      after a deletion: {given: deleted, reads: [get-config, get-config-details, list-history]}
      again, with its history: {given: config, reads: [get-config-details, list-history]}
  - name: delete-config
    effect: deletes
    access: write
    item: stored-config # without reads, because the cache of a busy server can lack what is stored
    routes:
      v1-client: DELETE /v1/cs/configs
      v2: DELETE /v2/cs/config
      v3: DELETE /v3/admin/cs/config
      console: DELETE /v3/console/cs/config
      grpc: ConfigRemoveRequest
    parameters: &config [namespace, group, dataId]
    given: config
    reads: *configReads
    cases:
      of a similar name: {with: "dataId=tck-c-{id}", reads: ["get-config dataId=tck-c_{id}"], effect: none}
      with a beta: {given: beta, reads: [get-config, get-beta, list-history]}
      with a tag: {given: tagged, reads: [get-config, get-tagged, list-history]}
  - name: delete-config-by-id
    effect: deletes
    access: write
    routes:
      v1: DELETE /v1/cs/configs?delType=ids&tenant={namespace}
      v3: DELETE /v3/admin/cs/config/batch?namespaceId={namespace}
      console: DELETE /v3/console/cs/config/batchDelete?namespaceId={namespace}
    parameters: [ids]
    given: identified
    reads: *configReads
    cases:
      with its history: {reads: [get-config, list-history]}
  - name: describe-config
    access: write
    routes: {v3: PUT /v3/admin/cs/config/metadata}
    parameters: [namespace, group, dataId, desc, tags]
    pairs: [desc, tags]
    given: config
    reads: *configReads
  - name: publish-beta
    access: write
    routes: *publish
    parameters: [namespace, group, dataId, content, betaIps, casMd5]
    given: config
    reads: &betaReads [get-config, get-beta]
    undo: [delete-config, delete-beta]
    cases:
      again: {given: beta}
      with an outdated checksum: {given: beta, with: casMd5=0, lasts: true, effect: none}
      with the current checksum: {given: beta, with: casMd5=987bcab01b929eb2c07877b224215c92, effect: none} # in Nacos 2.5
      with its history: {reads: [get-beta, list-history]}
  - name: delete-beta
    effect: deletes
    access: write
    item: beta
    routes: {v1: "DELETE /v1/cs/configs?beta=true", v3: DELETE /v3/admin/cs/config/beta, console: DELETE /v3/console/cs/config/beta}
    parameters: *config
    given: beta
    reads: *betaReads
    cases:
      with its history: {reads: [get-beta, list-history]}
  - name: publish-tagged
    access: write
    routes: *publish
    parameters: [namespace, group, dataId, content, tag, casMd5]
    given: config
    reads: &tagReads [get-config, get-tagged]
    undo: [delete-config, delete-tagged]
    lasts: true
    cases:
      with the current checksum: {given: tagged, with: "content=changed casMd5=b1e9959fc2f1a2b781483ca57d9ff479", effect: none} # in Nacos 2.5
      with an outdated checksum: {given: tagged, with: content=changed casMd5=0, effect: none}
  - name: delete-tagged
    noEffectIn: 2.5.0.. # these releases take the tag for the name of the gray release, which has a prefix
    effect: deletes
    access: write
    routes: {v1-client: "DELETE /v1/cs/configs?tag={tag}", v2: "DELETE /v2/cs/config?tag={tag}", v3: "DELETE /v3/admin/cs/config?tag={tag}", grpc: "ConfigRemoveRequest?tag={tag}"}
    parameters: *config
    given: tagged
    reads: *tagReads
  - name: publish-gray
    access: write
    routes: {v3: "POST /v3/admin/cs/config/gray?grayType=tagv2&grayVersion=1.0.0"}
    parameters: [namespace, group, dataId, content, grayName, grayRuleExp, grayMatchRuleExp, grayPriority, srcUser, encryptedDataKey, casMd5]
    given: config
    reads: &grayReads [get-config, get-gray]
    undo: [delete-config, delete-gray]
    lasts: true
  - name: delete-gray
    effect: deletes
    access: write
    routes: {v3: DELETE /v3/admin/cs/config/gray}
    parameters: [namespace, group, dataId, grayName]
    given: gray
    reads: *grayReads
  - name: import-config
    access: write
    routes:
      v1: POST /v1/cs/configs?import=true&namespace={namespace}
      v3: POST /v3/admin/cs/config/import?namespaceId={namespace}
      console: POST /v3/console/cs/config/import?namespaceId={namespace}
    parameters: [policy, archive, importer]
    needs: namespace
    given: config
    reads: *configReads
    readBack: {given: namespace}
    undo: [delete-config]
    cases:
      into an unknown namespace: &unknownNamespace {with: "namespace=tck-sweep-{space}", effect: none}
  - name: clone-config
    access: write
    routes:
      v1: POST /v1/cs/configs?clone=true&tenant={namespace}
      v3: POST /v3/admin/cs/config/clone?namespaceId={namespace}
      console: POST /v3/console/cs/config/clone?targetNamespaceId={namespace}&namespaceId={namespace}
    parameters: [policy, clones, importer]
    needs: namespace
    given: copied
    reads: [get-config, "get-config-details dataId={copy}"]
    undo: ["delete-config dataId={copy}"]
    cases:
      into an unknown namespace: *unknownNamespace
  - name: listen
    isEphemeral: true
    access: read
    routes: {grpc: "ConfigBatchListenRequest?listen=true"}
    parameters: [listened, clientTag, requestTag, region, clientApp]
    given: config
    reads: [list-listeners]
    cases: &outdated
      with an outdated checksum: {with: md5=0}
      beside a beta for this client: {given: ownBeta}
      beside a tag: {given: tagged}
      beside a gray release: {given: gray}
  - name: stop-listening
    effect: deletes
    access: read
    routes: {grpc: "ConfigBatchListenRequest?listen=false"}
    parameters: [listened]
    given: listened
    reads: [list-listeners]
  - name: set-capacity
    access: admin
    routes: {v1: "POST /v1/cs/capacity?tenant=tck-quota-{id}", v3: "POST /v3/admin/cs/capacity?namespaceId=tck-quota-{id}"}
    parameters: [quota, maxSize, maxAggrCount, maxAggrSize]
    pairs: [quota, maxSize]
    reads: [get-capacity]
    lasts: true
  - name: set-group-capacity
    access: admin
    routes: {v1: POST /v1/cs/capacity, v3: POST /v3/admin/cs/capacity}
    parameters: [group, quota, maxSize]
    reads: [get-group-capacity]
    lasts: true

  - name: get-config
    access: read
    routes: {v1-client: GET /v1/cs/configs, v2: GET /v2/cs/config, v3-client: GET /v3/client/cs/config, grpc: ConfigQueryRequest}
    parameters: [namespace, group, dataId, askedTag, clientTag, requestTag, region, realIP, forwardedFor, clientApp, notify]
    given: twins
    cases:
      beside a beta for other clients: {given: beta}
      beside a beta for this client: {given: ownBeta}
      beside a tag: {given: tagged}
      beside a gray release: {given: gray}
  - name: get-config-details
    access: read
    routes: {v1: "GET /v1/cs/configs?show=all", v1-catalog: GET /v1/cs/configs/catalog, v3: GET /v3/admin/cs/config, console: GET /v3/console/cs/config}
    parameters: *config
    given: twins
    yields: {configId: id}
  - name: get-beta
    access: read
    routes: {v1: "GET /v1/cs/configs?beta=true", v3: GET /v3/admin/cs/config/beta, console: GET /v3/console/cs/config/beta}
    parameters: *config
    given: beta
  - name: get-tagged
    access: read
    routes: {v1-client: GET /v1/cs/configs, v2: GET /v2/cs/config, grpc: ConfigQueryRequest}
    parameters: [namespace, group, dataId, readTag]
    given: tagged
  - name: get-gray
    access: read
    routes: {v3: GET /v3/admin/cs/config/gray}
    parameters: [namespace, group, dataId, grayName]
    given: gray
  - name: poll
    access: read
    routes: {v1-client: "POST /v1/cs/configs/listener?header:Long-Pulling-Timeout=30000&header:Long-Pulling-Timeout-No-Hangup=true&Listening-Configs=tck-none\x02{group}\x020\x02{namespace}\x01{polled}"}
    parameters: [clientTag, realIP]
    given: twins
    cases: *outdated
  - name: watch-configs
    access: read
    routes: {grpc: "ConfigFuzzyWatchRequest?watchType=WATCH&initializing=true&receivedGroupKeys=[]&groupKeyPattern={namespace}>>{group}>>tck-c*"}
    changesServer: true # a server has room for 20 patterns, and frees it late
    endsWith: FINISH_FUZZY_WATCH_INIT_NOTIFY
    given: twins
  - name: poll-briefly
    access: read
    routes: {v1-client: POST /v1/cs/configs/listener}
    parameters: [polled]
    given: twins
    shows: []
  - name: search-configs
    access: read
    routes: {v1: GET /v1/cs/configs, v3: GET /v3/admin/cs/config/list, console: GET /v3/console/cs/config/list}
    parameters: [namespace, search, dataIdPattern, groupPattern, appFilter, tagFilter, typeFilter, pageNo, pageSize]
    pairs: [search, dataIdPattern, groupPattern, appFilter, tagFilter, typeFilter, pageNo, pageSize]
    given: twins
    cases: &lookalikes
      for a pattern with _ beside names with -: {given: lookalikes, with: dataIdPattern=tck-c_*}
      for a name with _ beside names with -: {given: lookalikes, with: "search=accurate dataIdPattern={dataId}"}
  - name: search-contents
    access: read
    routes: {v2: "GET /v2/cs/config/searchDetail?tenant={namespace}", v3: "GET /v3/admin/cs/config/list?namespaceId={namespace}", console: "GET /v3/console/cs/config/searchDetail?namespaceId={namespace}"}
    parameters: [contentFilter, search, dataIdPattern, groupPattern, appFilter, tagFilter, typeFilter, pageNo, pageSize]
    pairs: [contentFilter, dataIdPattern, groupPattern, appFilter, tagFilter, typeFilter, pageSize]
    given: twins
    cases: *lookalikes
  - name: list-configs
    access: read
    routes:
      v1: GET /v1/cs/history/configs?tenant={namespace}
      v2: GET /v2/cs/history/configs?namespaceId={namespace}
      v3: GET /v3/admin/cs/history/configs?namespaceId={namespace}
      console: GET /v3/console/cs/history/configs?namespaceId={namespace}
    given: twins
  - name: export-config
    access: read
    routes:
      v1: GET /v1/cs/configs?exportV2=true&tenant={namespace}
      v1-old: GET /v1/cs/configs?export=true&tenant={namespace}
      v3: GET /v3/admin/cs/config/export?namespaceId={namespace}
      console: GET /v3/console/cs/config/export2?namespaceId={namespace}
    parameters: [exportedIds, dataIdPattern, groupPattern, appFilter]
    pairs: [dataIdPattern, groupPattern, appFilter]
    given: twins
    cases:
      of a name with a dot: {given: dotted}
  - name: list-history
    access: read
    routes: {v1: "GET /v1/cs/history?search=accurate", v2: GET /v2/cs/history/list, v3: GET /v3/admin/cs/history/list, console: GET /v3/console/cs/history/list}
    parameters: [namespace, group, dataId, pageNo, pageSize]
    pairs: [pageNo, pageSize]
    given: history
    ordered: true
    cases:
      of a beta: {given: beta}
    yields: {historyId: id}
  - name: get-history
    access: read
    routes: {v1: GET /v1/cs/history, v2: GET /v2/cs/history, v2-detail: GET /v2/cs/history/detail, v3: GET /v3/admin/cs/history, console: GET /v3/console/cs/history}
    parameters: [namespace, group, dataId, nid]
    given: history
    cases: &foreignRow
      in another namespace: {with: "namespace=tck-sweep-{space}"}
      of another configuration: {with: "dataId=tck-c-{id}"}
  - name: get-previous
    # It finds the last row of history with an id, and the gray releases of other configurations have the same ids.
    followsOthers: true # Source: nacos 2.5.1 plugin/datasource/mapper/HistoryConfigInfoMapper.java, detailPreviousConfigHistory
    access: read
    routes: {v1: GET /v1/cs/history/previous, v2: GET /v2/cs/history/previous, v3: GET /v3/admin/cs/history/previous, console: GET /v3/console/cs/history/previous}
    parameters: [namespace, group, dataId, previousOf]
    given: history
    cases: *foreignRow
  - name: list-listeners
    access: read
    routes: {v1: GET /v1/cs/configs/listener, v3: GET /v3/admin/cs/config/listener, console: GET /v3/console/cs/config/listener}
    parameters: [namespace, group, dataId, aggregation]
    givesUpAfter: 1s # Source: nacos 2.2.3 config/server/service/ConfigSubService.java, runCollectionJob
    given: listened
  - name: list-listened
    access: read
    routes: {v1: GET /v1/cs/listener, v3: GET /v3/admin/cs/listener, console: GET /v3/console/cs/config/listener/ip}
    parameters: [ip, namespace, all, aggregation]
    givesUpAfter: 1s
    given: listened
    cases:
      of all namespaces: {with: namespace=<absent> all=true}
      of the default namespace: {given: listenedInDefault, with: namespace=<absent>}
  - name: get-client-copies
    access: admin
    routes: {v1: GET /v1/cs/metrics/current, v1-cluster: GET /v1/cs/metrics/cluster, v3: GET /v3/admin/cs/metrics/ip, v3-cluster: GET /v3/admin/cs/metrics/cluster}
    parameters: [ip, namespace, group, dataId]
    given: listened
  # The statements find no row, and change none.
  - name: query-database
    access: admin
    routes: {v1: GET /v1/cs/ops/derby, v3: GET /v3/admin/cs/ops/derby}
    parameters: [sql]
  # Nacos adds a row for a quota when it is read.
  - name: get-capacity
    access: admin
    routes: {v1: "GET /v1/cs/capacity?tenant=tck-quota-{id}", v3: "GET /v3/admin/cs/capacity?namespaceId=tck-quota-{id}"}
    given: quota
    lasts: true
  - name: get-group-capacity
    access: admin
    routes: {v1: GET /v1/cs/capacity, v3: GET /v3/admin/cs/capacity}
    parameters: [group]
    lasts: true
  - name: reload-cache
    effect: none
    access: admin
    routes: {v1: POST /v1/cs/ops/localCache, v3: POST /v3/admin/cs/ops/localCache}
    given: config
    reads: *configReads
    changesServer: true

itemTypes:
  - name: configuration
    update: publish content=changed desc=changed tags=changed
    other: content=other
    creations: {HTTP: [publish], gRPC: [publish.grpc], imported: [import-config]}
    changes:
      listened to: [listen, "publish.grpc content={id}", stop-listening]
      described: [describe-config]
      with a beta: [publish-beta, delete-beta]
      with a tag: [publish-tagged, delete-tagged, delete-tagged tag=tag_blue] # since 2.5, a deletion needs the name of the gray release
      with a gray release: ["publish-gray namespace={space}", "delete-gray namespace={space}"] # in the default namespace, Nacos 3.2 fails to delete it
      cloned: [get-config-details, clone-config, "delete-config dataId={copy}"]
    deletions:
      deleted: [delete-config]
      deleted over gRPC: [delete-config.grpc]
      deleted by its id: [get-config-details, delete-config-by-id]
    releases: &tagDeletions {delete-tagged: ..2.4.3, delete-tagged tag=tag_blue: 2.5.0..}
  - name: beta
    onlyForGate: true
    given: config
    update: publish-beta content=changed betaIps=127.1.0.3
    other: content=other
    creations: {HTTP: [publish-beta]}
    deletions: {deleted: [delete-beta], deleted with its configuration: [delete-config]}
  - name: tag release
    onlyForGate: true
    given: config
    update: publish-tagged content=changed
    other: content=other
    reads: [get-config, get-tagged, "get-gray grayName=tag_{tag}"]
    creations: {HTTP: [publish-tagged], gRPC: [publish-tagged.grpc]}
    deletions: {deleted by its gray name: [delete-tagged tag=tag_blue], deleted by its tag: [delete-tagged]}
    releases: *tagDeletions
  - name: gray release
    onlyForGate: true
    given: config
    update: publish-gray content=changed
    other: content=other grayRuleExp=region=sh
    creations: {HTTP: [publish-gray]}
    deletions: {deleted: [delete-gray]}
  - name: listener
    onlyForGate: true
    given: config
    creations: {gRPC: [listen]}
    deletions: {deleted: [stop-listening]}

lists: [list-configs, search-configs groupPattern=]

races:
  # Nacos can keep the cached file of a beta whose configuration is deleted at the same moment, and each pair adds rows of history.
  - given: identified
    steps: [delete-config, delete-config-by-id, publish content=c, "publish.grpc content=d casMd5={md5}", describe-config, publish-beta]
    reads: [get-config, get-config-details]
    lasts: true
  - {given: beta, steps: [delete-beta, publish-beta, publish content=e], lasts: true}
  - {given: beta, steps: [publish-beta content=a, publish-beta content=b], lasts: true}
  - {given: config, steps: [publish content=a, publish content=b]}
  - {given: config, steps: [delete-config, "publish dataId={copy}"]}
  - {given: listened, steps: [stop-listening, listen connection=b]}

stored:
  configuration: {given: config, reads: [get-config, get-config-details, list-history]}
  beta: {given: beta, reads: [get-beta]}
  deletion: {given: deleted, reads: [get-config, list-history]}

item: {name: dataId, given: config, reads: [get-config], deletion: delete-config}
