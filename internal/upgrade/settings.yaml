# The settings of Nacos: all properties of the shipped application.properties, some others, and the variables of the official images.
# The facts are from the code that reads each setting in 1.4.1–3.2.2, and from nacos-group/nacos-docker. Those of 3.3 are from its manual.
#
#   in            the releases that read it, as ranges of internal/release, or "none"; all by default
#   takes         the kind of its values (values.go); any text by default
#   values        the choices of the kinds "word" and "enum"
#   least         the smallest number that it takes
#   default       the value if no file sets it. The properties inside nacos-server.jar override the default of the code.
#   image         other defaults in the properties of the images, by their releases
#   invalid       what another value does: it stops the start (by default), it "fails later" when it is used, or it is "ignored"
#   if            the conditions (plan/rules.go) under which the value is used
#   needs         a property that must be true, or the setting is not read
#   except        other facts for some releases; a later entry overrides an earlier entry
#   variables     the variables of the images that set it, with their releases
#   script        the start script of the images makes an option of Java of its variable. Other variables only fill placeholders.
#   from          Nacos reads it only as an "option" of Java, or as an "option or variable"; from all sources of Spring by default
#   local         a trial may get it: it names no database, member, address, port, path or login system, and opens no connection or port
#   secret        its value is never shown
#   vital         a deployment breaks if its value is lost
#   overriddenBy  a property that wins if it has a value
#   instead       what takes its place where it is not read
#   renamed       its new name. Where two old names have one new name, the later row decides. "old" says what becomes of the old name:
#                 it is ignored (by default), still "read", "overridden" by the shipped file, "reused" by the console, or "fatal".
#   topic         selects the rules in plan/rules.yaml that have special advice

# Authentication
- name: nacos.core.auth.enabled
  local: true
  vital: true
  topic: authentication
  takes: boolean
  default: false
  except: [{in: ..2.0.2, takes: yes or other}, {in: 3.2.0.., default: true}]
  image: {3.0.0..: "false"}
  script: true
  variables: {NACOS_AUTH_ENABLE: all}
- {name: nacos.core.auth.admin.enabled, local: true, in: 3.0.0.., takes: Boolean, default: true, invalid: fails later,
  script: true, variables: {NACOS_AUTH_ADMIN_ENABLE: 3.0.1..}}
- {name: nacos.core.auth.console.enabled, local: true, in: 3.0.0.., takes: boolean, default: true,
  script: true, variables: {NACOS_AUTH_CONSOLE_ENABLE: 3.0.1..}}
- name: nacos.core.auth.system.type
  vital: true
  default: nacos
  if: [authentication]
  except: [{in: 1.4.5..1.4.8 2.2.1..3.2, takes: not empty}, {in: 3.0.0.., if: [login of clients or console]}]
  variables: {NACOS_AUTH_SYSTEM_TYPE: all}
  renamed: {since: 3.3.0, to: nacos.plugin.auth.type, old: overridden}
- {name: nacos.core.auth.caching.enabled, local: true, takes: yes or other, default: true, variables: {NACOS_AUTH_CACHE_ENABLE: all},
  image: {all: "false"}, renamed: {since: 3.3.0, to: nacos.plugin.auth.nacos.caching.enabled, old: overridden}}
- {name: nacos.core.auth.enable.userAgentAuthWhite, local: true, in: ..2.5, takes: boolean, default: false, instead: the server identity,
  except: [{in: 1.4.1, default: true}], image: {all: "false"}, variables: {NACOS_AUTH_USER_AGENT_AUTH_WHITE_ENABLE: ..2.5}}
- {name: nacos.core.auth.server.identity.key, local: true, secret: true, vital: true, if: [authentication],
  except: [{in: 1.4.2..1.4.4 2.0.0..2.2.0, default: serverIdentity}], image: {1.4.1: serverIdentity}, variables: {NACOS_AUTH_IDENTITY_KEY: all}}
- {name: nacos.core.auth.server.identity.value, local: true, secret: true, vital: true, if: [authentication],
  except: [{in: 1.4.2..1.4.4 2.0.0..2.2.0, default: security}], image: {1.4.1: security}, variables: {NACOS_AUTH_IDENTITY_VALUE: all}}
- name: nacos.core.auth.default.token.secret.key
  <<: &token-secret {local: true, secret: true, vital: true, topic: token secret, takes: Base64, if: [authentication]}
  in: ..2.0.4
  default: &published SecretKey012345678901234567890123456789012345678901234567890123456789
  except: [{in: 2.0.4, takes: Base64 or text}]
  image: {1.4.5..1.4.8: ""}
  variables: {NACOS_AUTH_TOKEN: ..1.4.3 1.4.5..2.1.0}
  renamed: {since: 2.1.0, to: nacos.core.auth.plugin.nacos.token.secret.key}
- name: nacos.core.auth.plugin.nacos.token.secret.key
  <<: *token-secret
  in: 2.1.0..
  except:
    - {in: 2.1.0..2.2.0, default: *published}
    - {in: 2.1.0..2.1.2, takes: Base64 or text}
    - {in: 2.2.0..2.2.1, if: []}
    - {in: 2.2.1..2.2.4, takes: strict Base64 or text}
    - {in: 3.0.0.., if: [login of clients or console]}
  variables: {NACOS_AUTH_TOKEN: 1.4.4 2.1.1..}
  renamed: {since: 3.3.0, to: nacos.plugin.auth.nacos.token.secret.key, old: read}
- name: nacos.core.auth.default.token.expire.seconds
  local: true
  in: ..2.0.4
  takes: long
  default: 18000
  variables: {NACOS_AUTH_TOKEN_EXPIRE_SECONDS: ..1.4.3 1.4.5..2.1.0}
  renamed: {since: 2.1.0, to: nacos.core.auth.plugin.nacos.token.expire.seconds}
- name: nacos.core.auth.plugin.nacos.token.expire.seconds
  local: true
  in: 2.1.0..
  takes: Long
  default: 18000
  except: [{in: 2.1.0..2.1.2, takes: digits}]
  variables: {NACOS_AUTH_TOKEN_EXPIRE_SECONDS: 1.4.4 2.1.1..}
  renamed: {since: 3.3.0, to: nacos.plugin.auth.nacos.token.expire.seconds, old: overridden}
- name: nacos.core.auth.plugin.nacos.token.cache.enable
  local: true
  in: 2.2.1..
  takes: Boolean
  default: false
  except: [{in: 3.0.0.., takes: true or false}]
  renamed: {since: 3.3.0, to: nacos.plugin.auth.nacos.token.cache.enable, old: overridden}
- {name: nacos.core.auth.nacos.anonymous.ai.enabled, local: true, in: 3.2.0.., takes: boolean, default: false,
  variables: {NACOS_AUTH_ALLOW_ANONYMOUS_AI_ENABLED: 3.2.0..},
  renamed: {since: 3.3.0, to: nacos.plugin.auth.nacos.anonymous.ai.enabled, old: read}}
- {name: nacos.plugin.auth.type, in: 3.3.., default: nacos}
- {name: nacos.plugin.auth.nacos.caching.enabled, local: true, in: 3.3.., takes: yes or other, default: true}
- {name: nacos.plugin.auth.nacos.token.secret.key, <<: *token-secret, in: 3.3.., if: [login of clients or console]}
- {name: nacos.plugin.auth.nacos.token.expire.seconds, local: true, in: 3.3.., takes: Long, default: 18000, invalid: fails later}
- {name: nacos.plugin.auth.nacos.token.cache.enable, local: true, in: 3.3.., takes: Boolean, default: false, invalid: fails later}
- {name: nacos.plugin.auth.nacos.anonymous.ai.enabled, local: true, in: 3.3.., takes: Boolean, default: false, invalid: fails later}
- {name: nacos.security.ignore.urls, default: the public routes of the console, variables: {NACOS_SECURITY_IGNORE_URLS: all}}
- {name: spring.security.enabled, in: none}

# Login systems
- {name: nacos.core.auth.ldap.url, in: 2.0.1.., default: "ldap://localhost:389", vital: true}
- {name: nacos.core.auth.ldap.timeout, in: 2.0.1.., default: 3000}
- {name: nacos.core.auth.ldap.userdn, in: 2.0.1..2.0.4, default: "cn={0},ou=user,dc=company,dc=com",
  instead: "basedc, userDn, password and filter.prefix below nacos.core.auth.ldap"}
- {name: nacos.core.auth.ldap.userDn, in: 2.1.0.., default: "cn=admin,dc=example,dc=org"}
- {name: nacos.core.auth.ldap.basedc, in: 2.1.0.., default: "dc=example,dc=org"}
- {name: nacos.core.auth.ldap.password, in: 2.1.1.., default: password, secret: true}
- {name: nacos.core.auth.ldap.filter.prefix, in: 2.1.2.., default: uid}
- {name: nacos.core.auth.ldap.case.sensitive, in: 2.2.0.., takes: boolean, default: true, invalid: fails later}
- {name: nacos.core.auth.ldap.ignore.partial.result.exception, in: 2.2.1.., takes: boolean, default: false, invalid: fails later}
- {name: nacos.core.auth.plugin.authorization-timeout-ms, in: none, instead: nacos.core.auth.plugin.oidc.authorization-timeout-ms}
- {name: nacos.core.auth.plugin.oidc.issuer-uri, in: 3.2.0..}
- {name: nacos.core.auth.plugin.oidc.client-id, in: 3.2.0..}
- {name: nacos.core.auth.plugin.oidc.client-secret, in: 3.2.0.., secret: true}
- {name: nacos.core.auth.plugin.oidc.scope, in: 3.2.0.., default: openid profile email}
- {name: nacos.core.auth.plugin.oidc.admin-role, in: 3.2.0.., default: nacos-admin}
- {name: nacos.core.auth.plugin.oidc.roles-claim, in: 3.2.0.., default: roles}
- {name: nacos.core.auth.plugin.oidc.username-claim, in: 3.2.0.., default: preferred_username}
- {name: nacos.core.auth.plugin.oidc.token-validation-method, in: 3.2.0.., default: jwt}
- {name: nacos.core.auth.plugin.oidc.authorization-endpoint, in: 3.2.0..}
- {name: nacos.core.auth.plugin.oidc.authorization-timeout-ms, in: 3.2.0.., takes: digits, default: 5000, invalid: fails later}
- {name: nacos.core.auth.plugin.oidc.jwks-cache-ttl-seconds, in: 3.2.0.., takes: digits, default: 3600, invalid: fails later}
- {name: nacos.core.auth.plugin.oidc.auto-create-user, in: 3.2.0.., takes: true or other, default: true}
- {name: nacos.core.auth.plugin.oidc.strict-audience-validation, in: 3.2.0.., takes: true or other, default: true}
- {name: nacos.core.auth.plugin.oidc.strict-nonce-validation, in: 3.2.0.., takes: true or other, default: true}

# The database
- {name: spring.datasource.platform, in: ..3.2, takes: database, vital: true, topic: database, overriddenBy: spring.sql.init.platform,
  except: [{in: ..2.1.2, takes: mysql or other}], variables: {SPRING_DATASOURCE_PLATFORM: ..2.1.2},
  renamed: {since: 3.3.0, to: nacos.plugin.datasource-dialect.type}}
- {name: spring.sql.init.platform, in: 2.2.0.., takes: database, vital: true, variables: {SPRING_DATASOURCE_PLATFORM: 2.2.0..},
  renamed: {since: 3.3.0, to: nacos.plugin.datasource-dialect.type, old: read}}
- {name: nacos.plugin.datasource-dialect.type, in: 3.3.., takes: database, vital: true}
- {name: db.num, takes: int, vital: true, if: [external database], image: {all: "1"}, variables: {MYSQL_DATABASE_NUM: all}}
- {name: db.url*, vital: true, secret: true,
  variables: {MYSQL_SERVICE_HOST: all, MYSQL_SERVICE_PORT: all, MYSQL_SERVICE_DB_NAME: all, MYSQL_SERVICE_DB_PARAM: all}}
- {name: db.user*, vital: true, variables: {MYSQL_SERVICE_USER: all}}
- {name: db.password*, vital: true, secret: true, variables: {MYSQL_SERVICE_PASSWORD: all}}
- {name: db.pool.config.connectionTimeout, takes: long, default: 3000, if: [external database], except: [{in: ..2.1.1, default: 30000}],
  image: {2.3.0..: "30000"}, variables: {DB_POOL_CONNECTION_TIMEOUT: 2.3.0..}}
- {name: db.pool.config.validationTimeout, takes: long, default: 10000, if: [external database]}
- {name: db.pool.config.idleTimeout, takes: long, default: 600000, if: [external database]}
- {name: db.pool.config.maximumPoolSize, takes: int, default: 20, if: [external database]}
- {name: db.pool.config.minimumIdle, takes: int, default: 2, if: [external database]}
- {name: db.pool.config.driverClassName}
- {name: nacos.plugin.datasource.log.enabled, local: true, in: 2.2.0.., takes: Boolean, default: false}
- {name: nacos.config.derby.ops.enabled, in: 2.4.0.., takes: Boolean, default: false, invalid: ignored}
- {name: nacos.persistence.sql.derby.limit.enabled, in: 1.4.8 2.4.1.., takes: Boolean, default: true, invalid: fails later}

# The web server and the console
- {name: server.port, takes: Integer, default: 8848, vital: true, variables: {NACOS_APPLICATION_PORT: ..2.5},
  renamed: {since: 3.0.0, to: nacos.server.main.port, old: fatal}}
- {name: server.servlet.contextPath, takes: context path, default: /nacos, vital: true, variables: {SERVER_SERVLET_CONTEXTPATH: ..2.5},
  renamed: {since: 3.0.0, to: nacos.server.contextPath, old: reused}}
- {name: server.servlet.context-path, takes: context path, default: /nacos, vital: true,
  renamed: {since: 3.0.0, to: nacos.server.contextPath, old: reused}}
- {name: server.contextPath, in: none}
- {name: nacos.server.main.port, in: 3.0.0.., takes: Integer, default: 8848, variables: {NACOS_APPLICATION_PORT: 3.0.0..}}
- {name: nacos.server.contextPath, in: 3.0.0.., takes: context path, default: /nacos, variables: {SERVER_SERVLET_CONTEXTPATH: 3.0.0..}}
- {name: nacos.deployment.type, in: 3.0.0.., default: merged, script: true, variables: {NACOS_DEPLOYMENT_TYPE: 3.0.0..}}
- {name: server.error.include-message, local: true, in: 1.4.4..1.4.8 2.1.1.., takes: enum, default: ALWAYS,
  values: [NEVER, ALWAYS, ON_PARAM], except: [{in: 1.4.4, default: NEVER}, {in: 2.1.1, default: ON_PARAM}]}
- {name: server.servlet.encoding.enabled, local: true, in: 1.4.4..1.4.8 2.1.1.., takes: true or other, default: true}
- {name: server.servlet.encoding.force, local: true, in: 1.4.4..1.4.8 2.1.1.., takes: boolean, default: false,
  except: [{in: 3.2.1.., default: true}]}
- {name: server.servlet.encoding.charset, local: true, in: 1.4.4..1.4.8 2.1.1.., default: UTF-8}
- {name: server.tomcat.basedir, topic: basedir, except: [{in: 1.4.4..1.4.8 2.1.1.., takes: not empty, default: "file:."}],
  image: {..1.4.3 2.0.0..2.1.0: ""}}
- {name: server.tomcat.uri-encoding, local: true, default: UTF-8}
- {name: server.tomcat.mbeanregistry.enabled, in: 1.4.4..1.4.8 2.1.1.., takes: boolean, default: false}
- {name: server.tomcat.accesslog.enabled, local: true, takes: boolean, default: true, image: {..2.5: "false"},
  variables: {TOMCAT_ACCESSLOG_ENABLED: ..2.5}}
- {name: server.tomcat.accesslog.pattern, default: '%h %l %u %t "%r" %s %b %D %{User-Agent}i %{Request-Source}i',
  image: {..2.1.0: '%h %l %u %t "%r" %s %b %D'}}
- {name: server.tomcat.accesslog.rotate, local: true, takes: boolean, default: true}
- {name: server.tomcat.accesslog.file-date-format, default: .yyyy-MM-dd}
- {name: server.tomcat.accesslog.max-days, local: true, in: 1.4.3..1.4.8 2.1.1.., takes: int, default: 30,
  except: [{in: ..1.4.8, default: -1}]}
- {name: spring.servlet.multipart.max-file-size, local: true, takes: size, default: 1MB, except: [{in: 3.2.0.., default: 10MB}]}
- {name: spring.servlet.multipart.max-request-size, local: true, takes: size, default: 10MB}
- {name: spring.profiles.active}
- {name: nacos.console.port, in: 3.0.0.., takes: Integer, default: 8080, variables: {NACOS_CONSOLE_PORT: 3.0.0..}}
- {name: nacos.console.contextPath, in: 3.0.0.., takes: context path, variables: {NACOS_CONSOLE_CONTEXTPATH: 3.0.1..}}
- {name: nacos.console.remote.server.context-path, in: 3.0.0.., default: /nacos}
- {name: nacos.console.ui.enabled, local: true, in: 2.3.0.., takes: boolean, default: true,
  except: [{in: 3.0.0.., takes: Boolean, invalid: fails later}]}
- {name: nacos.console.ui.default, local: true, in: 3.2.0.., default: next}
- {name: nacos.console.cors.allow-credentials, in: 3.1.1.., takes: Boolean, default: true}
- {name: nacos.console.cors.allowed-headers, in: 3.1.1..}
- {name: nacos.console.cors.allowed-methods, in: 3.1.1..}
- {name: nacos.console.cors.allowed-origins, in: 3.1.1..}
- {name: nacos.console.cors.max-age, local: true, in: 3.1.1.., takes: Long, default: 18000}
- {name: nacos.core.api.compatibility.client.enabled, local: true, in: 3.0, takes: Boolean, default: true, invalid: ignored,
  instead: nacos-api-legacy-adapter}
- {name: nacos.core.api.compatibility.admin.enabled, local: true, in: 3.0, takes: Boolean, default: false, invalid: ignored,
  instead: nacos-api-legacy-adapter}
- {name: nacos.core.api.compatibility.console.enabled, local: true, in: 3.0, takes: Boolean, default: false, invalid: ignored,
  instead: nacos-api-legacy-adapter}
- {name: nacos.core.param.check.enabled, local: true, in: 2.3.0.., takes: Boolean, default: true, invalid: ignored}
- {name: nacos.naming.service.metadata.length, local: true, in: 2.4.1.., from: option or variable, takes: digits, default: 1024,
  invalid: fails later, variables: {NACOS_NAMING_SERVICE_METADATA_LENGTH: 2.4.1..}}
- {name: nacos.core.namespace.validation.enabled, local: true, in: 3.1.0.., takes: Boolean, default: false, invalid: ignored}

# gRPC
- {name: nacos.remote.server.grpc.sdk.max-inbound-message-size, local: true, in: 2.2.1.., takes: Integer, default: 10485760, least: 0}
- {name: nacos.remote.server.grpc.sdk.keep-alive-time, local: true, in: 2.2.1.., takes: Long, default: 7200000, least: 1}
- {name: nacos.remote.server.grpc.sdk.keep-alive-timeout, local: true, in: 2.2.1.., takes: Long, default: 20000, least: 1}
- {name: nacos.remote.server.grpc.sdk.permit-keep-alive-time, local: true, in: 2.2.1.., takes: Long, default: 300000, least: 0}
- {name: nacos.remote.server.grpc.cluster.max-inbound-message-size, local: true, in: 2.2.1.., takes: Integer, default: 10485760, least: 0}
- {name: nacos.remote.server.grpc.cluster.keep-alive-time, local: true, in: 2.2.1.., takes: Long, default: 7200000, least: 1}
- {name: nacos.remote.server.grpc.cluster.keep-alive-timeout, local: true, in: 2.2.1.., takes: Long, default: 20000, least: 1}
- {name: nacos.remote.server.grpc.cluster.permit-keep-alive-time, local: true, in: 2.2.1.., takes: Long, default: 300000, least: 0}
- {name: nacos.remote.server.grpc.maxinbound.message.size, local: true, in: 2.2.1.., takes: Integer, default: 10485760, invalid: fails later}

# Addresses and members
- {name: nacos.standalone, from: option, takes: true or other, default: false}
- {name: embeddedStorage, from: option, takes: true or other, default: false}
- {name: nacos.inetutils.ip-address, vital: true}
- {name: nacos.inetutils.prefer-hostname-over-ip, takes: true or other, default: false, vital: true}
- {name: nacos.inetutils.use-only-site-local-interfaces, takes: true or other, default: false, script: true, variables: {USE_ONLY_SITE_INTERFACES: all}}
- {name: nacos.inetutils.preferred-networks*, script: true, variables: {PREFERRED_NETWORKS: all}}
- {name: nacos.inetutils.ignored-interfaces*, script: true, variables: {IGNORED_INTERFACES: all}}
- {name: nacos.member.list, vital: true, script: true, variables: {MEMBER_LIST: 2.5.0..}}
- {name: nacos.core.member.lookup.type, vital: true}
- {name: nacos.core.member.meta.site}
- {name: nacos.core.member.meta.adweight}
- {name: nacos.core.member.meta.weight}
- {name: nacos.core.address-server.retry, takes: Integer, default: 5, invalid: fails later}
- {name: address.server.domain, default: jmenv.tbsite.net}
- {name: address.server.port, default: 8080}
- {name: address.server.url, default: /nacos/serverlist}
- {name: nacos.core.snowflake.worker-id, takes: Integer, default: -1, invalid: fails later}
- {name: nacos.core.support.upgrade.from.1x, in: 2.1.0..2.1.2, takes: true or other, default: false}

# Raft and Distro
- {name: nacos.core.protocol.raft.data.election_timeout_ms, local: true, takes: digits, default: 5000, invalid: ignored}
- {name: nacos.core.protocol.raft.data.snapshot_interval_secs, local: true, takes: digits, default: 1800, invalid: ignored}
- {name: nacos.core.protocol.raft.data.rpc_request_timeout_ms, local: true, takes: digits, default: 5000, invalid: ignored}
- {name: nacos.core.protocol.raft.data.core_thread_num, local: true, takes: digits, default: 8,
  except: &only-clusters [{in: ..1.4.8, if: [cluster]}]}
- {name: nacos.core.protocol.raft.data.cli_service_thread_num, local: true, takes: digits, default: 4, except: *only-clusters}
- {name: nacos.core.protocol.raft.data.read_index_type, local: true, takes: word, default: ReadOnlySafe,
  values: [ReadOnlySafe, ReadOnlyLeaseBased], except: *only-clusters}
- {name: nacos.core.protocol.distro.data.sync.delayMs, local: true, in: 2.0.1.., takes: Long, default: 1000, invalid: ignored}
- {name: nacos.core.protocol.distro.data.sync.timeoutMs, local: true, in: 2.0.1.., takes: Long, default: 3000, invalid: ignored}
- {name: nacos.core.protocol.distro.data.sync.retryDelayMs, local: true, in: 2.0.1.., takes: Long, default: 3000, invalid: ignored}
- {name: nacos.core.protocol.distro.data.verify.intervalMs, local: true, in: 2.0.1.., takes: Long, default: 5000, invalid: ignored}
- {name: nacos.core.protocol.distro.data.verify.timeoutMs, local: true, in: 2.0.1.., takes: Long, default: 3000, invalid: ignored}
- {name: nacos.core.protocol.distro.data.load.retryDelayMs, local: true, in: 2.0.1.., takes: Long, default: 30000, invalid: ignored}
- {name: nacos.naming.distro.taskDispatchPeriod, local: true, in: ..2.0.0, takes: int, default: 2000,
  instead: nacos.core.protocol.distro.data.sync.delayMs, except: &on-use [{in: 2.0.0.., takes: Integer, invalid: fails later}]}
- {name: nacos.naming.distro.syncRetryDelay, local: true, in: ..2.0.0, takes: long, default: 5000,
  instead: nacos.core.protocol.distro.data.sync.retryDelayMs, except: *on-use}
- {name: nacos.naming.distro.batchSyncKeyCount, local: true, in: ..2.1.2, takes: int, default: 1000, except: *on-use}
- {name: nacos.naming.distro.taskDispatchThreadCount, in: none}
- {name: nacos.naming.distro.initDataRatio, in: none}

# Naming and configurations
- {name: nacos.naming.data.warmup, local: true, in: ..2.1.2 2.4.2.., takes: boolean, default: false, image: {all: "true"},
  except: [{in: 2.0.0.., takes: Boolean, invalid: fails later}]}
- {name: nacos.naming.expireInstance, local: true, takes: boolean, default: true,
  except: [{in: 2.0.0.., takes: Boolean, invalid: fails later}]}
- {name: nacos.naming.empty-service.auto-clean, local: true, in: ..2.1.2, takes: boolean, default: true,
  instead: nacos.naming.clean.empty-service.expired-time}
- {name: nacos.naming.empty-service.clean.initial-delay-ms, local: true, in: ..2.1.2, takes: int, default: 50000}
- {name: nacos.naming.empty-service.clean.period-time-ms, local: true, in: ..2.1.2, takes: int, default: 30000,
  instead: nacos.naming.clean.empty-service.interval}
- {name: nacos.naming.clean.empty-service.interval, local: true, in: 2.0.0.., takes: Long, default: 60000, least: 1}
- {name: nacos.naming.clean.empty-service.expired-time, local: true, in: 2.0.0.., takes: Long, default: 60000, invalid: fails later}
- {name: nacos.naming.clean.expired-metadata.interval, local: true, in: 2.0.0.., takes: Long, default: 5000, least: 1}
- {name: nacos.naming.clean.expired-metadata.expired-time, local: true, in: 2.0.0.., takes: Long, default: 60000, invalid: fails later}
- {name: nacos.naming.client.expired.time, local: true, in: 2.0.3.., takes: Long, default: 180000, invalid: ignored}
- {name: nacos.naming.push.pushTaskDelay, local: true, in: 2.0.1.., takes: Long, default: 500, invalid: ignored}
- {name: nacos.naming.push.pushTaskTimeout, local: true, in: 2.0.1.., takes: Long, default: 5000, invalid: ignored}
- {name: nacos.naming.push.pushTaskRetryDelay, local: true, in: 2.0.1.., takes: Long, default: 1000, invalid: ignored}
- {name: nacos.naming.fuzzy.watch.max.pattern.count, local: true, in: 3.0.0.., takes: Integer, default: 20, invalid: fails later}
- {name: nacos.naming.fuzzy.watch.max.pattern.match.service.count, local: true, in: 3.0.0.., takes: Integer, default: 500,
  invalid: fails later}
- {name: nacos.config.push.maxRetryTime, local: true, in: 2.3.0.., takes: Integer, default: 50, invalid: ignored}
- {name: nacos.config.retention.days, local: true, takes: digits, default: 30, invalid: ignored}
- {name: nacos.config.fuzzy.watch.max.pattern.count, local: true, in: 3.0.0.., takes: Integer, default: 20, invalid: ignored}
- {name: nacos.config.fuzzy.watch.max.pattern.match.config.count, local: true, in: 3.0.0.., takes: Integer, default: 500, invalid: ignored}
- {name: nacos.config.namespace.compatible.mode, local: true, in: 3.0.0.., takes: Boolean, default: true, invalid: ignored}

# Metrics
- {name: management.endpoints.web.exposure.include, local: true, default: health, topic: metrics,
  except: [{in: 2.0.0..2.0.4, default: "*"}], image: {3.0.0..: prometheus}}
- {name: nacos.prometheus.metrics.enabled, local: true, in: 2.2.0.., takes: true or other, default: false}
- {name: management.metrics.export.elastic.enabled, in: ..2.5, takes: true or other, default: false,
  instead: management.elastic.metrics.export.enabled}
- {name: management.metrics.export.elastic.host, in: ..2.5, default: "http://localhost:9200",
  instead: management.elastic.metrics.export.host}
- {name: management.metrics.export.influx.enabled, in: ..2.5, takes: true or other, default: false,
  instead: management.influx.metrics.export.enabled}
- {name: management.metrics.export.influx.uri, in: ..2.5, default: "http://localhost:8086", instead: management.influx.metrics.export.uri}
- {name: management.metrics.export.influx.db, in: ..2.5, default: mydb, instead: management.influx.metrics.export.db}
- {name: management.metrics.export.influx.consistency, in: ..2.5, takes: enum, default: one, invalid: fails later,
  values: [any, one, quorum, all]}
- {name: management.metrics.export.influx.auto-create-db, in: ..2.5, takes: boolean, default: true, invalid: fails later}
- {name: management.metrics.export.influx.compressed, in: ..2.5, takes: boolean, default: true, invalid: fails later}
- {name: management.elastic.metrics.export.enabled, in: 3.0.0.., takes: true or other, default: false}
- {name: management.influx.metrics.export.enabled, in: 3.0.0.., takes: true or other, default: false}

# Other systems and plugins
- {name: nacos.cmdb.dumpTaskInterval, takes: int, default: 3600}
- {name: nacos.cmdb.eventTaskInterval, takes: int, default: 10}
- {name: nacos.cmdb.labelTaskInterval, takes: int, default: 300}
- {name: nacos.cmdb.loadDataAtStart, takes: boolean, default: false}
- {name: nacos.istio.mcp.server.enabled, takes: boolean, default: false,
  except: &with-istio [{in: 2.3.0.., needs: nacos.extension.naming.istio.enabled}]}
- {name: nacos.istio.mcp.server.port, in: 2.0.4.., takes: int, default: 18848, except: *with-istio}
- {name: nacos.extension.naming.istio.enabled, in: 2.3.0.., takes: Boolean, default: false}
- {name: nacos.k8s.sync.enabled, in: 3.0.0.., takes: boolean, default: false, invalid: fails later}
- {name: nacos.k8s.sync.outsideCluster, in: 3.0.0.., takes: boolean, default: false, invalid: fails later}
- {name: nacos.k8s.sync.kubeConfig, in: 3.0.0..}
- {name: nacos.core.config.plugin.*, in: 2.3.0..}
- {name: nacos.plugin.control.manager.type, in: 2.3.0.., renamed: {since: 3.3.0, to: nacos.plugin.control.type, old: read}}
- {name: nacos.plugin.control.type, in: 3.3..}
- {name: nacos.plugin.control.rule.external.storage, in: 2.2.0..}
- {name: nacos.plugin.control.rule.local.basedir, in: 2.2.1..}
- {name: nacos.plugin.visibility.enabled, in: 3.2.1.., takes: true or other, default: true}
- {name: nacos.plugin.visibility.type, in: 3.2.0.., default: nacos}

# The AI registry
- {name: nacos.extension.ai.enabled, in: 3.0.3.., takes: Boolean, default: true}
- {name: nacos.ai.mcp.registry.enabled, in: 3.0.1.., takes: Boolean, default: false, variables: {NACOS_AI_REGISTRY_ENABLED: 3.2.0..}}
- {name: nacos.ai.mcp.registry.port, in: 3.0.1.., takes: Integer, default: 9080, invalid: fails later,
  variables: {NACOS_AI_REGISTRY_PORT: 3.2.0..}}
- {name: nacos.ai.registry.port, in: 3.2.1.., takes: Integer, default: 9080, invalid: fails later}
- {name: nacos.ai.skill.registry.enabled, in: 3.2.1.., takes: Boolean, default: false}
- {name: nacos.ai.skill.auto-publish-after-review.enabled, in: 3.2.2.., takes: Boolean, default: false, invalid: fails later}
- {name: nacos.ai.resource.import.allow-user-url, in: 3.2.2.., takes: true or other, default: false}
- {name: nacos.ai.resource.import.legacy-mcp-api-enabled, in: 3.2.2.., takes: true or other, default: false}
- {name: nacos.ai.resource.search.enabled, in: 3.3.., takes: Boolean, default: true, invalid: fails later}
- {name: nacos.plugin.ai-pipeline.enabled, in: 3.2.0..}
- {name: nacos.plugin.ai-pipeline.type, in: 3.2.0..}
- {name: nacos.plugin.ai-pipeline.skill-scanner.enabled, in: 3.2.0.., variables: {NACOS_AI_PIPELINE_SKILL_SCANNER_ENABLED: 3.2.0..}}
- {name: nacos.plugin.ai-pipeline.skill-scanner.command, in: 3.2.0..}
- {name: nacos.plugin.ai.importer.mcp.official.enabled, in: 3.2.2.., takes: true or other, default: true}
- {name: nacos.plugin.ai.importer.skills.skills-sh.enabled, in: 3.2.2.., takes: true or other, default: true}
- {name: nacos.plugin.ai.importer.skills.well-known.enabled, in: 3.2.2.., takes: true or other, default: false}
- {name: nacos.plugin.ai.importer.skills.well-known.url, in: 3.2.2..}

# Variables that only the start script of the images reads
- {name: MODE, default: cluster}
- {name: EMBEDDED_STORAGE}
- {name: FUNCTION_MODE, default: all}
- {name: PREFER_HOST_MODE, default: ip}
- {name: NACOS_SERVERS}
- {name: NACOS_SERVER_IP}
- {name: NACOS_DEBUG, default: n}
- {name: JAVA_OPT, secret: true}
- {name: JAVA_OPT_EXT, secret: true}
- {name: JVM_XMS}
- {name: JVM_XMX}
- {name: JVM_XMN}
- {name: JVM_MS}
- {name: JVM_MMS}
