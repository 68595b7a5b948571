area: lock
about: >-
  The distributed locks of Nacos 3, over gRPC. The checks apply if the server announces the ability lock. Nacos 3.3 adds owners,
  renewal and a queue. Their requirements were confirmed on 3.3.2.
variants: [grpc]

requirements:

  - section: Locks
    id: lock.exclusive
    description: The server must grant a lock to one client at a time.
    violation: A lock that several clients ask for is not granted to exactly one of them
    tier: core
    lines:
      "2.0": &none {notApplicable: there are no locks}
      "3.0": {expected: "true for one client, false for the others"}
    variants: [grpc-held, grpc-race]
    sources: [spec lock §4, spec lock §7b, &measured measured on 3.0.3]

  - id: lock.identity
    description: The server must grant a lock while one with another key is held.
    violation: A free lock is not granted while a lock with another key is held
    tier: core
    lines: {"2.0": *none, "3.0": {expected: granted}}
    sources: [spec lock §3, *measured]

  - id: lock.released
    description: The server must grant a lock that its holder has released.
    violation: A lock does not become free when its holder releases it
    tier: core
    lines: {"2.0": *none, "3.0": {expected: granted}}
    sources: [spec lock §4, *measured]

  - id: lock.expires
    description: The server must grant a lock to another client when its lease has ended, and not before.
    violation: A lock becomes free before its lease ends, or not in time afterwards
    tier: core
    lines: {"2.0": *none, "3.0": {expected: "granted {window} after a request for 3 s", window: "(2.9s, 5s]"}}
    sources: [spec lock §4, *measured]

  - id: lock.default-lease
    description: The server should hold a lock with a negative lease for 30 s.
    violation: A lock with a negative lease becomes free before 30 s, too late or never
    tier: strict
    lines: {"2.0": *none, "3.0": {expected: "granted {window} after the request", window: "(29.9s, 32s]"}}
    sources: [spec lock §5, *measured]

  - id: lock.needs-permission
    description: The server may grant locks to clients without permission.
    expected: granted without a token
    notTested: The specification recommends a permission, and says that Nacos asks for none.
    defects:
      - id: locks-need-no-login
        versions: [3.0..3.3.0]
        simulatedIn: ["3.0", "3.2", "3.3"]
        fixSource: The source suggests
        only: [authentication]
        effect: With authentication on, anybody can acquire and release any lock.
        sources: [nacos 5d7de40a0f]
    sources: [spec lock §9, *measured]

  - section: Locks with owners
    id: lock.owned
    description: The server must let only its owner release a lock of the type REENTRANT or NON_REENTRANT, and grant it to no other.
    violation: Another owner can release or acquire a held lock, or its own owner cannot release it
    tier: core
    lines:
      "2.0": *none
      "3.0": &ownerless {notApplicable: "a lock has no owner, and ends only by a release or with its lease"}
      "3.3": {expected: "false for other owners, also on the same connection"}
    variants: [grpc-reentrant, grpc-non-reentrant]
    sources: &owners
      - https://github.com/alibaba/nacos/blob/3.3.0/lock/src/main/java/com/alibaba/nacos/lock/core/reentrant/AbstractAtomicLock.java
      - https://github.com/alibaba/nacos/blob/3.3.0/lock/src/main/java/com/alibaba/nacos/lock/service/impl/LockOperationServiceImpl.java

  - id: lock.reentrant
    description: The server must grant a REENTRANT lock to its owner again, and keep it until the owner has released it as often.
    violation: The owner of a REENTRANT lock cannot acquire it again, or its releases are miscounted
    tier: core
    lines: {"2.0": *none, "3.0": *ownerless, "3.3": {expected: held after one of two releases}}
    sources: *owners

  - id: lock.non-reentrant
    description: The server must not grant a NON_REENTRANT lock to its owner again.
    violation: The owner of a NON_REENTRANT lock can acquire it again, or gets an error for trying
    tier: core
    lines: {"2.0": *none, "3.0": *ownerless, "3.3": {expected: the result false}}
    sources:
      - https://github.com/alibaba/nacos/blob/3.3.0/lock/src/main/java/com/alibaba/nacos/lock/core/reentrant/mutex/NonReentrantAtomicLock.java

  - id: lock.renewed
    description: The server must give a lock a new lease when its owner renews it, and refuse renewals by other clients.
    violation: The owner of a lock cannot extend its lease, or another client can renew it
    tier: core
    lines: {"2.0": *none, "3.0": *ownerless, "3.3": {expected: held after the end of the first lease}}
    sources: *owners

  - id: lock.waiter-notified
    description: The server must notify the first client that waits for a lock when it is released.
    violation: The first client that waits for a lock is not notified of its release in time
    tier: core
    lines: {"2.0": *none, "3.0": *ownerless, "3.3": {expected: "AVAILABLE {window} after the release", window: "(0s, 5s]"}}
    sources: *owners

  - id: lock.first-come
    description: The server should grant a lock to the clients that wait for it in the order of their requests.
    violation: Waiting clients do not get a lock in the order of their requests
    lines: {"2.0": *none, "3.0": *ownerless, "3.3": {expected: false for all but the first in the queue}}
    sources: *owners

  - id: lock.ends-with-connection
    description: The server must release the locks of a connection with the label module=lock when it closes.
    violation: A lock does not become free in time when the connection of its holder closes
    lines: {"2.0": *none, "3.0": *ownerless, "3.3": {expected: "granted to another client {window} after the end", window: "(0s, 5s]"}}
    sources: [spec lock §7a]

  - section: The queue of a lock
    id: lock.wait-position
    description: The server should tell a client that waits for a lock its position in the queue.
    violation: A client that waits for a lock gets a wrong position, or none
    lines:
      "2.0": *none
      "3.0": *ownerless
      "3.3": &unmeasured {notTested: no run on the snapshot has confirmed it}
      "3.3.0": {expected: "0 for the first client, 1 for the second"}
    sources: *owners

  - id: lock.wait-cancelled
    description: The server should remove a client that cancels its wait from the queue of a lock.
    violation: A client that has cancelled its wait keeps the next one from getting the lock
    lines: {"2.0": *none, "3.0": *ownerless, "3.3": *unmeasured, "3.3.0": {expected: granted to the next client}}
    sources: *owners

  - id: lock.waiter-follows-lease
    description: The server should offer a lock to the first client that waits for it when its lease ends.
    violation: The first client that waits for a lock does not get it in time after the end of its lease
    lines:
      "2.0": *none
      "3.0": *ownerless
      "3.3": *unmeasured
      "3.3.0": {expected: "granted after a notification, {window} after a request for 4 s", window: "(3.9s, 9s]"}
    sources:
      - https://github.com/alibaba/nacos/blob/3.3.0/lock/src/main/java/com/alibaba/nacos/lock/schedule/LockExpireScanner.java

  - id: lock.wait-ends
    description: The server should remove a client whose wait time has ended from the queue of the lock.
    violation: A client whose wait time has ended stays in the queue, and keeps others from the lock
    lines:
      "2.0": *none
      "3.0": *ownerless
      "3.3": *unmeasured
      "3.3.0": {expected: granted to another client}
    sources: *owners
