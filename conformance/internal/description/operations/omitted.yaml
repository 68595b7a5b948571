# The routes that the sweep does not send. The first row whose pattern is found in a route gives the reason.
- routes: /ai/|Mcp|Agent|/copilot/|/cmdb/|/plugin
  reason: AI, CMDB and plugins are out of scope
- routes: ^GET /(legacy)?$|/index.html|/next$|/auth(/users)?/password$
  reason: they serve the pages of the console
- routes: /actuator|/prometheus
  reason: Nacos serves them only with a setting
- routes: /communication/|/ns/raft/|/distro/|/cluster/(report|state)$|/service/(status|checksum)$|/server/status$|/upgrade/|^(Distro|Member|Server|ConfigChangeCluster|Plugin)\w*Request$
  reason: they are for the traffic between nodes, or for their upgrade
- routes: /lookup$|/server/leave$|^(PUT|DELETE) .*/cluster/node|/ops/raft$
  reason: they change the members of the cluster
- routes: /reloadCurrent$|/smartReloadCluster$
  reason: they disconnect other clients
- routes: /ops/(derby/import|data/removal)
  reason: they replace the whole database
- routes: /v1/ns/api/(allDomNames|clientBeat|srvIPXT)
  reason: they are for the clients of Nacos 0.x
- routes: /v2/ns/service/\*$|/v2/core/cluster/nodes
  reason: only Nacos 2.0 and 2.1 have them, and no client uses them
