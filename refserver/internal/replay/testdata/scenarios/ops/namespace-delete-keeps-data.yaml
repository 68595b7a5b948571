# Deleting a namespace leaves its configurations and services; unknown namespaces are usable.
name: namespace-delete-keeps-data
versions: [1, 2, 3]
successors: true
steps:
- {id: create, versions: [1, 2], http: "POST /nacos/v1/console/namespaces", form: {customNamespaceId: "ns-${uid}", namespaceName: "n"}}
- {id: create3, versions: [3], http: "POST /nacos/v3/admin/core/namespace", form: {namespaceId: "ns-${uid}", namespaceName: "n"}}
- {id: publish, http: "POST /nacos/v1/cs/configs", form: {dataId: "d-${uid}", group: "g", tenant: "ns-${uid}", content: "kept"}}
- {id: publish-unknown-ns, http: "POST /nacos/v1/cs/configs", form: {dataId: "d-${uid}", group: "g", tenant: "un-${uid}", content: "free"}}
- {id: register, http: "POST /nacos/v1/ns/instance?serviceName=s-${uid}&namespaceId=ns-${uid}&ip=10.1.1.1&port=81"}
- wait: 1
- {id: read-unknown-ns, http: "GET /nacos/v1/cs/configs?dataId=d-${uid}&group=g&tenant=un-${uid}"}
- {id: count, versions: [1, 2], http: "GET /nacos/v1/console/namespaces?show=all&namespaceId=ns-${uid}"}
- {id: count3, versions: [3], http: "GET /nacos/v3/admin/core/namespace?namespaceId=ns-${uid}"}
- {id: delete, versions: [1, 2], http: "DELETE /nacos/v1/console/namespaces?namespaceId=ns-${uid}"}
- {id: delete3, versions: [3], http: "DELETE /nacos/v3/admin/core/namespace?namespaceId=ns-${uid}"}
- wait: 1
- {id: read, http: "GET /nacos/v1/cs/configs?dataId=d-${uid}&group=g&tenant=ns-${uid}"}
- {id: list, http: "GET /nacos/v1/ns/instance/list?serviceName=s-${uid}&namespaceId=ns-${uid}", pick: 'hosts | map([.ip, .port, .healthy])'}
- {id: cleanup1, http: "DELETE /nacos/v1/cs/configs?dataId=d-${uid}&group=g&tenant=ns-${uid}"}
- {id: cleanup2, http: "DELETE /nacos/v1/cs/configs?dataId=d-${uid}&group=g&tenant=un-${uid}"}
- {id: cleanup3, http: "DELETE /nacos/v1/ns/instance?serviceName=s-${uid}&namespaceId=ns-${uid}&ip=10.1.1.1&port=81"}
