# v1 namespace CRUD with its bare booleans, and every refusal.
name: namespaces-v1
versions: [1, 2]
steps:
- {id: create, http: "POST /nacos/v1/console/namespaces", form: {customNamespaceId: "ns-${uid}", namespaceName: "name-${uid}", namespaceDesc: "desc of it"}}
- {id: create-query, http: "POST /nacos/v1/console/namespaces?customNamespaceId=nsq-${uid}&namespaceName=nameq"}
- {id: dup, http: "POST /nacos/v1/console/namespaces", form: {customNamespaceId: "ns-${uid}", namespaceName: "other"}}
- {id: show, http: "GET /nacos/v1/console/namespaces?show=all&namespaceId=ns-${uid}"}
- {id: show-blank, http: "GET /nacos/v1/console/namespaces?show=all&namespaceId=", pick: 'del(.configCount)'}
- {id: show-unknown, http: "GET /nacos/v1/console/namespaces?show=all&namespaceId=no-${uid}"}
- {id: show-missing, http: "GET /nacos/v1/console/namespaces?show=all"}
- {id: list-envelope, http: "GET /nacos/v1/console/namespaces", pick: '[.code, .message, keys, (.data[0] | del(.configCount))]'}
- {id: list-has, http: "GET /nacos/v1/console/namespaces", pick: '.data | map(select(.namespace | endswith($uid)))'}
- {id: exist-yes, http: "GET /nacos/v1/console/namespaces?checkNamespaceIdExist=true&customNamespaceId=ns-${uid}"}
- {id: exist-no, http: "GET /nacos/v1/console/namespaces?checkNamespaceIdExist=true&customNamespaceId=no-${uid}"}
- {id: exist-blank, http: "GET /nacos/v1/console/namespaces?checkNamespaceIdExist=true&customNamespaceId="}
- {id: exist-missing, http: "GET /nacos/v1/console/namespaces?checkNamespaceIdExist=true"}
- {id: update, http: "PUT /nacos/v1/console/namespaces", query: {namespace: "ns-${uid}", namespaceShowName: "renamed", namespaceDesc: "d2"}}
- {id: update-form, http: "PUT /nacos/v1/console/namespaces", form: {namespace: "ns-${uid}", namespaceShowName: "renamed2"}}
- {id: show-updated, http: "GET /nacos/v1/console/namespaces?show=all&namespaceId=ns-${uid}"}
- {id: update-unknown, http: "PUT /nacos/v1/console/namespaces?namespace=no-${uid}&namespaceShowName=x&namespaceDesc=y"}
- {id: update-missing, http: "PUT /nacos/v1/console/namespaces?namespace=ns-${uid}"}
- {id: bad-id-blank-inside, http: "POST /nacos/v1/console/namespaces", form: {customNamespaceId: "a b", namespaceName: "n"}}
- {id: bad-id-dot, http: "POST /nacos/v1/console/namespaces", form: {customNamespaceId: "a.b", namespaceName: "n"}}
- {id: id-129, http: "POST /nacos/v1/console/namespaces", form: {customNamespaceId: "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx", namespaceName: "n"}}
- {id: id-65, http: "POST /nacos/v1/console/namespaces", form: {customNamespaceId: "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx${uid}", namespaceName: "n"}}
- {id: bad-name, http: "POST /nacos/v1/console/namespaces", form: {customNamespaceId: "bn-${uid}", namespaceName: "n@me"}}
- {id: no-name, http: "POST /nacos/v1/console/namespaces", form: {customNamespaceId: "nn-${uid}"}}
- {id: no-id, http: "POST /nacos/v1/console/namespaces", form: {namespaceName: "auto-${uid}"}}
- {id: auto-uuid, http: "GET /nacos/v1/console/namespaces", pick: '.data | map(select(.namespaceShowName == "auto-\($uid)") | [(.namespace | length, (split("-") | length - 1)), .namespaceShowName, .namespaceDesc])'}
- {id: delete, http: "DELETE /nacos/v1/console/namespaces?namespaceId=ns-${uid}"}
- {id: delete-again, http: "DELETE /nacos/v1/console/namespaces?namespaceId=ns-${uid}"}
- {id: delete-missing, http: "DELETE /nacos/v1/console/namespaces"}
- {id: delete-q, http: "DELETE /nacos/v1/console/namespaces?namespaceId=nsq-${uid}"}
- {id: delete-65, http: "DELETE /nacos/v1/console/namespaces?namespaceId=xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx${uid}"}
- {id: delete-bn, http: "DELETE /nacos/v1/console/namespaces?namespaceId=bn-${uid}"}
- {id: list-after, http: "GET /nacos/v1/console/namespaces", pick: '.data | map(select(.namespace | endswith($uid)))'}
