area: auth
about: >-
  A client with an account logs in over HTTP, and sends the token that it gets with each request. The answer to the login says how long
  the token lives.
variants: [naming, config]

requirements:

  - section: Identity
    id: client.auth.identity-sent
    description: A client with an account must send its identity with each request for data.
    violation: Some requests lack the token
    expected: a token or another identity in each request but those that set up and check a connection, also while a login is slow
    tier: core
    variants: [wire, address-server]
    sources:
      - spec client-connection-failover §7b
      - nacos 2.5.1 client/config/impl/ClientWorker.java:1210

  - id: client.auth.requests-permitted
    description: A client must work with an account that has permissions only for its own namespace.
    violation: The server refuses requests of a client whose account may use its namespace
    expected: no request is refused
    tier: core
    variants: [namespace]
    sources:
      - spec client-connection-failover §7b
      - nacos 2.5.1 client/config/impl/ClientWorker.java:1210

  - id: client.auth.password-only-in-login
    description: A client should log in, and send its password with no other request.
    violation: The client sends its password with each request, where access logs record it
    expected: no request for data has a password
    variants: [wire]
    sources:
      - nacos 2.5.1 client/auth/impl/NacosClientAuthServiceImpl.java:95

  - id: client.auth.refusal-visible
    description: A client must report an error if the server refuses a read, and not answer with cached data.
    violation: The client hides that it has no permission
    expected: the call fails after error 403, although the client has read the configuration before
    tier: core
    variants: [config]
    sources:
      - spec client-connection-failover §7
      - nacos 2.5.1 client/config/NacosConfigService.java:196

  - section: Tokens
    id: client.auth.token-renewed
    description: A client must get a new token when the life of its token ends.
    violation: Calls fail when the first token has expired
    expected: >-
      with tokens that live for 30 s, the first write after 38 s succeeds. The Java client logs in again shortly before the end; a client
      that does so within the call passes too
    tier: core
    sources:
      - nacos 2.5.1 client/auth/impl/NacosClientAuthServiceImpl.java:85

  - id: client.auth.token-reused
    description: A client should use a token for many requests.
    violation: The client logs in again and again, which is expensive for the server
    expected: at most 5 logins for 10 writes in a row of each client
    variants: [writes]
    sources:
      - nacos 2.5.1 client/auth/impl/NacosClientAuthServiceImpl.java:85

  - id: client.auth.login-after-refusal
    description: A client may log in again when the server refuses its token.
    violation: After the server has changed its secret, the client stays locked out until its token would have expired
    expected: a write succeeds {window} after the token was revoked; the Java client logs in once a minute at most
    window: (0s, 70s]
    sources:
      - spec client-connection-failover §7c
      - nacos 2.5.1 client/auth/impl/NacosClientAuthServiceImpl.java:67

  - id: client.auth.login-repeated
    description: A client should repeat a login that has failed, at other servers too.
    violation: One failed login locks the client out
    expected: >-
      a write succeeds {window} after the client was created, if logins fail for 6 s or at one of two servers, and then every call. The
      check does not apply to a client that cannot be created while all logins fail
    window: (0s, 30s]
    variants: [later, other-server]
    sources:
      - nacos 2.5.1 client/auth/impl/NacosClientAuthServiceImpl.java:95
