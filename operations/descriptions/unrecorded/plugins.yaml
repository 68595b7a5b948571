# Source: nacos 3.2.2 core/controller/v3/PluginControllerV3.java, ConsolePluginController.java, cmdb/controllers/OperationController.java
area: plugin
releases: 3.2.0..
probe: list-plugins

parameters:
  # Only a pipeline uses this plugin, and a server has none by default.
  pluginType: {ordinary: ai-pipeline, malformed: [<absent>]}
  pluginName: {ordinary: skill-scanner, malformed: [<absent>, tck-none]}
  # Not the whole list: it shows the database, which two runs need not share.
  typeFilter: {as: {all: pluginType}, ordinary: auth, valid: [ai-pipeline, ai-storage, control, trace, visibility, unknown]}
  enabled: {ordinary: "false", malformed: [<absent>, maybe]}
  localOnly: {valid: ["true"]}
  config: {as: {console: "config[tck]"}, ordinary: "{}", malformed: [<absent>]}
  entry: {ordinary: "{address}", malformed: [<absent>]}
  label: {ordinary: site, malformed: [<absent>]}

states:
  disabled: [switch-plugin enabled=false]

operations:
  - name: list-plugins
    access: admin
    routes: {v3: GET /v3/admin/core/plugin/list, console: GET /v3/console/plugin/list}
    parameters: [typeFilter]
  - name: get-plugin
    access: admin
    routes: {v3: GET /v3/admin/core/plugin/detail, console: GET /v3/console/plugin}
    parameters: [pluginType, pluginName]
  - name: get-plugin-nodes
    access: admin
    routes: {console: GET /v3/console/plugin/availability}
    parameters: [pluginType, pluginName]
  - name: switch-plugin
    access: admin
    routes: {v3: PUT /v3/admin/core/plugin/status, console: PUT /v3/console/plugin/status}
    parameters: [pluginType, pluginName, enabled, localOnly]
    reads: [get-plugin, list-plugins typeFilter=ai-pipeline]
    undo: [switch-plugin enabled=true]
    changesServer: true
    cases:
      on again: {given: disabled, with: enabled=true}
      of a critical plugin: {with: pluginType=ai-storage pluginName=nacos_config}
  - name: configure-plugin
    access: admin
    routes: {v3: PUT /v3/admin/core/plugin/config, console: PUT /v3/console/plugin/config}
    parameters: [pluginType, pluginName, config, localOnly]
    reads: [get-plugin]
    changesServer: true
  - name: get-cmdb-label
    access: anybody
    routes: {v3: GET /v1/cmdb/ops/label}
    parameters: [entry, label]

# A restart must keep the first write and forget the second. All cases share one restart, so each has its own unused plugin.
restarted:
  for this node only:
    with: pluginType=auth pluginName=ldap
    steps: [switch-plugin.v3, switch-plugin.v3 enabled=true localOnly=true]
    reads: [get-plugin]
  for the node of the console only:
    steps: [switch-plugin.console, switch-plugin.console enabled=true localOnly=true]
    reads: [get-plugin]
