name: cfg-v1-publish-errors
versions: [1, 2, 3]
successors: true
steps:
- {"id": "no-dataId", "http": "POST /nacos/v1/cs/configs", "form": {"group": "E", "content": "x"}, "hdr": ["Content-Type"]}
- {"id": "no-group", "http": "POST /nacos/v1/cs/configs", "form": {"dataId": "${uid}-e", "content": "x"}, "hdr": ["Content-Type"]}
- {"id": "no-content", "http": "POST /nacos/v1/cs/configs", "form": {"dataId": "${uid}-e", "group": "E"}, "hdr": ["Content-Type"]}
- {"id": "nothing", "http": "POST /nacos/v1/cs/configs", "form": {}}
- {"id": "blank-dataId", "http": "POST /nacos/v1/cs/configs", "form": {"dataId": "", "group": "E", "content": "x"}, "hdr": ["Content-Type"]}
- {"id": "blank-group", "http": "POST /nacos/v1/cs/configs", "form": {"dataId": "${uid}-e", "group": "", "content": "x"}, "hdr": ["Content-Type"]}
- {"id": "space-dataId", "http": "POST /nacos/v1/cs/configs", "form": {"dataId": " ", "group": "E", "content": "x"}, "hdr": ["Content-Type"]}
- {"id": "blank-content", "http": "POST /nacos/v1/cs/configs", "form": {"dataId": "${uid}-e", "group": "E", "content": ""}, "hdr": ["Content-Type"]}
- {"id": "whitespace-content", "http": "POST /nacos/v1/cs/configs", "form": {"dataId": "${uid}-e", "group": "E", "content": " \n\t"}, "hdr": ["Content-Type"]}
- {"id": "bad-dataId", "http": "POST /nacos/v1/cs/configs", "form": {"dataId": "a/b", "group": "E", "content": "x"}, "hdr": ["Content-Type"]}
- {"id": "bad-dataId-space", "http": "POST /nacos/v1/cs/configs", "form": {"dataId": "a b", "group": "E", "content": "x"}, "hdr": ["Content-Type"]}
- {"id": "bad-dataId-at", "http": "POST /nacos/v1/cs/configs", "form": {"dataId": "a@@b", "group": "E", "content": "x"}, "hdr": ["Content-Type"]}
- {"id": "bad-group", "http": "POST /nacos/v1/cs/configs", "form": {"dataId": "${uid}-e", "group": "g#h", "content": "x"}, "hdr": ["Content-Type"]}
- {"id": "bad-tenant", "http": "POST /nacos/v1/cs/configs", "form": {"dataId": "${uid}-e", "group": "E", "content": "x", "tenant": "t/u"}, "hdr": ["Content-Type"]}
- {"id": "dot-tenant", "http": "POST /nacos/v1/cs/configs", "form": {"dataId": "${uid}-e", "group": "E", "content": "x", "tenant": "t.u"}, "hdr": ["Content-Type"]}
- {"id": "bad-tag", "http": "POST /nacos/v1/cs/configs", "form": {"dataId": "${uid}-e", "group": "E", "content": "x", "tag": "a/b"}, "hdr": ["Content-Type"]}
- {"id": "long-tag", "http": "POST /nacos/v1/cs/configs", "form": {"dataId": "${uid}-e", "group": "E", "content": "x", "tag": "${rep:t:17}"}, "hdr": ["Content-Type"]}
- {"id": "tag16", "http": "POST /nacos/v1/cs/configs", "form": {"dataId": "${uid}-e", "group": "E", "content": "x", "tag": "${rep:t:16}"}, "hdr": ["Content-Type"]}
- {"id": "six-tags", "http": "POST /nacos/v1/cs/configs", "form": {"dataId": "${uid}-e", "group": "E", "content": "x", "config_tags": "a,b,c,d,e,f"}, "hdr": ["Content-Type"]}
- {"id": "five-tags", "http": "POST /nacos/v1/cs/configs", "form": {"dataId": "${uid}-e", "group": "E", "content": "x", "config_tags": "a,b,c,d,e"}, "hdr": ["Content-Type"]}
- {"id": "long-config-tag", "http": "POST /nacos/v1/cs/configs", "form": {"dataId": "${uid}-e", "group": "E", "content": "x", "config_tags": "${rep:t:65}"}, "hdr": ["Content-Type"]}
- {"id": "long-desc", "http": "POST /nacos/v1/cs/configs", "form": {"dataId": "${uid}-e", "group": "E", "content": "x", "desc": "${rep:d:129}"}, "hdr": ["Content-Type"]}
- {"id": "desc128", "http": "POST /nacos/v1/cs/configs", "form": {"dataId": "${uid}-e", "group": "E", "content": "x", "desc": "${rep:d:128}"}, "hdr": ["Content-Type"]}
- {"id": "long-use", "http": "POST /nacos/v1/cs/configs", "form": {"dataId": "${uid}-e", "group": "E", "content": "x", "use": "${rep:u:33}"}, "hdr": ["Content-Type"]}
- {"id": "long-effect", "http": "POST /nacos/v1/cs/configs", "form": {"dataId": "${uid}-e", "group": "E", "content": "x", "effect": "${rep:u:33}"}, "hdr": ["Content-Type"]}
- {"id": "long-type", "http": "POST /nacos/v1/cs/configs", "form": {"dataId": "${uid}-e", "group": "E", "content": "x", "type": "${rep:u:33}"}, "hdr": ["Content-Type"]}
- {"id": "long-schema", "http": "POST /nacos/v1/cs/configs", "form": {"dataId": "${uid}-e", "group": "E", "content": "x", "schema": "${rep:s:32769}"}, "hdr": ["Content-Type"]}
- {"id": "group128", "http": "POST /nacos/v1/cs/configs", "form": {"dataId": "${uid}-e", "group": "${rep:g:128}", "content": "x"}, "hdr": ["Content-Type"]}
- {"id": "group129", "http": "POST /nacos/v1/cs/configs", "form": {"dataId": "${uid}-e", "group": "${rep:g:129}", "content": "x"}, "hdr": ["Content-Type"]}
- {"id": "tenant64", "http": "POST /nacos/v1/cs/configs", "form": {"dataId": "${uid}-e", "group": "E", "content": "x", "tenant": "${rep:n:64}"}, "hdr": ["Content-Type"]}
- {"id": "tenant65", "http": "POST /nacos/v1/cs/configs", "form": {"dataId": "${uid}-e", "group": "E", "content": "x", "tenant": "${rep:n:65}"}, "hdr": ["Content-Type"]}
- {"id": "tenant129", "http": "POST /nacos/v1/cs/configs", "form": {"dataId": "${uid}-e", "group": "E", "content": "x", "tenant": "${rep:n:129}"}, "hdr": ["Content-Type"]}
- {"id": "dataId257", "http": "POST /nacos/v1/cs/configs", "form": {"dataId": "${uid}${rep:i:249}", "group": "E", "content": "x"}, "hdr": ["Content-Type"]}
- {"id": "unicode-dataId", "http": "POST /nacos/v1/cs/configs", "form": {"dataId": "${uid}配置", "group": "E", "content": "x"}, "hdr": ["Content-Type"]}
- {"id": "appName129", "http": "POST /nacos/v1/cs/configs", "form": {"dataId": "${uid}-an", "group": "E", "content": "x", "appName": "${rep:a:129}"}, "hdr": ["Content-Type"]}
---
name: cfg-v1-read-delete-errors
versions: [1, 2, '3.0', '3.1']
steps:
- {"id": "none", "http": "GET /nacos/v1/cs/configs", "query": {}, "hdr": ["Content-Type"]}
- {"id": "no-group", "http": "GET /nacos/v1/cs/configs", "query": {"dataId": "x"}, "hdr": ["Content-Type"]}
- {"id": "no-dataId", "http": "GET /nacos/v1/cs/configs", "query": {"group": "x"}, "hdr": ["Content-Type"]}
- {"id": "blank-dataId", "http": "GET /nacos/v1/cs/configs", "query": {"dataId": "", "group": "x"}, "hdr": ["Content-Type"]}
- {"id": "blank-group", "http": "GET /nacos/v1/cs/configs", "query": {"dataId": "x", "group": ""}, "hdr": ["Content-Type"]}
- {"id": "bad-dataId", "http": "GET /nacos/v1/cs/configs", "query": {"dataId": "x/y", "group": "x"}, "hdr": ["Content-Type"]}
- {"id": "bad-group", "http": "GET /nacos/v1/cs/configs", "query": {"dataId": "x", "group": "x y"}, "hdr": ["Content-Type"]}
- {"id": "bad-tenant", "http": "GET /nacos/v1/cs/configs", "query": {"dataId": "x", "group": "x", "tenant": "a/b"}, "hdr": ["Content-Type"]}
- {"id": "bad-tag", "http": "GET /nacos/v1/cs/configs", "query": {"dataId": "x", "group": "x", "tag": "a/b"}, "hdr": ["Content-Type"]}
- {"id": "long-tag", "http": "GET /nacos/v1/cs/configs", "query": {"dataId": "x", "group": "x", "tag": "${rep:t:17}"}, "hdr": ["Content-Type"]}
- {"id": "tenant65", "http": "GET /nacos/v1/cs/configs", "query": {"dataId": "x", "group": "x", "tenant": "${rep:t:65}"}, "hdr": ["Content-Type"]}
- {"id": "d-none", "http": "DELETE /nacos/v1/cs/configs", "query": {}, "hdr": ["Content-Type"]}
- {"id": "d-no-group", "http": "DELETE /nacos/v1/cs/configs", "query": {"dataId": "x"}, "hdr": ["Content-Type"]}
- {"id": "d-no-dataId", "http": "DELETE /nacos/v1/cs/configs", "query": {"group": "x"}, "hdr": ["Content-Type"]}
- {"id": "d-blank-dataId", "http": "DELETE /nacos/v1/cs/configs", "query": {"dataId": "", "group": "x"}, "hdr": ["Content-Type"]}
- {"id": "d-bad-dataId", "http": "DELETE /nacos/v1/cs/configs", "query": {"dataId": "x/y", "group": "x"}, "hdr": ["Content-Type"]}
- {"id": "d-bad-tenant", "http": "DELETE /nacos/v1/cs/configs", "query": {"dataId": "x", "group": "x", "tenant": "a/b"}, "hdr": ["Content-Type"]}
- {"id": "d-bad-tag", "http": "DELETE /nacos/v1/cs/configs", "query": {"dataId": "x", "group": "x", "tag": "a/b"}, "hdr": ["Content-Type"]}
- {"id": "put", "http": "PUT /nacos/v1/cs/configs", "form": {"dataId": "${uid}-e", "group": "E", "content": "x"}}
- {"id": "patch", "http": "PATCH /nacos/v1/cs/configs", "form": {"dataId": "${uid}-e", "group": "E", "content": "x"}}
- {"id": "options", "http": "OPTIONS /nacos/v1/cs/configs", "hdr": ["Allow"]}
- {"id": "unknown-sub", "http": "GET /nacos/v1/cs/configs/nosuch"}
- {"id": "trailing-slash", "http": "GET /nacos/v1/cs/configs/", "query": {"dataId": "${uid}-n", "group": "g"}}
- {"id": "no-context", "http": "GET /v1/cs/configs", "query": {"dataId": "${uid}-n", "group": "g"}}
- {"id": "get-listener-nothing", "http": "GET /nacos/v1/cs/configs/listener"}
- {"id": "put-listener", "http": "PUT /nacos/v1/cs/configs/listener"}
