# 3.x with shipped switches (open API off, admin and console on): what needs a credential on 8848. Profile "auth-shipped", administrator nacos/nacos present.
name: auth-shipped-switches
profile: auth-shipped
versions: [3]
successors: true
variables: {a: "?accessToken=eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiJuYWNvcyIsImV4cCI6NDEwMjQ0NDgwMH0.f1zl3RiDjLY_Pq5GTM-GPv7l2h_TXxGBVBfrDtSPrkg"}
steps:
- {id: client-list, http: "GET /nacos/v3/client/ns/instance/list?serviceName=s-${uid}"}
- {id: client-reg, http: "POST /nacos/v3/client/ns/instance", form: {serviceName: "s-${uid}", ip: 10.1.1.1, port: 80}}
- {id: client-reg-bad-metadata, http: "POST /nacos/v3/client/ns/instance", form: {serviceName: "s-${uid}", ip: 10.1.1.2, port: 80, metadata: "nonsense"}}
- {id: client-dereg, http: "DELETE /nacos/v3/client/ns/instance?serviceName=s-${uid}&ip=10.1.1.1&port=80"}
- {id: v1-config, http: "POST /nacos/v1/cs/configs", form: {dataId: "d-${uid}", group: g, content: x}}
- {id: v1-config-del, http: "DELETE /nacos/v1/cs/configs?dataId=d-${uid}&group=g"}
- {id: admin-none, http: "GET /nacos/v3/admin/core/cluster/node/list"}
- {id: admin-token, http: "GET /nacos/v3/admin/core/ops/ids${a}", pick: '[$status, .code]'}
- {id: user-create-open, http: "POST /nacos/v3/auth/user", form: {username: "u-${uid}", password: p}}
- {id: user-create-query-open, http: "POST /nacos/v3/auth/user?username=v-${uid}&password=p"}
- {id: user-search-open, http: "GET /nacos/v3/auth/user/search?username=u-${uid}"}
- {id: user-list-open, http: "GET /nacos/v3/auth/user/list?pageNo=1&pageSize=10&search=accurate&username=u-${uid}", pick: '[$status, if type == "string" then . elif is_error then .message else (.data.pageItems | map(.username)) end]'}
- {id: password-open, http: "PUT /nacos/v3/auth/user?username=u-${uid}&newPassword=q"}
- {id: user-create-dup, http: "POST /nacos/v3/auth/user", form: {username: "u-${uid}", password: p}}
- {id: delete-open, http: "DELETE /nacos/v3/auth/user?username=u-${uid}"}
- {id: delete-open-v, http: "DELETE /nacos/v3/auth/user?username=v-${uid}"}
- {id: console-user-open, base: console, http: "GET /v3/auth/user/search?username=u"}
- {id: clone-open, http: "POST /nacos/v3/admin/cs/config/clone?targetNamespaceId=x-${uid}", json: []}
- {conn: c1}
- {id: grpc-query, grpc: ConfigQueryRequest, conn: c1, body: {dataId: "d-${uid}", group: g, tenant: "", module: config}}
- {close: c1}
