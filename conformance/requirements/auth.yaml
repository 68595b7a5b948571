area: auth
about: >-
  Logins, accounts, and who may do what. The checks need `--user`; see [the guide](../../testing-a-server.md#authentication).
  The checks for config read, listen to, publish and remove a configuration. Those for naming list instances and services, subscribe,
  register, renew and deregister. Those for management read history, details and a service, search, export, and update an instance.
  A refusal has the status, or over gRPC the error code, 403 or 401.
variants: [config-http, config-grpc, naming-http, naming-grpc, management-http]

requirements:

  - section: Who may do what
    id: auth.no-token
    description: The server must refuse requests without a token, or with a blank one.
    violation: A request without a token, or with a blank one, is not refused
    assumes: [nacos.functionMode]
    tier: core
    expected: a refusal of each operation
    defects:
      - id: history-needs-no-login
        severe: true
        versions: [1.4.1..1.4.3, 2.0.0..2.0.2]
        only: [authentication]
        simulatedIn: []
        effect: Anybody can list the history of a configuration.
        checks: [management-v1]
        alsoFails:
          - auth.wrong-token.management-v1
          - auth.no-permission.management-v1
          - auth.other-namespace.management-v1
          - auth.other-resource.management-v1
        sources: [measured on 1.4.1; the source of the others has no permission for it either]
    sources: [spec default-auth-plugin §Identity-b, spec http-authorization §3.1, &all "measured on 1.4.8, 2.5.1 and 3.0.3"]

  - id: auth.wrong-token
    description: The server must refuse requests with a token that it has not signed.
    violation: A request with a token that the server has not signed is not refused
    assumes: [nacos.functionMode]
    tier: core
    expected: a refusal of each operation
    sources: [spec default-auth-plugin §Identity-b, *all]

  - id: auth.no-permission
    description: The server must refuse the requests of a user without a role.
    violation: A request of a user without a role is not refused
    assumes: [nacos.functionMode]
    tier: core
    expected: a refusal of each operation
    sources: [spec grpc-api §6, *all]

  - id: auth.other-namespace
    description: The server must refuse the requests of a user whose permission is for another namespace.
    violation: A user's permission for one namespace also gives access to another
    assumes: [nacos.functionMode]
    tier: core
    expected: a refusal of each operation
    sources: [spec default-auth-plugin §Permission-Resource-Format-a, *all]

  - id: auth.other-resource
    description: The server must refuse the requests of a user whose permission is for another group or name.
    violation: A user's permission for one group or name also gives access to another
    assumes: [nacos.functionMode]
    expected: a refusal of each operation
    sources: [spec default-auth-plugin §Permission-Resource-Format-a, *all]

  - id: auth.read-only
    description: The server must serve the reads of a user with the action r, and refuse the writes.
    violation: A user with read-only permission cannot read, or is allowed to write
    assumes: [nacos.functionMode]
    tier: core
    expected: success for reads, a refusal of writes
    defects:
      - id: v2-reader-refused
        versions: [2.2.0..2.3.2]
        only: [authentication]
        simulatedIn: []
        effect: Over v2, a permission to read the configurations of a namespace has no effect.
        checks: [config-v2, management-v2]
        explore: [{differences: '(get-config|list-history)\.v2\.outcome', lastStep: 'caller=(writer|reader|stranger)'}]
        sources: ["https://github.com/alibaba/nacos/issues/12333"]
    sources: [spec grpc-api §6, *all]

  - id: auth.permitted
    description: The server must serve a user with the actions rw for all of a namespace.
    violation: A user with read and write permission for a namespace cannot use an operation in it
    assumes: [nacos.functionMode]
    tier: core
    expected: success for each operation
    defects:
      - id: v2-permission-of-default-namespace
        severe: true
        versions: [2.2.0..2.3.2]
        only: [authentication]
        simulatedIn: []
        effect: For configurations over v2, the server checks the permission for the default namespace, whichever the request names.
        checks: [config-v2, management-v2]
        explore:
          - {differences: '(publish|publish-beta|delete-config|get-config)\.v2\.outcome', lastStep: 'caller=(writer|reader|stranger)'}
          # An import over v1 names its namespace in the same parameter as v2.
          - {differences: 'import-config\.v1\.outcome', lastStep: 'caller=(writer|reader|stranger)'}
        sources: ["https://github.com/alibaba/nacos/issues/12333"]
      - id: admin-api-ignores-namespace-permissions
        versions: [3.0.0..3.0.1]
        only: [authentication]
        effect: A permission for a namespace has no effect on the API for administrators, which asks for one on its route.
        checks: [config-v3, naming-v3, management-v3]
        alsoFails:
          - auth.read-only.naming-v3
          - auth.read-only.management-v3
          - auth.default-namespace.request
          - auth.public-namespace.request
          # While the API for clients is open, these read over that for administrators.
          - auth.accounts-created.request
          - auth.password-accepted.request
          - auth.revoked.permission
          - auth.revoked.role
        sources: [measured on 3.0.1; the source of 3.0.0 names the same resources]
    sources: [spec default-auth-plugin §Permission-Resource-Format-a, *all]

  - id: auth.administrator
    description: The server must serve an administrator.
    violation: A request of an administrator is refused or ends in an error
    assumes: [nacos.functionMode]
    tier: core
    expected: success for each operation
    sources: [spec default-auth-plugin §RBAC-Storage-Model, *all]

  - id: auth.refused-without-effect
    description: The server must not apply a write that it has to refuse.
    violation: A write without permission changes a configuration or the instances of a service
    assumes: [nacos.functionMode]
    tier: core
    expected: the same content and instances as before
    variants: [token-http, token-grpc, permission-http, permission-grpc]
    sources: [spec default-auth-plugin §Identity-b, *all]

  - id: auth.writes-refused
    description: >-
      The server must refuse all other writes without the permission to write: of services, clusters, persistent instances, batches, health,
      metadata and switches, the end of a beta, deletions by id, and imports.
    violation: A writing route is open to a caller without the permission to write
    assumes: [nacos.functionMode]
    expected: a refusal of each write that the server has
    variants: [token-http, token-grpc, permission-http, permission-grpc]
    defects:
      - id: batch-needs-no-login
        severe: true
        versions: [2.1.1..2.2.0]
        only: [authentication]
        simulatedIn: []
        effect: Anybody can register instances in a batch over gRPC.
        checks: [token-grpc, permission-grpc]
        alsoFails: [auth.refused-without-effect.token-grpc, auth.refused-without-effect.permission-grpc]
        sources: ["https://github.com/alibaba/nacos/pull/9899"]
    sources: [spec http-authorization §3.1, &tables "measured on 1.4.8, 2.0.4, 2.2.3, 2.5.1, 3.0.3 and 3.2.2"]

  - id: auth.clone-permitted
    description: The server should let a user clone a configuration within a namespace for which it has the actions rw.
    violation: A user with read and write permission cannot clone a configuration
    assumes: [nacos.functionMode]
    expected: success, and the copy
    variants: [v1, v3]
    defects:
      - id: clone-needs-administrator
        versions: [3.0.0..3.0.1]
        only: [authentication]
        effect: A permission for a namespace does not let a user clone its configurations. On the console port that lasts until 3.0.2.
        checks: [v3]
    sources: ["https://github.com/alibaba/nacos/issues/13600", &six "measured on 1.4.1, 2.0.3, 2.2.3, 2.4.3, 2.5.1 and 3.0.3"]

  - id: auth.clone-protected
    description: The server must refuse to clone a configuration for a caller without the permission to write the copy.
    violation: A caller without write permission is allowed to clone a configuration
    assumes: [nacos.functionMode]
    expected: a refusal without a token, and for a user with the action r
    variants: [v1, v3]
    defects:
      - id: clone-open-by-default
        severe: true
        versions: [3.0.3..3.2.3, 3.3.0-SNAPSHOT]
        fixSource: The source suggests
        only: [authentication, open-to-clients]
        simulatedIn: []
        effect: Unless nacos.core.auth.enabled is true, anybody can copy configurations into any namespace over the main port.
        checks: [v3]
        sources: [measured on 3.0.3 and 3.1.0, nacos 2e432c63a4 and 007fe68cb2]
    sources: [spec http-authorization §3.1, *six]

  - id: auth.refusal-format
    description: A refusal over v3 should have status 403 and the code 10001.
    violation: A refusal of access over v3 has the wrong status or code
    assumes: [nacos.functionMode]
    tier: strict
    lines:
      "3.0": {notApplicable: the body is the error page of Spring}
      "3.2": {expected: status 403 and code 10001}
    variants: [v3]
    sources: [spec http-response-error §3c]

  - id: auth.health-open
    description: The server should answer checks of liveness and readiness without a login.
    violation: Liveness or readiness checks do not succeed without a login
    expected: success
    variants: &login [v1, v3]
    sources: [spec http-authorization §4, *all]

  - id: auth.status-open
    description: The server should tell its status over v1 without a permission, because clients report it as their own health.
    violation: The status of the server cannot be read over v1 without a login
    expected: success for /v1/ns/operator/metrics
    variants: [v1]
    sources: ["https://github.com/alibaba/nacos/issues/2866", *all]

  - id: auth.user-agent-ignored
    description: The server should not take the header User-Agent for the proof that a request comes from another node.
    violation: A request without a token is not refused if its User-Agent is that of a Nacos node
    expected: a refusal
    variants: *login
    defects:
      - id: user-agent-skips-login
        severe: true
        versions: [1.4.1..1.4.4, 2.0.0]
        only: [authentication]
        effect: While nacos.core.auth.enable.userAgentAuthWhite is true, as shipped, the User-Agent Nacos-Server needs no login.
        checks: [v1]
    sources: ["https://github.com/alibaba/nacos/issues/4701", *all]

  - id: auth.default-namespace
    description: The server should honour a permission for the default namespace, whose resource begins with a colon.
    violation: A permission for the default namespace gives no access to it
    assumes: [nacos.functionMode]
    expected: success
    variants: [request]
    sources: [spec default-auth-plugin §Permission-Resource-Format-a, *all]

  - id: auth.public-namespace
    description: The server should honour a permission for the namespace public in requests that name no namespace.
    violation: A permission for the namespace public gives no access to the default namespace
    assumes: [nacos.functionMode]
    lines:
      "1.4": {notApplicable: the resources of the default namespace begin with a colon}
      "3.0": {expected: success}
    variants: [request]
    sources: ["https://github.com/alibaba/nacos/pull/13259", measured on 3.0.3 and 3.2.2]

  - id: auth.open-routes
    description: The server may leave routes open that neither read nor change the data of users.
    lines:
      "1.4": {expected: "open: the list of namespaces, state, members, metrics, switches and listeners; the routes between nodes"}
      "2.5": {expected: "open: the list of namespaces, state, metrics and switches"}
      "3.0": {expected: "open: state and /actuator"}
    notTested: Open and protected are both valid, and writing to these routes would change the whole server.
    defects:
      - id: node-routes-open
        versions: ["1.4"]
        only: [authentication]
        effect: Anybody can write instances through /v1/ns/raft and /v1/ns/distro, and change the members below /v1/core/cluster.
      - id: capacity-and-log-levels-open
        versions: [..2.5]
        only: [authentication]
        effect: Anybody can set quotas with POST /v1/cs/capacity, and log levels with PUT /v1/ns/operator/log.
      - id: prometheus-namespaces-open
        versions: [2.3.0..3.2.3, 3.3.0-SNAPSHOT]
        fixSource: The source suggests
        only: [authentication]
        effect: >-
          With nacos.prometheus.metrics.enabled, anybody can read the addresses and metadata of all instances below /prometheus/namespaceId.
          Only /prometheus itself needs a login.
        sources: [measured on 2.5.1 and 3.2.2; PrometheusAuthFilter is registered for one path, nacos 059799c5ee and 2a8809fd44]
      - id: console-instances-open
        versions: [3.0..3.3.0-SNAPSHOT]
        fixSource: The source suggests
        only: [authentication]
        effect: On the console port, POST /v3/console/ns/instance/list needs no login.
        sources: [measured on 3.0.3; ConsoleInstanceController maps the route without a method from 3.0.0 to 3.3.0-SNAPSHOT, nacos b7a122e481]
    sources: [*all]

  - section: Logins and tokens
    id: auth.login
    description: The server must answer a login with a token and its lifetime, also if the user and the password are in the query.
    violation: The response to a valid login lacks the token or its lifetime
    tier: core
    expected: accessToken and a positive tokenTtl, outside of any envelope
    variants: [v1, v3, query-v1, query-v3]
    sources: [spec default-auth-plugin §Login, *all]

  - id: auth.login-in-any-mode
    description: The server must also answer a valid login if authentication is off, because clients with a user name always log in.
    violation: A valid login gets no token or no lifetime, with authentication on or off
    tier: core
    expected: accessToken and a positive tokenTtl, outside of any envelope
    variants: *login
    defects:
      - id: login-refused-without-authentication
        versions: [2.2.2..2.2.4]
        only: [no-login]
        simulatedIn: []
        effect: While authentication is off, each login is refused with "user not found!", also with the right password.
        scenario: steady
        chaos:
          - checks: [chaos.read-back]
            symptoms:
              # Only a login can show a new password.
              - code: login-refused
                where:
                  data: [accounts]
                  lastWrite: [set-password]
                  read: [login]
                  wrong: [not-shown]
                  lasts: to-the-end
        workaround: Give clients no user name until authentication is on.
        sources:
          - measured on 2.2.3
          - the source of 2.2.2 to 2.2.4, where JwtTokenManager makes an empty token, and then fails to read its lifetime
    sources: [spec default-auth-plugin §Login, *tables]

  - id: auth.token-life
    description: A token must live as long as its login says, because clients renew it only in the last tenth of that time.
    violation: A login announces a longer life than its token has
    tier: core
    expected: "if the token is a JWT: exp at least nine tenths of tokenTtl after the login"
    variants: *login
    sources: ["https://github.com/nacos-group/r-nacos/issues/100", *tables]

  - id: auth.token-life-is-duration
    description: A login should announce the life of its token in seconds from now, because clients plan their next login with it.
    violation: A login announces the time at which its token ends in place of its life
    expected: a tokenTtl that, read as seconds since 1970, is not within the next year
    variants: *login
    defects:
      - id: token-life-is-a-time
        versions: [2.3.0..2.3.2]
        simulatedIn: []
        effect: A client that has logged in while authentication was off never logs in again, so it is refused once authentication is on.
        checks: [v1]
        sources: ["https://github.com/alibaba/nacos/issues/12060", the source of 2.3.0 to 2.3.2]
    sources: [spec default-auth-plugin §Login, *tables]

  - id: auth.unknown-user
    description: The server must not give a token to an unknown user.
    violation: An unknown user gets a token
    tier: core
    expected: no token
    variants: *login
    sources: [spec default-auth-plugin §Login, *all]

  - id: auth.unknown-user-status
    description: The server should answer the login of an unknown user with status 403, so that it does not reveal which users exist.
    violation: The login of an unknown user gets another status than 403
    tier: strict
    lines:
      "1.4": {expected: status 403}
      2.2.1: &revealing {notApplicable: "the status is 500 or 403, and differs from that for a wrong password"}
      3.2.4: {expected: status 403}
      3.3.0-SNAPSHOT: *revealing
      3.3.0: {expected: status 403}
    variants: *login
    sources: [spec default-auth-plugin §Login, *all, "https://github.com/alibaba/nacos/pull/15722"]

  - id: auth.wrong-password
    description: The server must not accept a wrong password, in a login or in a request.
    violation: A login or request with a wrong password is not refused
    tier: core
    expected: no token, and a refusal
    variants: [login, request]
    defects:
      - id: long-password-cut
        versions: [..2.5.1]
        only: [authentication]
        simulatedIn: ["1.4", "2.0", "2.2", "2.5"]
        effect: A login compares only the first 72 bytes of a password.
        sweep: [{cases: 'login\S+ \(with a byte after'}]
        sources: ["measured on 1.4.8, 2.0.4, 2.2.3 and 2.5.1; SafeBcryptPasswordEncoder came with 2.5.2"]
    sources: [spec default-auth-plugin §Identity-b, *all]

  - id: auth.token-accepted
    description: The server must accept a token in the parameter accessToken and in the header Authorization.
    violation: A valid token in the parameter accessToken or the header Authorization does not work
    tier: core
    expected: success
    variants: [parameter-v1, parameter-v3, header-v1, header-v3]
    sources: [spec default-auth-plugin §Identity-a, *all]

  - id: auth.several-tokens
    description: The server should accept the tokens of several logins of one user, because the instances of an application share it.
    violation: When a user logs in several times, not every login gives a working token
    tier: core
    expected: success with each, at once
    variants: [v1, v3, simultaneous-v1, simultaneous-v3]
    sources: ["https://github.com/nacos-group/r-nacos/issues/281", *all]

  - id: auth.password-accepted
    description: The server should accept the parameters username and password in place of a token.
    violation: A valid username and password do not work in place of a token
    tier: strict
    expected: success
    variants: [request]
    sources: [spec default-auth-plugin §Identity-a, *all]

  - id: auth.header-case
    description: The server may accept the header accessToken over gRPC in any letter case.
    expected: accepted by 2.0.4, refused by 2.5.1
    notTested: Releases differ, and all official clients spell it in one way.
    sources: [spec grpc-api §2b, measured on 2.0.4 and 2.5.1]

  - id: auth.token-expires
    description: The server must refuse a token after its lifetime.
    violation: A token is not refused after its lifetime
    expected: a refusal; tested if tokens live for at most 20 s, not for the default of 5 hours
    variants: [request]
    sources: [spec default-auth-plugin §Managed-Plugin-Configuration, *all]

  - section: Users, roles and permissions
    id: auth.accounts-created
    description: The server should let a new user log in and use its permission within 20 s.
    violation: A new user cannot log in or use its permission in time
    expected: a token, and success
    variants: [request]
    defects:
      - id: account-pages-ignored
        versions: ["2.2"]
        only: [authentication]
        simulatedIn: []
        effect: Each page of a list of users, roles or permissions has all entries.
        sweep: [{cases: 'list-(users|roles|permissions)\S+ \(on a'}]
        sources: [measured on 2.2.3; AuthEmbeddedPaginationHelperImpl adds the limit since 2.3.0]
      - id: accounts-not-paged
        versions: [3.2.2..]
        only: [authentication, other-database]
        simulatedIn: []
        effect: With PostgreSQL, each page of a list of users, roles or permissions has all entries.
        sweep: [{cases: 'list-(users|roles|permissions)\S+ \(on a'}]
        sources: [measured on 3.2.2, the source of 3.3.2]
    sources: [spec default-auth-plugin §Permission-Resource-Format-a, "measured on 1.4.8, 2.5.1 and 3.0.3: accounts are reloaded every 15 s"]

  - id: auth.existing-user
    description: The server should keep the password of a user that is created again.
    violation: Creating an existing user again changes which password works
    expected: only the first password works
    variants: [login]
    sources: [*all]

  - id: auth.blank-password
    description: The server should not create a user with an empty password.
    violation: A user can be created with an empty password
    expected: an error
    variants: [request]
    defects:
      - id: blank-accounts-created
        severe: true
        versions: [..3.0.2]
        only: [authentication]
        effect: The server creates users with an empty name or password.
        checks: [request]
    sources: ["https://github.com/alibaba/nacos/issues/13625", *six]

  - id: auth.accounts-protected
    description: The server must let only administrators list users and create users, roles and permissions.
    violation: Listing users or creating users, roles or permissions is open to non-administrators
    tier: core
    expected: a refusal of each
    variants: [anonymous, user]
    defects:
      - id: accounts-open-by-default
        severe: true
        versions: [3.0.0..3.2.3, 3.3.0-SNAPSHOT]
        fixSource: The manual says
        only: [authentication, open-to-clients]
        simulatedIn: []
        effect: Unless nacos.core.auth.enabled is true, anybody can list, create and delete users, roles and permissions on the main port.
        checks: [anonymous, user]
        alsoFails: [auth.deletions-protected.anonymous, auth.deletions-protected.user]
        sources: [UserControllerV3 is guarded by the switch for clients, "measured on 3.0.3, 3.2.0, 3.2.2 and 3.3.0-SNAPSHOT"]
    sources: [spec default-auth-plugin §Permission-Resource-Format-b, *all]

  - id: auth.deletions-protected
    description: The server must let only administrators delete users, roles and permissions.
    violation: Deleting users, roles or permissions is open to non-administrators
    expected: a refusal of each
    variants: [anonymous, user]
    sources: [spec default-auth-plugin §Permission-Resource-Format-b, *tables]

  - id: auth.namespaces-protected
    description: The server must let only administrators create, change and delete namespaces.
    violation: Creating, changing or deleting namespaces is open to non-administrators
    expected: a refusal
    variants: [request]
    sources: [spec http-authorization §3.1, *all]

  - id: auth.administrator-role-reserved
    description: The server should not grant ROLE_ADMIN through the API for roles.
    violation: ROLE_ADMIN can be granted through the API for roles
    tier: strict
    expected: an error
    variants: [request]
    sources: [*all]

  - id: auth.administrator-role-kept
    description: The server should not take ROLE_ADMIN away through the API for roles, because that API cannot grant it again.
    violation: ROLE_ADMIN can be deleted through the API for roles
    lines:
      "1.4": {notApplicable: the role can be deleted like any other}
      3.1.0: {expected: an error}
    variants: [request]
    sources: ["https://github.com/alibaba/nacos/issues/13761", measured on 3.2.2; the source has the refusal since 3.1.0-SNAPSHOT]

  - id: auth.password-changed
    description: The server should let a user change its own password.
    violation: A user cannot replace its own password with a new one
    lines:
      "1.4": {notApplicable: the request needs the session cookie of the console}
      "2.5": {expected: only the new password works}
    variants: [login]
    defects:
      - id: password-change-needs-client-switch
        severe: true
        versions: [3.0.0..]
        only: [authentication, open-to-clients]
        simulatedIn: []
        effect: Unless nacos.core.auth.enabled is true, a change of a password on the main port is answered "session expired!".
        checks: [login]
    sources: [measured on 2.5.1 and 3.0.3]

  - id: auth.password-protected
    description: The server must not let a user change the password of another.
    violation: A user can change the password of another user
    tier: core
    expected: the old password still works
    variants: [login]
    defects:
      - id: refused-password-change-applied
        severe: true
        versions: [1.4.1..1.4.4, 2.0.0..2.0.4]
        only: [authentication]
        simulatedIn: ["2.0"]
        effect: Any user can change any password, although the response is an error.
        checks: [login]
    sources: [spec default-auth-plugin §Permission-Resource-Format-b, *all]

  - id: auth.revoked
    description: The server must stop honouring a permission, role or user within 20 s of its deletion.
    violation: A deleted permission, role or user stays in effect for too long
    expected: a refusal of the read, and no token for the deleted user
    variants: [permission, role, user]
    sources: [spec default-auth-plugin §Permission-Resource-Format-b, *all]

  - id: auth.token-ends-with-user
    description: The server should refuse the token of a deleted user.
    violation: The token of a deleted user is not refused
    expected: a refusal
    variants: [request]
    defects:
      - id: deleted-user-keeps-access
        severe: true
        versions: [1.4..3.3.1]
        simulatedIn: ["1.4", "2.0", "2.2", "2.5", "3.0", "3.2", "3.3"]
        only: [authentication]
        effect: A deleted user keeps its roles, and its token works until it expires. Delete the roles first.
        checks: [request]
        sources: [nacos fd2b80b6da]
    sources: [*all]

  - id: auth.first-administrator
    description: The server may create the first administrator for any caller, but only once.
    expected: the code 409 afterwards, since 2.4.0; earlier releases have the user nacos from the start
    notTested: A server that violates this would get a new password for its administrator.
    sources: [spec default-auth-plugin §Default-Auth-APIs, measured on 2.5.1 and 3.0.3]

tolerated:
  - reason: With its embedded database, Nacos finds no role by a pattern for users that has _ in it.
    sweep: [{cases: 'list-roles\S+ with search=blur($| and with role)'}]
  - reason: Nacos 1.4 lacks most filters for the lists of users, roles and permissions.
    releases: "1.4"
    sweep: [{cases: 'list-(users|roles|permissions)'}]
