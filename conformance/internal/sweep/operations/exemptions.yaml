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
  reason: The defect first-partial-update-resets-weight.
- cases: list-instances\.v3-client .*healthyOnly=true
  reason: The defect healthy-only-ignored.
- cases: (import|clone)-config
  properties: [succCount, skipCount]
  reason: The defect skipped-import-counted.
- cases: list-roles\S+ with search=blur($| and with role)
  reason: With its embedded database, Nacos finds no role by a pattern for users that has _ in it.
- cases: export-config\S+ with dataId=tck-c_\{id\}
  releases: "3.2"
  reason: With its embedded database, Nacos exports nothing for a data id that has _ in it.
- cases: (register|create-service)\S+ with (\d+ characters as )?(namespaceId|groupName|serviceName)
  releases: "1.4"
  unsent: true
  reason: Nacos stores a service in a file with its name, which the file system may not allow.
- cases: list-(users|roles|permissions)
  releases: "1.4"
  reason: Nacos ignores most filters of these lists.
