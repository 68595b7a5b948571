# v2 namespace CRUD, envelope and error codes.
name: namespaces-v2
versions: [2]
steps:
- {id: create, http: "POST /nacos/v2/console/namespace", form: {namespaceId: "ns-${uid}", namespaceName: "name-${uid}", namespaceDesc: "desc of it"}}
- {id: dup, http: "POST /nacos/v2/console/namespace", form: {namespaceId: "ns-${uid}", namespaceName: "other"}}
- {id: show, http: "GET /nacos/v2/console/namespace?namespaceId=ns-${uid}"}
- {id: show-unknown, http: "GET /nacos/v2/console/namespace?namespaceId=no-${uid}"}
- {id: show-missing, http: "GET /nacos/v2/console/namespace"}
- {id: show-blank, http: "GET /nacos/v2/console/namespace?namespaceId=", pick: '[$status, .code, .message, (.data // {} | del(.configCount))]'}
- {id: list-first, http: "GET /nacos/v2/console/namespace/list", pick: '[.code, .message, (.data[0] | del(.configCount))]'}
- {id: list-has, http: "GET /nacos/v2/console/namespace/list", pick: '.data | map(select(.namespace | endswith($uid)))'}
- {id: update, http: "PUT /nacos/v2/console/namespace", form: {namespaceId: "ns-${uid}", namespaceName: "renamed"}}
- {id: show-updated, http: "GET /nacos/v2/console/namespace?namespaceId=ns-${uid}"}
- {id: update-unknown, http: "PUT /nacos/v2/console/namespace", form: {namespaceId: "no-${uid}", namespaceName: "renamed"}}
- {id: update-bad-name, http: "PUT /nacos/v2/console/namespace", form: {namespaceId: "ns-${uid}", namespaceName: "a#b"}}
- {id: bad-id, http: "POST /nacos/v2/console/namespace", form: {namespaceId: "a.b", namespaceName: "n"}}
- {id: bad-id-blank-inside, http: "POST /nacos/v2/console/namespace", form: {namespaceId: "a b", namespaceName: "n"}}
- {id: id-65, http: "POST /nacos/v2/console/namespace", form: {namespaceId: "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx${uid}", namespaceName: "n"}}
- {id: id-129, http: "POST /nacos/v2/console/namespace", form: {namespaceId: "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx", namespaceName: "n"}}
- {id: bad-name, http: "POST /nacos/v2/console/namespace", form: {namespaceId: "bn-${uid}", namespaceName: "n@me"}}
- {id: no-name, http: "POST /nacos/v2/console/namespace", form: {namespaceId: "nn-${uid}"}}
- {id: no-id, http: "POST /nacos/v2/console/namespace", form: {namespaceName: "auto-${uid}"}}
- {id: blank-id, http: "POST /nacos/v2/console/namespace", form: {namespaceId: "", namespaceName: "auto-${uid}"}}
- {id: auto-uuid, http: "GET /nacos/v2/console/namespace/list", pick: '.data | map(select(.namespaceShowName == "auto-\($uid)") | .namespace | [length, (split("-") | length - 1)])'}
- {id: json-body, http: "POST /nacos/v2/console/namespace", json: {namespaceId: "js-${uid}", namespaceName: "n"}}
- {id: delete, http: "DELETE /nacos/v2/console/namespace?namespaceId=ns-${uid}"}
- {id: delete-again, http: "DELETE /nacos/v2/console/namespace?namespaceId=ns-${uid}"}
- {id: delete-missing, http: "DELETE /nacos/v2/console/namespace"}
- {id: delete-65, http: "DELETE /nacos/v2/console/namespace?namespaceId=xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx${uid}"}
- {id: wrong-method, http: "PATCH /nacos/v2/console/namespace?namespaceId=ns-${uid}"}
