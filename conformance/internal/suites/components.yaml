# The components of the architecture of Nacos: https://nacos.io/docs/latest/architecture/.
# requirements are ids of requirements, or prefixes of them that end before a dot. rest says
# what else tests the component, or why no client can.

- name: Service management
  requirements: [naming.lifecycle, naming.heartbeat, naming.discovery, naming.service, naming.health, naming.protection, naming.selection]
- name: Configuration management
  requirements: [config]
- name: Metadata management
  requirements: [naming.metadata, config.details, config.search-tags, namespace]
- name: Push
  requirements: [naming.push, naming.connection, config.notified, config.poll-held, config.push-repeated, config.fuzzy-watch]
- name: Addressing
  requirements: [naming.cluster.same-members]
  rest: Whether the members come from a file or an address server is a setting of the start, and does not show in any response.
- name: Capacity
  requirements: [config.capacity, config.capacity-enforced, config.large-content, config.field-lengths]
- name: Traffic control
  requirements: [ops.rebalanced, ops.connections-counted, ops.connection-limit, naming.operator.limited-paths]
- name: Caching
  requirements: [config.visible-in-time, config.replaced, naming.lifecycle.read-after-write, auth.revoked]
  rest: Snapshots and failover files are on the machine of the client.
- name: Start modes
  requirements: [ops.start-mode, ops.function-mode, naming.operator.ready]
- name: Consistency
  requirements: [naming.cluster, config.cas-one-winner, lock]
  rest: "Chaos runs test it under faults."
- name: Storage
  requirements: [config.stored, namespace.stored, config.acknowledged-is-stored, config.database-closed]
  rest: "`--mysql` runs all checks on an external database."
- name: Metrics
  requirements: [ops.metric-names, naming.operator.pushes-counted]
- name: Trace
  rest: Trace events go to log files and to plugins inside the server; no request reads them.
- name: Audit
  requirements: [config.history, config.history-content]
- name: Users
  requirements: [auth.login, auth.wrong-password, auth.accounts-created, auth.password-changed, auth.token-expires]
- name: Rights
  requirements: [auth]
- name: Plugins
  requirements: [config.encryption]
  rest: Plugins are loaded at the start. Those for authentication and storage are tested through the areas auth and config.
- name: CMDB
  rest: Labels come from a plugin that no release contains, so every query is empty.
- name: Notification
  requirements: [config.notified, naming.push]
  rest: The event bus is inside the server; clients see only the pushes that it causes.
- name: Console
  requirements: [namespace.renamed, config.search, config.imported, config.cloned, naming.operator.clients-listed]
  rest: The requests behind the pages are tested on the main port, and with `--console` or `--dist` on the console port of Nacos 3. The pages are not tested.
- name: SDK
  requirements: [config.sdk, naming.redo]
  rest: Rules for client libraries are tested only as far as nacos-sdk-go depends on the server for them.
- name: Agent
  rest: Sidecars and DNS agents are separate programs, which use the same APIs as clients.
- name: CLI
  rest: Command-line tools are separate programs, which use the API for administrators.
