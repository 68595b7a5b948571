# Cases in which a correct server may differ from the recorded release. They only need an answer, or are compared without some properties.
- cases: search-(configs|contents)\S+ \(for a pattern with _|search-(users|roles)\S+ in its
  releases: ..3.0
  reason: With its embedded database, Nacos takes _ in a search for any character.
- cases: search-configs\S+ with (tenant|namespaceId)=.*\*$
  reason: Nacos takes * in the namespace of a search for a wildcard, and so lists other namespaces.
- cases: (get|list|search|export)-(config|content|beta|tagged|gray|history|previous)\S+ .* in capitals
  reason: Whether the case of letters counts depends on the database; see config.case-sensitive.
- cases: login\S+ \(with a byte after
  releases: ..2.5
  reason: Nacos ignores all but the first 72 bytes of a password.
- cases: update-partly\S+ .*without weight
  properties: [weight]
  defect: first-partial-update-resets-weight
- cases: list-instances\.v3-client .*healthyOnly=true
  defect: healthy-only-ignored
- cases: list-services\S+ with selector
  defect: service-selector-ignored
- cases: (import|clone)-config
  properties: [succCount, skipCount]
  reason: The defect skipped-import-counted.
- cases: list-roles\S+ with search=blur($| and with role)
  reason: With its embedded database, Nacos finds no role by a pattern for users that has _ in it.
- cases: export-config\S+ with dataId=tck-c_\{id\}
  releases: "3.2"
  reason: With its embedded database, Nacos exports nothing for a data id that has _ in it.
- cases: (register|create-service)\S+ with (\d+ characters as )?(namespaceId|groupName|serviceName)
  releases: ..2.0
  unsent: true
  reason: Nacos stores a service in a file with its name, which the file system may not allow.
- cases: list-(users|roles|permissions)
  releases: "1.4"
  reason: Nacos ignores most filters of these lists.
- cases: search-(configs|contents)
  properties: [configTags]
  defect: search-lacks-tags
- cases: search-(configs|contents)\S+ .*with configTags=
  properties: [desc, md5, type]
  defect: search-lacks-tags
- cases: search-(configs|contents)\S+ .*with type=
  defect: search-ignores-type
- cases: list-(users|roles|permissions)\S+ \(on a
  defect: accounts-not-paged
- cases: list-listened
  defect: listened-list-empty
- cases: list-publishe\S+ \(of .*a batch
  defect: batch-publisher-unlisted
- cases: update\.\S+ \(persistent
  unsent: true
  defect: persistent-metadata-stays
- cases: get-client-copies\.v1-cluster
  properties: [cacheData, snapshotData]
  reason: Nacos asks its members over HTTP, without a token. So the answer depends on the settings of authentication.
- cases: list-subscribing-clients
  defect: subscribers-need-address
- cases: publish-beta\S+ (\(again|\(with an outdated|\d+ ms before)
  properties: [betaIps]
  defect: beta-keeps-addresses
- cases: get-(history|previous)\S+ (\(in another namespace|with.* tenant)
  releases: ..2.0
  reason: Nacos shows the history of other namespaces.
- cases: list-subscribers\S+ with pageNo=2$
  releases: "2.0"
  properties: [count]
  reason: Nacos counts no subscribers for a page beyond the end.
- cases: update\S+ \d+ ms before "(update-partly|\w+-metadata)
  reason: Nacos reads the old values before it writes, so one of the two changes can be lost.
- cases: \S+ \d+ ms before "(update-partly|\w+-metadata)
  releases: "1.4"
  reason: Nacos writes the whole instance back, so it can also undo a registration or a deregistration.
- cases: delete-service\S+ \d+ ms before "update-service
  reason: Nacos looks for the service before it writes, so the update can bring it back.
- cases: set-group-capacity\S+ (without group|with group=" ?"), beside
  unsent: true
  reason: Nacos then creates the quotas of all groups and namespaces, which can take minutes.
- cases: get-(group-)?capacity\S+ with \w+=" "
  unsent: true
  reason: The read creates a row, which Derby then also finds for the empty name.
- cases: poll-briefly\S+ with Listening-Configs="a
  wording: true
  reason: Only the filter for authentication makes a 400 of this error, so a server without authentication answers 500.

# The reference server differs from the release in these details, on which no client depends.
- cases: get-beta\.v1
  releases: 2.0..2.2
  properties: [lastModified]
  reason: Only these releases show the time of a beta.
- cases: (get-service|list-cluster)\.v1 with serviceName=" ?"
  wording: true
  reason: The error for a blank name has the default group in it.
- cases: \S+\.grpc with \S+=" "|publish\.grpc with .*additionMap
  releases: "2.2"
  wording: true
  reason: A space counts as no value, and a refused publication has the code 500 in place of 400.
- cases: import-config\.console with file=(stray|.*without metadata)
  releases: "3.2"
  wording: true
  reason: An archive without metadata is refused with status 500 in place of 200.
