name: cfg-v3-admin-gray
about: variants of a configuration for clients with certain labels
versions: ['3.2', '3.3']
variables: {gray: /nacos/v3/admin/cs/config/gray, rule: 'grayRuleExp=region%3Dhz'}
steps:
- {id: formal, http: POST /nacos/v3/admin/cs/config, form: {dataId: "${uid}", groupName: g, content: formal}}
- {id: no-name, http: "POST ${gray}?dataId=${uid}&groupName=g&content=c&${rule}&grayVersion=1.0.0"}
- {id: no-rule, http: "POST ${gray}?dataId=${uid}&groupName=g&content=c&grayName=v&grayVersion=1.0.0"}
- {id: no-version, http: "POST ${gray}?dataId=${uid}&groupName=g&content=c&grayName=v&${rule}"}
- {id: bad-name, http: "POST ${gray}?dataId=${uid}&groupName=g&content=c&grayName=a%20b&${rule}&grayVersion=1.0.0"}
- {id: bad-rule, http: "POST ${gray}?dataId=${uid}&groupName=g&content=c&grayName=v&grayRuleExp=region&grayVersion=1.0.0"}
- {id: bad-version, http: "POST ${gray}?dataId=${uid}&groupName=g&content=c&grayName=v&${rule}&grayVersion=2"}
- {id: publish, http: "POST ${gray}?dataId=${uid}&groupName=g&content=c&grayName=v&${rule}&grayVersion=1.0.0"}
- {id: publish-tag, http: "POST ${gray}?dataId=${uid}&groupName=g&content=t&grayName=tag_t&grayType=tag&grayRuleExp=t&grayVersion=1.0.0"}
- {wait: 1.5}
- {id: read, http: "GET ${gray}?dataId=${uid}&groupName=g&grayName=v"}
- {id: read-tag, http: "GET ${gray}?dataId=${uid}&groupName=g&grayName=tag_t"}
- {id: unknown, http: "GET ${gray}?dataId=${uid}&groupName=g&grayName=w"}
- {id: client, http: "GET /nacos/v3/client/cs/config?dataId=${uid}&groupName=g", pick: .data.content}
- {id: remove, http: "DELETE ${gray}?dataId=${uid}&groupName=g&grayName=v"}
- {id: remove-unknown, http: "DELETE ${gray}?dataId=${uid}&groupName=g&grayName=w"}
- {id: removed, http: "GET ${gray}?dataId=${uid}&groupName=g&grayName=v"}
---
name: cfg-v3-admin-metadata
about: description and tags are changed without the content, and what a later publication keeps of them
versions: ['3.1', '3.2', '3.3']
variables: {config: /nacos/v3/admin/cs/config}
steps:
- {id: publish, http: "POST ${config}", form: {dataId: "${uid}", groupName: g, content: c, desc: old, configTags: "a${uid}"}}
- {id: by-tag, http: "GET ${config}/list?dataId=&groupName=&configTags=a${uid}", pick: '.data.pageItems | map([.md5, .desc, .configTags])'}
- {id: by-name, http: "GET ${config}/list?dataId=${uid}&groupName=", pick: '.data.pageItems | map([.md5, .desc, .configTags])'}
- {id: tags, http: "PUT ${config}/metadata?dataId=${uid}&groupName=g&configTags=b,c"}
- {id: after-tags, http: "GET ${config}?dataId=${uid}&groupName=g", pick: &described '.data | [.desc, .configTags]'}
- {id: description, http: "PUT ${config}/metadata?dataId=${uid}&groupName=g&desc=new"}
- {id: after-description, http: "GET ${config}?dataId=${uid}&groupName=g", pick: *described}
- {id: publish-again, http: "POST ${config}", form: {dataId: "${uid}", groupName: g, content: c2}}
- {id: after-publication, http: "GET ${config}?dataId=${uid}&groupName=g", pick: *described}
- {id: unknown, http: "PUT ${config}/metadata?dataId=none-${uid}&groupName=g&desc=new"}
- {id: metrics, http: "GET /nacos/v3/admin/cs/metrics/cluster?ip=${ip}&dataId=${uid}&groupName=g"}
---
name: cfg-v3-admin-ids-and-namespaces
about: whether the id of a configuration reaches it from another namespace, and a namespace that is named twice
versions: ['3.1', '3.2', '3.3']
variables: {config: /nacos/v3/admin/cs/config}
steps:
- {id: namespace, http: POST /nacos/v3/admin/core/namespace, form: {namespaceId: "b-${uid}", namespaceName: b}}
- {id: publish, http: "POST ${config}", form: {dataId: d, groupName: g, namespaceId: "a-${uid}", content: c}}
- {id: read, http: "GET ${config}?dataId=d&groupName=g&namespaceId=a-${uid}", pick: "{id: .data.id}", set: {id: .id}}
- {id: export, http: "GET ${config}/export?namespaceId=b-${uid}&ids=${id}", zip: true}
- {id: clone, http: "POST ${config}/clone?namespaceId=b-${uid}", raw: '[{"configId": ${id}}]', headers: {Content-Type: application/json}}
- {id: cloned, http: "GET ${config}?dataId=d&groupName=g&namespaceId=b-${uid}", pick: '[$status, .code]'}
- {id: export-twice, http: "GET ${config}/export?namespaceId=b-${uid}&namespaceId=a-${uid}&ids=${id}", pick: '$status'}
- {id: remove, http: "DELETE ${config}/batch?namespaceId=b-${uid}&ids=${id}"}
- {id: removed, http: "GET ${config}?dataId=d&groupName=g&namespaceId=a-${uid}", pick: '[$status, .code]'}
- {id: remove-twice, http: "DELETE ${config}/batch?namespaceId=b-${uid}&namespaceId=a-${uid}&ids=${id}"}
- {id: remove-brackets, http: "DELETE ${config}/batch?namespaceId%5B%5D=a-${uid}&ids=${id}"}
- {id: clean, http: "DELETE /nacos/v3/admin/core/namespace?namespaceId=b-${uid}"}
