# Login forms, refusals and answer shape. Profile "auth": auth on, administrator nacos/nacos, secret VGhpc0lzTXlDdXN0b21TZWNyZXRLZXkwMTIzNDU2Nzg=.
name: auth-login
profile: auth
versions: [1, 2, 3]
steps:
- {id: v1-form, http: "POST /nacos/v1/auth/login", form: {"username": "nacos", "password": "nacos"}, pick: '[$status, keys, .globalAdmin, .username, (.tokenTtl > 17990 and .tokenTtl <= 18000)]'}
- {id: v1-query, http: "POST /nacos/v1/auth/login?username=nacos&password=nacos", pick: '[$status, keys, .globalAdmin, .username, (.tokenTtl > 17990 and .tokenTtl <= 18000)]'}
- {id: v1-wrong-password, http: "POST /nacos/v1/auth/login", form: {"username": "nacos", "password": "x"}}
- {id: v1-empty-password, http: "POST /nacos/v1/auth/login", form: {"username": "nacos", "password": ""}}
- {id: v1-unknown-user, http: "POST /nacos/v1/auth/login", form: {"username": "nobody-${uid}", "password": "x"}}
- {id: v1-no-password, http: "POST /nacos/v1/auth/login", form: {"username": "nacos"}}
- {id: v1-nothing, http: "POST /nacos/v1/auth/login"}
- {id: v1-get, http: "GET /nacos/v1/auth/login?username=nacos&password=nacos"}
- {id: v1-json, http: "POST /nacos/v1/auth/login", json: {"username": "nacos", "password": "nacos"}}
- {id: v1-with-bearer, http: "POST /nacos/v1/auth/login", headers: {"Authorization": "Bearer eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiJuYWNvcyIsImV4cCI6NDEwMjQ0NDgwMH0.f1zl3RiDjLY_Pq5GTM-GPv7l2h_TXxGBVBfrDtSPrkg"}}
- {id: users-login, http: "POST /nacos/v1/auth/users/login", form: {"username": "nacos", "password": "nacos"}, pick: '[$status, keys, .globalAdmin, .username, (.tokenTtl > 17990 and .tokenTtl <= 18000)]'}
- {id: users-login-wrong, http: "POST /nacos/v1/auth/users/login", form: {"username": "nacos", "password": "x"}}
- {id: v3-form, versions: [3], http: "POST /nacos/v3/auth/user/login", form: {"username": "nacos", "password": "nacos"}, pick: '[$status, keys, .globalAdmin, .username, (.tokenTtl > 17990 and .tokenTtl <= 18000)]'}
- {id: v3-query, versions: [3], http: "POST /nacos/v3/auth/user/login?username=nacos&password=nacos", pick: '[$status, keys, .globalAdmin, .username, (.tokenTtl > 17990 and .tokenTtl <= 18000)]'}
- {id: v3-wrong-password, versions: [3], http: "POST /nacos/v3/auth/user/login", form: {"username": "nacos", "password": "x"}}
- {id: v3-empty-password, versions: [3], http: "POST /nacos/v3/auth/user/login", form: {"username": "nacos", "password": ""}}
- {id: v3-unknown-user, versions: [3], http: "POST /nacos/v3/auth/user/login", form: {"username": "nobody-${uid}", "password": "x"}}
- {id: v3-no-password, versions: [3], http: "POST /nacos/v3/auth/user/login", form: {"username": "nacos"}}
- {id: v3-nothing, versions: [3], http: "POST /nacos/v3/auth/user/login"}
- {id: v3-get, versions: [3], http: "GET /nacos/v3/auth/user/login?username=nacos&password=nacos"}
- {id: v3-json, versions: [3], http: "POST /nacos/v3/auth/user/login", json: {"username": "nacos", "password": "nacos"}}
- {id: v3-with-bearer, versions: [3], http: "POST /nacos/v3/auth/user/login", headers: {Authorization: "Bearer eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiJuYWNvcyIsImV4cCI6NDEwMjQ0NDgwMH0.f1zl3RiDjLY_Pq5GTM-GPv7l2h_TXxGBVBfrDtSPrkg"}, pick: '[$status, .username, .globalAdmin, .tokenTtl > 18000]'}
- {id: console-form, versions: [3], base: console, http: "POST /v3/auth/user/login", form: {"username": "nacos", "password": "nacos"}, pick: '[$status, keys, .globalAdmin, .username, (.tokenTtl > 17990 and .tokenTtl <= 18000)]'}
- {id: console-query, versions: [3], base: console, http: "POST /v3/auth/user/login?username=nacos&password=nacos", pick: '[$status, keys, .globalAdmin, .username, (.tokenTtl > 17990 and .tokenTtl <= 18000)]'}
- {id: console-wrong-password, versions: [3], base: console, http: "POST /v3/auth/user/login", form: {"username": "nacos", "password": "x"}}
- {id: console-empty-password, versions: [3], base: console, http: "POST /v3/auth/user/login", form: {"username": "nacos", "password": ""}}
- {id: console-unknown-user, versions: [3], base: console, http: "POST /v3/auth/user/login", form: {"username": "nobody-${uid}", "password": "x"}}
- {id: console-no-password, versions: [3], base: console, http: "POST /v3/auth/user/login", form: {"username": "nacos"}}
- {id: console-nothing, versions: [3], base: console, http: "POST /v3/auth/user/login"}
- {id: console-get, versions: [3], base: console, http: "GET /v3/auth/user/login?username=nacos&password=nacos"}
- {id: console-json, versions: [3], base: console, http: "POST /v3/auth/user/login", json: {"username": "nacos", "password": "nacos"}}
- {id: console-with-bearer, versions: [3], base: console, http: "POST /v3/auth/user/login", headers: {Authorization: "Bearer eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiJuYWNvcyIsImV4cCI6NDEwMjQ0NDgwMH0.f1zl3RiDjLY_Pq5GTM-GPv7l2h_TXxGBVBfrDtSPrkg"}, pick: '[$status, .username, .globalAdmin, .tokenTtl > 18000]'}
- {id: console-v1, versions: [3], base: console, http: "POST /v1/auth/login", form: {"username": "nacos", "password": "nacos"}, pick: '[$status, keys, .globalAdmin, .username, (.tokenTtl > 17990 and .tokenTtl <= 18000)]'}
