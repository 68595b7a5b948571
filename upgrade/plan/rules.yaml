# What is known about upgrades. A range includes "since" and excludes "before"; write both with their patch number.
#
#   from, to  the ranges of the old and the new version
#   new       the new version is in this range and the old one is not. If both are, what the probe finds for certain is a note.
#             That does not hold for settings with which the new version does not start, unless the old servers were seen running.
#   if        conditions (rules.go), all of which must hold
#   probe     what to look for (probes.go, cause.go), with the arguments in "names". Without one, the rule always gives a finding.
#   level     problem by default. It is note whenever a condition or the probe is not certain.
#   runbook   the commands of a runbook solve the finding, or stop before it does harm
#   defect    the id of the cause in the catalogue of requirements. The old or the new version must have that defect.
#             In the title, {releases} stands for its releases.
#   consequence  does not start, loses data, breaks clients, or other
#   summary   the line on the first screen; the title by default. The names of the causes follow a colon, or replace a final {names}
#   about     the name of the cause, if the probe gives no names
#   source    classes and files are those of alibaba/nacos; "measured" is on real servers
#
# A rule that begins with a release which was not recorded (internal/release) says in its finding that no run has confirmed it.

newest: "3.3"

# In ascending order. After a stop, "from" is that stop.
stops:
  - id: path
    from: {before: 1.2.0}
    to: {since: 2.0.0}
    via: 1.4.8
    consequence: other
    title: Versions before 1.2 cannot be upgraded to 2.x.
    next: Upgrade to 1.4.8 first.
    source: upgrade manual of 2.0
  - id: path
    from: {before: 2.0.0}
    to: {since: 2.2.0}
    if: [cluster]
    via: 2.0.4
    consequence: loses data
    summary: Nacos 2.2 and later do not read the naming data of 1.x, so go through 2.0.4
    title: Nacos 2.2 and later do not read the naming data of 1.x. Persistent instances, service settings and switches are silently lost.
    next: Take a cluster through 2.0.4, with the risks listed for that step. Or use nacos-tck snapshot before, and snapshot restore afterwards.
    source: measured from 1.4.8 to 2.2.3 and 2.5.1; 2.2.0 removes UpgradeJudgement
  - id: path
    from: {before: 2.0.0}
    to: {since: 3.0.0}
    via: 2.5.1
    consequence: other
    title: Nacos 3 does not support an upgrade from 1.x.
    next: Go through 2.5.1.
    source: upgrade manual of 3.0
  - id: rehearsed-path
    from: {before: 2.1.0}
    to: {since: 3.0.0}
    if: [cluster]
    via: 2.5.1
    level: note
    consequence: other
    title: The manual allows a jump from 2.0 to 3.0, but only the path through 2.5.1 was rehearsed.
    next: Go through 2.5.1, or rehearse the jump yourself.
    source: upgrade manual of 3.0
  - id: namespace-migration
    from: {before: 3.0.0}
    to: {since: 3.3.0}
    via: 3.0.3
    consequence: loses data
    title: Nacos 3.3 no longer moves configurations from the namespace "" to public.
    next: Go through a version from 3.0 to 3.2.
    source: upgrade manual of 3.3

rules:
  # The present state
  - id: health
    if: [first step]
    probe: unhealthy
    consequence: breaks clients
    title: The cluster is not healthy, so stopping a node can stop all.
    next: Repair it before the upgrade. Errors of Raft are in logs/protocol-raft.log.
    source: the member lists
  - id: health
    if: [first step]
    probe: no member list
    level: note
    consequence: other
    title: It is not known whether the cluster is healthy.
    next: Log in as an administrator with --user.
    source: the member lists
  - id: upgrade-mode
    to: {since: 2.0.0}
    if: [first step]
    probe: 1.X mode
    consequence: breaks clients
    summary: Nodes are still in 1.x mode
    title: Nodes are still in 1.x mode. They refuse gRPC naming, and disagree with nodes in 2.x mode.
    next: Stop gRPC clients and persistent writes, delete empty services, and wait. Closing double write forces the mode change, but loses
      the services in service.V1.not.in.V2.
    source: measured on 2.0.4; alibaba/nacos#9185
  - id: double-write
    runbook: true
    from: {since: 2.0.0, before: 2.1.0}
    to: {since: 2.2.0}
    if: [first step, cluster]
    probe: double write
    consequence: other
    title: &double-write Double write is on, which 2.2 no longer has.
    next: &close Set the switch doubleWriteEnabled to false once all nodes are in 2.0 mode. There is no way back to 1.x afterwards.
    source: upgrade manual of 2.0
  - id: double-write
    runbook: true
    from: {since: 2.1.0, before: 2.2.0}
    to: {since: 2.2.0}
    if: [first step, cluster, support for 1.x]
    probe: double write
    consequence: other
    title: *double-write
    next: *close
    source: DoubleWriteEventListener of 2.1.2, which ignores the switch without nacos.core.support.upgrade.from.1x

  # Going back
  - id: downgrade
    from: {since: 2.0.0}
    to: {before: 2.0.0}
    consequence: loses data
    title: Going back to 1.x loses gRPC clients, and persistent instances unless double write was always on.
    next: Move the clients to 1.x first, and take a snapshot. Stop persistent writes, because a node can miss those made while it is down.
    source: measured from 2.0.4 to 1.4.8
  - id: downgrade
    if: [downgrade]
    level: note
    consequence: other
    title: This is a downgrade, for which there are few rules here.
    next: &rehearse Rehearse it with nacos-tck upgrade --from … --to ….
    source: the two versions
  - id: raft-identity
    from: {since: 3.2.4}
    to: {before: 3.2.4}
    if: [cluster]
    level: note
    consequence: other
    title: Once all nodes have run 3.2.4 or later, Raft refuses older nodes, which do not send the server identity.
    next: Do not count on going back node by node. Plan a stop of the whole cluster, and rehearse it.
    source: &raft-identity alibaba/nacos#15687; nacos-group/nacos-group.github.io#1145

  # Leaving 1.x
  - id: path
    runbook: true
    from: {before: 2.0.0}
    to: {since: 2.0.0}
    if: [single server]
    probe: naming data
    consequence: loses data
    summary: A single server loses the persistent instances, service metadata and thresholds of 1.x
    title: A single server loses the persistent instances, service metadata and thresholds of 1.x, whichever 2.x comes next.
    next: Save them with nacos-tck snapshot before the upgrade, and put them back with snapshot restore afterwards.
    source: measured from 1.4.8 to 2.0.4 and 2.5.1
  - id: upgrade-from-1x
    runbook: true
    from: {before: 2.0.0}
    to: {since: 2.1.0, before: 2.2.0}
    if: [cluster]
    probe: property is off
    names: [nacos.core.support.upgrade.from.1x]
    consequence: loses data
    summary: Nacos 2.1 takes over the data of 1.x only with {names}
    title: Nacos 2.1 takes over the data of 1.x only with a setting.
    next: Set it to true on every node.
    source: UpgradeJudgement of 2.1.0
  - id: data-warmup
    runbook: true
    from: {before: 2.0.0}
    to: {since: 2.0.0}
    if: [cluster]
    probe: property is on
    names: [nacos.naming.data.warmup]
    consequence: breaks clients
    summary: The first new node stays DOWN with the warm-up of data
    title: With the warm-up of data, which the official images turn on, the first new node stays DOWN ("Distro protocol is not initialized").
    next: Set the property to false for the new nodes; in an image, add -Dnacos.naming.data.warmup=false to JAVA_OPT.
    source: measured from 1.4.8 to 2.0.4 in containers; DistroLoadDataTask waits for data that only 2.x can send
  - id: file-encoding
    runbook: true
    from: {before: 2.0.0}
    to: {since: 2.0.0, before: 2.2.0}
    if: [cluster, default encoding]
    level: note
    consequence: loses data
    summary: Without UTF-8 in Java, new nodes damage non-ASCII metadata
    about: file.encoding
    title: Where UTF-8 is not the default of Java, as in the image of 2.0.4, new nodes turn non-ASCII metadata into question marks.
    next: Start them with -Dfile.encoding=UTF-8; in an image, add it to JAVA_OPT.
    source: measured from 1.4.8 to 2.0.4 in containers; NamingProxy of 2.0.4 uses the default charset
  - id: empty-services
    from: {before: 2.0.0}
    to: {since: 2.0.0, before: 2.2.0}
    if: [cluster]
    probe: empty services
    consequence: breaks clients
    title: Services without instances keep the cluster in 1.x mode.
    next: Delete them.
    source: measured from 1.4.8 to 2.0.4
  - id: upgrade-state
    from: {before: 2.0.0}
    to: {since: 2.0.2, before: 2.2.0}
    if: [cluster]
    probe: upgrade.state
    consequence: loses data
    summary: The node would start in 2.0 mode, with empty lists
    about: data/upgrade.state
    title: The node would start in 2.0 mode, with empty lists.
    next: Delete this file on every node.
    source: measured on 2.0.4; UpgradeStates of 2.0.2
  - id: switch-to-2
    from: {before: 2.0.0}
    to: {since: 2.0.0, before: 2.2.0}
    if: [cluster]
    level: note
    consequence: breaks clients
    summary: gRPC clients and persistent writes can keep nodes in 1.x mode, or stop Raft
    title: gRPC clients and persistent writes can keep some nodes in 1.x mode. The writes, removals too, can also stop Raft for good.
    next: Stop both before the first node, and start them only when every node is in 2.0 mode.
    source: measured from 1.4.8 to 2.0.4
  - id: raft-log
    runbook: true
    defect: raft-read-taken-for-write
    from: {since: 1.4.0, before: 2.0.0}
    to: {since: 2.0.0, before: 2.2.0} # the releases that read the data of 1.x
    if: [cluster]
    probe: leader reads
    consequence: breaks clients
    summary: The new version cannot replay reads in the old Raft log
    title: The new version cannot replay reads in the Raft log of the old one, and then answers naming requests with 503.
    next: Have each node write a Raft snapshot (Nacos does so every 30 minutes), and watch the first new node for 15 s before you go on.
    source: measured from 1.4.8 to 2.0.4; ProtoMessageUtil tells reads from writes only since 1.4.4 and 2.1.0
  - &raft-format
    id: raft-format
    runbook: true
    from: &new-rocksdb {since: 1.4.4, before: 2.0.0}
    to: &old-rocksdb {since: 2.0.0, before: 2.2.1}
    if: [cluster, old Raft files]
    probe: RocksDB tables
    consequence: breaks clients
    summary: The new version cannot use the old Raft log
    about: data/protocol/raft/*/log
    title: The new version has an older RocksDB, and cannot read the Raft log of the old one. The upgrade seems to work, but at the next
      restart naming answers 503 on every node ("Unknown Footer version").
    next: Do as the runbook does. Run nacos-tck upgrade prepare, and then start the new version on one node after the
      other without the folders data/protocol/raft/*/log.
    source: measured from 1.4.8 to 2.0.4; pom.xml has JRaft 1.3.9 since 1.4.4, but at most 1.3.8 from 2.0.0 to 2.2.0.1
  - <<: *raft-format
    from: {since: 2.2.1}
    if: [old Raft files]
    next: &without-logs For each node in turn, write a Raft snapshot, and start the other version without the folders data/protocol/raft/*/log.
    source: the same releases of JRaft, on the way back
  - id: raft-format
    runbook: true
    from: *old-rocksdb
    to: &rocksdb8 {since: 2.3.1}
    probe: RocksDB tables
    if: [old Raft files]
    consequence: breaks clients
    summary: The new version cannot use the old Raft log
    about: data/protocol/raft/*/log
    title: The RocksDB of the new version cannot compact a Raft log that the old version has shortened before a restart. That Raft group
      then stops with ERROR_TYPE_LOG ("Compaction number of input keys does not match").
    next: *without-logs
    source: measured from 2.0.4 to 2.5.1; pom.xml has JRaft 1.3.14, with RocksDB 8.8, since 2.3.1
  - id: service-settings
    runbook: true
    from: &with-jraft {since: 1.4.0, before: 2.0.0}
    to: &with-modes {since: 2.0.0, before: 2.2.0}
    if: [cluster]
    level: note
    consequence: loses data
    summary: Without nacos-tck upgrade prepare, services lose their thresholds, metadata and health checks
    title: The new version converts the threshold, metadata and health checks of a service only if the Raft log has a recent write of that
      service. Otherwise they are lost.
    next: Run nacos-tck upgrade prepare right before you replace the first node.
    source: measured from 1.4.8 to 2.0.4; Service.update of 2.0.4
  - id: ports
    runbook: true
    new: {since: 2.0.0}
    level: note
    if: [unknown ports]
    consequence: breaks clients
    title: Nacos 2 needs two more ports.
    next: Open the main port + 1000 for clients, and + 1001 between the nodes.
    source: upgrade manual of 2.0
  - id: port-conflict
    probe: conflicting ports
    consequence: does not start
    summary: A node cannot get one of its ports on its host
    about: the ports of the members
    title: A node cannot get one of its ports on its host, and does not start.
    next: Change the main ports first. A node also takes its port - 1000, and since Nacos 2 its port + 1000 and + 1001. For Nacos 3,
      give each node of a host its own nacos.console.port.
    source: alibaba/nacos#4873 and alibaba/nacos#6145

  # Containers
  - &unpublished
    id: unpublished-port
    to: {since: 2.0.0}
    if: [first step with gRPC]
    probe: unpublished ports
    names: [clients]
    level: note
    consequence: breaks clients
    summary: Not published for gRPC clients from outside
    title: gRPC clients cannot connect from outside, because the main port + 1000 (9848) is not published beside the main port.
    next: Publish it exactly 1000 above the published main port. Clients of 1.x, and clients that reach the container itself, do not need it.
    source: GrpcSdkClient
  - <<: *unpublished
    from: {before: 2.0.0}
    if: [cluster]
    names: [nodes]
    consequence: breaks clients
    summary: Not published for members on other hosts
    title: Members on other hosts cannot connect, because the main port + 1001 (9849) is not published beside the main port.
    next: Publish it exactly 1001 above the published main port.
    source: GrpcClusterClient
  - <<: *unpublished
    from: {before: 3.0.0}
    to: {since: 3.0.0}
    if: [own console]
    names: [console]
    consequence: other
    summary: Not published for the console of Nacos 3
    title: The console of Nacos 3 has its own port, which is not published.
    next: Publish it for the people who use the console.
    source: upgrade manual of 3.0
  - id: image-variables
    runbook: true
    probe: missing variables
    consequence: does not start
    summary: The image exits without {names}
    title: The new image exits without the variables for the token secret and the server identity, also if authentication is off.
    next: Set them, the same on every node. The images of Nacos 3 demand them even if mounted properties have the values.
    source: docker-startup.sh of the images since 3.0.0
  - &data-volume
    id: data-volume
    runbook: true
    if: [first step, single server, embedded storage, usable Derby]
    probe: data without a volume
    names: [removal]
    consequence: loses data
    summary: A new container starts empty, without a volume for {names}
    title: All data is inside the container, so a new container starts empty.
    next: Save it with nacos-tck snapshot --contents, and mount a volume. The runbook for Compose carries the data over.
    source: the definition of the container
  - <<: *data-volume
    runbook: false
    if: [first step, single server, embedded storage]
    names: [stop]
    next: &restore Save it with nacos-tck snapshot --contents, and restore it to a new server with a volume.
  - {<<: *data-volume, runbook: false, if: [first step, single server, embedded storage, unusable Derby], next: *restore}
  - <<: *data-volume
    runbook: false
    if: [first step, single server]
    names: [Raft]
    level: note
    consequence: loses data
    summary: Persistent instances, service settings and switches have no volume
    title: Persistent instances, service settings and switches are inside the container, so a new container lacks them.
  - &cluster-volume
    <<: *data-volume
    if: [first step, cluster, embedded storage]
    names: [cluster]
    summary: Nodes that are replaced together lose the data of Raft, without a volume for {names}
    title: The data of Raft is inside the containers. It has the persistent instances, and with embedded storage all configurations and
      accounts. A new container gets it from the other nodes, so it is lost if all are replaced at once, as by docker compose up.
    next: Take a snapshot, and replace one node after the other, as the runbook does. Give each node a volume.
  - {<<: *cluster-volume, if: [first step, cluster, external database], level: note}
  - id: raft-address
    from: {since: 2.0.0}
    if: [first step, single server]
    probe: new address
    level: note
    consequence: loses data
    summary: With another address, a new container cannot use the Raft data of the old one
    title: Raft stores its data under the address of the server. A new container with another address elects no leader, and lacks the
      persistent instances and the settings of services.
    next: Take a snapshot first. Keep the present address in NACOS_SERVER_IP. Or give the server a fixed host name and
      PREFER_HOST_MODE=hostname, start it without data/protocol, and restore the snapshot.
    source: measured on 2.5.1; alibaba/nacos#12341
  - id: start-command
    probe: wrong shell
    consequence: does not start
    summary: The sh of the image cannot run the start script in {names}
    title: The images since 3.2 and the slim images are Ubuntu or Debian, whose sh cannot parse docker-startup.sh.
    next: Run the script with bash, or leave the command to the image.
    source: the Dockerfiles of the images
  - id: hidden-file
    probe: missing file
    names: [conf/nacos-logback.xml]
    consequence: does not start
    summary: A mount hides a file that the image needs
    title: A mount hides conf/nacos-logback.xml of the image, without which the server does not start.
    next: Copy that file from the new image into your folder, or mount only conf/application.properties.
    source: measured on 3.2.2; docker-startup.sh of the images
  - id: hidden-file
    probe: mounted jar
    consequence: does not start
    summary: A mount hides the server of the new image
    title: A mount hides the server of the new image. The container runs the jar of that mount, or does not start.
    next: Mount only data, logs and your own files.
    source: docker-startup.sh of the images
  - &derby-schema
    id: hidden-file
    to: {since: 2.1.2}
    if: [embedded storage]
    probe: old Derby schema
    names: [conf/derby-schema.sql, config_info, config_info_gray]
    consequence: does not start
    summary: A mount hides the new tables of Derby
    title: A mounted schema file hides the schema of the new image, so Derby lacks tables and the server does not start.
    next: Delete that file from your folder, or replace it with the file of the new version.
    source: measured on 2.5.1; LocalDataSourceServiceImpl
  - {<<: *derby-schema, to: {before: 2.1.2}, names: [conf/schema.sql, config_info]}
  - <<: *derby-schema
    to: {since: 3.2.0}
    names: [conf/derby-schema.sql, ai_resource, ai_resource_version, pipeline_execution]
    consequence: breaks clients
    title: A mounted schema file hides the schema of the new image, so Derby lacks the tables of the AI registry.
  - id: settings-file
    probe: ignored file
    consequence: other
    summary: The new image ignores all settings in {names}
    title: The new image ignores a mounted file, whatever settings it has.
    next: Move its settings to the variables of the container or to conf/application.properties, and remove the mount.
    source: docker-startup.sh of the images; nacos-group/nacos-docker#188
  - id: java-options
    probe: refused sizes
    consequence: does not start
    summary: Java refuses the size in {names}
    title: Java refuses a size with a fraction, with quotes, or with a unit such as Gi or MB. A number without a unit means bytes.
    next: Write a whole number with m or g, such as 512m.
    source: measured on Java 17; docker-startup.sh of the images
  - &probe
    id: probe
    probe: failing probes
    names: [awaited]
    consequence: does not start
    summary: The server counts as started only if it answers its {names}
    title: A probe asks for a port or a route that the new version lacks. The pod is then restarted or never ready, and services that wait
      for a healthy server never start.
    next: Change it together with the image.
    source: the routes and ports of each release; measured on 2.0.4, 2.2.3, 2.5.1 and 3.2.2
  - <<: *probe
    names: []
    consequence: other
    summary: The container is healthy only if the server answers its {names}
    title: The health check asks for a port or a route that the new version lacks, so the container stays unhealthy.
  - id: java-options
    probe: Java options
    consequence: does not start
    summary: Java refuses options in {names}
    title: The Java of the new version does not start with some of your options.
    next: Remove them. The images of Nacos 3 have Java 17. The script of 1.4.6–1.4.8 and 2.2.3–2.5 chooses the collector CMS.
    source: measured on Java 8 and 17; docker-startup.sh of the images
  - id: java-options
    probe: heap
    consequence: does not start
    summary: Java refuses a JVM_XMX below {names}
    title: Java does not start with an initial heap above its maximum.
    next: Set JVM_XMS to at most JVM_XMX.
    source: measured on 2.0.4; the Dockerfile of the images
  - id: missing-database
    probe: missing database
    consequence: does not start
    summary: The connection to the database needs {names}
    title: The server needs an external database, and lacks settings for it.
    next: Set them. For embedded storage, name no platform, and set MODE=standalone or EMBEDDED_STORAGE=embedded.
    source: measured on 2.5.1; ExternalDataSourceProperties
  - id: unread-file
    if: [first step]
    probe: unread overrides
    consequence: does not start
    summary: Not read, so add it with another --home if you use it
    title: Another Compose file has the same service, and was not read.
    next: If you use it, name all your files with one --home each, in the order of your options -f.
    source: the folder of the Compose file

  # The five facts
  - id: deployment-change
    probe: changed facts
    consequence: breaks clients
    title: With your settings, the new version has another mode, storage, authentication, port or list of members.
    next: Set what you want explicitly, under the names that the new version reads.
    source: the settings that each version uses
  - id: lost-variable
    probe: lost variables
    consequence: other
    title: The new node lacks a variable from which the running node has its database, its login or an address.
    next: Set the variable where the new node starts, or write its value into the new properties.
    source: the environment of the running node

  # Storage
  - id: missing-platform
    to: {since: 2.2.0}
    probe: missing platform
    consequence: does not start
    summary: No setting names the kind of database
    title: Before 2.2, a cluster uses MySQL although no setting names the platform. The new version then does not start ("dataSource or
      tableName is null").
    next: Set spring.sql.init.platform=mysql on every node; in a container, set SPRING_DATASOURCE_PLATFORM=mysql.
    source: measured from 1.4.8 to 2.5.1; ExternalDataSourceServiceImpl of 2.2.0; nacos-group/nacos-docker#319
  - id: switches
    runbook: true
    from: {before: 2.4.1}
    to: {since: 2.4.1}
    if: [single server, old Raft files]
    probe: changed switches
    consequence: loses data
    summary: A single server gets the default switches again
    title: A single server gets the default switches again, because Nacos 2.4.1 and later read them only from Raft.
    next: Take a snapshot first. After the upgrade, set the switches again with nacos-tck snapshot restore.
    source: measured from 2.0.4 to 2.5.1; 2.4.1 removes StandalonePersistentServiceProcessor
  - id: derby
    new: {since: 2.1.0}
    if: [embedded storage, old database]
    consequence: breaks clients
    summary: The new version cannot publish to Derby from before 2.1
    about: data/derby-data
    title: Embedded storage (Derby) from before 2.1 lacks the column encrypted_data_key. The new version gets ready, but cannot publish.
    next: Move to new servers. With --runbook, this check writes the commands for that.
    source: measured from 1.4.8 and 2.0.4 to 2.5.1, and from 2.0.4 to 2.2.3; alibaba/nacos#10635
  - id: derby-version
    new: {since: 3.3.0}
    if: [embedded storage, old database]
    level: note
    consequence: loses data
    summary: Nacos 3.3 has a newer Derby, without a known way back
    title: Nacos 3.3 has Derby 10.16 in place of 10.14. It reads the old files, but no way back to an older release is known.
    next: Keep a copy of data/derby-data from before the upgrade, as the runbook does, and roll back only from that copy.
    source: alibaba/nacos#15919
  - id: database
    if: [external database]
    probe: incomplete schema
    consequence: does not start
    summary: The database needs new tables, columns or keys
    title: Without all tables, columns, widths and unique keys of its schema, the new version does not start, or fails on some writes.
    next: Add them before the first node is upgraded. For MySQL, --runbook writes the statements to schema.sql.
    source: the official schemas for MySQL; measured on 2.0.4 and 2.5.1
  - id: database-unused
    probe: unused in schema
    level: note
    consequence: other
    title: The schema file of the new version has parts that your database lacks, and that Nacos does not use.
    next: You need not add them.
    source: alibaba/nacos#12396
  - id: database-default
    from: {before: 2.1.0}
    to: {since: 2.1.0}
    if: [cluster]
    probe: no default
    names: [config_info.encrypted_data_key, config_info_beta.encrypted_data_key, his_config_info.encrypted_data_key]
    consequence: breaks clients
    title: &no-default Old nodes cannot publish while a new column has no default.
    next: Change each to varchar(1024) NOT NULL DEFAULT ''. MySQL refuses this default for the type text.
    source: measured on 2.0.4; alibaba/nacos#10639
  - id: database-default
    from: {before: 2.5.0}
    to: {since: 2.5.0}
    if: [cluster]
    probe: no default
    names: [his_config_info.publish_type, his_config_info.gray_name, his_config_info.ext_info]
    consequence: breaks clients
    title: *no-default
    next: Allow NULL in these columns.
    source: mysql-schema.sql of 2.5.0
  - id: database
    new: {since: 3.3.0}
    if: [external database, search of AI resources]
    probe: missing in schema
    names: [ai_resource_search_document, ai_resource_search_chunk, ai_resource_task]
    consequence: breaks clients
    title: Nacos 3.3 needs new tables in an external database for its search of AI resources.
    next: Add them as in the schema file of the new version, before the first node is upgraded. Or set nacos.ai.resource.search.enabled=false.
    source: upgrade manual of 3.3
  - id: database-width
    new: {since: 3.3.0}
    if: [external database]
    level: note
    consequence: other
    title: Nacos 3.3 widens the column permissions.resource.
    next: Give it the type that it has in the schema file of the new version.
    source: upgrade manual of 3.3
  - id: database-width
    new: {since: 3.3.0}
    if: [no MySQL]
    level: note
    consequence: other
    title: In PostgreSQL, Oracle and Derby, Nacos 3.3 widens the column c_desc of ai_resource and ai_resource_version.
    next: Give both columns the type that they have in the schema file of the new version.
    source: upgrade manual of 3.3
  - id: database-case
    defect: mysql-schema-ignores-case
    if: [external database]
    probe: ignores case
    names: [config_info.data_id, config_info.group_id, config_info.tenant_id, tenant_info.tenant_id]
    level: note
    consequence: loses data
    summary: In MySQL tables that ignore case, App.yml replaces app.yml
    title: In MySQL tables that ignore case, as in the schema of {releases}, App.yml replaces app.yml.
    next: An upgrade does not change existing tables, and the manual advises against converting all tables of a production database.
      If you need names that differ only in case, give just these columns the collation utf8mb4_bin, first in a copy of the database.
    source: measured on 3.2.2; alibaba/nacos#15543 and alibaba/nacos#15544; upgrade manual of 3.3
  - id: database-null
    new: {since: 3.2.2}
    if: [PostgreSQL]
    level: note
    consequence: does not start
    summary: PostgreSQL must not allow null
    about: the columns tenant_id
    title: With PostgreSQL, Nacos 3.2.2 and later do not start if a column tenant_id may be null.
    next: Run pg-upgrade-null-tenant-id.sql of the new version. If conf lacks it, as in 3.2.2, it is in the folder META-INF of the jar
      nacos-datasource-plugin-postgresql, inside target/nacos-server.jar.
    source: alibaba/nacos#15275
  - id: raft-storage
    from: {since: 2.0.0, before: 2.4.0}
    to: {since: 2.4.0}
    if: [cluster, old Raft files]
    level: note
    consequence: other
    title: A rolling upgrade from 2.2.0 to 2.4.3 has failed on the Raft log.
    next: Back up data/protocol on every node.
    source: alibaba/nacos#14699
  - id: raft-replay
    new: {since: 3.3.0}
    level: note
    if: [old Raft files]
    consequence: does not start
    summary: Nacos 3.3 refuses entries that 2.0 has written
    about: the Raft log
    title: Nacos 3.3 refuses Raft entries that 2.0 has written, also if later releases have kept them. A node then fails to replay its log.
    next: If the data has ever run on 2.0, as on the way from 1.x, let every node compact its Raft logs on the old version first. Nacos
      writes a snapshot every 30 minutes if the group has changed, and the command doSnapshot of /core/ops/raft writes one now.
    source: release notes of 3.3.0; alibaba/nacos#15854
  - id: beta-configurations
    defect: gray-release-stops-nodes
    if: [cluster, embedded storage]
    level: note
    consequence: does not start
    summary: This release cannot read from embedded storage
    about: beta configurations
    title: With embedded storage, the releases {releases} cannot read beta configurations, and a start can fail ("RowMapper must not be null").
    next: Stop all beta releases first.
    source: measured on 2.5.1 and 3.0.3; ConfigRowMapperInjector
  - id: embedded-storage
    from: {before: 2.5.0}
    to: {since: 3.0.0}
    if: [cluster, embedded storage]
    level: note
    consequence: does not start
    summary: Such a rolling upgrade has failed
    about: embedded storage in a mixed cluster
    title: With embedded storage, such a rolling upgrade has failed. The first new node could not publish, and the second did not start.
    next: *rehearse
    source: measured from 2.3.2 to 3.1.0
  - id: namespace-migration
    new: {since: 3.0.0}
    level: note
    if: [old database]
    consequence: loses data
    title: Nacos 3 copies the configurations of the namespace "" to public, without their history and their tags.
    next: Keep a backup of the table his_config_info if you need the history.
    source: alibaba/nacos#13554; measured from 2.5.1 to 3.0.3
  - id: mcp-migration
    from: {since: 3.0.0, before: 3.0.1}
    to: {since: 3.0.1}
    level: note
    consequence: other
    title: The console cannot read the MCP servers that 3.0.0 has stored.
    next: If you have any, convert them with the mcp-migration-tool of Nacos.
    source: upgrade manual of 3.3
  - id: a2a-migration
    from: {since: 3.1.0, before: 3.3.0}
    to: {since: 3.3.0}
    level: note
    consequence: loses data
    title: Nacos 3.3 does not take over old A2A agents by default.
    next: If you have any, set nacos.ai.a2a.compatibility.mode=AUTO.
    source: upgrade manual of 3.3

  # Rows that a migration or a database treats differently. Package trial finds what the release itself refuses.
  - id: data-merged
    from: {before: 3.0.0}
    to: {since: 3.0.0}
    probe: conflicting tenants
    if: [old database]
    consequence: does not start
    summary: A configuration must not differ between two namespaces
    about: the tenants "" and public
    title: Nacos 3 does not start if a configuration is in the namespace "" and in the tenant public with different contents.
    next: >-
      Delete one row of each pair from config_info, or from config_info_gray for a beta, or give both the same content.
      A pair does no harm if the src_user of one row is nacos_namespace_migrate, as after a way back from Nacos 3.
    source: measured from 2.5.1 to 3.0.3; ConfigMigrateService
  - id: data-read-differently
    from: {before: 2.3.0}
    to: {since: 2.3.0}
    probe: tenant public
    level: note
    consequence: breaks clients
    summary: Clients that name the tenant public get the default namespace
    title: Newer releases take the tenant public for the default namespace, so clients that name it can get another content, or none.
    next: Publish these configurations in the default namespace, and delete their rows with the tenant_id public.
    source: measured on 1.4.8 and 2.5.1; NamespaceUtil
  - id: data-dropped
    from: {before: 3.0.0}
    to: {since: 3.0.0}
    probe: tags in the default namespace
    level: note
    consequence: loses data
    summary: Configurations lose their tags when Nacos 3 copies them to public
    title: These configurations lose their tags when Nacos 3 copies them to public.
    next: Take a snapshot before the step, and afterwards put the tags back with nacos-tck snapshot restore --update --apply.
    source: measured from 2.5.1 to 3.0.3
  - id: data-merged
    defect: mysql-schema-ignores-case
    if: [external database]
    probe: differing in case
    level: note
    consequence: loses data
    summary: In a new MySQL database, names that differ only in case are one configuration
    title: In a new MySQL database with the schema of {releases}, names that differ only in case are one configuration.
    next: Keep your tables, or convert the new ones to the collation utf8mb4_bin before you move the data.
    source: measured on 3.2.2; alibaba/nacos#15543
  - id: names
    new: {since: 2.3.0}
    if: [no data, checks of names]
    level: note
    consequence: breaks clients
    summary: Since 2.3.0, Nacos refuses some names and metadata that older releases take
    title: Since 2.3.0, Nacos checks the characters and the length of names and metadata, and refuses some that older releases take.
    next: Find yours with --target or --snapshot, or set nacos.core.param.check.enabled=false.
    source: measured on 2.2.3 and 2.5.1; alibaba/nacos#14582

  # Plugins
  - id: plugins
    if: [another line]
    probe: foreign plugins
    level: note
    consequence: does not start
    summary: A plugin for another release may not fit
    about: the jars in plugins
    title: A plugin that was built for another release can keep the new one from starting.
    next: Get each plugin for the new version, and start one server with them before the upgrade.
    source: nacos-group/nacos-plugin#77, nacos-group/nacos-plugin#164 and nacos-group/nacos-plugin#175
  - &database-plugin
    id: database-plugin
    to: {before: 3.2.0}
    probe: other database
    names: [mysql]
    level: note
    consequence: does not start
    summary: This database needs a plugin for the new version
    about: the plugin of the database
    title: This database needs a plugin, and the new version does not start with one that does not fit.
    next: Get the plugin and its schema for exactly the new version. The rules for tables here are those of MySQL.
    source: nacos-group/nacos-plugin#77, nacos-group/nacos-plugin#164 and nacos-group/nacos-plugin#175
  - {<<: *database-plugin, to: {since: 3.2.0}, names: [mysql, postgresql, oracle]}
  - id: database-plugin
    new: {since: 3.2.0}
    if: [PostgreSQL or Oracle]
    level: note
    consequence: other
    title: Nacos 3.2 has plugins of its own for PostgreSQL and Oracle.
    next: Remove your plugin for the database, and compare your tables with the schema file of the new version.
    source: distribution of 3.2.2
  - id: login-system
    if: [another line]
    probe: login system
    level: note
    consequence: breaks clients
    title: Logins depend on another system, which no snapshot has and no rehearsal tries.
    next: Log in at one server of the new version before the upgrade, as an administrator and as an application.
    source: the properties
  - id: login-system
    to: {since: 3.2.0, before: 3.2.2}
    probe: login system
    names: [ldap]
    level: note
    consequence: does not start
    summary: With LDAP, Nacos 3.2.0 lacks a library
    about: spring-ldap-core
    title: With LDAP, Nacos 3.2.0 has failed to start because it lacks the library spring-ldap-core.
    next: Upgrade to 3.2.2 or later.
    source: alibaba/nacos#14911

  # The advice for the verdicts on settings. ../settings.yaml has the names and the releases. "names" has a concern (concerns.go), and
  # a topic of that table if the advice is special.
  - &settings
    id: setting-refused
    probe: settings
    names: [refused]
    consequence: does not start
    summary: The new version refuses the value of {names}
    title: The new version does not start with the values of some settings.
    next: Correct these values on every node.
    source: the code that reads each setting
  - <<: *settings
    names: [fails later]
    level: note
    consequence: breaks clients
    summary: The new version fails when it uses the value of {names}
    title: The new version fails as soon as it uses the values of some settings.
  - <<: *settings
    id: tomcat-basedir
    runbook: true
    names: [refused, basedir]
    title: The new version does not start with the empty server.tomcat.basedir of older releases ("Failed to bind properties").
    next: Set it to "file:.".
    source: measured on 2.2.3 and 2.5.1; alibaba/nacos#8960; 1.4.4 and 2.1.1 bring Spring Boot 2.6
  - &refused-secret
    <<: *settings
    id: token-secret
    to: {since: 2.2.0}
    names: [refused, token secret]
    title: The new version refuses the secret for tokens. Nacos 2.2 and later then do not start, and earlier releases let nobody log in.
    next: Set at least 32 bytes in Base64 on every node, first for the old version. If that version takes your secret as plain text,
      encode the same text in Base64, and the tokens of running clients stay valid.
    source: measured on 2.0.4 and 2.5.1; NacosJwtParser
  - {<<: *refused-secret, to: {before: 2.2.0}, consequence: breaks clients}
  - <<: *settings
    id: token-key
    names: [differs, token secret]
    if: [authentication]
    level: note
    consequence: breaks clients
    summary: Running clients must log in again, with another key from {names}
    title: The new version signs tokens with another key, so running clients are locked out (403) until they log in again.
    next: Give both versions the present key in standard Base64. If the old version takes the secret as plain text, encode that text.
      Otherwise remove what it ignores, such as the last of 69 characters. Or restart the clients.
    source: NacosJwtParser of 2.2.1 and 2.3.0; alibaba/nacos#10304 and alibaba/nacos#11887
  - <<: *settings
    id: setting-read-differently
    names: [differs]
    level: note
    consequence: other
    summary: The new version reads differently
    title: Some settings have another effect in the new version.
    next: Check that you want the new effect.
  - <<: *settings
    id: setting-not-read
    names: [dropped]
    level: note
    consequence: other
    summary: The new version ignores {names}
    title: The new version ignores values that you have set.
    next: Check whether you depend on them.
  - <<: *settings
    id: settings-file
    names: [dropped file]
    consequence: breaks clients
    summary: The new image ignores init.d/custom.properties, with {names}
    title: The new image does not read init.d/custom.properties, and so loses settings of the database, the login or the addresses.
    next: Move all its settings to the variables of the container, or to conf/application.properties.
    source: docker-startup.sh of the images; nacos-group/nacos-docker#188
  - &renamed
    <<: *settings
    id: renamed-property
    runbook: true
    names: [vital old name]
    consequence: breaks clients
    summary: The new version has a new name for {names}
    title: The new version reads some of your settings under new names.
    next: Move each value to the new name, and remove the old name.
  - {<<: *renamed, names: [old name], level: note, consequence: other}
  - <<: *renamed
    names: [fatal name]
    consequence: does not start
    summary: The console of Nacos 3 fails with any value of {names}
    title: Nacos 3 also gives server.port to its console, which then fails to start ("Port 8848 was already in use").
    source: measured on 3.0.3; nacos-console.properties
  - <<: *renamed
    id: datasource-platform
    to: {since: 3.3.0}
    names: [vital old name, database]
    consequence: loses data
    title: Nacos 3.3 ignores spring.datasource.platform. A single server then starts on an empty Derby database.
    source: upgrade manual of 3.3; alibaba/nacos#15552 and alibaba/nacos#15856
  - <<: *renamed
    id: overridden-property
    to: {since: 3.3.0}
    names: [overridden]
    title: Nacos 3.3 has new names for the settings of authentication. Its shipped file sets them, and they override the old names, so
      LDAP or OIDC turns into built-in accounts, and the lifetime and the cache of tokens get their defaults.
    source: upgrade manual of 3.3
  - &default
    <<: *settings
    id: setting-default
    names: [default]
    level: note
    consequence: other
    summary: The default changes
    title: Some settings that you have not set get another default.
    next: Set them if you depend on the old default.
  - <<: *default
    id: authentication
    to: {since: 3.2.0}
    names: [default, authentication]
    consequence: breaks clients
    summary: Clients must log in by default
    title: Unless a file says otherwise, Nacos 3.2 and later ask clients to log in.
    next: Give them accounts, or set nacos.core.auth.enabled=false.
    source: the application.properties inside nacos-server.jar of 3.2.0
  - <<: *default
    id: metrics
    from: {since: 2.0.0, before: 2.1.0}
    to: {since: 2.1.0}
    names: [default, metrics]
    consequence: other
    summary: /actuator/prometheus is off without {names}
    title: Nacos 2.0 serves /actuator/prometheus by default, and later releases do not.
    next: If Prometheus reads that route, set management.endpoints.web.exposure.include=prometheus on every node.
    source: measured from 2.0.4 to 2.5.1; the application.properties inside nacos-server.jar of 2.0.4 and 2.1.0

  # Settings that must be there
  - id: authentication
    from: {since: 3.2.0, before: 3.3.0}
    to: {since: 3.3.0}
    probe: missing property
    names: [nacos.core.auth.enabled]
    level: note
    consequence: breaks clients
    title: Nacos 3.3 asks clients to log in by default.
    next: Give them accounts, or set nacos.core.auth.enabled=false.
    source: alibaba/nacos#15357
  - &secret
    id: token-secret
    runbook: true
    new: {since: 2.2.2, before: 3.0.0}
    if: [authentication]
    probe: missing secret
    names: [nacos.core.auth.plugin.nacos.token.secret.key]
    consequence: does not start
    summary: It needs a secret for tokens
    title: The new version does not start without a secret for tokens.
    next: Set at least 32 bytes in Base64, the same on every node. Since 2.1.0, nacos.core.auth.default.token.secret.key is ignored.
    source: measured on 2.5.1; JwtTokenManager of 2.2.0.1, 2.2.2 and 3.0.3; alibaba/nacos#10047
  - {<<: *secret, new: {since: 2.2.0.1, before: 2.2.2}, if: [], runbook: false}
  - {<<: *secret, new: {since: 3.0.0, before: 3.3.0}, if: [login of clients or console]}
  - <<: *secret
    new: {since: 2.1.0, before: 2.2.0.1}
    level: note
    consequence: other
    summary: Tokens are signed with a public key without {names}
    title: Without a secret under its new name, the new version signs tokens with a key that is public.
    source: application.properties in the jar of 2.1.0 to 2.2.0
  - <<: *secret
    new: {since: 3.3.0}
    if: [login of clients or console]
    names: [nacos.plugin.auth.nacos.token.secret.key, nacos.core.auth.plugin.nacos.token.secret.key]
    next: Set at least 32 bytes in Base64. nacos.plugin.auth.nacos.token.secret.key overrides the older name even if it is empty.
    source: upgrade manual of 3.3
  - &published
    id: published-secret
    to: {before: 3.0.0}
    probe: published value
    names: [nacos.core.auth.default.token.secret.key, nacos.core.auth.plugin.nacos.token.secret.key,
      nacos.plugin.auth.nacos.token.secret.key, nacos.core.auth.server.identity.value]
    level: note
    consequence: other
    title: A secret of these servers is published, so anybody who reaches them can act as an administrator.
    next: Replace it on every node, apart from the upgrade. Another secret for tokens locks running clients out until they log in again.
    source: the shipped properties and the manuals of Nacos 1.2 to 2.2.0
  # Nacos 3 promises to protect its console and its admin API, which it cannot do with such a secret.
  - {<<: *published, to: {since: 3.0.0}, level: problem, runbook: true}
  - &identity
    id: server-identity
    runbook: true
    new: {since: 2.2.1, before: 3.0.0}
    if: [cluster, authentication]
    probe: missing property
    names: [nacos.core.auth.server.identity.key, nacos.core.auth.server.identity.value]
    consequence: does not start
    summary: It needs a server identity
    title: With authentication, the new version does not start without a server identity.
    next: Set the same values on every node.
    source: AuthConfigs of 2.2.1 and 2.3.1
  - {<<: *identity, new: {since: 1.4.5, before: 2.0.0}, if: [authentication], source: AuthConfigs of 1.4.5}
  - {<<: *identity, new: {since: 2.2.1, before: 2.3.1}, if: [no cluster, authentication]}
  - <<: *identity
    new: {since: 3.0.0}
    if: [cluster or login]
    title: Nacos 3 needs a server identity. Even without authentication, its nodes otherwise see each other as DOWN.
    source: measured from 2.5.1 to 3.0.3
  - id: raft-identity
    new: {since: 3.2.4}
    if: [cluster]
    level: note
    consequence: other
    title: Once all nodes run 3.2.4 or later, Raft demands the server identity for good, and older nodes can no longer join.
    next: Make sure that all nodes have the same identity. Decide on a rollback before you replace the last node.
    source: *raft-identity
  - id: raft-identity-state
    runbook: true
    new: {since: 3.2.4}
    if: [cluster]
    probe: Raft identity state
    consequence: breaks clients
    summary: The node refuses Raft requests of old nodes, because of a file from an earlier attempt
    title: The node has this file from an earlier attempt. With it, the new version refuses the Raft requests of the old nodes at once.
    next: Delete the file on every node.
    source: JRaftAuthUpgradeCoordinator.loadState

  # Around the servers
  - id: console-login
    new: {since: 2.2.2, before: 3.0.0}
    if: [no authentication]
    level: note
    consequence: other
    summary: The console has no login page while authentication is off
    about: nacos.core.auth.enabled
    title: Since 2.2.2, the console has no login page while authentication is off. Anybody who reaches it can change all data.
    next: Turn authentication on and give the clients accounts, or limit who reaches the port. The old login page did not protect the API.
    source: measured on 2.2.3; alibaba/nacos#13693
  - id: java
    new: {since: 3.0.0}
    if: [own Java]
    probe: old Java
    consequence: does not start
    summary: Nacos 3 needs Java 17, and port 8080 for its console
    about: the Java version
    title: Nacos 3 needs Java 17, and has its console on port 8080.
    next: Install that Java, and open the port or set nacos.console.port.
    source: upgrade manual of 3.0
  - &no-metrics
    id: metrics
    to: {since: 3.0.0, before: 3.0.1}
    probe: served metrics
    level: note
    consequence: other
    summary: This release lacks /actuator/prometheus
    title: This release lacks the route /actuator/prometheus, whatever its settings are, so Prometheus gets no metrics.
    next: Take the next release.
    source: alibaba/nacos#13321; config/pom.xml of 3.0.0
  - {<<: *no-metrics, to: {since: 3.2.1, before: 3.2.2}, source: alibaba/nacos#15033; pom.xml of 3.2.1}
  - &start-script
    id: start-script
    new: {since: 2.5.2, before: 2.5.3}
    level: note
    if: [own Java]
    consequence: does not start
    summary: The start script of this release fails on newer versions of Java
    about: the Java version
    title: The start script of 2.5.2 opens no packages, so its Tomcat does not start on Java 17.
    next: Add --add-opens=java.base/java.io=ALL-UNNAMED to JAVA_OPT. The runbook tries a start before it stops a node.
    source: alibaba/nacos#14030
  - <<: *start-script
    new: {since: 2.4.1, before: 2.4.2}
    title: The start script of 2.4.1 opens no packages, so the server does not start on Java 17.
    next: Add --add-opens=java.base/java.lang=ALL-UNNAMED to JAVA_OPT. The runbook tries a start before it stops a node.
    source: alibaba/nacos#12498
  - <<: *start-script
    new: {since: 2.0.3, before: 2.0.4}
    title: The start script of 2.0.3 fails on Java 9 and later.
    next: Take 2.0.4, or Java 8.
    source: alibaba/nacos#6730
  - id: closed-routes
    from: {before: 3.0.0}
    to: {since: 3.0.0, before: 3.2.0}
    level: note
    if: [closed routes]
    consequence: breaks clients
    title: The v2 routes, and the v1 routes of administrators and of the console, answer 410.
    next: Move scripts, gateways and health probes to v3, or set nacos.core.api.compatibility.admin.enabled and ….console.enabled.
    source: ApiCompatibilityFilter of 3.0.3
  - id: closed-routes
    new: {since: 3.2.0}
    level: note
    consequence: breaks clients
    title: All v1 and v2 routes are gone, and so are pushes over UDP.
    next: Move scripts, gateways and health probes to v3, or install nacos-api-legacy-adapter.
    source: nacos-group/nacos-group.github.io#1042
  - id: old-clients
    from: {before: 3.2.0}
    to: {since: 3.2.0}
    probe: HTTP clients
    consequence: breaks clients
    title: Clients of 1.x, and all others that use HTTP v1, no longer work.
    next: Upgrade them to 2.x or later first.
    source: nacos-group/nacos-group.github.io#1042

# What to do in each step, after the upgrade manuals and the runs in paths.yaml. These take from, to and if.
before:
  - next: Back up the database, and conf and data of every node. Save the data with nacos-tck snapshot --contents.
  - next: Act on the problems and notes of this step. With --runbook, this check writes the commands for all that it can solve.
during:
  - if: [no cluster]
    next: Stop the server and start the new version. Clients get no answers meanwhile.
  - from: *with-jraft
    to: *with-modes
    if: [cluster]
    next: Right before the first node, run nacos-tck upgrade prepare.
  - from: *new-rocksdb
    to: *old-rocksdb
    if: [cluster]
    next: Give each new node the folder data of the old one without data/protocol/raft/*/log.
  - from: *old-rocksdb
    to: *rocksdb8
    next: Let each node write a Raft snapshot before it stops, and give the new node its folder data without data/protocol/raft/*/log.
  - if: [cluster]
    next: Replace one node at a time, keeping its address. Go on when all members are UP and every Raft group has a leader.
after:
  - from: {before: 2.0.0}
    to: {since: 2.0.0, before: 2.2.0}
    if: [cluster]
    next: Wait for 2.0 mode on every node. Since 2.0.2, /v1/ns/upgrade/ops/metrics shows it as upgraded = true.
  - from: {before: 2.0.0}
    to: {since: 2.0.0}
    if: [no cluster]
    next: Create the persistent instances and the settings of services again with nacos-tck snapshot restore.
  - from: {since: 2.0.0}
    to: {since: 2.0.0}
    next: After each start of a node, run nacos-tck upgrade repair, or it can list old weights and disabled instances.
  - next: Compare the data of all nodes with nacos-tck snapshot diff. On each, publish a configuration and register an instance.
  - from: {before: 2.0.0}
    to: {since: 2.0.0, before: 2.2.0}
    if: [cluster]
    next: Close double write with PUT /v1/ns/operator/switches?entry=doubleWriteEnabled&value=false. This ends the way back to 1.x.
  - next: Restart one node after the other, and compare again. Some damage shows only at the second start of a new version.
