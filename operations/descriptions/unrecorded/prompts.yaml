# Source: nacos 3.2.2 ai/controller/Prompt*Controller.java, ConsolePromptController.java, QueryPromptRequestHandler.java
area: ai
releases: 3.2.0..
probe: list-prompts
inDatabase: true
ownTurns: 2

parameters:
  namespace: {as: {all: namespaceId}, names: true, ordinary: "tck-sweep_{space}", variants: [public]}
  name: {class: name, as: {all: promptKey}, names: true, ordinary: "tck-p-{id}", malformed: [<absent>]}
  # Each content has this word, so a read shows which write has stored it.
  word: {ordinary: new}
  template: {class: text, ordinary: "The {word} text for {{ who }}, 中文", malformed: [<absent>]}
  variables: {ordinary: '[{"name":"who","defaultValue":"{word}","description":"a|b"}]', valid: [<absent>]}
  description: {ordinary: "{word}", valid: [<absent>]}
  commitMsg: {ordinary: "{word} message", valid: [<absent>]}
  label: {ordinary: stable, valid: [latest], malformed: [<absent>]}
  version: {ordinary: 0.0.1, valid: [<absent>], twin: 0.0.2}
  targetVersion: {valid: [2.0.0], malformed: [x]}
  basedOnVersion: {}
  updateLatestLabel: {valid: ["false"]}
  labels: {ordinary: '{"stable":"0.0.1"}', valid: ["{}", '{"stable":"9.0.0"}'], malformed: [<absent>]}
  bizTags: {ordinary: '["{word}"]', valid: [<absent>]}
  askedVersion: {as: {all: version}, valid: [0.0.1, 9.0.0]}
  askedLabel: {as: {all: label}, valid: [stable, none]}
  md5: {valid: ["0"]}
  askedTags: {as: {all: bizTags}, valid: [red, none]}
  pattern: {as: {all: promptKey}, ordinary: "{id}", valid: [<absent>, "tck-p-{id}", none]}
  search: {ordinary: blur, valid: [<absent>], malformed: [unknown]}
  pageNo: {pages: true, ordinary: "1", valid: ["2"], malformed: ["0"]}
  pageSize: {pages: true, ordinary: "20", valid: ["2"], malformed: ["0"]}

# Without a pipeline, which would run a program, no version stays in review.
lifeCycle: [draft, online, offline, revised]
states:
  draft: [&draft create-prompt-draft word=old]
  online: [*draft, &online force-publish-prompt]
  offline: [*draft, *online, take-prompt-offline]
  revised: [*draft, *online, &revised create-prompt-draft word=second]
  labelled: [*draft, *online, label-prompt, *revised, force-publish-prompt version=0.0.2]
  several:
    - create-prompt-draft name=tck-z-{id}
    - *draft
    - *online
    - tag-prompt word=red
    - create-prompt-draft name=$-x
    - create-prompt-draft namespace=$_x

operations:
  - name: create-prompt-draft
    access: write
    routes: {v3: POST /v3/admin/ai/prompt/draft, console: POST /v3/console/ai/prompt/draft}
    parameters: [namespace, name, template, variables, description, bizTags, basedOnVersion, targetVersion, commitMsg]
    reads: &content [get-prompt, get-prompt-version, get-prompt-version version=0.0.2]
    readBack: {reads: [get-prompt-version]}
    cases:
      from a version: {given: online, with: basedOnVersion=0.0.1 template=<absent>}
  - name: update-prompt-draft
    access: write
    routes: {v3: PUT /v3/admin/ai/prompt/draft, console: PUT /v3/console/ai/prompt/draft}
    parameters: [namespace, name, template, variables, commitMsg]
    given: draft
    reads: *content
  - name: describe-prompt
    access: write
    routes: {v3: PUT /v3/admin/ai/prompt/description, console: PUT /v3/console/ai/prompt/description}
    parameters: [namespace, name, description]
    given: draft
    reads: [get-prompt]
  - name: delete-prompt-draft
    access: write
    routes: {v3: DELETE /v3/admin/ai/prompt/draft, console: DELETE /v3/console/ai/prompt/draft}
    parameters: [namespace, name]
    given: draft
    reads: *content
  - name: submit-prompt
    access: write
    routes: {v3: POST /v3/admin/ai/prompt/submit, console: POST /v3/console/ai/prompt/submit}
    parameters: [namespace, name, version]
    given: draft
    reads: [get-prompt]
  - name: publish-prompt
    access: write
    routes: {v3: POST /v3/admin/ai/prompt/publish, console: POST /v3/console/ai/prompt/publish}
    parameters: [namespace, name, version, updateLatestLabel]
    given: labelled
    reads: [get-prompt]
  - name: force-publish-prompt
    access: admin
    routes: {v3: POST /v3/admin/ai/prompt/force-publish, console: POST /v3/console/ai/prompt/force-publish}
    parameters: [namespace, name, version, updateLatestLabel]
    given: draft
    reads: [get-prompt]
  - name: redraft-prompt
    access: write
    routes: {v3: POST /v3/admin/ai/prompt/redraft, console: POST /v3/console/ai/prompt/redraft}
    parameters: [namespace, name, version]
    given: draft
    reads: [get-prompt]
  - name: take-prompt-online
    access: write
    routes: {v3: POST /v3/admin/ai/prompt/online, console: POST /v3/console/ai/prompt/online}
    parameters: [namespace, name, version]
    given: offline
    reads: [get-prompt]
  - name: take-prompt-offline
    access: write
    routes: {v3: POST /v3/admin/ai/prompt/offline, console: POST /v3/console/ai/prompt/offline}
    parameters: [namespace, name, version]
    given: online
    reads: [get-prompt]
  - name: label-prompt
    access: write
    routes: {v3: PUT /v3/admin/ai/prompt/labels, console: PUT /v3/console/ai/prompt/labels}
    parameters: [namespace, name, labels]
    given: online
    reads: [get-prompt]
  - name: tag-prompt
    access: write
    routes: {v3: PUT /v3/admin/ai/prompt/biz-tags, console: PUT /v3/console/ai/prompt/biz-tags}
    parameters: [namespace, name, bizTags]
    given: draft
    reads: [get-prompt]
  - name: delete-prompt
    access: write
    routes: {v3: DELETE /v3/admin/ai/prompt, console: DELETE /v3/console/ai/prompt}
    parameters: [namespace, name]
    given: draft
    reads: *content
  - name: get-prompt
    access: read
    routes: {v3: GET /v3/admin/ai/prompt/governance, console: GET /v3/console/ai/prompt/governance, v3-older: GET /v3/admin/ai/prompt/metadata}
    parameters: [namespace, name]
    given: labelled
  - name: get-prompt-version
    access: read
    routes: {v3: GET /v3/admin/ai/prompt/version, console: GET /v3/console/ai/prompt/version}
    parameters: [namespace, name, version]
    given: labelled
  - name: download-prompt
    access: read
    routes: {v3: GET /v3/admin/ai/prompt/version/download, console: GET /v3/console/ai/prompt/version/download}
    parameters: [namespace, name, version]
    given: labelled
    isCounted: true
  - name: query-prompt
    access: read
    routes: {v3-client: GET /v3/client/ai/prompt, v3-older: GET /v3/admin/ai/prompt/detail, grpc: QueryPromptRequest}
    parameters: [namespace, name, askedVersion, askedLabel, md5]
    given: labelled
  - name: list-prompt-versions
    access: read
    routes: {v3: GET /v3/admin/ai/prompt/versions, console: GET /v3/console/ai/prompt/versions}
    parameters: [namespace, name, pageNo, pageSize]
    given: labelled
  - name: list-prompts
    access: read
    routes: {v3: GET /v3/admin/ai/prompt/list, console: GET /v3/console/ai/prompt/list}
    parameters: [namespace, pattern, search, pageNo, pageSize, askedTags]
    given: several
    cases:
      for an exact name: {with: "search=accurate pattern=tck-p-{id}"}
  # The remaining operations are deprecated.
  - name: release-prompt
    access: write
    routes: {v3: POST /v3/admin/ai/prompt}
    parameters: [namespace, name, version, template, variables, description, bizTags, commitMsg]
    reads: *content
    cases:
      as a second version: {given: online, with: version=0.0.2}
  - name: bind-prompt-label
    access: write
    routes: {v3: PUT /v3/admin/ai/prompt/label}
    parameters: [namespace, name, label, version]
    given: online
    reads: [get-prompt]
  - name: unbind-prompt-label
    access: write
    routes: {v3: DELETE /v3/admin/ai/prompt/label}
    parameters: [namespace, name, label]
    given: labelled
    reads: [get-prompt]
  - name: update-prompt-metadata
    access: write
    routes: {v3: PUT /v3/admin/ai/prompt/metadata}
    parameters: [namespace, name, description, bizTags]
    given: draft
    reads: [get-prompt]

itemTypes:
  - name: prompt
    update: update-prompt-draft word=changed
    other: word=other
    reads: [get-prompt, get-prompt-version, list-prompts]
    creations: {HTTP: [create-prompt-draft]}
    changes: {published: [force-publish-prompt, label-prompt], tagged: [tag-prompt, describe-prompt]}
    deletions: {deleted: [delete-prompt]}
  - name: prompt version
    isPart: true
    with: version=$ askedVersion={version}
    key: [version]
    other: word=other
    reads: [get-prompt-version, query-prompt, query-prompt.grpc askedVersion=<absent>]
    creations: {HTTP: [create-prompt-draft, force-publish-prompt]}
    deletions: {taken offline: [take-prompt-offline]}

lists: [list-prompts]

item: {name: name, given: draft, reads: [get-prompt-version], deletion: delete-prompt}
