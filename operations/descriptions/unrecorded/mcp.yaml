# Source: nacos 3.2.2 ai/controller/McpAdminController.java, ConsoleMcpController.java, ai/remote/handler/*McpServer*.java
area: ai
releases: 3.2.0..
probe: list-mcp-servers
inDatabase: true
# Each request searches the configurations. Nacos queues four searches, and refuses further ones with 503.
# Source: nacos 3.2.2 config/server/service/ConfigDetailService.java
ownTurns: 3

parameters:
  namespace: {as: {all: namespaceId}, names: true, ordinary: "tck-sweep_{space}", variants: [public]}
  name: {class: name, as: {all: mcpName}, names: true, ordinary: "tck-m-{id}", malformed: [<absent>]}
  # Each content has this word, so a read shows which write has stored it.
  word: {ordinary: new}
  written: {ordinary: 1.0.0, twin: 2.0.0}
  protocol: {ordinary: mcp-sse, variants: [stdio, mcp-streamable, http]}
  serverSpecification:
    isJSON: true
    ordinary: '{"name":"{name}","description":"{word}","protocol":"{protocol}","frontProtocol":"{protocol}","versionDetail":{"version":"{written}"},"remoteServerConfig":{"exportPath":"/{word}"}}'
    malformed: [<absent>, '{"name":"{name}","protocol":"stdio"}']
  toolSpecification:
    isJSON: true
    ordinary: '{"tools":[{"name":"{word}","description":"中文","inputSchema":{"type":"object"}}],"toolsMeta":{"{word}":{"enabled":true}}}'
    valid: [<absent>]
  resourceSpecification: {isJSON: true, valid: ['{"resources":[{"name":"{word}","uri":"tck:{word}"}]}']}
  endpointSpecification:
    isJSON: true
    ordinary: '{"type":"REF","data":{"namespaceId":"{namespace}","groupName":"tck-g-{id}","serviceName":"{name}","transportProtocol":"http"}}'
    valid: [<absent>]
    # This type registers a persistent instance without health checks, at a loopback address.
    variants: ['{"type":"DIRECT","data":{"address":"{address}","port":"{port}","transportProtocol":"http"}}']
  latest: {}
  version: {valid: [1.0.0, 2.0.0, 9.0.0]}
  host: {as: {all: address}, ordinary: "{address}", malformed: [<absent>]}
  port: {isJSON: true, ordinary: "11"}
  pattern: {as: {all: mcpName}, ordinary: "{id}", valid: [<absent>, "tck-m-{id}", none]}
  search: {ordinary: blur, valid: [<absent>], malformed: [unknown]}
  pageNo: {pages: true, ordinary: "1", valid: ["2"], malformed: ["0"]}
  pageSize: {pages: true, ordinary: "20", valid: ["2"], malformed: ["0"]}

lifeCycle: [released, revised, superseded]
states:
  released: [&old create-mcp-server word=old]
  revised: [*old, update-mcp-server word=second written=2.0.0 latest=false]
  superseded: [*old, update-mcp-server word=second written=2.0.0]
  begun: [create-mcp-server word=first written=0.1.0 port=10]
  running: [*old, register-mcp-endpoint]
  several: ["create-mcp-server name=tck-z-{id}", *old, create-mcp-server name=$-x, create-mcp-server namespace=$_x]

operations:
  - name: create-mcp-server
    access: write
    routes: {v3: POST /v3/admin/ai/mcp, console: POST /v3/console/ai/mcp, grpc: "ReleaseMcpServerRequest?mcpName={name}"}
    parameters: [namespace, serverSpecification, toolSpecification, resourceSpecification, endpointSpecification]
    reads: &content [get-mcp-server version=<absent>, get-mcp-server version=1.0.0]
    readBack: {reads: [get-mcp-server]}
    cases:
      for stdio: {with: protocol=stdio}
      as a second version: {given: released, with: written=2.0.0}
  - name: update-mcp-server
    access: write
    routes: {v3: PUT /v3/admin/ai/mcp, console: PUT /v3/console/ai/mcp}
    parameters: [namespace, serverSpecification, toolSpecification, resourceSpecification, endpointSpecification, latest]
    given: released
    reads: *content
    cases:
      as the latest version: {with: written=2.0.0}
      as a further version: {with: written=2.0.0 latest=false}
  - name: delete-mcp-server
    access: write
    routes: {v3: DELETE /v3/admin/ai/mcp, console: DELETE /v3/console/ai/mcp}
    parameters: [namespace, name, version]
    given: superseded
    reads: *content
  - name: register-mcp-endpoint
    access: write
    routes: {grpc: "McpServerEndpointRequest?type=registerEndpoint"}
    parameters: [namespace, name, version, host, port]
    given: released
    reads: [get-mcp-server]
  - name: deregister-mcp-endpoint
    access: write
    routes: {grpc: "McpServerEndpointRequest?type=deregisterEndpoint"}
    parameters: [namespace, name, host, port]
    given: running
    reads: [get-mcp-server]
  - name: get-mcp-server
    access: read
    routes: {v3: GET /v3/admin/ai/mcp, console: GET /v3/console/ai/mcp, grpc: QueryMcpServerRequest}
    parameters: [namespace, name, version]
    given: superseded
    cases:
      with an endpoint: {given: running}
  - name: list-mcp-servers
    access: read
    routes: {v3: GET /v3/admin/ai/mcp/list, console: GET /v3/console/ai/mcp/list}
    parameters: [namespace, pattern, search, pageNo, pageSize]
    given: several
    cases:
      for an exact name: {with: "search=accurate pattern=tck-m-{id}"}

itemTypes:
  - name: MCP server
    with: endpointSpecification=$
    update: update-mcp-server word=changed port=13
    other: word=other port=12
    reads: [get-mcp-server, get-mcp-server.grpc, list-mcp-servers]
    creations: {HTTP: [create-mcp-server], gRPC: [create-mcp-server.grpc]}
    changes: {with a second version: [update-mcp-server written=2.0.0 port=14], with an endpoint: [register-mcp-endpoint]}
    deletions: {deleted: [delete-mcp-server]}
  - name: MCP server version
    isPart: true
    given: begun
    with: version={written} endpointSpecification=$
    key: [written]
    update: update-mcp-server word=changed port=13
    other: word=other port=12
    reads: [get-mcp-server, get-mcp-server version=<absent>]
    creations: {HTTP: [update-mcp-server], gRPC: [create-mcp-server.grpc]}
    deletions: {deleted: [delete-mcp-server]}

lists: [list-mcp-servers]

item: {name: name, given: released, reads: [get-mcp-server], deletion: delete-mcp-server}
