area: lock
about: >-
  The distributed locks of Nacos 3, over gRPC. The checks apply if the server announces the ability lock. Nacos 3.3 adds owners,
  renewal and a queue, which are not tested.
variants: [grpc]

requirements:

  - section: Locks
    id: lock.exclusive
    description: The server must grant a lock to one client at a time.
    tier: core
    lines:
      "2.0": &none {notApplicable: there are no locks}
      "3.0": {expected: "true for one client, false for the others"}
    variants: [grpc-held, grpc-race]
    sources: [spec lock §4, spec lock §7b, &measured measured on 3.0.3]

  - id: lock.identity
    description: The server must grant a lock while one with another key is held.
    tier: core
    lines: {"2.0": *none, "3.0": {expected: granted}}
    sources: [spec lock §3, *measured]

  - id: lock.released
    description: The server must grant a lock that its holder has released.
    tier: core
    lines: {"2.0": *none, "3.0": {expected: granted}}
    sources: [spec lock §4, *measured]

  - id: lock.expires
    description: The server must grant a lock to another client when its lease has ended, and not before.
    tier: core
    lines: {"2.0": *none, "3.0": {expected: "granted {window} after a request for 3 s", window: "(2.9s, 5s]"}}
    sources: [spec lock §4, *measured]

  - id: lock.default-lease
    description: The server should hold a lock with a negative lease for 30 s.
    tier: strict
    lines: {"2.0": *none, "3.0": {expected: "granted {window} after the request", window: "(29.9s, 32s]"}}
    sources: [spec lock §5, *measured]

  - id: lock.ends-with-connection
    description: The server may release the locks of a connection with the label module=lock when it closes.
    expected: since 3.3.0
    notTested: Earlier releases keep them until the lease ends, and no release that does it could be measured.
    sources: [spec lock §7a]

  - id: lock.needs-permission
    description: The server may grant locks to clients without permission.
    expected: granted without a token
    notTested: The specification recommends a permission, and says that Nacos asks for none.
    defects:
      - id: locks-need-no-login
        versions: [3.0..]
        effect: With authentication on, anybody can acquire and release any lock.
    sources: [spec lock §9, *measured]
