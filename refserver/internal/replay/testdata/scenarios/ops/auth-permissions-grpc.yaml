# Credentials and permissions over gRPC: no token, bad tokens, administrator, a reader. Profile "auth".
name: auth-permissions-grpc
profile: auth
versions: [2, 3]
successors: true
variables: {adm: "eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiJuYWNvcyIsImV4cCI6NDEwMjQ0NDgwMH0.f1zl3RiDjLY_Pq5GTM-GPv7l2h_TXxGBVBfrDtSPrkg", exp: "eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiJuYWNvcyIsImV4cCI6MTUwMDAwMDAwMH0.edsP___0z0rc4lkh5qjgyKqfYKvc-Ofu0pl9Xm7a2hU", bad: "eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiJuYWNvcyIsImV4cCI6NDEwMjQ0NDgwMH0.fEt7-HczESCsk2mIR6g589XZUlej6bFQZa0sgqnyO8I"}
steps:
- {id: user, versions: [2], http: "POST /nacos/v1/auth/users?accessToken=${adm}", form: {username: "u-${uid}", password: "p"}}
- {id: user-3, versions: [3], http: "POST /nacos/v3/auth/user?accessToken=${adm}", form: {username: "u-${uid}", password: "p"}}
- wait: 17
- {id: role, versions: [2], http: "POST /nacos/v1/auth/roles?accessToken=${adm}", form: {role: "r-${uid}", username: "u-${uid}"}}
- {id: role-3, versions: [3], http: "POST /nacos/v3/auth/role?accessToken=${adm}", form: {role: "r-${uid}", username: "u-${uid}"}}
- wait: 17
- {id: perm, versions: [2], http: "POST /nacos/v1/auth/permissions?accessToken=${adm}", form: {role: "r-${uid}", resource: "ns-${uid}:*:*", action: "r"}}
- {id: perm-3, versions: [3], http: "POST /nacos/v3/auth/permission?accessToken=${adm}", form: {role: "r-${uid}", resource: "ns-${uid}:*:*", action: "r"}}
- wait: 17
- {id: login, http: "POST /nacos/v1/auth/login", form: {username: "u-${uid}", password: p}, set: {t: .accessToken}}
- {conn: c1, setup: {tenant: "ns-${uid}"}}
- {id: health, grpc: HealthCheckRequest, conn: c1}
- {id: query-none, grpc: ConfigQueryRequest, conn: c1, body: {dataId: d, group: g, tenant: "ns-${uid}", module: config}}
- {id: publish-none, grpc: ConfigPublishRequest, conn: c1, body: {dataId: d, group: g, tenant: "ns-${uid}", content: x, module: config}}
- {id: remove-none, grpc: ConfigRemoveRequest, conn: c1, body: {dataId: d, group: g, tenant: "ns-${uid}", module: config}}
- {id: listen-none, grpc: ConfigBatchListenRequest, conn: c1, body: {listen: true, configListenContexts: [{dataId: d, group: g, tenant: "ns-${uid}", md5: ""}], module: config}}
- {id: instance-none, grpc: InstanceRequest, conn: c1, body: {namespace: "ns-${uid}", serviceName: s, groupName: DEFAULT_GROUP, type: registerInstance, instance: {ip: 10.1.1.1, port: 80, ephemeral: true}, module: naming}}
- {id: persistent-none, grpc: PersistentInstanceRequest, conn: c1, body: {namespace: "ns-${uid}", serviceName: s, groupName: DEFAULT_GROUP, type: registerInstance, instance: {ip: 10.1.1.1, port: 80, ephemeral: false}, module: naming}}
- {id: batch-none, grpc: BatchInstanceRequest, conn: c1, body: {namespace: "ns-${uid}", serviceName: s, groupName: DEFAULT_GROUP, type: batchRegisterInstance, instances: [{ip: 10.1.1.1, port: 80, ephemeral: true}], module: naming}}
- {id: squery-none, grpc: ServiceQueryRequest, conn: c1, body: {namespace: "ns-${uid}", serviceName: s, groupName: DEFAULT_GROUP, module: naming}}
- {id: slist-none, grpc: ServiceListRequest, conn: c1, body: {namespace: "ns-${uid}", groupName: DEFAULT_GROUP, pageNo: 1, pageSize: 10, module: naming}}
- {id: subscribe-none, grpc: SubscribeServiceRequest, conn: c1, body: {namespace: "ns-${uid}", serviceName: s, groupName: DEFAULT_GROUP, subscribe: true, module: naming}}
- {id: fuzzy-none, grpc: NamingFuzzyWatchRequest, conn: c1, versions: [3], body: {namespace: "ns-${uid}", groupKeyPattern: "ns-${uid}>>DEFAULT_GROUP>>*", receivedGroupKeys: [], initializing: true, watchType: WATCH, module: naming}}
- {id: reload-none, grpc: ServerLoaderInfoRequest, conn: c1}
- {id: query-garbage, grpc: ConfigQueryRequest, conn: c1, headers: {accessToken: garbage}, body: {dataId: d, group: g, tenant: "ns-${uid}", module: config}}
- {id: query-expired, grpc: ConfigQueryRequest, conn: c1, headers: {accessToken: "${exp}"}, body: {dataId: d, group: g, tenant: "ns-${uid}", module: config}}
- {id: query-wrong-key, grpc: ConfigQueryRequest, conn: c1, headers: {accessToken: "${bad}"}, body: {dataId: d, group: g, tenant: "ns-${uid}", module: config}}
- {id: query-body-header, grpc: ConfigQueryRequest, conn: c1, body: {dataId: d, group: g, tenant: "ns-${uid}", module: config, headers: {accessToken: "${adm}"}}}
- {id: query-bearer, grpc: ConfigQueryRequest, conn: c1, headers: {Authorization: "Bearer ${adm}"}, body: {dataId: d, group: g, tenant: "ns-${uid}", module: config}}
- {id: query-password, grpc: ConfigQueryRequest, conn: c1, headers: {username: nacos, password: nacos}, body: {dataId: d, group: g, tenant: "ns-${uid}", module: config}}
- {id: query-identity, grpc: ConfigQueryRequest, conn: c1, headers: {serverIdentity: tck}, body: {dataId: d, group: g, tenant: "ns-${uid}", module: config}}
- {id: publish-admin, grpc: ConfigPublishRequest, conn: c1, headers: {accessToken: "${adm}"}, body: {dataId: d, group: g, tenant: "ns-${uid}", content: x, module: config}}
- wait: 1
- {id: query-reader, grpc: ConfigQueryRequest, conn: c1, headers: {accessToken: "${t}"}, body: {dataId: d, group: g, tenant: "ns-${uid}", module: config}}
- {id: query-reader-other-ns, grpc: ConfigQueryRequest, conn: c1, headers: {accessToken: "${t}"}, body: {dataId: d, group: g, tenant: "zz-${uid}", module: config}}
- {id: publish-reader, grpc: ConfigPublishRequest, conn: c1, headers: {accessToken: "${t}"}, body: {dataId: d, group: g, tenant: "ns-${uid}", content: y, module: config}}
- {id: remove-reader, grpc: ConfigRemoveRequest, conn: c1, headers: {accessToken: "${t}"}, body: {dataId: d, group: g, tenant: "ns-${uid}", module: config}}
- {id: instance-reader, grpc: InstanceRequest, conn: c1, headers: {accessToken: "${t}"}, body: {namespace: "ns-${uid}", serviceName: s, groupName: DEFAULT_GROUP, type: registerInstance, instance: {ip: 10.1.1.1, port: 80, ephemeral: true}, module: naming}}
- {id: instance-admin, grpc: InstanceRequest, conn: c1, headers: {accessToken: "${adm}"}, body: {namespace: "ns-${uid}", serviceName: s, groupName: DEFAULT_GROUP, type: registerInstance, instance: {ip: 10.1.1.1, port: 80, ephemeral: true}, module: naming}}
- {id: squery-reader, grpc: ServiceQueryRequest, conn: c1, headers: {accessToken: "${t}"}, body: {namespace: "ns-${uid}", serviceName: s, groupName: DEFAULT_GROUP, module: naming}}
- {id: slist-reader, grpc: ServiceListRequest, conn: c1, headers: {accessToken: "${t}"}, body: {namespace: "ns-${uid}", groupName: DEFAULT_GROUP, pageNo: 1, pageSize: 10, module: naming}}
- {id: subscribe-reader, grpc: SubscribeServiceRequest, conn: c1, headers: {accessToken: "${t}"}, body: {namespace: "ns-${uid}", serviceName: s, groupName: DEFAULT_GROUP, subscribe: true, module: naming}}
- {id: listen-reader, grpc: ConfigBatchListenRequest, conn: c1, headers: {accessToken: "${t}"}, body: {listen: true, configListenContexts: [{dataId: d, group: g, tenant: "ns-${uid}", md5: ""}], module: config}}
- {id: instance-dereg, grpc: InstanceRequest, conn: c1, headers: {accessToken: "${adm}"}, body: {namespace: "ns-${uid}", serviceName: s, groupName: DEFAULT_GROUP, type: deregisterInstance, instance: {ip: 10.1.1.1, port: 80, ephemeral: true}, module: naming}}
- {id: remove-admin, grpc: ConfigRemoveRequest, conn: c1, headers: {accessToken: "${adm}"}, body: {dataId: d, group: g, tenant: "ns-${uid}", module: config}}
- {id: drop-role, versions: [2], http: "DELETE /nacos/v1/auth/roles?accessToken=${adm}&role=r-${uid}"}
- {id: drop-role-3, versions: [3], http: "DELETE /nacos/v3/auth/role?accessToken=${adm}&role=r-${uid}"}
- {id: drop-user, versions: [2], http: "DELETE /nacos/v1/auth/users?accessToken=${adm}&username=u-${uid}"}
- {id: drop-user-3, versions: [3], http: "DELETE /nacos/v3/auth/user?accessToken=${adm}&username=u-${uid}"}
- {close: c1}
