# Users, roles and permissions over the v1 API, normal path and refusals. Profile "auth".
name: auth-users-v1
profile: auth
versions: [1, 2]
variables: {a: "?accessToken=eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiJuYWNvcyIsImV4cCI6NDEwMjQ0NDgwMH0.f1zl3RiDjLY_Pq5GTM-GPv7l2h_TXxGBVBfrDtSPrkg"}
steps:
- {id: user-create, http: "POST /nacos/v1/auth/users${a}", form: {username: "u-${uid}", password: "p1"}}
- {id: user-create-again, http: "POST /nacos/v1/auth/users${a}", form: {username: "u-${uid}", password: "p2"}}
- {id: user-create-nacos, http: "POST /nacos/v1/auth/users${a}", form: {username: "nacos", password: "p2"}}
- {id: user-create-no-password, http: "POST /nacos/v1/auth/users${a}", form: {username: "v-${uid}"}}
- {id: user-create-no-name, http: "POST /nacos/v1/auth/users${a}", form: {password: "p"}}
- {id: user-create-blank-password, http: "POST /nacos/v1/auth/users${a}", form: {username: "b-${uid}", password: ""}}
- {id: user-create-unauthenticated, http: "POST /nacos/v1/auth/users", form: {username: "w-${uid}", password: "p"}}
- {id: list-plain, http: "GET /nacos/v1/auth/users${a}&pageNo=1&pageSize=100", pick: '[$status, if type == "string" then .[:60] else [keys, (.pageItems | map(select(.username == "u-\($uid)") | keys))] end]'}
- {id: list-accurate, http: "GET /nacos/v1/auth/users${a}&pageNo=1&pageSize=10&search=accurate&username=u-${uid}", pick: '[$status, if type == "string" then . else [keys, (.pageItems | map(select(tojson | contains($uid))))] end]'}
- {id: list-blur, http: "GET /nacos/v1/auth/users${a}&pageNo=1&pageSize=10&search=blur&username=*${uid}", pick: '[$status, if type == "string" then . else [keys, (.pageItems | map(select(tojson | contains($uid))))] end]'}
- {id: list-no-page, http: "GET /nacos/v1/auth/users${a}&search=accurate&username=u-${uid}"}
- {id: search, http: "GET /nacos/v1/auth/users/search${a}&username=u-${uid}"}
- {id: search-none, http: "GET /nacos/v1/auth/users/search${a}&username=zz-${uid}"}
- {id: password-unknown, http: "PUT /nacos/v1/auth/users${a}", form: {username: "zz-${uid}", newPassword: "x"}}
- {id: password-change, http: "PUT /nacos/v1/auth/users${a}", form: {username: "u-${uid}", newPassword: "p3"}}
- {id: password-missing, http: "PUT /nacos/v1/auth/users${a}", form: {username: "u-${uid}"}}
- {id: role-add, http: "POST /nacos/v1/auth/roles${a}", form: {role: "r-${uid}", username: "u-${uid}"}}
- {id: role-add-again, http: "POST /nacos/v1/auth/roles${a}", form: {role: "r-${uid}", username: "u-${uid}"}}
- {id: role-add-unknown-user, http: "POST /nacos/v1/auth/roles${a}", form: {role: "r-${uid}", username: "zz-${uid}"}}
- {id: role-add-admin, http: "POST /nacos/v1/auth/roles${a}", form: {role: "ROLE_ADMIN", username: "u-${uid}"}}
- {id: role-add-missing, http: "POST /nacos/v1/auth/roles${a}", form: {role: "r-${uid}"}}
- {id: role-list, http: "GET /nacos/v1/auth/roles${a}&pageNo=1&pageSize=10&username=u-${uid}", pick: '[$status, if type == "string" then . else [keys, (.pageItems | map(select(tojson | contains($uid))))] end]'}
- {id: role-list-accurate, http: "GET /nacos/v1/auth/roles${a}&pageNo=1&pageSize=10&search=accurate&username=u-${uid}", pick: '[$status, if type == "string" then . else [keys, (.pageItems | map(select(tojson | contains($uid))))] end]'}
- {id: role-list-by-role, http: "GET /nacos/v1/auth/roles${a}&pageNo=1&pageSize=10&search=accurate&role=r-${uid}", pick: '[$status, if type == "string" then . else [keys, (.pageItems | map(select(tojson | contains($uid))))] end]'}
- {id: role-list-blur, http: "GET /nacos/v1/auth/roles${a}&pageNo=1&pageSize=10&search=blur&role=r-${uid}*", pick: '[$status, if type == "string" then . else [keys, (.pageItems | map(select(tojson | contains($uid))))] end]'}
- {id: role-search, http: "GET /nacos/v1/auth/roles/search${a}&role=r-${uid}"}
- {id: perm-add-unknown-role, http: "POST /nacos/v1/auth/permissions${a}", form: {role: "zz-${uid}", resource: ":*:*", action: "r"}}
- wait: 17
- {id: login-after-reload, http: "POST /nacos/v1/auth/login", form: {username: "u-${uid}", password: "p3"}, pick: '[$status, if type == "string" then . elif is_error then .message else [keys, .globalAdmin, .username] end]'}
- {id: login-old-password, http: "POST /nacos/v1/auth/login", form: {username: "u-${uid}", password: "p1"}, pick: '[$status, if type == "string" then . elif is_error then .message else [keys, .globalAdmin, .username] end]'}
- {id: perm-add, http: "POST /nacos/v1/auth/permissions${a}", form: {role: "r-${uid}", resource: "ns-${uid}:*:*", action: "rw"}}
- {id: perm-add-again, http: "POST /nacos/v1/auth/permissions${a}", form: {role: "r-${uid}", resource: "ns-${uid}:*:*", action: "rw"}}
- {id: perm-add-odd-action, http: "POST /nacos/v1/auth/permissions${a}", form: {role: "r-${uid}", resource: "ns-${uid}:*:*", action: "q"}}
- {id: perm-add-missing, http: "POST /nacos/v1/auth/permissions${a}", form: {role: "r-${uid}", action: "r"}}
- {id: perm-list, http: "GET /nacos/v1/auth/permissions${a}&pageNo=1&pageSize=10&role=r-${uid}"}
- {id: perm-list-accurate, http: "GET /nacos/v1/auth/permissions${a}&pageNo=1&pageSize=10&search=accurate&role=r-${uid}"}
- {id: perm-list-unknown, http: "GET /nacos/v1/auth/permissions${a}&pageNo=1&pageSize=10&search=accurate&role=zz-${uid}"}
- {id: perm-dup-check-no, http: "GET /nacos/v1/auth/permissions${a}&role=r-${uid}&resource=other&action=rw"}
- {id: perm-delete, http: "DELETE /nacos/v1/auth/permissions${a}&role=r-${uid}&resource=ns-${uid}%3A*%3A*&action=rw"}
- {id: perm-delete-again, http: "DELETE /nacos/v1/auth/permissions${a}&role=r-${uid}&resource=ns-${uid}%3A*%3A*&action=rw"}
- {id: perm-delete-odd, http: "DELETE /nacos/v1/auth/permissions${a}&role=r-${uid}&resource=ns-${uid}%3A*%3A*&action=q"}
- {id: role-delete, http: "DELETE /nacos/v1/auth/roles${a}&role=r-${uid}&username=u-${uid}"}
- {id: role-delete-again, http: "DELETE /nacos/v1/auth/roles${a}&role=r-${uid}&username=u-${uid}"}
- {id: role-delete-whole, http: "DELETE /nacos/v1/auth/roles${a}&role=r-${uid}"}
- {id: role-delete-missing, http: "DELETE /nacos/v1/auth/roles${a}"}
- {id: user-delete, http: "DELETE /nacos/v1/auth/users${a}&username=u-${uid}"}
- {id: user-delete-again, http: "DELETE /nacos/v1/auth/users${a}&username=u-${uid}"}
- {id: user-delete-admin, http: "DELETE /nacos/v1/auth/users${a}&username=nacos"}
- {id: user-delete-missing, http: "DELETE /nacos/v1/auth/users${a}"}
- {id: user-delete-b, http: "DELETE /nacos/v1/auth/users${a}&username=b-${uid}"}
- {id: user-delete-v, http: "DELETE /nacos/v1/auth/users${a}&username=v-${uid}"}
- wait: 17
- {id: login-deleted, http: "POST /nacos/v1/auth/login", form: {username: "u-${uid}", password: "p3"}, pick: '[$status, if type == "string" then . elif is_error then .message else [keys, .globalAdmin, .username] end]'}
