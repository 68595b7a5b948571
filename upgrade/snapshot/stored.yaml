# All that Nacos stores: the columns of the official schemas from 1.4 to 3.2, and the fields of its naming data.
#
#   of          the tables, or the kind of naming data
#   fields      their columns or fields
#   status      compared: saved and compared. unreadable: no API lists it without writing. meaningless: nothing to users
#   seed        where a snapshot has it
#   name        how the output calls what is not compared
#   served      clients get it, so a move loses something with it
#   tags        its rows have the releases for a tag, which the runbook for a move can copy
#   count       the rows that hold it, as the part of a statement after FROM
#   since       the first release that the row applies to; before is the first one that it does not apply to
#   attributes  what the comparison leaves out if a side has a release that the row applies to
#
# A column with two rows is compared, apart from the cases that its unreadable row names.

- of: [config_info]
  fields: [data_id, group_id, tenant_id, content, app_name, type, c_desc, encrypted_data_key, c_use, effect, c_schema]
  status: compared
  seed: [configs.dataId, configs.group, configs.namespace, configs.tenantPublic, configs.content, configs.appName, configs.type,
    configs.desc, configs.encryptedDataKey, configs.use, configs.effect, configs.schema]
- of: [config_tags_relation]
  fields: [tag_name]
  status: compared
  seed: [configs.tags]
- of: [config_info_beta]
  fields: [data_id, group_id, tenant_id, content, app_name, encrypted_data_key, beta_ips]
  status: compared
  seed: [configs.beta]
- of: [config_info_gray]
  fields: [data_id, group_id, tenant_id, content, app_name, encrypted_data_key, gray_name, gray_rule]
  status: compared
  seed: [configs.beta]
  note: For betas.
- of: [tenant_info]
  fields: [tenant_id, tenant_name, tenant_desc]
  status: compared
  seed: [namespaces.id, namespaces.name, namespaces.description]
- of: [users]
  fields: [username, password]
  status: compared
  seed: [users.name, users.passwordHash]
- of: [roles]
  fields: [username, role]
  status: compared
  seed: [roles.user, roles.role]
- of: [permissions]
  fields: [role, resource, action]
  status: compared
  seed: [permissions.role, permissions.resource, permissions.action]
- of: [service]
  fields: [namespaceId, groupName, name, ephemeral, protectThreshold, selector, metadata]
  status: compared
  seed: [services.namespace, services.group, services.name, services.ephemeral, services.protectThreshold, services.selector.expression,
    services.metadata]
- of: [cluster]
  fields: [name, healthChecker, healthyCheckType, healthyCheckPort, defCkport, useInstancePortForCheck, useIPPort4Check, metadata]
  status: compared
  seed: [services.clusters.name, services.clusters.checker.type, services.clusters.checker.path, services.clusters.checker.headers,
    services.clusters.checker.expectedCode, services.clusters.checker.user, services.clusters.checker.password,
    services.clusters.checker.command, services.clusters.checkPort, services.clusters.useInstancePort, services.clusters.metadata]
- of: [instance]
  fields: [ip, port, clusterName, serviceName, ephemeral, weight, enabled, healthy, metadata]
  status: compared
  seed: [services.instances.ip, services.instances.port, services.instances.cluster, services.instances.weight,
    services.instances.enabled, services.instances.healthy, services.instances.metadata]
  note: A key of the metadata with the value null counts as absent.
- of: [switches]
  fields: [defaultPushCacheMillis, defaultCacheMillis, clientBeatInterval, distroThreshold, distroEnabled, healthCheckEnabled,
    autoChangeHealthCheckEnabled, checkTimes, pushEnabled, lightBeatEnabled, sendBeatOnly, disableAddIP, enableStandalone,
    defaultInstanceEphemeral, distroServerExpiredMillis, serverStatusSynchronizationPeriodMillis,
    serviceStatusSynchronizationPeriodMillis, httpHealthParams, tcpHealthParams, mysqlHealthParams, masters, limitedUrlMap,
    pushJavaVersion, pushGoVersion, pushPythonVersion, pushCVersion, pushCSharpVersion]
  status: compared
  seed: [switches.value]

- of: [config_info_tag]
  fields: [data_id, group_id, tenant_id, tag_id, app_name, content]
  status: unreadable
  name: tag variants
  tags: true
  served: true
  count: config_info_tag
  before: 2.5.0
  note: Only a client that knows the tag can read one.
- of: [config_info_gray]
  fields: [gray_name, gray_rule]
  status: unreadable
  name: tag variants and gray releases by rule
  tags: true
  served: true
  count: config_info_gray WHERE gray_name <> 'beta'
  since: 2.5.0
  note: Only a request with the name can read one.
- of: [config_info_beta]
  fields: [data_id]
  status: unreadable
  name: betas without a released configuration
  served: true
  count: config_info_beta b WHERE NOT EXISTS (SELECT 1 FROM config_info c WHERE c.data_id = b.data_id AND c.group_id = b.group_id
    AND c.tenant_id = b.tenant_id)
  before: 2.5.0
  note: The lists have only released configurations.
- of: [config_info_gray]
  fields: [data_id]
  status: unreadable
  name: betas without a released configuration
  served: true
  count: config_info_gray b WHERE gray_name = 'beta' AND NOT EXISTS (SELECT 1 FROM config_info c WHERE c.data_id = b.data_id
    AND c.group_id = b.group_id AND c.tenant_id = b.tenant_id)
  since: 2.5.0
  note: The lists have only released configurations.
- of: [config_info_aggr]
  fields: [data_id, group_id, tenant_id, datum_id, app_name, content]
  status: unreadable
  name: parts of aggregated configurations
  count: config_info_aggr
  before: 2.5.0
  note: The merged content is an ordinary configuration, and is compared.
- of: [config_info]
  fields: [c_use, effect, c_schema]
  status: unreadable
  name: use, effect and schema of configurations
  count: config_info WHERE LENGTH(c_use) > 0 OR LENGTH(effect) > 0 OR LENGTH(c_schema) > 0
  since: 3.0.0
  attributes: [use, effect, schema]
  note: The API of Nacos 3 stores them, but does not show them.
- of: [his_config_info]
  fields: [id, nid, data_id, group_id, tenant_id, app_name, content, md5, encrypted_data_key, op_type, publish_type, gray_name, ext_info,
    gmt_create, gmt_modified, src_user, src_ip]
  status: unreadable
  name: history
  count: his_config_info
  note: No API lists the history of deleted configurations, and none writes a history.
- of: [group_capacity]
  fields: [group_id, quota, max_size, max_aggr_count, max_aggr_size, max_history_count]
  status: unreadable
  name: capacities of groups
  count: group_capacity WHERE quota + max_size + max_aggr_count + max_aggr_size + max_history_count > 0
  note: A request for a capacity creates its row.
- of: [tenant_capacity]
  fields: [tenant_id, quota, max_size, max_aggr_count, max_aggr_size, max_history_count]
  status: unreadable
  name: capacities of namespaces
  count: tenant_capacity WHERE quota + max_size + max_aggr_count + max_aggr_size + max_history_count > 0
  note: A request for a capacity creates its row.
- of: [ai_resource]
  fields: [id, namespace_id, name, type, c_desc, status, biz_tags, ext, c_from, version_info, meta_version, scope, owner, download_count,
    gmt_create, gmt_modified]
  status: unreadable
  name: the AI registry
  served: true
  count: ai_resource
  since: 3.2.0
  note: Left out whole, with its configurations and services.
- of: [ai_resource_version]
  fields: [id, namespace_id, name, type, version, author, c_desc, status, storage, publish_pipeline_info, download_count, gmt_create,
    gmt_modified]
  status: unreadable
  name: the AI registry
  since: 3.2.0
- of: [pipeline_execution]
  fields: [execution_id, resource_type, resource_name, namespace_id, version, status, pipeline, create_time, update_time]
  status: unreadable
  name: the AI registry
  since: 3.2.0
- of: [cluster]
  fields: [healthChecker, metadata]
  status: unreadable
  name: settings of clusters without persistent instances
  note: Since 2.0, a server shows a cluster only while it has instances. They are not in the database.
- of: [instance]
  fields: [weight, enabled, metadata]
  status: unreadable
  name: settings for absent instances
  since: 2.0.0
  note: What an operator has set stays for a minute after the instance has left. It is not in the database.

- of: [config_info, config_info_beta, config_info_tag, config_info_gray]
  fields: [id, md5, gmt_create, gmt_modified, src_user, src_ip]
  status: meaningless
  note: Each write sets the time and the author anew. The checksum follows from the content.
- of: [config_info_aggr]
  fields: [id, gmt_modified]
  status: meaningless
- of: [config_tags_relation]
  fields: [id, nid, data_id, group_id, tenant_id, tag_type]
  status: meaningless
  note: They repeat the configuration. Nacos leaves tag_type empty.
- of: [group_capacity, tenant_capacity]
  fields: [id, usage, gmt_create, gmt_modified]
  status: meaningless
  note: The server counts the usage again.
- of: [tenant_info]
  fields: [id, kp, create_source, gmt_create, gmt_modified]
  status: meaningless
  note: Nacos writes the same kp and create_source for all.
- of: [users]
  fields: [enabled]
  status: meaningless
  note: Nacos writes true, and never reads it.
- of: [app_list]
  fields: [id, app_name, is_dynamic_collect_disabled, last_sub_info_collected_time, sub_info_lock_owner, sub_info_lock_time]
  status: meaningless
  note: Only Derby has this table, and no request fills it.
- of: [app_configdata_relation_subs, app_configdata_relation_pubs]
  fields: [id, app_name, data_id, group_id, gmt_modified]
  status: meaningless
  note: Only Derby has these tables, and no request fills them.
- of: [service]
  fields: [appName, token, owners, resetWeight, enabled, ipDeleteTimeout, pushCacheMillis, lastModifiedMillis, checksum]
  status: meaningless
  note: Only 1.x has them, and no API sets them.
- of: [cluster]
  fields: [serviceName, sitegroup, defIpPort, defaultPort, defaultCheckPort]
  status: meaningless
  note: No API sets them.
- of: [instance]
  fields: [instanceId, lastBeat, marked, mockValid, tenant, app]
  status: meaningless
  note: Each registration sets them anew.
- of: [switches]
  fields: [overriddenServerStatus, doubleWriteEnabled]
  status: meaningless
  note: They describe a moment, and upgrades change them.
- of: [switches]
  fields: [adWeightMap, incrementalList, enableAuthentication, healthCheckWhiteList]
  status: meaningless
  note: No API sets them.
