inDatabase: true

parameters:
  username: {class: name, names: true, ordinary: "tck-u_{id}", valid: [$@a.b], unusual: ["$'", $%, $中, <50>]}
  password: {ordinary: "{secret}", valid: ["$ +&=%41中", <72>], invalid: [<73>], malformed: [<absent>]}
  newPassword: {ordinary: "{secret}-new", valid: ["$ +&=%41中", <72>], invalid: [<73>], malformed: [<absent>]}
  triedUser: {as: {all: username}, ordinary: "{username}", malformed: [<absent>, ""]}
  triedPassword: {as: {all: password}, ordinary: "{password}", malformed: [<absent>]}
  # Hashing a password takes a server long, so roles and permissions belong to one user of the run.
  holder: {as: {all: username}, ordinary: "tck-holder-{space}"}
  role: {names: true, ordinary: "tck-r_{id}", valid: [$.x], unusual: ["$'", $%, $中, <50>]}
  heldRole: {as: {all: role}, ordinary: "tck-holder-{space}"}
  resource: {names: true, ordinary: "tck-n_{id}:*:*", valid: ["tck-n_{id}:g:config/a*"]}
  action: {names: true, ordinary: r, valid: [w, rw], twin: w, variants: [rw]}
  search: {ordinary: accurate, valid: [blur]}
  userFilter: {as: {all: username}, ordinary: "{username}", valid: ["tck-u*{id}", "u-{id}", "tck-u-{id}"], malformed: ["$'"]}
  roleFilter: {as: {all: role}, ordinary: "{role}", valid: ["tck-r*{id}", "r-{id}", "tck-r-{id}"], malformed: ["$'"]}
  pageNo: {kind: number, ordinary: "1", valid: ["2"], malformed: [<absent>]}
  # Older releases ignore the filters, so a page must hold the accounts of other users too.
  pageSize: {ordinary: "100000", malformed: [<absent>, x, "0"]}

states:
  holder: ["create-user username={holder}", "create-role role={heldRole}"]
  user: [create-user]
  account: [create-user, "create-role holder={username}", "create-permission heldRole={role}"]
  roles: [create-role, "create-role role=tck-r-{id}"]
  permissions: [create-permission, "create-permission resource=tck-n-{id}:*:*"]
  twins:
    - create-user
    - create-user username=tck-u-{id} password=<72>
    - create-role holder=tck-u_{id}
    - create-role holder=tck-u-{id}
    - create-role holder=tck-u_{id} role=tck-r-{id}
    - create-permission heldRole=tck-r_{id}
    - create-permission heldRole=tck-r-{id} action=w
    - reload
  callers:
    - create-user username=tck-writer-{id}
    - create-user username=tck-reader-{id}
    - create-user username=tck-stranger-{id}
    - create-role holder=tck-writer-{id} role=tck-writer-{id}
    - create-role holder=tck-reader-{id} role=tck-reader-{id}
    - create-role holder=tck-stranger-{id} role=tck-stranger-{id}
    - create-permission heldRole=tck-writer-{id} resource=tck-sweep_{space}:*:* action=rw
    - create-permission heldRole=tck-reader-{id} resource=tck-sweep_{space}:*:* action=r
    - create-permission heldRole=tck-stranger-{id} resource=tck-sweep-{space}:*:* action=rw
    - create-user username={holder}
    - create-role role={heldRole}
    - create-namespace namespace=tck-sweep_{space}
    - reload

changes:
  an update: [set-password, "delete-permission heldRole=tck-r_{id}", reload]
  a deletion and a new creation: [delete-user, "create-user password={secret}-new", reload]

operations:
  - name: create-user
    isCostly: true
    access: admin
    routes: {v1: POST /v1/auth/users, v1-short: POST /v1/auth, v3: POST /v3/auth/user}
    parameters: [username, password]
    reads: [reload, list-users, login]
    readBack: {reads: [list-users]}
    undo: [delete-user]
    cases:
      again: {given: user, with: "password={secret}-new", effect: none}
      of the administrator: {with: "username={admin}", reads: [list-users], builtIn: true, noUndo: true}
  # The server has an administrator, so it must refuse the request.
  - name: create-administrator
    access: anybody
    routes: {v1: POST /v1/auth/users/admin, v1-short: POST /v1/auth/admin, v3: POST /v3/auth/user/admin}
    parameters: [password]
    changesServer: true
    sharesValue: true # only the first request to a server can succeed
  - name: delete-user
    effect: deletes
    access: admin
    item: user
    routes: {v1: DELETE /v1/auth/users, v1-short: DELETE /v1/auth, v3: DELETE /v3/auth/user}
    parameters: [username]
    given: user
    reads: [list-users]
  - name: set-password
    isCostly: true
    access: admin
    routes: {v1: PUT /v1/auth/users, v1-short: PUT /v1/auth, v3: PUT /v3/auth/user}
    parameters: [username, newPassword]
    given: user
    reads: [reload, login, "login triedPassword={newPassword}"]
    undo: [delete-user]
  - name: create-role
    access: admin
    routes: {v1: POST /v1/auth/roles, v3: POST /v3/auth/role}
    parameters: [role, holder]
    needs: holder
    reads: ["list-roles userFilter={holder} roleFilter="]
    undo: [delete-role]
    cases:
      for an unknown user: {with: "holder=tck-u_{id}", effect: none}
      of the administrators: {given: user, with: "role=ROLE_ADMIN holder=tck-u_{id}", builtIn: true}
      for the administrator: {with: "holder={admin}", builtIn: true}
      that the administrator has: {with: "role=ROLE_ADMIN holder={admin}", builtIn: true, noUndo: true}
  - name: delete-role
    effect: deletes
    access: admin
    item: role
    routes: {v1: DELETE /v1/auth/roles, v3: DELETE /v3/auth/role}
    parameters: [role, holder]
    needs: holder
    given: roles
    reads: ["list-roles userFilter=tck-holder-{space} roleFilter="]
    cases:
      of all users: {with: holder=<absent>}
      of another user: {with: "holder=tck-u_{id}", effect: none}
      of the administrators: {with: role=ROLE_ADMIN, builtIn: true}
  - name: create-permission
    access: admin
    routes: {v1: POST /v1/auth/permissions, v3: POST /v3/auth/permission}
    parameters: &permission [heldRole, resource, action]
    needs: holder
    reads: &permissionReads ["list-permissions roleFilter={heldRole}"]
    undo: [delete-permission]
    cases:
      for an unknown role: {with: "heldRole=tck-r_{id}", effect: none}
      for the administrators: {with: heldRole=ROLE_ADMIN, builtIn: true}
  - name: delete-permission
    effect: deletes
    access: admin
    item: permission
    routes: {v1: DELETE /v1/auth/permissions, v3: DELETE /v3/auth/permission}
    parameters: *permission
    needs: holder
    given: permissions
    reads: *permissionReads
    cases:
      of another action: {with: action=w, effect: none}

  - name: login
    isCostly: true
    access: anybody
    routes:
      v1-client: POST /v1/auth/login
      v1-client-users: POST /v1/auth/users/login
      v3-client: POST /v3/auth/user/login
      # Nacos 3.2 keeps these routes of v1 for older clients.
      v3-client-older: POST /v1/auth/login
      v3-client-users: POST /v1/auth/users/login
    parameters: [triedUser, triedPassword]
    given: twins
    cases:
      with an empty password: {with: triedPassword=}
      with a longer password: {with: triedPassword=$x}
      with the password in capitals: {with: triedPassword=<upper>}
      with the password of a similar user: {with: "username=tck-u-{id}"}
      with a password of 72 bytes: {with: "username=tck-u-{id} password=<72>"}
      with 71 of 72 bytes of the password: {with: "username=tck-u-{id} password=<71>"}
      with a byte after a password of 72: {with: "username=tck-u-{id} password=<73>"}
  - name: list-users
    access: admin
    routes: {v1: GET /v1/auth/users, v1-short: GET /v1/auth, v3: GET /v3/auth/user/list}
    parameters: [search, userFilter, pageNo, pageSize]
    pairs: [search, userFilter]
    builtInEntries: userFilter={admin}
    given: twins
    showsOthers: true
    cases:
      on a first page: {with: "search=blur userFilter=tck-u*{id} pageSize=1"}
      on a second page: {with: "search=blur userFilter=tck-u*{id} pageSize=1 pageNo=2"}
  - name: search-users
    access: admin
    routes: {v1: GET /v1/auth/users/search, v1-short: GET /v1/auth/search, v3: GET /v3/auth/user/search}
    parameters: [userFilter]
    given: twins
    showsOthers: true
  - name: list-roles
    access: admin
    routes: {v1: GET /v1/auth/roles, v3: GET /v3/auth/role/list}
    parameters: [search, userFilter, roleFilter, pageNo, pageSize]
    pairs: [search, userFilter, roleFilter]
    builtInEntries: userFilter={admin} roleFilter=
    given: twins
    showsOthers: true
    cases:
      on a first page: {with: "search=blur userFilter=tck-u*{id} roleFilter=tck-r*{id} pageSize=1"}
      on a second page: {with: "search=blur userFilter=tck-u*{id} roleFilter=tck-r*{id} pageSize=1 pageNo=2"}
  - name: search-roles
    access: admin
    routes: {v1: GET /v1/auth/roles/search, v3: GET /v3/auth/role/search}
    parameters: [roleFilter]
    builtInEntries: roleFilter=ROLE_ADMIN
    given: twins
    showsOthers: true
  - name: list-permissions
    access: admin
    routes: {v1: GET /v1/auth/permissions, v3: GET /v3/auth/permission/list}
    parameters: [search, roleFilter, pageNo, pageSize]
    pairs: [search, roleFilter]
    given: twins
    showsOthers: true
    cases:
      on a first page: {with: "search=blur roleFilter=tck-r*{id} pageSize=1"}
      on a second page: {with: "search=blur roleFilter=tck-r*{id} pageSize=1 pageNo=2"}
  - name: has-permission
    access: admin
    routes: {v1: GET /v1/auth/permissions, v3: GET /v3/auth/permission}
    parameters: [role, resource, action]
    given: twins

itemTypes:
  - name: role
    creations: {HTTP: [create-role]}
    deletions: {deleted: [delete-role]}
  - name: permission
    creations: {HTTP: [create-permission]}
    deletions: {deleted: [delete-permission]}
  - name: user
    onlyForGate: true
    reads: [list-users, list-roles roleFilter=]
    creations: {HTTP: [create-user]}
    changes: {with a role: ["create-role holder={username}"]}
    deletions: {deleted: [delete-user]}

stored:
  account: {given: account, reads: [list-users, list-roles, list-permissions]}

restarted:
  with a blank name that no user has: {steps: ["create-user username={blank}"]}
