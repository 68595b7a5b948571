# What each release needs in MySQL, after the schema files of 1.0.0 to 3.2.2. Each row adds to some tables, and a later definition of a
# column replaces an earlier definition. Where a later file has narrowed a column, that width is enough for all releases.
#
#   in       the releases, as in rules.yaml
#   options  the row makes the releases need these tables. Without such a row, a table is compared only if the database has it
#   unused   the schema file has these parts, and no code reads them

# Tables
- tables: [config_info, config_tags_relation, his_config_info, group_capacity, tenant_capacity, tenant_info]
  options: &binary ENGINE=InnoDB DEFAULT CHARSET=utf8 COLLATE=utf8_bin
- {tables: [config_info_aggr], in: {before: 2.5.0}, options: *binary}
- {tables: [config_info_beta, config_info_tag], in: {before: 2.5.1}, options: *binary}
- {tables: [config_info_gray], in: {since: 2.5.0}, options: ENGINE=InnoDB DEFAULT CHARSET=utf8}
- {tables: [users, roles], options: ENGINE=InnoDB}
- {tables: [permissions], in: {since: 1.2.0}, options: ENGINE=InnoDB}
- tables: [pipeline_execution, ai_resource, ai_resource_version]
  in: {since: 3.2.0}
  options: ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_unicode_ci

# Configurations. Since 2.5.1, Nacos still migrates the rows of config_info_beta and config_info_tag if these tables exist.
- tables: [config_info, config_info_beta, config_info_tag, his_config_info]
  parts: id bigint NOT NULL AUTO_INCREMENT, data_id varchar(255) NOT NULL, group_id varchar(128) NOT NULL,
    tenant_id varchar(128) DEFAULT '', app_name varchar(128), content longtext NOT NULL, md5 varchar(32), src_user text, src_ip varchar(20),
    gmt_create datetime NOT NULL DEFAULT CURRENT_TIMESTAMP, gmt_modified datetime NOT NULL DEFAULT CURRENT_TIMESTAMP
- tables: [config_info, config_info_beta, config_info_tag, his_config_info]
  in: {since: 1.4.1}
  parts: src_ip varchar(50)
# Before 2.4.0, the files have the type text, which takes no default. Without a default, older nodes cannot publish.
- tables: [config_info, config_info_beta, his_config_info]
  in: {since: 2.1.0}
  parts: encrypted_data_key varchar(1024) NOT NULL DEFAULT ''
- tables: [config_info]
  parts: group_id varchar(128), type varchar(64), effect varchar(64), c_desc varchar(256), c_use varchar(64), c_schema text,
    PRIMARY KEY (id), UNIQUE KEY uk_configinfo_datagrouptenant (data_id, group_id, tenant_id)
- tables: [config_info_beta]
  parts: beta_ips varchar(1024), PRIMARY KEY (id), UNIQUE KEY uk_configinfobeta_datagrouptenant (data_id, group_id, tenant_id)
- tables: [config_info_tag]
  parts: tag_id varchar(128) NOT NULL,
    PRIMARY KEY (id), UNIQUE KEY uk_configinfotag_datagrouptenanttag (data_id, group_id, tenant_id, tag_id)
- tables: [his_config_info]
  parts: id bigint unsigned NOT NULL, nid bigint unsigned NOT NULL AUTO_INCREMENT, op_type char(10),
    PRIMARY KEY (nid), KEY idx_did (data_id), KEY idx_gmt_create (gmt_create), KEY idx_gmt_modified (gmt_modified)
- tables: [his_config_info]
  in: {since: 2.5.0}
  parts: publish_type varchar(50) DEFAULT 'formal', gray_name varchar(50), ext_info longtext
- tables: [config_info_aggr]
  in: {before: 2.5.0}
  parts: id bigint NOT NULL AUTO_INCREMENT, data_id varchar(255) NOT NULL, group_id varchar(128) NOT NULL,
    tenant_id varchar(128) DEFAULT '', datum_id varchar(255) NOT NULL, app_name varchar(128), content longtext NOT NULL,
    gmt_modified datetime NOT NULL,
    PRIMARY KEY (id), UNIQUE KEY uk_configinfoaggr_datagrouptenantdatum (data_id, group_id, tenant_id, datum_id)
- tables: [config_info_gray]
  in: {since: 2.5.0}
  parts: id bigint unsigned NOT NULL AUTO_INCREMENT, data_id varchar(255) NOT NULL, group_id varchar(128) NOT NULL,
    tenant_id varchar(128) DEFAULT '', gray_name varchar(128) NOT NULL, gray_rule text NOT NULL, content longtext NOT NULL, md5 varchar(32),
    encrypted_data_key varchar(256) NOT NULL DEFAULT '', app_name varchar(128), src_user text, src_ip varchar(100),
    gmt_create datetime(3) NOT NULL DEFAULT CURRENT_TIMESTAMP(3), gmt_modified datetime(3) NOT NULL DEFAULT CURRENT_TIMESTAMP(3),
    PRIMARY KEY (id), UNIQUE KEY uk_configinfogray_datagrouptenantgray (data_id, group_id, tenant_id, gray_name),
    KEY idx_dataid_gmt_modified (data_id, gmt_modified), KEY idx_gmt_modified (gmt_modified)
- tables: [config_tags_relation]
  parts: nid bigint NOT NULL AUTO_INCREMENT, id bigint NOT NULL, data_id varchar(255) NOT NULL, group_id varchar(128) NOT NULL,
    tenant_id varchar(128) DEFAULT '', tag_name varchar(128) NOT NULL, tag_type varchar(64),
    PRIMARY KEY (nid), UNIQUE KEY uk_configtagrelation_configidtag (id, tag_name, tag_type), KEY idx_tenant_id (tenant_id)

# Quotas and namespaces
- tables: [group_capacity, tenant_capacity]
  parts: id bigint unsigned NOT NULL AUTO_INCREMENT, quota int unsigned NOT NULL DEFAULT 0, `usage` int unsigned NOT NULL DEFAULT 0,
    max_size int unsigned NOT NULL DEFAULT 0, max_history_count int unsigned NOT NULL DEFAULT 0,
    max_aggr_count int unsigned NOT NULL DEFAULT 0, max_aggr_size int unsigned NOT NULL DEFAULT 0,
    gmt_create datetime NOT NULL DEFAULT CURRENT_TIMESTAMP, gmt_modified datetime NOT NULL DEFAULT CURRENT_TIMESTAMP, PRIMARY KEY (id)
- tables: [group_capacity]
  parts: group_id varchar(128) NOT NULL DEFAULT '', UNIQUE KEY uk_group_id (group_id)
- tables: [tenant_capacity]
  parts: tenant_id varchar(128) NOT NULL DEFAULT '', UNIQUE KEY uk_tenant_id (tenant_id)
- tables: [tenant_info]
  parts: id bigint NOT NULL AUTO_INCREMENT, kp varchar(128) NOT NULL, tenant_id varchar(128) DEFAULT '', tenant_name varchar(128) DEFAULT '',
    tenant_desc varchar(256), create_source varchar(32), gmt_create bigint NOT NULL, gmt_modified bigint NOT NULL,
    PRIMARY KEY (id), UNIQUE KEY uk_tenant_info_kptenantid (kp, tenant_id), KEY idx_tenant_id (tenant_id)

# Accounts
- tables: [users]
  parts: username varchar(50) NOT NULL, password varchar(500) NOT NULL, enabled boolean NOT NULL
- {tables: [users], in: {before: 2.4.0}, parts: PRIMARY KEY (username)}
- {tables: [users], in: {since: 2.4.0.1}, parts: PRIMARY KEY (username)}
- tables: [roles]
  parts: username varchar(50) NOT NULL, role varchar(50) NOT NULL
- tables: [roles]
  in: {since: 1.2.0}
  parts: UNIQUE KEY idx_user_role (username, role)
- tables: [permissions]
  in: {since: 1.2.0}
  parts: role varchar(50) NOT NULL, resource varchar(128) NOT NULL, action varchar(8) NOT NULL,
    UNIQUE KEY uk_role_permission (role, resource, action)
- tables: [users, roles, permissions]
  in: {since: 2.4.0, before: 2.4.0.1}
  unused: true
  parts: id bigint, PRIMARY KEY (id)

# AI resources
- tables: [pipeline_execution]
  in: {since: 3.2.0}
  parts: execution_id varchar(64) NOT NULL, namespace_id varchar(128), resource_type varchar(32) NOT NULL,
    resource_name varchar(256) NOT NULL, version varchar(64), status varchar(32) NOT NULL, pipeline longtext NOT NULL,
    create_time bigint NOT NULL, update_time bigint NOT NULL, PRIMARY KEY (execution_id)
- tables: [ai_resource, ai_resource_version]
  in: {since: 3.2.0}
  parts: id bigint NOT NULL AUTO_INCREMENT, namespace_id varchar(128) NOT NULL DEFAULT '', name varchar(256) NOT NULL,
    type varchar(32) NOT NULL, c_desc varchar(2048), download_count bigint NOT NULL DEFAULT 0,
    gmt_create datetime NOT NULL DEFAULT CURRENT_TIMESTAMP, gmt_modified datetime NOT NULL DEFAULT CURRENT_TIMESTAMP, PRIMARY KEY (id)
- tables: [ai_resource]
  in: {since: 3.2.0}
  parts: status varchar(32), owner varchar(128) NOT NULL DEFAULT '', scope varchar(16) NOT NULL DEFAULT 'PRIVATE', biz_tags varchar(1024),
    c_from varchar(256) NOT NULL DEFAULT 'local', ext longtext, version_info longtext, meta_version bigint NOT NULL DEFAULT 1,
    UNIQUE KEY uk_ai_resource_ns_name_type (namespace_id, name, type, c_from),
    KEY idx_ai_resource_name (name), KEY idx_ai_resource_type (type), KEY idx_ai_resource_gmt_modified (gmt_modified)
- tables: [ai_resource_version]
  in: {since: 3.2.0}
  parts: status varchar(32) NOT NULL, version varchar(64) NOT NULL, author varchar(128), storage longtext, publish_pipeline_info longtext,
    UNIQUE KEY uk_ai_resource_ver_ns_name_type_ver (namespace_id, name, type, version),
    KEY idx_ai_resource_ver_name (name), KEY idx_ai_resource_ver_status (status), KEY idx_ai_resource_ver_gmt_modified (gmt_modified)
