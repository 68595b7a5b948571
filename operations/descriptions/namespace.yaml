inDatabase: true

parameters:
  namespace: {class: name, as: {all: namespaceId}, names: true, ordinary: "tck-n_{id}", valid: [$-x, $_x], unusual: [$*, $%, "$'"], malformed: [""]}
  # Without an id, Nacos would choose one that the run could not delete.
  newId: {as: {all: namespaceId, v1: customNamespaceId, console: customNamespaceId}, ordinary: "{namespace}"}
  name: {as: {all: namespaceName}, ordinary: "tck-new-{id}", valid: [$ 中文, "$'", <128>], invalid: [$@, $*], malformed: [<absent>, ""]}
  newName: {as: {all: namespaceName, v1: namespaceShowName}, ordinary: "tck-new-{id}", valid: [$ 中文, "$'", <128>], invalid: [$@, $*], malformed: [<absent>, ""]}
  namespaceDesc: {class: text, kind: text, ordinary: new, valid: [<256>]}

states:
  namespace: [&old "create-namespace name=tck-old-{id} namespaceDesc=old"]
  similar: [*old, &twin "create-namespace namespace=tck-n-{id} name=tck-twin-{id}"]
  twins: [*old, *twin, "publish namespace=tck-n_{id}"]

changes:
  an update: [get-namespace, rename-namespace]
  a deletion: [get-namespace, delete-namespace]
  a deletion and a new creation: [get-namespace, delete-namespace, create-namespace]

operations:
  - name: create-namespace
    access: admin
    routes: {v1: POST /v1/console/namespaces, v2: POST /v2/console/namespace, v3: POST /v3/admin/core/namespace, console: POST /v3/console/core/namespace}
    parameters: [newId, name, namespaceDesc]
    reads: [get-namespace]
    readBack: {}
    undo: [delete-namespace]
    cases:
      again: {given: namespace, effect: none}
      beside a similar id: {given: namespace, with: "namespace=tck-n-{id}"}
      with the longest id: {with: namespace=<64>}
      with too long an id: {with: namespace=<129>, invalid: true}
      with a wildcard in the id: {with: namespace=$*, invalid: true}
      of the default namespace: &default {with: namespace=public, builtIn: true}
  - name: rename-namespace
    access: admin
    routes: {v1: "PUT /v1/console/namespaces?namespace={namespace}", v2: PUT /v2/console/namespace, v3: PUT /v3/admin/core/namespace, console: PUT /v3/console/core/namespace}
    parameters: [namespace, newName, namespaceDesc]
    given: namespace
    reads: [get-namespace]
    undo: [delete-namespace]
    cases: &similar
      beside a similar id: {given: similar, reads: [list-namespaces]}
      of the default namespace: *default
  - name: delete-namespace
    effect: deletes
    access: admin
    item: namespace
    routes: {v1: DELETE /v1/console/namespaces, v2: DELETE /v2/console/namespace, v3: DELETE /v3/admin/core/namespace, console: DELETE /v3/console/core/namespace}
    parameters: [namespace]
    given: namespace
    reads: [get-namespace, check-namespace]
    cases: *similar
  - name: get-namespace
    access: admin
    routes: {v1: "GET /v1/console/namespaces?show=all", v2: GET /v2/console/namespace, v3: GET /v3/admin/core/namespace, console: GET /v3/console/core/namespace}
    parameters: [namespace]
    given: twins
    cases: &defaultRead
      of the default namespace: {with: namespace=public}
  - name: check-namespace
    access: admin
    routes: {v1: "GET /v1/console/namespaces?checkNamespaceIdExist=true", v3: GET /v3/admin/core/namespace/check, console: GET /v3/console/core/namespace/exist}
    parameters: [newId]
    given: twins
    cases: *defaultRead
  - name: list-namespaces
    access: admin
    routes: {v1: GET /v1/console/namespaces, v2: GET /v2/console/namespace/list, v3: GET /v3/admin/core/namespace/list, console: GET /v3/console/core/namespace/list}
    given: twins
    showsOthers: true
    builtInEntries: ""

itemTypes:
  - name: namespace
    update: rename-namespace namespaceDesc=changed
    other: name=tck-other-{id} namespaceDesc=other
    reads: [get-namespace, check-namespace, list-namespaces]
    creations: {HTTP: ["create-namespace namespace={id} group={id}"]}
    changes:
      renamed: [rename-namespace]
      with a group: [publish, register, deregister, delete-config, delete-service]
    deletions: {deleted: [delete-namespace]}

races:
  - {given: namespace, steps: [rename-namespace, delete-namespace, create-namespace]}
  - {given: namespace, steps: [rename-namespace, "rename-namespace newName=tck-other-{id} namespaceDesc=other"]}
  - {steps: [create-namespace, "create-namespace name=tck-other-{id} namespaceDesc=other"]}

stored:
  namespace: {given: namespace, reads: [get-namespace]}

item: {name: namespace, given: namespace, reads: [get-namespace], deletion: delete-namespace}
