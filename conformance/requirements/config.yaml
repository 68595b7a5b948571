area: config
about: >-
  Publishing and reading configurations, and listening to their changes. A configuration is written to the storage first, and
  served from a cache a moment later, so every check waits for a write to show. The history of configurations cannot be deleted:
  see [what these checks leave](../../safety.md#what-nacos-cannot-delete).
variants: [http, grpc]
windows:
  soon: {"1.4": "(0s, 5s]"}
  # A busy server is late. The limit is still below the 30 s after which clients ask again by themselves.
  eventually: {"1.4": "(0s, 20s]"}

requirements:

  - section: Publishing and reading
    id: config.published
    description: The server must acknowledge a publication, and then serve its content.
    violation: A published configuration is not acknowledged, or not served afterwards
    tier: core
    expected: the published content
    sources: [spec config-consistency-dump-visibility §4, &all "measured on 1.4.8, 2.5.1 and 3.0.3"]

  - id: config.visible-in-time
    description: The server should serve a publication within seconds.
    violation: A published configuration is not served in time
    expected: the content {window} after the publication
    window: soon
    sources: [spec config-consistency-dump-visibility §4, "measured on 1.4.8, 2.5.1 and 3.0.3: about 0.1 s"]

  - id: config.null-properties
    description: The server should take null for an optional property of a request for configurations over gRPC, as Rust and C# send it.
    violation: A request for configurations over gRPC has no effect if an optional property is null
    expected: the configuration is published, read, and reported to a listener
    variants: [grpc]
    sources: [measured on 2.5.1 and 3.2.2]

  - id: config.not-found
    description: The server must tell a client that a configuration does not exist, in another way than it reports errors.
    violation: Reading a configuration that does not exist does not give the not-found response
    tier: core
    expected: status 404 over v1, code 20004 over v2 and v3, error code 300 over gRPC
    sources: [the Java client deletes its snapshot only after these responses, *all]

  - id: config.replaced
    description: The server must serve the last of several publications that follow each other without a pause.
    violation: After several quick publications, a configuration does not have the last content
    tier: core
    expected: the last content
    sources: [spec config-spec §4, *all]

  - id: config.removed
    description: The server must stop serving a removed configuration, and serve it when it is published again.
    violation: A removed configuration is still served, or is not served when published again
    tier: core
    expected: not found, and then the content
    defects:
      - id: deletion-lost-during-read
        versions: ["2.0"]
        fixUnknown: true
        only: [cluster, embedded-storage]
        simulatedIn: []
        effect: >-
          In a cluster with embedded storage, a node keeps serving a configuration that a client reads at the moment of its deletion.
          Publish it, and delete it again.
        sources: [measured on 2.0.4]
    sources: [*all]

  - id: config.removal-of-nothing
    description: The server should acknowledge the removal of a configuration that does not exist.
    violation: Removing a configuration that does not exist is an error
    expected: success
    sources: [spec config-publish-query §2, *all]

  - id: config.identity
    description: The server must keep configurations apart that differ in namespace, group or data id.
    violation: Configurations that differ in namespace, group or data id affect each other
    tier: core
    expected: each has its own content, and is removed alone
    variants: [namespace-http, namespace-grpc, group-http, group-grpc, data-id-http, data-id-grpc]
    defects:
      - id: v2-read-ignores-namespace
        severe: true
        versions: [2.5.0]
        effect: A read of a configuration over v2 ignores the namespace, and serves that of the default namespace.
        checks: [namespace-v2, group-v2, data-id-v2]
        alsoFails: [config.published.v2, config.not-found.v2, config.replaced.v2, config.removed.v2, config.content-kept.v2,
          config.md5.v2, config.type.v2, config.unknown-type.v2, config.valid-names.v2, config.blank-content.v2, config.field-lengths.v2,
          config.invalid-names.v2, config.across-apis.v1-to-v2, config.across-apis.grpc-to-v2, config.cas-creates.v2,
          config.cas-replaces.v2, config.cas-conflict.v2, config.cas-conflict-reported.v2, config.cas-one-winner.v2, config.beta.v2,
          config.beta-stopped.v2, config.acknowledged-is-stored.v2, config.visible-in-time.v2, namespace.isolation.config-v2,
          # In these, the administrator reads a configuration back.
          auth.refused-without-effect.token-v2, auth.administrator.config-v2, auth.administrator.naming-v2,
          auth.administrator.management-v2, auth.no-token.config-v2, auth.no-token.naming-v2, auth.no-token.management-v2,
          auth.wrong-token.config-v2, auth.wrong-token.naming-v2, auth.wrong-token.management-v2,
          auth.refused-without-effect.permission-v2, auth.no-permission.config-v2, auth.no-permission.naming-v2,
          auth.no-permission.management-v2, auth.other-namespace.config-v2, auth.other-namespace.naming-v2,
          auth.other-namespace.management-v2, auth.other-resource.config-v2, auth.other-resource.naming-v2,
          auth.other-resource.management-v2, auth.permitted.config-v2, auth.permitted.naming-v2, auth.permitted.management-v2,
          auth.read-only.config-v2, auth.read-only.naming-v2, auth.read-only.management-v2]
        sources: [measured on 2.5.0, alibaba/nacos#13090]
    sources: [spec config-resource §1a, *all]

  - id: config.case-sensitive
    description: The server should store configurations apart whose namespaces, groups or data ids differ only in the case of letters.
    violation: A configuration replaces another one whose name differs only in the case of letters
    expected: each is stored with its own content
    variants: [namespace-v1, namespace-v3, group-v1, group-v3, data-id-v1, data-id-v3]
    defects:
      - id: mysql-schema-ignores-case
        severe: true
        versions: [3.2.0..3.3.0-SNAPSHOT]
        fixSource: For new databases, a merged pull request suggests
        only: [mysql]
        simulatedIn: []
        effect: >-
          In a MySQL database with the schema of this release, App.yml replaces app.yml: the collation utf8mb4_unicode_ci ignores
          the case of namespaces, groups and data ids. Convert the tables to utf8mb4_bin.
        checks: [namespace-v3, group-v3, data-id-v3]
        explore: [{differences: '.*', steps: dataId=capitals}]
        sources: ["https://github.com/alibaba/nacos/issues/15543", "https://github.com/alibaba/nacos/pull/15544", measured on 3.2.2 with MariaDB, the schemas of 3.2.4 and 3.3.0]
    sources: [mysql-schema.sql has the collation utf8_bin from 1.4.1 to 3.1.1, measured on 3.1.1 and 3.2.2]

  - id: config.across-apis
    description: The server must serve over each API what was written over another.
    violation: A publication or removal of a configuration over one API is not visible over another
    tier: core
    expected: the same content and removal, in the default and in another namespace
    variants: [v1-to-v2, v2-to-v1, v1-to-v3, v3-to-v1, v1-to-grpc, grpc-to-v1, v2-to-grpc, grpc-to-v2, v3-to-grpc, grpc-to-v3]
    sources: [spec config-resource §1a, *all]

  - id: config.stored
    description: A server with a data directory must keep publications and removals when it restarts.
    violation: A restart loses the publication or removal of a configuration
    tier: core
    expected: the last content, and not found for the removed configuration
    variants: [restart]
    sources: [spec config-consistency-dump-visibility §5, *all]

  - id: config.sdk
    description: An application with nacos-sdk-go should publish, read and get changes, also one made while it was disconnected.
    violation: An application with nacos-sdk-go cannot publish, read or follow a configuration in time
    tier: core
    expected: each content {window} after its publication
    window: eventually
    variants: [grpc-publish, grpc-get, grpc-listen, grpc-reconnect]
    sources: [measured with nacos-sdk-go 2.3.5 on 2.5.1 and 3.0.3]

  - section: Content and names
    id: config.content-kept
    description: The server must not change the content of a configuration.
    violation: A configuration is not served with exactly the content that was published
    tier: core
    expected: the same white space, line ends, markup, percent signs and characters beyond ASCII; an emoji may be refused, as on MySQL
    sources: [spec config-spec §4, *all]

  - id: config.md5
    description: The server should send the MD5 of the content with a configuration.
    violation: A configuration is served with a wrong or missing MD5
    tier: core
    expected: the MD5 of the UTF-8 bytes in lower case; over v1 and v2 in the header Content-MD5
    sources: [spec config-spec §4, *all]

  - id: config.type
    description: The server should send the type with which a configuration was published.
    violation: A configuration is not served with the type that it was published with
    expected: yaml; over v1 and v2 in the header Config-Type
    sources: [*all]

  - id: config.unknown-type
    description: The server should store an unknown type as text.
    violation: A configuration published with an unknown type does not get the type text
    tier: strict
    lines:
      "1.4": {expected: text}
      "2.0": {expected: text over HTTP; gRPC keeps the unknown type, exceptChecks: [grpc]}
      2.5.0: {expected: text}
    sources: [spec config-resource §2, *all]

  - id: config.content-type
    description: The server should serve a YAML configuration over v1 as plain text.
    violation: A YAML configuration is not served as plain text over v1
    tier: strict
    expected: text/plain, which 2.5.1 and 3.0.3 also send for JSON and XML
    variants: [v1]
    sources: [spec config-publish-query §3b, *all]

  - id: config.large-content
    description: The server should store and serve a configuration of 1 MB.
    violation: A configuration of 1 MB is rejected or not served intact
    expected: the published content
    variants: [v1, grpc]
    sources: [*all]

  - id: config.valid-names
    description: The server should accept a data id of 255 letters, digits and the characters "_-.:".
    violation: A configuration with a valid data id of 255 characters is rejected or not served
    expected: the published content
    sources: [spec config-resource §4a, *all]

  - id: config.invalid-names
    description: The server must reject a data id or group with a slash and a space.
    violation: A configuration with a slash and a space in its data id or group is accepted
    expected: an error
    sources: [spec config-resource §4a, *all]

  - id: config.blank-content
    description: The server should reject blank content, which clients cannot tell from none.
    violation: A configuration with blank content is accepted
    expected: an error
    sources: [*all]

  - id: config.field-lengths
    description: The server should reject a description of more than 128 characters, and more than five tags.
    violation: A configuration with too long a description or too many tags is accepted
    tier: strict
    expected: an error
    sources: [spec config-resource §4b, *all]

  - id: config.acknowledged-is-stored
    description: The server should not acknowledge a publication that does not fit into its storage.
    violation: A publication too big for the storage is acknowledged, but its content is not served
    expected: an error, or the published content
    defects:
      - id: oversized-publication-lost
        severe: true
        versions: [..3.0.3]
        only: [embedded-storage]
        simulatedIn: ["1.4", "2.0", "2.2", "2.5", "3.0"]
        effect: With embedded storage, a publication with an application name or data id that is too long is acknowledged and lost.
        checks: [http, grpc]
    sources: [*all]

  - id: config.encryption
    description: The server may store content encrypted, and send it to clients with its key.
    expected: without a plugin, data ids that begin with cipher- are not encrypted
    notTested: No release contains a plugin for encryption, and clients need the same one as the server.
    sources: [spec config-publish-query §4]

  - section: Compare and set
    id: config.cas-replaces
    description: The server must accept a publication that names the MD5 of the current content.
    violation: A publication with the current MD5 as casMd5 does not replace the content
    tier: core
    lines:
      "1.4": &no-cas {notApplicable: casMd5 is ignored}
      "2.0": {expected: the new content; casMd5 is ignored over HTTP, exceptChecks: [legacy]}
      "2.5": {expected: the new content}
    defects:
      - id: cas-fails-on-stale-copy
        versions: [3.0..3.2]
        fixUnknown: true
        simulatedIn: []
        effect: >-
          A compare-and-set in the default namespace fails after an import, a clone or a deletion by id, which leave the copy for older
          nodes as it is.
        explore: [{differences: 'publish\.\w+\.outcome', steps: 'import-config|clone-config|delete-config-by-id', lastStep: cas=}]
        sources: [measured on 3.0.3; see ConfigMigrateService.publishConfigMigrate]
      - id: cas-over-http-lost
        severe: true
        versions: [2.3.0..2.3.1]
        effect: Over HTTP, a publication that names the right MD5 is acknowledged, but has no effect.
        checks: [v1, v2]
        alsoFails: [config.cas-conflict.v1, config.cas-conflict.v2, config.cas-conflict-reported.v1, config.cas-conflict-reported.v2,
          config.cas-one-winner.v1, config.cas-one-winner.v2]
        sources: [source of Nacos 2.3.1 and 2.3.2, measured on 2.3.0]
    sources: [spec config-publish-query §1, &grpc "measured on 2.5.1 and 3.0.3"]

  - id: config.cas-conflict
    description: The server must keep the content if a publication names another MD5.
    violation: A publication with an outdated casMd5 changes the configuration
    tier: core
    lines:
      "1.4": *no-cas
      "2.0": {expected: the old content; casMd5 is ignored over HTTP, exceptChecks: [legacy]}
      "2.5": {expected: the old content}
    sources: [spec config-publish-query §1, *grpc]

  - id: config.cas-conflict-reported
    description: The server must reject a publication that names another MD5.
    violation: A publication with an outdated casMd5 is reported as a success
    tier: core
    lines:
      "1.4": *no-cas
      "2.0": {expected: an error; casMd5 is ignored over HTTP, exceptChecks: [legacy]}
      "2.5": {expected: an error}
    defects:
      - id: cas-conflict-acknowledged
        severe: true
        versions: [2.0..2.3.1]
        only: [embedded-storage]
        effect: With embedded storage, a publication that loses a compare-and-set is acknowledged, although it has no effect.
        checks: [grpc]
        explore:
          - {differences: 'publish\.grpc\.outcome', lastStep: cas=, ofReference: true}
          # The publication that loses also adds a row to the history, and changes the tags.
          - {differences: 'list-history\..*\.entries|.*\.configTags', steps: 'publish\.grpc\([^)]*cas='}
    sources: [spec config-publish-query §1, *grpc]

  - id: config.cas-one-winner
    description: The server must acknowledge exactly one of several simultaneous publications that name the same MD5.
    violation: Simultaneous publications with the same casMd5 do not have exactly one winner
    tier: core
    lines:
      "1.4": *no-cas
      "2.0": {expected: its content; casMd5 is ignored over HTTP, exceptChecks: [legacy]}
      "2.5": {expected: its content}
    defects:
      - id: cas-losers-acknowledged
        severe: true
        versions: [2.0..2.3.1]
        only: [embedded-storage]
        effect: With embedded storage, all writers of a compare-and-set believe that they have won.
        checks: [grpc]
    sources: [spec config-publish-query §1, *grpc]

  - id: config.cas-conflict-silent
    description: The server must not notify listeners of a publication that names another MD5.
    violation: A listener is notified of a publication with an outdated casMd5, or misses a real change
    lines:
      "1.4": *no-cas
      "2.0": {expected: "no notification, and one {window} after a real change; casMd5 is ignored over HTTP", window: eventually, exceptChecks: [listener-v1]}
      "2.5": {expected: "no notification, and one {window} after a real change", window: eventually}
    variants: [listener-v1, listener-grpc]
    sources: [spec config-publish-query §1, *grpc]

  - id: config.cas-creates
    description: The server should create a configuration that does not exist, whatever MD5 the publication names.
    violation: A publication with a casMd5 does not create a configuration that does not exist yet
    tier: strict
    lines:
      "1.4": *no-cas
      "2.0": {expected: the content}
    sources: [*grpc]

  - section: Listening
    id: config.outdated-listener
    description: The server must tell a listener at once which configurations differ from what it has.
    violation: A listener is not told at once exactly which of its configurations are outdated
    tier: core
    expected: only the differing configuration, {window} after the request
    window: eventually
    variants: [content-v1, content-grpc, removed-v1, removed-grpc, created-v1, created-grpc]
    sources: [spec config-listener-watch §1, *all]

  - id: config.notified
    description: The server must notify a listener when its configuration is created, changed or removed.
    violation: A listener gets a wrong, late or no notification when its configuration changes
    tier: core
    expected: only this configuration, named as the listener did, {window} after the change; a read then has the new content
    window: eventually
    variants:
      [update-v1, update-grpc, default-namespace-v1, default-namespace-grpc, creation-v1, creation-grpc, removal-v1, removal-grpc, again-grpc]
    sources: [spec config-listener-watch §1, *all]

  - id: config.notified-in-time
    description: The server should notify a listener within seconds.
    violation: A listener is not notified of a published configuration in time
    expected: a notification {window} after the publication
    window: soon
    variants: [v1, grpc]
    sources: ["measured on 1.4.8, 2.5.1 and 3.0.3: about 0.1 s"]

  - id: config.not-notified
    description: The server should not notify a listener of the same content, or of a change in another namespace.
    violation: A listener is notified although its configuration is unchanged, or misses a real change
    expected: no notification, and one {window} after a real change
    window: eventually
    variants: [same-content-v1, same-content-grpc, other-namespace-v1, other-namespace-grpc]
    sources: [*all]

  - id: config.metadata-notified
    description: The server may notify listeners when only the description, type or tags change.
    expected: no notification on any measured release
    notTested: The specification says both, and clients ignore a notification without new content.
    sources: [spec config-resource §3, *all]

  - id: config.poll-held
    description: The server must hold a long poll while nothing changes, and end it before the client gives up.
    violation: A long poll without changes ends too early, too late or with a non-empty response
    tier: core
    expected: an empty response {window} after a request with a timeout of 12 s
    window: "(9s, 17s]"
    variants: [v1]
    sources: ["measured on 1.4.8, 2.5.1 and 3.0.3: 0.5 s before the timeout, and at least 10 s"]

  - id: config.poll-not-held
    description: The server should respond at once to a long poll with the header Long-Pulling-Timeout-No-Hangup.
    violation: A long poll with Long-Pulling-Timeout-No-Hangup is held, or its response is not empty
    expected: an empty response {window} after the request
    window: "(0s, 8s]"
    variants: [v1]
    sources: [the Java client 1.x sends the header with new listeners, *all]

  - id: config.push-without-content
    description: A notification over gRPC should name the configuration without its content.
    violation: A gRPC notification contains the content of the configuration, or does not name it
    expected: only namespace, group and data id
    variants: [grpc]
    sources: [spec config-listener-watch §2, spec runtime-push-reconnect §2b, *grpc]

  - id: config.push-repeated
    description: The server should repeat a notification that the client does not acknowledge.
    violation: An unacknowledged notification of a configuration is not repeated on time
    expected: again {window} after the first
    window: eventually
    variants: [grpc]
    sources: [spec runtime-push-reconnect §4b, "measured on 2.5.1 and 3.0.3: after 5, 12 and 21 s"]

  - id: config.unlisten
    description: The server should not notify a client that has stopped listening.
    violation: A client is notified of a configuration after it has stopped listening
    expected: no notification
    variants: [grpc]
    sources: [*grpc]

  - id: config.listener-restored
    description: The server must tell a client that listens again on a new connection what it has missed, and notify it from then on.
    violation: A listener on a new connection is not told of a missed or later change in time
    tier: core
    expected: the configuration in the response, and a notification {window} after the next change
    window: eventually
    variants: [grpc]
    sources: [spec config-listener-watch §1, *grpc]

  - id: config.listen-without-md5
    description: The server should take a listener without an MD5 for one that has no content, because some clients send none then.
    violation: A listener without an MD5 is refused, or is not told of the configuration or its change
    expected: the configuration in the response, and a notification {window} after the next change
    window: eventually
    variants: [grpc]
    sources: ["https://github.com/nacos-group/r-nacos/issues/284", "measured on 2.0.4, 2.2.3, 2.5.1, 3.0.3 and 3.2.2"]

  - id: config.listeners-listed
    description: The server should list a listener for administrators until its connection ends.
    violation: The list of listeners omits a connected listener, or keeps a disconnected one
    expected: its MD5, and then nothing
    variants: [grpc]
    sources: [spec config-listener-watch §2, *grpc]

  - id: config.listened-listed
    description: The server should tell administrators to which configurations the clients at an IP address listen.
    violation: The list of what an address listens to omits a configuration
    expected: the configuration of a connected listener
    variants: [grpc]
    defects:
      - id: listened-list-empty
        severe: true
        versions: [2.3.1..2.3.2]
        simulatedIn: []
        effect: The query for listeners by IP address finds nothing.
        checks: [grpc]
        sweep: [{cases: list-listened}]
        sources: ["https://github.com/alibaba/nacos/issues/12282", the source of 2.3.1 and 2.3.2]
    sources: [spec config-listener-watch §2, "measured on 2.0.4, 2.2.3, 2.5.1, 3.0.3 and 3.2.2"]

  - id: config.fuzzy-watch
    description: A server with the ability fuzzyWatch must report the configurations that match a pattern, and then those that come and go.
    violation: A fuzzy watch misses a matching configuration or its change, or reports another one
    lines:
      "2.0": {notApplicable: the ability does not exist}
      "3.0": {expected: "each match {window} after the request or change, and no other configuration", window: eventually}
    variants: [grpc]
    sources: [spec config-listener-watch §4, measured on 3.0.3]

  - id: config.fuzzy-watch-limits
    description: The server may reject more than 20 patterns, and more than 500 matches of one.
    expected: the error codes 50310 and 50311
    notTested: The limits are those of the whole server, and a pattern takes its place for a minute after its last client.
    sources: [spec config-listener-watch §4]

  - section: Gray releases
    id: config.beta
    description: The server should serve a beta release to the addresses that it names, and the formal content to others.
    violation: A beta release is not served to exactly the addresses that it names
    expected: the beta content only for a listed address
    sources: [spec config-publish-query §3a, *all]
    defects:
      - id: beta-keeps-addresses
        versions: ["2.0"]
        simulatedIn: []
        effect: The new addresses of a beta that is published again are not stored, and the server can serve it to the old ones.
        sweep: [{cases: 'publish-beta\S+ (\(again|\(with an outdated|\d+ ms before)', properties: [betaIps]}]
        explore: [{differences: 'get-beta\..*\.betaIps|(get-config|notifications)\..*', steps: 'publish-beta.*publish-beta'}]
        sources: ["measured on 2.0.4, whose statement in updateConfigInfo4Beta lacks beta_ips"]

  - id: config.beta-stopped
    description: The server should serve the formal content again when a beta release is stopped.
    violation: The formal content is not served again after a beta release is stopped
    expected: the formal content
    defects:
      - id: beta-stop-needs-old-table
        versions: [3.0.0..3.0.2]
        effect: On a new database, the request that stops a beta release fails with status 500, because it needs a table of 2.x.
        checks: [v1, v2, v3, grpc]
        sources: [measured on 3.0.1]
    sources: [spec config-gray-release §4, *all]

  - id: config.tag
    description: The server should serve the release for a tag only to clients that ask for the tag.
    violation: The release for a tag is not served to exactly the clients that ask for the tag
    expected: the tagged content with the tag, the formal content without
    variants: [v1, grpc]
    sources: [spec config-publish-query §3a, *all]

  - id: config.unknown-tag
    description: The server should not serve the formal content to a client that asks for a tag without a release.
    violation: A read with a tag that has no release does not report the configuration as not found
    expected: not found
    variants: [v1, grpc]
    sources: [spec config-publish-query §3a, *all]

  - id: config.beta-before-tag
    description: The server should prefer a beta release to the release for a tag.
    violation: A beta release does not take precedence over the release for a tag
    expected: the beta content
    variants: [v1, grpc]
    sources: [spec config-gray-release §3, *all]

  - id: config.tag-removed
    description: The server should remove the release for a tag, and keep the formal content.
    violation: The release for a tag cannot be removed, or its removal affects the formal content
    expected: not found with the tag, the formal content without
    variants: [v1, grpc]
    defects:
      - id: tag-cannot-be-removed
        versions: [2.5.0..]
        effect: The release for a tag cannot be deleted with the parameter tag, and is still served.
        checks: [v1, grpc]
    sources: [spec config-gray-release §4, *all]

  - id: config.gray-limit
    description: The server may reject more than ten gray releases of a configuration.
    expected: the code 20010 since 2.5.0
    notTested: The limit is a setting, and releases that have it cannot delete what a check would create.
    sources: [spec config-gray-release §3, *grpc]

  - section: History, search and transfer
    id: config.history
    description: The server must record who created, changed and removed a configuration, and when.
    violation: The history of a configuration has missing, incomplete or wrong rows
    expected: three rows, the newest first, and none in another namespace
    variants: [http]
    defects:
      - id: history-clean-up-deletes-new-rows
        versions: [3.2.2..]
        only: [other-database]
        simulatedIn: []
        effect: >-
          With PostgreSQL, the clean-up of old history also deletes new rows: all rows of a configuration that has an old one, and the
          creations of all configurations.
        sources: [the source of 3.2.2 and of the snapshot of 3.3, measured on 3.2.2]
    sources: [spec config-persistence-history §5a, *all]

  - id: config.history-content
    description: The row of the history for a change should have the content before it, to which the console rolls back.
    violation: The history row of a change lacks the former content of the configuration
    expected: the former content
    variants: [http]
    defects:
      - id: history-crosses-namespaces
        versions: [..2.0.4]
        simulatedIn: ["1.4", "2.0"]
        effect: A read of a row of the history ignores the namespace, and so shows the former content of a configuration in another one.
        sweep: [{cases: 'get-(history|previous)\S+ (\(in another namespace|with.* tenant)'}]
        sources: ["measured on 1.4.8 and 2.0.4; HistoryController.checkHistoryInfoPermission compares the namespace since 2.1.0"]
    sources: [spec config-persistence-history §5a, *all]

  - id: config.history-type
    description: The row of the history for a change should have the type before it, so that a rollback keeps the type.
    violation: The history row of a change lacks the former type of the configuration
    expected: the former type in extInfo
    variants: [http]
    defects:
      - id: rollback-loses-type
        severe: true
        versions: [..2.4.3]
        effect: The history does not have the type of a configuration, so a rollback in the console turns it into text.
        checks: [v1, v2]
    sources: ["https://github.com/alibaba/nacos/issues/2334", &six "measured on 1.4.1, 2.0.3, 2.2.3, 2.4.3, 2.5.1 and 3.0.3"]

  - id: config.details
    description: The server should show administrators the type, description, tags, application and times of a configuration.
    violation: The details of a configuration differ from what was published
    lines:
      "1.4": {expected: as published, exceptChecks: [creation-time]}
      3.2.0: {expected: "as published, and the same createTime after an update"}
    variants: [v1, v3, creation-time]
    sources: [*all, "https://github.com/alibaba/nacos/pull/14401"]

  - id: config.id-is-text
    description: The server should send the id of a configuration as a text, because JavaScript rounds large numbers.
    violation: The id of a configuration is not sent as a string of digits
    tier: strict
    expected: digits in quotes
    variants: &management [v1, v3]
    sources: [spec config-resource §1b, *all]

  - id: config.search
    description: The server should find configurations by data id and by a pattern, within one namespace.
    violation: A configuration search by data id or pattern returns the wrong matches or count
    expected: exactly the matches, and their number
    variants: *management
    defects:
      - id: search-lacks-tags
        versions: [3.2.2..]
        only: [other-database]
        simulatedIn: []
        effect: With PostgreSQL, a search lists configurations without their tags, and a search by tag also without description, checksum and type.
        sweep:
          - {cases: 'search-(configs|contents)', properties: [configTags]}
          - {cases: 'search-(configs|contents)\S+ .*with configTags=', properties: [desc, md5, type]}
        explore: [{differences: 'search-configs\..*\.configTags', found: nothing}]
        sources: [measured on 3.2.2, the source of 3.3.2]
      - id: search-ignores-type
        versions: [3.2.2..]
        only: [other-database]
        simulatedIn: []
        effect: With PostgreSQL, a search by pattern counts the configurations of the requested type, but lists those of all types.
        sweep: [{cases: 'search-(configs|contents)\S+ .*with type='}]
        sources: [measured on 3.2.2, the source of 3.3.2]
    sources: [*all]

  - id: config.search-pages
    description: The pages of a search should together have each match once.
    violation: The pages of a configuration search omit or repeat matches, or have the wrong count
    expected: three matches on two pages, and their number
    variants: *management
    sources: [*all]

  - id: config.search-tags
    description: The server should find a configuration only by the tags that it has.
    violation: A configuration search by tag returns the wrong matches or count
    expected: one match for its tag, none for another
    variants: *management
    defects:
      - id: search-by-tag-fails
        severe: true
        versions: [2.3.0]
        effect: An exact search for configurations with a tag fails with status 500.
        checks: [v1]
        sources: [measured on 2.3.0]
    sources: [*all]

  - id: config.removed-by-id
    description: The server should remove a configuration by its id, and no other.
    violation: Removing a configuration by its id leaves it in place, or removes another
    expected: not found, and the content of the other
    variants: *management
    defects:
      - id: removed-by-id-still-served
        versions: [..2.3.2]
        only: [cluster, embedded-storage]
        simulatedIn: []
        effect: A cluster with embedded storage keeps serving a configuration that was deleted by its id, as the console does with a selection.
        checks: [v1]
        scenario: long-outage
        chaos:
          - checks: [chaos.read-back]
            symptoms:
              # Each node serves the configuration until its own comparison with the database, so the nodes differ for a while.
              - code: served-after-deletion
                where:
                  data: [configurations]
                  lastWrite: [delete-config-by-id]
                  read: [get-config]
                  wrong: [missing, extra]
                  nodes: all
                  lasts: to-the-end
              # The answer to a poll is one text with the names of all changed configurations.
              - code: served-after-deletion
                where:
                  data: [configurations]
                  lastWrite: [delete-config-by-id]
                  read: [poll]
                  wrong: [data]
                  nodes: all
                  lasts: to-the-end
        workaround: Delete each configuration by its name.
        sources: ["https://github.com/alibaba/nacos/pull/12086", measured on 2.0.4 and 2.3.2]
    sources: [*all]

  - id: config.id-within-namespace
    description: The server should not remove a configuration by its id if the request names another namespace.
    violation: A request for one namespace can remove a configuration of another by its id
    expected: the configuration stays
    variants: *management
    defects:
      - id: ids-cross-namespaces
        severe: true
        versions: [..2.5.2, 3.0.0..3.2.2, 3.3.0-SNAPSHOT]
        fixSource: Merged pull requests suggest
        simulatedIn: ["1.4", "2.0", "2.2", "2.5", "3.0", "3.2"]
        effect: A user who may write in one namespace can delete the configurations of all others by their ids.
        checks: [v1, v3]
        sources: ["https://github.com/alibaba/nacos/pull/15497", "https://github.com/alibaba/nacos/pull/15498", measured up to 3.3.0-SNAPSHOT]
    sources: [spec config-resource §1b, *all]

  - id: config.cloned
    description: The server should copy a configuration to another data id.
    violation: Cloning a configuration does not produce a copy with the same content
    expected: the same content
    variants: *management
    sources: [*all]

  - id: config.imported
    description: The server should restore a removed configuration from the archive that it has exported.
    violation: Importing an exported archive does not restore a removed configuration
    lines:
      "1.4": &no-metadata {notApplicable: the export with metadata does not exist}
      1.4.2: {expected: "the same content"}
      "2.0": *no-metadata
      2.0.1: {expected: "the same content"}
    variants: *management
    sources: [*all]

  - id: config.transfer-keeps-details
    description: A cloned or imported configuration should keep its type and description.
    violation: A cloned or imported configuration loses its type or description
    lines:
      "1.4": *no-metadata
      1.4.2: {expected: as published}
      "2.0": *no-metadata
      2.0.1: {expected: as published}
    variants: *management
    sources: ["https://github.com/alibaba/nacos/issues/1882", "https://github.com/alibaba/nacos/issues/4672", *all]

  - id: config.export-keeps-tags
    description: A configuration that is exported and imported again should keep its tags.
    violation: A configuration loses its tags when it is exported and imported again
    lines:
      "1.4": *no-metadata
      1.4.2: {expected: as published}
      "2.0": *no-metadata
      2.0.1: {expected: as published}
    variants: *management
    defects:
      - id: export-loses-tags
        severe: true
        versions: [1.4.2..3.3.1]
        simulatedIn: ["1.4", "2.0", "2.2", "2.5", "3.0", "3.2", "3.3"]
        effect: An export and an import lose the tags of configurations. Since 2.5.2 an archive over v1 has them, but no import stores them.
        checks: [v1, v3]
        sources: [nacos b42c4a26be]
    sources: ["https://github.com/alibaba/nacos/issues/13229", *six]

  - id: config.import-policy
    description: An import should replace an existing configuration only with the policy OVERWRITE.
    violation: An import replaces a configuration despite SKIP or ABORT, or keeps it despite OVERWRITE
    lines:
      "1.4": *no-metadata
      1.4.2: {expected: "unchanged after SKIP and ABORT, replaced after OVERWRITE"}
      "2.0": *no-metadata
      2.0.1: {expected: "unchanged after SKIP and ABORT, replaced after OVERWRITE"}
    variants: *management
    defects:
      - id: skipped-import-served
        severe: true
        versions: ["2.5"]
        only: [cluster, embedded-storage]
        simulatedIn: []
        effect: In a cluster with embedded storage, nodes serve the content of an archive although the policy SKIP or ABORT has kept the stored one.
        checks: [v1]
        sources: [measured on 2.5.1 and 2.5.2]
    sources: [*all]

  - id: config.import-conflict-reported
    description: An import should not count a configuration that it has left unchanged as a success.
    violation: An import that leaves a configuration unchanged does not report zero successes
    lines:
      "1.4": *no-metadata
      1.4.2: {expected: "succCount 0"}
      "2.0": *no-metadata
      2.0.1: {expected: "succCount 0"}
    variants: *management
    defects:
      - id: skipped-import-counted
        versions: ["2.5"]
        only: [embedded-storage]
        effect: With embedded storage, an import with SKIP or ABORT reports success for configurations that it did not replace.
        checks: [v1]
        explore: [{differences: '(import|clone)-config\..*', steps: ', (import|clone)-config', ofReference: true}]
    sources: [*all]

  - section: Capacity and storage
    id: config.capacity
    description: The server should show the limits of a namespace, and reject a request that names none.
    violation: The capacity of a namespace lacks its limits, or a request without namespace is accepted
    expected: a positive quota and maxSize, by default 200 and 102400
    variants: *management
    defects:
      - id: capacity-fails-on-derby
        versions: [..2.5.0]
        only: [embedded-storage]
        effect: With embedded storage, the capacity of a group or namespace can be neither read nor set.
        checks: [v1]
      - id: capacity-id-is-number
        versions: [3.3.0-SNAPSHOT]
        fixSource: The source suggests
        simulatedIn: []
        effect: The id of a capacity is a JSON number in place of a text, because Jackson 3 ignores an annotation of Jackson 2.
        sources: ["https://github.com/alibaba/nacos/pull/14945", measured on 3.3.0-SNAPSHOT, nacos e332bc9151]
    sources: [spec config-capacity-ops §1, spec config-capacity-ops §5, *all]

  - id: config.capacity-enforced
    description: The server may reject publications beyond the capacity of a group or namespace.
    expected: only with isCapacityLimitCheck, which is off by default
    notTested: Both outcomes are valid, because no request shows the setting, and a quota cannot be deleted afterwards.
    sources: [spec config-capacity-ops §4, measured on 2.5.1]

  - id: config.database-closed
    description: The server should not run SQL statements from requests unless its settings allow it.
    violation: The server runs SQL statements from requests although its settings do not allow it
    lines:
      "1.4": {notApplicable: there is no such setting}
      2.4.0: {expected: an error}
    variants: *management
    sources: [spec config-capacity-ops §6, *grpc]

tolerated:
  - reason: With its embedded database, Nacos takes _ in a search for any character.
    releases: ..3.0
    sweep: [{cases: 'search-(configs|contents)\S+ \(for a pattern with _|search-(users|roles)\S+ in its'}]
  - reason: Nacos takes * in the namespace of a search for a wildcard, and so lists other namespaces.
    sweep: [{cases: 'search-configs\S+ with (tenant|namespaceId)=.*\*$'}]
  - reason: Whether the case of letters counts depends on the database; see config.case-sensitive.
    sweep: [{cases: '(get|list|search|export)-(config|content|beta|tagged|gray|history|previous)\S+ .* in capitals'}]
  - reason: Whether an import counts the configurations that it has skipped depends on the database.
    sweep: [{cases: '(import|clone)-config', properties: [succCount, skipCount]}]
  - reason: With its embedded database, Nacos exports nothing for a data id that has _ in it.
    releases: 3.2..
    sweep: [{cases: 'export-config\S+ with dataId=tck-c_\{id\}'}]
  - reason: A quota for a group without a name makes Nacos create the quotas of all groups and namespaces, which can take minutes.
    sweep: [{cases: 'set-group-capacity\S+ (without group(Name)?|with group(Name)?=" ?")', unsent: true}]
  - reason: The read of a quota with a blank name creates a row, which Derby then also finds for the empty name.
    sweep: [{cases: 'get-(group-)?capacity\S+ with \w+=" "', unsent: true}]
  - reason: Only the filter for authentication answers a malformed poll with 400, so a server without authentication answers 500.
    sweep: [{cases: 'poll-briefly\S+ with Listening-Configs="a', wording: true}]
  # Source: nacos 2.5.1 EmbeddedConfigInfoGrayPersistServiceImpl.removeConfigInfoGray, and the same method for external storage
  - reason: With an external database, Nacos acknowledges the deletion of a beta that does not exist.
    releases: 2.5..
    unless: [embedded-storage]
    explore: [{differences: 'delete-beta\..*\.outcome', found: accepted, expected: rejected}]
