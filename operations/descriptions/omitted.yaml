# The routes whose ordinary request the sweep does not compare. The first row whose pattern is found in a route gives the reason.
- routes: /ai/(mcp/import|import/(search|validate|execute))
  reason: imports can make the server contact other hosts
# Source: nacos 3.2.2 copilot/config/CopilotConfigStorage.java
- routes: /copilot/
  reason: the copilot contacts a language model, and keeps its settings on whichever server has the port 8848
- routes: /auth/oidc/
  reason: they need an identity provider on another host
- routes: /ai/\w+/redraft$|/ai/pipelines/(detail|\*)$
  reason: they succeed only after a pipeline has run a program, so only their refusals are compared
- routes: /plugin/config$
  reason: no plugin of Nacos takes settings in this way, so only their refusals are compared
- routes: /v3/auth/user/admin$
  reason: it succeeds only on a server without an administrator, so only its refusal is compared
- routes: ^GET /(registry|v0)/
  reason: Nacos serves them only with a setting, on a further port
- routes: ^GET /(legacy/?)?$|/index.html|/next/?$|/auth(/users)?/password$
  reason: they serve the pages of the console
- routes: /actuator|/prometheus|/v3/admin/cs/ops/derby$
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
