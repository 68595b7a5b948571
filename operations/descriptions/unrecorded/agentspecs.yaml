# Source: nacos 3.2.2 ai/controller/AgentSpec*Controller.java, ConsoleAgentSpecController.java
area: ai
releases: 3.2.0..
probe: list-agentspecs
inDatabase: true
ownTurns: 2

parameters:
  namespace: {as: {all: namespaceId}, names: true, ordinary: "tck-sweep_{space}", variants: [public]}
  name: {class: name, as: {all: agentSpecName}, names: true, ordinary: "tck-w-{id}", malformed: [<absent>]}
  # Each content has this word, so a read shows which write has stored it.
  word: {ordinary: new}
  archive:
    as: {all: "file:"}
    class: archive
    mostFiles: 500
    filler: "._#" # metadata of macOS is not stored. No mostBytes, because the server first packs the whole archive again
    ordinary: 'manifest.json|{"worker":{"suggested_name":"{name}"},"description":"{word}","tags":["{word}"]}|config/{word}.md|{word} 中文'
    malformed: [no archive, "a.md|a", "manifest.json|{}"]
  agentSpecCard:
    ordinary: '{"name":"{name}","description":"{word}","content":"{}","resource":{"a":{"name":"a.md","type":"config","content":"{word}"}}}'
    malformed: [<absent>, "{", "{}"]
  version: {ordinary: 0.0.1, valid: [<absent>], twin: 0.0.2}
  targetVersion: {valid: [2.0.0], malformed: [x]}
  basedOnVersion: {}
  updateLatestLabel: {valid: ["false"]}
  labels: {ordinary: '{"stable":"0.0.1"}', valid: ["{}", '{"stable":"9.0.0"}'], malformed: [<absent>]}
  bizTags: {ordinary: '["{word}"]', valid: [<absent>]}
  askedVersion: {as: {all: version}, valid: [0.0.1, 9.0.0]}
  askedLabel: {as: {all: label}, valid: [stable, none]}
  md5: {valid: ["0"]}
  clientName: {as: {all: name}, ordinary: "{name}", malformed: [<absent>]}
  overwrite: {}
  extent: {as: {all: scope}, valid: [agentspec]}
  scope: {ordinary: PUBLIC, valid: [private], malformed: [unknown]}
  scopeFilter: {as: {all: scope}, valid: [PUBLIC, PRIVATE], malformed: [unknown]}
  owner: {valid: [tck-none]}
  keyword: {ordinary: "{id}", valid: [<absent>, none]}
  pattern: {as: {all: agentSpecName}, ordinary: "{id}", valid: [<absent>, "tck-w-{id}", none]}
  search: {ordinary: blur, valid: [<absent>], malformed: [unknown]}
  pageNo: {pages: true, ordinary: "1", valid: ["2"], malformed: ["0"]}
  pageSize: {pages: true, ordinary: "20", valid: ["2"], malformed: ["0"]}

# Without a pipeline, which would run a program, no version stays in review.
lifeCycle: [draft, online, offline, revised, disabled]
states:
  draft: [&draft upload-agentspec word=old]
  online: [*draft, &online force-publish-agentspec]
  offline: [*draft, *online, take-agentspec-offline]
  revised: [*draft, *online, &revised upload-agentspec word=second]
  disabled: [*draft, *online, take-agentspec-offline extent=agentspec]
  labelled: [*draft, *online, label-agentspec, *revised, force-publish-agentspec version=0.0.2]
  several:
    - upload-agentspec name=tck-z-{id}
    - *draft
    - *online
    - tag-agentspec word=red
    - upload-agentspec name=$-x
    - upload-agentspec namespace=$_x

operations:
  - name: upload-agentspec
    access: write
    routes: {v3: POST /v3/admin/ai/agentspecs/upload, console: POST /v3/console/ai/agentspecs/upload}
    parameters: [namespace, archive, overwrite]
    reads: &content [get-agentspec, get-agentspec-version, get-agentspec-version version=0.0.2]
    readBack: {reads: [get-agentspec-version]}
    cases:
      over a draft: {given: draft, with: overwrite=true}
      over a published version: {given: online, with: overwrite=true}
  - name: create-agentspec-draft
    access: write
    routes: {v3: POST /v3/admin/ai/agentspecs/draft, console: POST /v3/console/ai/agentspecs/draft}
    parameters: [namespace, name, basedOnVersion, targetVersion]
    reads: *content
    cases:
      from a version: {given: online, with: basedOnVersion=0.0.1}
  - name: update-agentspec-draft
    access: write
    routes: {v3: PUT /v3/admin/ai/agentspecs/draft, console: PUT /v3/console/ai/agentspecs/draft}
    parameters: [namespace, agentSpecCard]
    given: draft
    reads: *content
  - name: delete-agentspec-draft
    access: write
    routes: {v3: DELETE /v3/admin/ai/agentspecs/draft, console: DELETE /v3/console/ai/agentspecs/draft}
    parameters: [namespace, name]
    given: draft
    reads: *content
  - name: submit-agentspec
    access: write
    routes: {v3: POST /v3/admin/ai/agentspecs/submit, console: POST /v3/console/ai/agentspecs/submit}
    parameters: [namespace, name, version]
    given: draft
    reads: [get-agentspec]
  - name: publish-agentspec
    access: write
    routes: {v3: POST /v3/admin/ai/agentspecs/publish, console: POST /v3/console/ai/agentspecs/publish}
    parameters: [namespace, name, version, updateLatestLabel]
    given: labelled
    reads: [get-agentspec]
  - name: force-publish-agentspec
    access: admin
    routes: {v3: POST /v3/admin/ai/agentspecs/force-publish, console: POST /v3/console/ai/agentspecs/force-publish}
    parameters: [namespace, name, version, updateLatestLabel]
    given: draft
    reads: [get-agentspec]
  - name: redraft-agentspec
    access: write
    routes: {v3: POST /v3/admin/ai/agentspecs/redraft, console: POST /v3/console/ai/agentspecs/redraft}
    parameters: [namespace, name, version]
    given: draft
    reads: [get-agentspec]
  - name: take-agentspec-online
    access: write
    routes: {v3: POST /v3/admin/ai/agentspecs/online, console: POST /v3/console/ai/agentspecs/online}
    parameters: [namespace, name, version, extent]
    given: offline
    reads: [get-agentspec]
  - name: take-agentspec-offline
    access: write
    routes: {v3: POST /v3/admin/ai/agentspecs/offline, console: POST /v3/console/ai/agentspecs/offline}
    parameters: [namespace, name, version, extent]
    given: online
    reads: [get-agentspec]
  - name: label-agentspec
    access: write
    routes: {v3: PUT /v3/admin/ai/agentspecs/labels, console: PUT /v3/console/ai/agentspecs/labels}
    parameters: [namespace, name, labels]
    given: online
    reads: [get-agentspec]
  - name: tag-agentspec
    access: write
    routes: {v3: PUT /v3/admin/ai/agentspecs/biz-tags, console: PUT /v3/console/ai/agentspecs/biz-tags}
    parameters: [namespace, name, bizTags]
    given: draft
    reads: [get-agentspec]
  - name: set-agentspec-scope
    access: write
    routes: {v3: PUT /v3/admin/ai/agentspecs/scope, console: PUT /v3/console/ai/agentspecs/scope}
    parameters: [namespace, name, scope]
    given: draft
    reads: [get-agentspec]
  - name: delete-agentspec
    access: write
    routes: {v3: DELETE /v3/admin/ai/agentspecs, console: DELETE /v3/console/ai/agentspecs}
    parameters: [namespace, name]
    given: draft
    reads: *content
  - name: get-agentspec
    access: read
    routes: {v3: GET /v3/admin/ai/agentspecs, console: GET /v3/console/ai/agentspecs}
    parameters: [namespace, name]
    given: labelled
  - name: get-agentspec-version
    access: read
    routes: {v3: GET /v3/admin/ai/agentspecs/version, console: GET /v3/console/ai/agentspecs/version}
    parameters: [namespace, name, version]
    given: labelled
  - name: get-agentspec-outline
    access: read
    routes: {v3: GET /v3/admin/ai/agentspecs/version/meta}
    parameters: [namespace, name, version]
    given: labelled
  - name: query-agentspec
    access: read
    routes: {v3-client: GET /v3/client/ai/agentspecs}
    parameters: [namespace, clientName, askedVersion, askedLabel, md5]
    given: labelled
  - name: search-agentspecs
    access: read
    routes: {v3-client: GET /v3/client/ai/agentspecs/search}
    parameters: [namespace, keyword, pageNo, pageSize]
    given: several
  - name: list-agentspecs
    access: read
    routes: {v3: GET /v3/admin/ai/agentspecs/list, console: GET /v3/console/ai/agentspecs/list}
    parameters: [namespace, pattern, search, pageNo, pageSize, owner, scopeFilter]
    given: several
    cases:
      for an exact name: {with: "search=accurate pattern=tck-w-{id}"}

itemTypes:
  - name: agent specification
    update: update-agentspec-draft word=changed
    other: word=other
    reads: [get-agentspec, get-agentspec-version, list-agentspecs]
    creations: {uploaded: [upload-agentspec]}
    changes: {published: [force-publish-agentspec, label-agentspec], tagged: [tag-agentspec, set-agentspec-scope]}
    deletions: {deleted: [delete-agentspec]}
  - name: agent specification version
    isPart: true
    with: askedVersion={version}
    key: [version]
    other: word=other
    reads: [get-agentspec-version, query-agentspec, query-agentspec askedVersion=<absent>]
    creations: {uploaded: [upload-agentspec, force-publish-agentspec]}
    deletions: {taken offline: [take-agentspec-offline]}

lists: [list-agentspecs]

item: {name: name, given: draft, reads: [get-agentspec-version], deletion: delete-agentspec}
