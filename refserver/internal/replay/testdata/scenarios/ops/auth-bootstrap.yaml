# First administrator: profile "auth-fresh" (auth on, empty data). Leaves nacos/nacos as administrator for the other auth-* scenarios.
name: auth-bootstrap
profile: auth-fresh
exclusive: true
versions: [1, 2, 3]
steps:
- {id: login-before, http: "POST /nacos/v1/auth/login", form: {username: nacos, password: nacos}}
- {id: login-users-before, http: "POST /nacos/v1/auth/users/login", form: {username: nacos, password: nacos}}
- {id: login3-before, versions: [3], http: "POST /nacos/v3/auth/user/login", form: {username: nacos, password: nacos}}
- {id: console-login-before, versions: [3], base: console, http: "POST /v3/auth/user/login", form: {username: nacos, password: nacos}}
- {id: state-before, versions: [2], watch: {http: "GET /nacos/v1/console/server/state", every: 1, for: 0.5, tol: 30, pick: 'with_entries(select(.key | contains("auth")))'}}
- {id: state3-before, versions: [3], watch: {http: "GET /nacos/v3/admin/core/state", every: 1, for: 0.5, tol: 30, pick: '.data | with_entries(select(.key | contains("auth")))'}}
- {id: console-state-before, versions: [3], watch: {base: console, http: "GET /v3/console/server/state", every: 1, for: 0.5, tol: 30, pick: 'with_entries(select(.key | contains("auth")))'}}
- {id: init-get, versions: [2], http: "GET /nacos/v1/auth/users/admin"}
- {id: init-v1, http: "POST /nacos/v1/auth/users/admin", form: {password: nacos}}
- {id: init-v3, versions: [3], http: "POST /nacos/v3/auth/user/admin", form: {password: nacos}}
- {id: init-again, http: "POST /nacos/v1/auth/users/admin", form: {password: other}}
- {id: init-again3, versions: [3], http: "POST /nacos/v3/auth/user/admin", form: {password: other}}
- {id: console-init-again, versions: [3], base: console, http: "POST /v3/auth/user/admin", form: {password: other}}
- {id: login-at-once, http: "POST /nacos/v1/auth/login", form: {username: nacos, password: nacos}}
- {id: users-with-no-token, http: "GET /nacos/v1/auth/users?pageNo=1&pageSize=10&search=accurate"}
- {id: state-after, versions: [2], watch: {http: "GET /nacos/v1/console/server/state", every: 1, for: 0.5, tol: 30, pick: 'with_entries(select(.key | contains("auth")))'}}
- {id: state3-after, versions: [3], watch: {http: "GET /nacos/v3/admin/core/state", every: 1, for: 0.5, tol: 30, pick: '.data | with_entries(select(.key | contains("auth")))'}}
