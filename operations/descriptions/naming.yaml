defaultNamespace: public

parameters:
  namespace: {class: name, as: {all: namespaceId, grpc: namespace}, kind: name, names: true, ordinary: "tck-sweep_{space}", limit: 64, valid: [public], default: true, variants: [public]}
  group: {class: name, as: {all: groupName}, kind: name, names: true, ordinary: "tck-g_{id}", limit: 128, default: true}
  service: {class: name, as: {all: serviceName}, kind: name, names: true, ordinary: "tck-s_{id}", valid: ["$.x:x"], limit: 512}
  groupedService: {as: {all: serviceName}, ordinary: "{group}@@{service}", malformed: [<absent>]}
  cluster: {class: name, as: {all: clusterName, grpc: instance.clusterName}, names: true, ordinary: east, limit: 64, valid: [East, east-1], invalid: ["a,b"], default: true}
  ip: {as: {grpc: instance.ip}, names: true, ordinary: "{address}", malformed: [<absent>, ""], twin: 127.1.0.7}
  port: {as: {grpc: instance.port}, isJSON: true, names: true, ordinary: "11", valid: ["65535"], invalid: ["65536", "-1"], malformed: [<absent>, "", x]}
  ephemeral: {as: {grpc: instance.ephemeral}, isJSON: true, ordinary: "true"}
  weight:
    as: {grpc: instance.weight}
    isJSON: true
    ordinary: "3"
    valid: ["0", "0.01", "2.5", "10000", <absent>]
    invalid: ["-1", "10001"]
    malformed: ["", x]
  healthy: {as: {grpc: instance.healthy}, kind: boolean, ordinary: "true"}
  enabled: {as: {grpc: instance.enabled}, kind: boolean, ordinary: "true"}
  metadata:
    as: {grpc: instance.metadata}
    kind: json
    ordinary: '{"zone":"new","added":"1"}'
    valid: [<absent>, "{}", '{"zone":""}', '{"a.b/c":"x=1,y &+%41\"","中":"文"}', '{"Zone":"A","zone":"a"}']
    unusual: ["zone=b,added=2"]
  instances:
    kind: json
    ordinary: '[{"ip":"{ip}","port":{port},"clusterName":"{cluster}"}]'
    valid:
      - <absent>
      - '[{"ip":"{ip}","port":19,"clusterName":"east"},{"ip":"{ip}","port":12,"clusterName":"east"}]'
    unusual: ['[{"ip":"{ip}","port":11}]']
  consistencyType: {kind: word, ordinary: ephemeral, unusual: [persist, <absent>]}
  beat:
    kind: json
    valid: ['{"ip":"{ip}","port":{port},"cluster":"{cluster}","serviceName":"{group}@@{service}","weight":1,"metadata":{"zone":"beat"}}']
    unusual: ['{"ip":"{ip}","port":{port}}']
  agent: {as: {all: "", v1: "header:User-Agent"}, valid: ["Nacos-Java-Client:v1.4.1"], malformed: ["Nacos-Java-Client:v0.9.0", "Nacos-Java-Client:vx"]}
  app: {as: {all: "header:app"}, valid: [tck-app]}
  # Older clients send these names, which Nacos reads if the usual name is absent.
  enable: {as: {all: "", v1: enable}, valid: ["false"]}
  valid: {as: {all: "", v1: valid}, valid: ["true"]}
  clientVersion: {as: {all: "header:Client-Version", grpc: ""}, valid: ["Nacos-Java-Client:v1.0.0"]}
  appLabel: {as: {all: "", grpc: "label:AppName"}, valid: [tck-app]}
  isCheck: {as: {all: "", v1: isCheck}, malformed: ["true"]}
  readerIP: {as: {all: "", v1: clientIP}, valid: ["{address}"], malformed: [x]}
  patchedHealth: {as: {all: "", v1: healthy}, valid: ["true"], malformed: [maybe]}
  updatedHealth: {as: {all: healthy}, valid: ["false"]}
  namedType: {as: {all: ephemeral, v1: ""}, valid: ["true", "false"]}
  containedInstance: {as: {all: "", v1: instance}, valid: ["{address}", "{address}:12", 127.1.0.9]}
  serviceSelector:
    as: {all: "", v1: selector}
    kind: json
    unusual:
      - '{"type":"label","expression":"INSTANCE.metadata.zone = old"}'
      - '{"type":"label","expression":"INSTANCE.metadata.zone = none"}'
      - '{"type":"label","expression":"SERVICE.metadata.zone = new"}'
    malformed: ['{"type":"none","expression":""}', '{"type":"label","expression":""}', '{"type":"label","expression":"a=b"}']
  searchedNamespace: {as: {all: namespaceId}, ordinary: "{namespace}", malformed: [<absent>]}
  clusters: {as: {all: clusterName, v1: clusters, grpc: cluster}, kind: pattern, ordinary: east, valid: [west, "east,west", East, eas, "", <absent>]}
  subscribedClusters: {as: {all: clusters}, ordinary: "", valid: [east, west, "east,west"]}
  healthyOnly: {kind: boolean, ordinary: "false", valid: ["true"]}
  # Nacos fails if one of these two removes an instance from the page.
  onlyHealthy: {as: {all: healthyOnly}, malformed: ["true", "false"]}
  enabledOnly: {malformed: ["true", "false"]}
  protectThreshold: {ordinary: "0.25", valid: ["0", "1", <absent>], malformed: ["", x, "-1", "2"]}
  selector:
    kind: json
    valid: ['{"type":"label","expression":"CONSUMER.label.a = PROVIDER.label.a"}', '{"type":"none"}']
    malformed: ['{"type":"unknown"}', "{}"]
    variants: ['{"type":"label","expression":"CONSUMER.label.a = PROVIDER.label.a"}']
  serviceType: {as: {all: ephemeral, v1: ""}, kind: boolean, ordinary: "true", variants: ["false"]}
  healthChecker:
    kind: json
    ordinary: '{"type":"NONE"}'
    valid: ['{"type":"TCP"}', '{"type":"HTTP","path":"/a","headers":"a:b","expectedResponseCode":204}']
    malformed: [<absent>, '{"type":"unknown"}']
  checkPort: {ordinary: "14", valid: ["15"], malformed: [<absent>, " ", x]}
  useInstancePort4Check: {kind: boolean, ordinary: "false"}
  serviceNameParam: {kind: pattern, ordinary: "tck-s_{id}", valid: [<absent>, "tck-s-{id}", "s_{id}", none]}
  groupNameParam: {kind: pattern, ordinary: "tck-g_{id}", valid: [<absent>, "tck-g-{id}", none]}
  ignoreEmptyService: {as: {v1: hasIpCount}, kind: boolean, valid: ["true"]}
  withInstances: {unusual: ["true"], malformed: [maybe]}
  expr: {kind: pattern, ordinary: "tck-s_{id}", valid: [none]}
  aggregation: {kind: boolean}
  clientId: {kind: word, ordinary: "{connectionId}", valid: ["{ip}:12#true"], malformed: [<absent>]}
  clientIP: {as: {all: ip}, valid: ["{address}"]}
  clientPort: {as: {all: port}, valid: ["12"], malformed: [x]}
  pageNo: {kind: number, pages: true, ordinary: "1", valid: ["2"], malformed: [<absent>]}
  pageSize: {kind: number, pages: true, ordinary: "100", valid: ["2", "1"], malformed: [<absent>]}
  # The metadata of an instance that outlasts all reads without heartbeats.
  lasting: {ordinary: '{"zone":"old","preserved.heart.beat.timeout":"600000","preserved.ip.delete.timeout":"600000"}'}

states:
  instances:
    - register weight=2 metadata={"zone":"old","kept":"1"}
    - register port=12 weight=1 metadata={"zone":"other"}
  service:
    - create-service protectThreshold=0.5 metadata={"zone":"old","kept":"1"}
  persistent:
    - create-service serviceType=false protectThreshold=0
    - pause
    - update-cluster
    - pause
    - register ephemeral=false healthy=false weight=2
  unannotated:
    - create-service serviceType=false protectThreshold=0
    - update-cluster
    - register ephemeral=false healthy=false metadata={"kept":"1"}
    - pause
  annotated:
    - create-service serviceType=false protectThreshold=0
    - update-cluster
    - register ephemeral=false healthy=false metadata={"kept":"1"}
    - pause
    - update-metadata consistencyType=persist instances=<absent>
  unchecked: [create-service serviceType=false protectThreshold=0, pause, update-cluster]
  updated: [register, register port=12, pause, update, update port=12]
  kept:
    - create-service serviceType=false
    - register ephemeral=false healthy=false
    - register ephemeral=false healthy=false port=12
    - pause
    - deregister ephemeral=false port=12
  connected: [register.grpc weight=2]
  operated: [register.grpc weight=2, pause, update weight=7]
  batch: [register-batch]
  subscribed: [register, subscribe]
  clients: [register.grpc, "register port=12 metadata={lasting}", subscribe, subscribe connection=b, subscribe connection=c]
  twins:
    - create-service service=tck-z_{id}
    - register port=13 healthy=false metadata={lasting}
    - register metadata={lasting}
    - register port=12 enabled=false metadata={lasting}
    - register port=14 cluster=west metadata={lasting}
    - register port=15 cluster=East metadata={lasting}
    - register port=16 service=tck-s-{id} metadata={lasting}
    - register port=17 service=tck-S_{id} metadata={lasting}
    - register port=18 service=tck-s_{id}_x metadata={lasting}
    - register port=19 group=tck-g-{id} metadata={lasting}
    - register port=20 namespace=tck-sweep-{space} metadata={lasting}
    - update-service protectThreshold=0.125

changes:
  an update:
    - list-instances
    - update weight=7 metadata={lasting}
    - update-service protectThreshold=0.25
  a deletion: [list-instances, deregister]
  a deletion and a new creation: [list-instances, deregister, pause, "register weight=5 metadata={lasting}"]

operations:
  - name: register
    isEphemeral: true
    heartbeats: [beat, renew]
    kept:
      persistent without checks: {given: unchecked, with: ephemeral=false healthy=false, over: http}
      on a new connection, after an update: {given: operated, with: 'connection=new metadata={"again":"1"}', over: grpc}
    access: write
    routes:
      v1-client: POST /v1/ns/instance
      v1-api: POST /v1/ns/api
      v2: POST /v2/ns/instance
      v3-client: POST /v3/client/ns/instance
      v3: POST /v3/admin/ns/instance
      grpc: InstanceRequest?type=registerInstance
    parameters: [namespace, group, service, cluster, ip, port, ephemeral, weight, healthy, enabled, metadata, app, enable]
    pairs: [weight, healthy, enabled, metadata]
    reads: &instanceReads ["list-instances clusters={cluster}", get-instance]
    readBack: {given: unchecked, with: ephemeral=false healthy=false, over: http, reads: [get-instance, get-service]}
    undo: &deregister [delete-service, deregister]
    cases:
      again: {given: instances, over: http}
      persistent: {with: ephemeral=false healthy=false, over: http, effect: temporary}
      beside a persistent instance: {given: persistent, with: port=12, effect: none}
      after an update by an operator: {given: updated, over: http, effect: none}
      after a batch: {given: batch}
      with the keys that Nacos reserves: {with: 'metadata={"preserved.heart.beat.interval":"4000","preserved.register.source":"SPRING_CLOUD"}'}
      with a reserved key that is no number: {with: 'metadata={"preserved.heart.beat.interval":"x"}', effect: none}
      with beats that are slower than their timeout: {with: 'metadata={"preserved.heart.beat.interval":"20000"}', effect: none}
      with a generator for its id: {with: 'metadata={"preserved.instance.id.generator":"snowflake"}'}
  - name: deregister
    effect: deletes
    emptyLifetime: 1m
    access: write
    item: instance
    routes:
      v1-client: DELETE /v1/ns/instance
      v1-api: DELETE /v1/ns/api
      v2: DELETE /v2/ns/instance
      v3-client: DELETE /v3/client/ns/instance
      v3: DELETE /v3/admin/ns/instance
    parameters: &address [namespace, group, service, cluster, ip, port, ephemeral]
    given: instances
    reads: *instanceReads
    cases:
      persistent: {given: persistent, with: ephemeral=false}
      another port: {with: port=19, effect: none}
  - name: deregister-own
    effect: deletes
    emptyLifetime: 1m
    access: write
    routes: {grpc: "InstanceRequest?type=deregisterInstance"}
    parameters: *address
    given: connected
    reads: *instanceReads
    cases:
      another connection: {with: connection=b, effect: none}
      of a batch: {given: batch, with: port=12}
  - name: register-batch
    isEphemeral: true
    access: write
    routes:
      grpc: BatchInstanceRequest?type=batchRegisterInstance&instances=[{"ip":"{ip}","port":12,"clusterName":"east","weight":2,"healthy":true,"enabled":true,"ephemeral":true,"metadata":{}}]
    parameters: &service [namespace, group, service]
    reads: *instanceReads
    undo: [delete-service]
    cases:
      after one instance: {given: connected}
  - name: register-persistent
    access: write
    routes: {grpc: "PersistentInstanceRequest?type=registerInstance&instance.ip={ip}&instance.port=11&instance.ephemeral=false&instance.healthy=false"}
    parameters: [namespace, group, service, cluster, weight, enabled, metadata]
    given: persistent
    reads: *instanceReads
    undo: [delete-service, deregister ephemeral=false]
  - name: deregister-persistent
    effect: deletes
    emptyLifetime: 1m
    access: write
    routes:
      grpc: PersistentInstanceRequest?type=deregisterInstance&instance.ip={ip}&instance.port=11&instance.ephemeral=false
      console: DELETE /v3/console/ns/instance?ip={ip}&port=11&ephemeral=false
    parameters: [namespace, group, service, cluster]
    given: persistent
    reads: *instanceReads
  - name: update
    access: write
    routes: {v1: PUT /v1/ns/instance, v1-api: PUT /v1/ns/api, v2: PUT /v2/ns/instance, v3: PUT /v3/admin/ns/instance, console: PUT /v3/console/ns/instance}
    parameters: [namespace, group, service, cluster, ip, port, ephemeral, weight, enabled, metadata, agent, updatedHealth, enable]
    pairs: [weight, enabled, metadata]
    given: instances
    reads: *instanceReads
    undo: *deregister
    cases:
      persistent: {given: persistent, with: ephemeral=false}
  - name: update-partly
    access: write
    routes: {v1: PATCH /v1/ns/instance, v1-api: PATCH /v1/ns/api, v2: "PATCH /v2/ns/instance?serviceName={groupedService}&cluster={cluster}", v3: PUT /v3/admin/ns/instance/partial}
    parameters: [namespace, group, service, cluster, ip, port, weight, enabled, metadata, patchedHealth]
    pairs: [weight, enabled, metadata]
    given: instances
    reads: *instanceReads
  - name: update-metadata
    kept: # an instance with heartbeats ends with the first fault
      of a persistent instance: {given: unannotated, with: consistencyType=persist instances=<absent>}
    access: write
    routes:
      v1: PUT /v1/ns/instance/metadata/batch
      v1-api: PUT /v1/ns/api/metadata/batch
      v2: PUT /v2/ns/instance/metadata/batch
      v3: PUT /v3/admin/ns/instance/metadata/batch
    parameters: &batch [namespace, group, service, instances, consistencyType, metadata]
    given: instances
    reads: *instanceReads
  - name: delete-metadata
    effect: none # in the state updated, the instance itself has the same keys
    kept:
      that an operator has added: {given: annotated, with: consistencyType=persist instances=<absent>}
    access: write
    routes:
      v1: DELETE /v1/ns/instance/metadata/batch
      v1-api: DELETE /v1/ns/api/metadata/batch
      v2: DELETE /v2/ns/instance/metadata/batch
      v3: DELETE /v3/admin/ns/instance/metadata/batch
    parameters: *batch
    given: updated
    reads: *instanceReads
  - name: beat
    effect: none
    access: write
    routes: {v1-client: PUT /v1/ns/instance/beat, v1-api: PUT /v1/ns/api/beat, v2: PUT /v2/ns/instance/beat}
    parameters: [namespace, groupedService, cluster, ip, port, beat]
    given: instances
    reads: *instanceReads
    undo: *deregister
    cases:
      unknown instance: {with: port=19}
      unknown instance with its data: {with: 'port=19 beat={"ip":"{ip}","port":19,"cluster":"east","weight":1,"metadata":{"zone":"beat"}}'}
  - name: renew
    effect: none
    access: write
    routes: {v3-client: "POST /v3/client/ns/instance?heartBeat=true"}
    parameters: *address
    given: instances
    reads: *instanceReads
    undo: *deregister
  - name: set-health
    noEffectIn: "1.4" # only the memory of a node has the new health. Source: nacos 1.4.8 naming/controllers/HealthController.java
    access: write
    routes:
      v1: PUT /v1/ns/health/instance
      v1-short: PUT /v1/ns/health
      v2: PUT /v2/ns/health/instance
      v2-short: PUT /v2/ns/health
      v3: PUT /v3/admin/ns/health/instance
    parameters: [namespace, group, service, cluster, ip, port, healthy, valid]
    given: persistent
    reads: [get-instance]
    cases:
      of an ephemeral instance: {given: instances, with: healthy=false, effect: none}
      under the older name: {with: healthy=<absent> valid=true}

  - name: create-service
    emptyLifetime: 1m # Source: nacos 2.5.1 naming/misc/GlobalConfig.java, getEmptyServiceExpiredTime
    access: write
    routes: {v1: POST /v1/ns/service, v2: POST /v2/ns/service, v3: POST /v3/admin/ns/service, console: POST /v3/console/ns/service}
    parameters: [namespace, group, service, serviceType, protectThreshold, metadata, selector]
    pairs: [protectThreshold, metadata, selector]
    reads: [get-service]
    undo: [delete-service]
    cases:
      again: {given: service, effect: none}
      with its type read back: {reads: [get-service, get-service.v2]} # v1 does not show the type
  - name: update-service
    access: write
    routes: {v1: PUT /v1/ns/service, v2: PUT /v2/ns/service, v3: PUT /v3/admin/ns/service, console: PUT /v3/console/ns/service}
    parameters: [namespace, group, service, protectThreshold, metadata, selector, namedType]
    pairs: [protectThreshold, metadata, selector]
    given: service
    reads: [get-service]
    undo: [delete-service]
  - name: delete-service
    effect: deletes
    access: write
    item: service
    routes: {v1: DELETE /v1/ns/service, v2: DELETE /v2/ns/service, v3: DELETE /v3/admin/ns/service, console: DELETE /v3/console/ns/service}
    parameters: *service
    given: service
    reads: [get-service]
    cases:
      with instances: {given: instances, effect: none}
  - name: update-cluster
    access: write
    routes: {v1: PUT /v1/ns/cluster, v3: PUT /v3/admin/ns/cluster, console: PUT /v3/console/ns/service/cluster}
    parameters: [namespace, group, service, cluster, healthChecker, checkPort, useInstancePort4Check, metadata]
    given: instances
    reads: ["list-instances clusters={cluster}", get-service, describe-service]
    undo: [delete-service]
  - name: subscribe
    kept:
      to a persistent service: {given: persistent}
    isEphemeral: true
    access: read
    routes: {grpc: "SubscribeServiceRequest?subscribe=true"}
    parameters: [namespace, group, service, subscribedClusters, app, appLabel]
    given: instances
    reads: [list-subscribers]
  - name: watch-services
    access: read
    routes: {grpc: "NamingFuzzyWatchRequest?watchType=WATCH&initializing=true&receivedGroupKeys=[]&groupKeyPattern={namespace}>>{group}>>tck-s*"}
    changesServer: true # a server has room for 20 patterns, and frees it late
    endsWith: FINISH_FUZZY_WATCH_INIT_NOTIFY
    given: twins
  - name: unsubscribe
    effect: deletes
    access: read
    routes: {grpc: "SubscribeServiceRequest?subscribe=false&clusters="}
    parameters: *service
    given: subscribed
    reads: [list-subscribers]
    cases:
      another connection: {with: connection=b, effect: none}

  - name: list-instances
    ofInstances: true
    access: read
    routes:
      v1-client: GET /v1/ns/instance/list
      v1-api: GET /v1/ns/api/list
      v2: GET /v2/ns/instance/list
      v3-client: GET /v3/client/ns/instance/list
      v3: GET /v3/admin/ns/instance/list
      grpc: ServiceQueryRequest
    parameters: [namespace, group, service, clusters, healthyOnly, agent, readerIP, isCheck, app, clientVersion]
    pairs: [clusters, healthyOnly, agent]
    given: twins
    cases:
      of a persistent instance: {given: persistent}
      of a batch: {given: batch}
  - name: get-instance
    ofInstances: true
    access: read
    routes: {v1: GET /v1/ns/instance, v1-api: GET /v1/ns/api, v2: GET /v2/ns/instance, v3: GET /v3/admin/ns/instance}
    parameters: [namespace, group, service, cluster, ip, port]
    given: twins
    cases:
      disabled: {with: port=12}
      unhealthy: {with: port=13}
      of another cluster: {with: port=14}
      of another service: {with: port=16}
  - name: list-statuses
    ofInstances: true
    access: read
    routes:
      v1: GET /v1/ns/instance/statuses?key={namespace}##{groupedService}
      v1-api: GET /v1/ns/api/statuses?key={namespace}##{groupedService}
      v2: GET /v2/ns/instance/statuses/{namespace}%23%23{groupedService}
    given: twins
  - name: list-cluster
    ofInstances: true
    access: read
    routes: {v1: GET /v1/ns/catalog/instances, console: GET /v3/console/ns/instance/list}
    parameters: [namespace, group, service, cluster, pageNo, pageSize]
    pairs: &page [pageNo, pageSize]
    given: twins
  - name: filter-instances
    access: read
    routes: {v2: GET /v2/ns/catalog/instances}
    parameters: [namespace, groupedService, onlyHealthy, enabledOnly, pageNo, pageSize]
    pairs: *page
    given: twins
  - name: get-service
    access: read
    routes: {v1: "GET /v1/ns/service", v2: GET /v2/ns/service, v3: GET /v3/admin/ns/service, console: GET /v3/console/ns/service}
    parameters: *service
    given: twins
  - name: describe-service
    access: read
    routes: {v1: GET /v1/ns/catalog/service}
    parameters: *service
    given: twins
  - name: get-response-times
    access: read
    routes: {v1: GET /v1/ns/catalog/rt/service}
    parameters: *service
    given: twins
  - name: list-services
    access: read
    routes: {v1-client: GET /v1/ns/service/list, v2: GET /v2/ns/service/list, grpc: ServiceListRequest}
    parameters: [namespace, group, serviceSelector, pageNo, pageSize]
    pairs: *page
    given: twins
  - name: summarize-services
    access: read
    routes: {v1: GET /v1/ns/catalog/services, v3: GET /v3/admin/ns/service/list, console: GET /v3/console/ns/service/list}
    parameters: [namespace, serviceNameParam, groupNameParam, ignoreEmptyService, withInstances, containedInstance, pageNo, pageSize]
    pairs: [serviceNameParam, groupNameParam, ignoreEmptyService, pageNo, pageSize]
    given: twins
  - name: search-services
    access: read
    routes: {v1: GET /v1/ns/service/names}
    parameters: [searchedNamespace, expr]
    given: twins
  - name: list-subscribers
    access: read
    routes: {v1: GET /v1/ns/service/subscribers, v3: GET /v3/admin/ns/service/subscribers, console: GET /v3/console/ns/service/subscribers}
    parameters: [namespace, group, service, aggregation, pageNo, pageSize]
    pairs: *page
    given: clients
  - name: list-publishers
    access: read
    routes: {v2: GET /v2/ns/client/service/publisher/list, v3: GET /v3/admin/ns/client/service/publisher/list}
    parameters: [namespace, group, service, ip, port, namedType]
    given: clients
    cases:
      of another address: {with: ip=127.1.0.9}
      of an instance of HTTP: {with: port=12}
      of an instance of a batch: {given: batch, with: port=12}
      of a port that a batch lacks: {given: batch}
      of an address that a batch lacks: {given: batch, with: ip=127.1.0.9 port=12}
  - name: list-subscribing-clients
    access: read
    routes: {v2: GET /v2/ns/client/service/subscriber/list, v3: GET /v3/admin/ns/client/service/subscriber/list}
    parameters: [namespace, group, service, clientIP, clientPort, namedType]
    given: clients
  - name: list-clients
    access: admin
    routes: {v2: GET /v2/ns/client/list, v3: GET /v3/admin/ns/client/list}
    given: clients
    showsOthers: true
  - name: get-client
    access: admin
    routes: {v2: GET /v2/ns/client, v3: GET /v3/admin/ns/client}
    parameters: [clientId]
    given: clients
  - name: list-published
    access: admin
    routes: {v2: GET /v2/ns/client/publish/list, v3: GET /v3/admin/ns/client/publish/list}
    parameters: [clientId]
    given: clients
    cases:
      of a batch: {given: batch}
  - name: list-subscribed
    access: admin
    routes: {v2: GET /v2/ns/client/subscribe/list, v3: GET /v3/admin/ns/client/subscribe/list}
    parameters: [clientId]
    given: clients

itemTypes:
  - name: service
    update: update-service protectThreshold=0.75 metadata={"zone":"changed"}
    other: protectThreshold=0.5
    creations: {HTTP: [create-service]}
    changes: {updated: [update-service], with a cluster: [update-cluster]}
    deletions: {deleted: [delete-service]}
  - name: subscription
    creations: {gRPC: [subscribe]}
    changes: {notified: [register.grpc, deregister-own]}
    deletions: {deleted: [unsubscribe]}
  - name: instance
    with: metadata={lasting}
    update: update weight=7
    other: weight=5
    creations:
      HTTP: ["register cluster={id}"]
      gRPC: ["register.grpc cluster={id}"]
      batch: [register-batch port=12]
    changes:
      updated: [list-instances, update]
      partly updated: [update-partly]
      with metadata: [update-metadata]
      with deleted metadata: [update-metadata, delete-metadata]
      with beats: [beat]
      renewed: [renew]
      registered again: [register weight=5]
      replaced by an instance: [register.grpc weight=5]
      replaced by a batch: [register-batch]
      with settings: [update-service, update-cluster]
    deletions: {deleted: [deregister], deleted over gRPC: [deregister-own]}
  - name: persistent instance
    given: unchecked
    with: healthy=false
    update: update weight=7
    other: weight=5
    creations:
      HTTP: ["register cluster={id} ephemeral=false consistencyType=persist"]
      gRPC: ["register-persistent cluster={id} ephemeral=false consistencyType=persist"]
    changes:
      updated: [list-instances, update]
      with metadata: [update-metadata]
    deletions: {deleted: [deregister], deleted over gRPC: [deregister-persistent.grpc]}

lists: [summarize-services serviceNameParam=<absent> groupNameParam=<absent>, list-services]

races:
  - given: instances
    steps: [deregister, register weight=5, update weight=6, update-partly weight=7, update-metadata, delete-metadata, beat, renew]
  - given: service
    steps: [delete-service, update-service, create-service protectThreshold=0.75]
  - given: connected
    steps: [deregister-own, register.grpc weight=5, register-batch]
  - {given: instances, steps: [register weight=5, register weight=6 metadata=<absent>]}
  - {given: instances, steps: [deregister, deregister port=12]}
  - {given: instances, steps: [update weight=5, update weight=6 metadata=<absent>]}
  - {given: instances, steps: [update, update port=12]}
  - {given: connected, steps: [deregister-own, register.grpc port=12 connection=b]}
  - {steps: [register, register port=12]}
  - {steps: [create-service, create-service protectThreshold=1 metadata=<absent>]}
  - {given: service, steps: [update-service, update-service protectThreshold=1 metadata=<absent>]}
  - {given: subscribed, steps: [unsubscribe, subscribe connection=b]}
  - {given: instances, steps: [subscribe, subscribe connection=b]}

stored:
  service: {given: kept, reads: [get-service]}
  instance: {given: kept, reads: [get-instance, get-instance port=12]}

item: {name: service, given: persistent, reads: [get-instance], deletion: deregister ephemeral=false}
