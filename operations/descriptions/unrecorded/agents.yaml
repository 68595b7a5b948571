# Source: nacos 3.2.2 ai/controller/A2aAdminController.java, ConsoleA2aController.java, ai/remote/handler/a2a
area: ai
releases: 3.2.0..
probe: list-agents
inDatabase: true
ownTurns: 2

parameters:
  namespace: {as: {all: namespaceId}, names: true, ordinary: "tck-sweep_{space}", variants: [public]}
  name: {class: name, as: {all: agentName}, names: true, ordinary: "tck-a-{id}", malformed: [<absent>]}
  # Each content has this word, so a read shows which write has stored it.
  word: {ordinary: new}
  written: {ordinary: 1.0.0, twin: 2.0.0}
  # The server only stores the addresses of a card.
  agentCard:
    isJSON: true
    ordinary: '{"name":"{name}","description":"{word} 中文","version":"{written}","protocolVersion":"0.3.0","preferredTransport":"JSONRPC","url":"http://{address}:11/{word}","skills":[{"id":"{word}","name":"{word}"}]}'
    valid: ['{"name":"{name}","version":"{written}","supportedInterfaces":[{"url":"http://{address}:12","protocolBinding":"GRPC","protocolVersion":"1.0"}]}']
    malformed: [<absent>, '{"name":"{name}","version":"1.0.0"}']
  registrationType: {ordinary: SERVICE, valid: [<absent>, URL], malformed: [unknown], variants: [URL]}
  askedType: {as: {all: registrationType}, valid: [URL]}
  setAsLatest: {isJSON: true}
  version: {valid: [1.0.0, 2.0.0, 9.0.0]}
  # An agent gets one endpoint, because the server chooses among several at random.
  endpoint:
    isJSON: true
    ordinary: '{"address":"{address}","port":13,"transport":"JSONRPC","path":"/a","version":"1.0.0"}'
    malformed: [<absent>, '{"address":"{address}","port":13}']
  endpoints: {isJSON: true, ordinary: "[{endpoint}]", malformed: ["[]", '[{endpoint},{"address":"{address}","port":14,"version":"2.0.0"}]']}
  pattern: {as: {all: agentName}, ordinary: "{id}", valid: [<absent>, "tck-a-{id}", none]}
  search: {ordinary: blur, valid: [<absent>], malformed: [unknown]}
  pageNo: {pages: true, ordinary: "1", valid: ["2"], malformed: ["0"]}
  pageSize: {pages: true, ordinary: "20", valid: ["2"], malformed: ["0"]}

lifeCycle: [released, revised, superseded]
states:
  released: [&old create-agent word=old]
  revised: [*old, update-agent word=second written=2.0.0]
  superseded: [*old, update-agent word=second written=2.0.0 setAsLatest=true]
  begun: [create-agent word=first written=0.1.0]
  running: [*old, register-agent-endpoint]
  several: ["create-agent name=tck-z-{id}", *old, create-agent name=$-x, create-agent namespace=$_x]

operations:
  - name: create-agent
    access: write
    routes: {v3: POST /v3/admin/ai/a2a, console: POST /v3/console/ai/a2a, grpc: "ReleaseAgentCardRequest?agentName={name}"}
    parameters: [namespace, agentCard, registrationType, setAsLatest]
    reads: &content [get-agent version=<absent>, list-agent-versions]
    readBack: {reads: [get-agent]}
    cases:
      as the latest version: {given: released, with: written=2.0.0 setAsLatest=true}
  - name: update-agent
    access: write
    routes: {v3: PUT /v3/admin/ai/a2a, console: PUT /v3/console/ai/a2a}
    parameters: [namespace, agentCard, registrationType, setAsLatest]
    given: released
    reads: *content
    cases:
      as the latest version: {with: written=2.0.0 setAsLatest=true}
      as a further version: {with: written=2.0.0}
  - name: delete-agent
    access: write
    routes: {v3: DELETE /v3/admin/ai/a2a, console: DELETE /v3/console/ai/a2a}
    parameters: [namespace, name, version]
    given: superseded
    reads: *content
  - name: register-agent-endpoint
    access: write
    routes: {grpc: "AgentEndpointRequest?type=registerEndpoint"}
    parameters: [namespace, name, endpoint]
    given: released
    reads: [get-agent]
  - name: register-agent-endpoints
    access: write
    routes: {grpc: BatchAgentEndpointRequest}
    parameters: [namespace, name, endpoints]
    given: released
    reads: [get-agent]
  - name: deregister-agent-endpoint
    access: write
    routes: {grpc: "AgentEndpointRequest?type=deregisterEndpoint"}
    parameters: [namespace, name, endpoint]
    given: running
    reads: [get-agent]
  - name: get-agent
    access: read
    routes: {v3: GET /v3/admin/ai/a2a, console: GET /v3/console/ai/a2a, grpc: QueryAgentCardRequest}
    parameters: [namespace, name, version, askedType]
    given: superseded
    cases:
      with an endpoint: {given: running}
      without its endpoint: {given: running, with: askedType=URL}
  - name: list-agent-versions
    access: read
    routes: {v3: GET /v3/admin/ai/a2a/version/list, console: GET /v3/console/ai/a2a/version/list}
    parameters: [namespace, name]
    given: superseded
  - name: list-agents
    access: read
    routes: {v3: GET /v3/admin/ai/a2a/list, console: GET /v3/console/ai/a2a/list}
    parameters: [namespace, pattern, search, pageNo, pageSize]
    given: several
    cases:
      for an exact name: {with: "search=accurate pattern=tck-a-{id}"}

itemTypes:
  - name: agent
    update: update-agent word=changed
    other: word=other
    reads: [get-agent, get-agent.grpc, list-agent-versions, list-agents]
    creations: {HTTP: [create-agent], gRPC: [create-agent.grpc]}
    changes: {with a second version: [update-agent written=2.0.0 setAsLatest=true], with an endpoint: [register-agent-endpoint]}
    deletions: {deleted: [delete-agent]}
  - name: agent version
    isPart: true
    given: begun
    with: version={written}
    key: [written]
    update: update-agent word=changed
    other: word=other
    reads: [get-agent, get-agent version=<absent>, list-agent-versions]
    creations: {HTTP: [update-agent], gRPC: [create-agent.grpc]}
    deletions: {deleted: [delete-agent]}

lists: [list-agents]

item: {name: name, given: released, reads: [get-agent], deletion: delete-agent}
