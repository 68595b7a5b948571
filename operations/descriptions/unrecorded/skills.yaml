# Source: nacos 3.2.2 ai/controller/Skill*Controller.java, ConsoleSkillController.java
area: ai
releases: 3.2.0..
probe: list-skills
inDatabase: true
ownTurns: 2

parameters:
  namespace: {as: {all: namespaceId}, names: true, ordinary: "tck-sweep_{space}", variants: [public]}
  name: {class: name, as: {all: skillName}, names: true, ordinary: "tck-s-{id}", malformed: [<absent>]}
  # Each content has this word, so a read shows which write has stored it.
  word: {ordinary: new}
  archive:
    as: {all: "file:"}
    class: archive
    mostFiles: 500
    mostBytes: 52428800
    filler: filler.md # only the last file with a name is stored
    ordinary: "{name}/SKILL.md|---\nname: {name}\ndescription: {word}\n---\nThe {word} text, 中文|{name}/references/{word}.md|{word}"
    valid: ["SKILL.md|---\nname: {name}\ndescription: flat\nversion: 0.0.2\n---\nText"]
    malformed: [no archive, "a.md|a", "{name}/SKILL.md|---\nname: {name}\ndescription: no text\n---\n"]
  archives:
    as: {all: "file:"}
    ordinary: "{archive}|broken/SKILL.md|no name"
    malformed: [no archive]
  skillCard:
    ordinary: '{"name":"{name}","description":"{word}","skillMd":"The {word} card","resource":{"a":{"name":"a.md","type":"references","content":"{word}"}}}'
    malformed:
      - <absent>
      - "{"
      - "{}"
      # Each of these lacks one part.
      - '{"name":"{name}","skillMd":"The card"}'
      - '{"name":"{name}","description":"{word}"}'
      - '{"name":"{name}","description":"{word}","skillMd":"---\nname: {name}\n---\n"}'
  commitMsg: {ordinary: "{word} message", valid: [<absent>]}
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
  extent: {as: {all: scope}, valid: [skill]}
  scope: {ordinary: PUBLIC, valid: [private], malformed: [unknown]}
  scopeFilter: {as: {all: scope}, valid: [PUBLIC, PRIVATE], malformed: [unknown]}
  owner: {valid: [tck-none]}
  bizTag: {valid: [red, none]}
  pattern: {as: {all: skillName}, ordinary: "{id}", valid: [<absent>, "tck-s-{id}", none]}
  search: {ordinary: blur, valid: [<absent>], malformed: [unknown]}
  pageNo: {pages: true, ordinary: "1", valid: ["2"], malformed: ["0"]}
  pageSize: {pages: true, ordinary: "20", valid: ["2"], malformed: ["0"]}

# Without a pipeline, which would run a program, no version stays in review.
lifeCycle: [draft, online, offline, revised, disabled]
states:
  draft: [&draft upload-skill word=old]
  online: [*draft, &online force-publish-skill]
  offline: [*draft, *online, take-skill-offline]
  revised: [*draft, *online, &revised upload-skill word=second]
  disabled: [*draft, *online, take-skill-offline extent=skill]
  labelled: [*draft, *online, label-skill, *revised, force-publish-skill version=0.0.2]
  several:
    - upload-skill name=tck-z-{id}
    - *draft
    - *online
    - tag-skill word=red
    - upload-skill name=$-x
    - upload-skill namespace=$_x

operations:
  - name: upload-skill
    access: write
    routes: {v3: POST /v3/admin/ai/skills/upload, console: POST /v3/console/ai/skills/upload}
    parameters: [namespace, archive, overwrite, targetVersion, commitMsg]
    reads: &content [get-skill, get-skill-version, get-skill-version version=0.0.2]
    readBack: {reads: [get-skill-version, download-skill]}
    cases:
      over a draft: {given: draft, with: overwrite=true}
      over a published version: {given: online, with: overwrite=true}
      with an invalid name: {with: name=$_X}
  - name: upload-skills
    access: write
    routes: {v3: POST /v3/admin/ai/skills/upload/batch, console: POST /v3/console/ai/skills/upload/batch}
    parameters: [namespace, archives, overwrite]
    reads: *content
    cases:
      over a draft: {given: draft, with: overwrite=true}
  - name: create-skill-draft
    access: write
    routes: {v3: POST /v3/admin/ai/skills/draft, console: POST /v3/console/ai/skills/draft}
    parameters: [namespace, name, skillCard, basedOnVersion, targetVersion, commitMsg]
    reads: *content
    cases:
      from a version: {given: online, with: basedOnVersion=0.0.1 skillCard=<absent>}
  - name: update-skill-draft
    access: write
    routes: {v3: PUT /v3/admin/ai/skills/draft, console: PUT /v3/console/ai/skills/draft}
    parameters: [namespace, skillCard, commitMsg]
    given: draft
    reads: *content
  - name: delete-skill-draft
    access: write
    routes: {v3: DELETE /v3/admin/ai/skills/draft, console: DELETE /v3/console/ai/skills/draft}
    parameters: [namespace, name]
    given: draft
    reads: *content
  - name: submit-skill
    access: write
    routes: {v3: POST /v3/admin/ai/skills/submit, console: POST /v3/console/ai/skills/submit}
    parameters: [namespace, name, version]
    given: draft
    reads: [get-skill]
  - name: publish-skill
    access: write
    routes: {v3: POST /v3/admin/ai/skills/publish, console: POST /v3/console/ai/skills/publish}
    parameters: [namespace, name, version, updateLatestLabel]
    given: labelled
    reads: [get-skill]
  - name: force-publish-skill
    access: admin
    routes: {v3: POST /v3/admin/ai/skills/force-publish, console: POST /v3/console/ai/skills/force-publish}
    parameters: [namespace, name, version, updateLatestLabel]
    given: draft
    reads: [get-skill]
  - name: redraft-skill
    access: write
    routes: {v3: POST /v3/admin/ai/skills/redraft, console: POST /v3/console/ai/skills/redraft}
    parameters: [namespace, name, version]
    given: draft
    reads: [get-skill]
  - name: take-skill-online
    access: write
    routes: {v3: POST /v3/admin/ai/skills/online, console: POST /v3/console/ai/skills/online}
    parameters: [namespace, name, version, extent]
    given: offline
    reads: [get-skill]
  - name: take-skill-offline
    access: write
    routes: {v3: POST /v3/admin/ai/skills/offline, console: POST /v3/console/ai/skills/offline}
    parameters: [namespace, name, version, extent]
    given: online
    reads: [get-skill]
  - name: label-skill
    access: write
    routes: {v3: PUT /v3/admin/ai/skills/labels, console: PUT /v3/console/ai/skills/labels}
    parameters: [namespace, name, labels]
    given: online
    reads: [get-skill]
  - name: tag-skill
    access: write
    routes: {v3: PUT /v3/admin/ai/skills/biz-tags, console: PUT /v3/console/ai/skills/biz-tags}
    parameters: [namespace, name, bizTags]
    given: draft
    reads: [get-skill]
  - name: set-skill-scope
    access: write
    routes: {v3: PUT /v3/admin/ai/skills/scope, console: PUT /v3/console/ai/skills/scope}
    parameters: [namespace, name, scope]
    given: draft
    reads: [get-skill]
  - name: delete-skill
    access: write
    routes: {v3: DELETE /v3/admin/ai/skills, console: DELETE /v3/console/ai/skills}
    parameters: [namespace, name]
    given: draft
    reads: *content
  - name: get-skill
    access: read
    routes: {v3: GET /v3/admin/ai/skills, console: GET /v3/console/ai/skills}
    parameters: [namespace, name]
    given: labelled
  - name: get-skill-version
    access: read
    routes: {v3: GET /v3/admin/ai/skills/version, console: GET /v3/console/ai/skills/version}
    parameters: [namespace, name, version]
    given: labelled
  - name: download-skill
    access: read
    routes: {v3: GET /v3/admin/ai/skills/version/download, console: GET /v3/console/ai/skills/version/download}
    parameters: [namespace, name, version]
    given: labelled
    isCounted: true
  - name: query-skill
    access: read
    routes: {v3-client: GET /v3/client/ai/skills}
    parameters: [namespace, clientName, askedVersion, askedLabel, md5]
    given: labelled
    isCounted: true
  - name: list-skills
    access: read
    routes: {v3: GET /v3/admin/ai/skills/list, console: GET /v3/console/ai/skills/list}
    parameters: [namespace, pattern, search, pageNo, pageSize, owner, scopeFilter, bizTag]
    given: several
    cases:
      for an exact name: {with: "search=accurate pattern=tck-s-{id}"}

itemTypes:
  - name: skill
    update: update-skill-draft word=changed
    other: word=other
    reads: [get-skill, get-skill-version, list-skills]
    creations: {uploaded: [upload-skill], from a card: [create-skill-draft]}
    changes: {published: [force-publish-skill, label-skill], tagged: [tag-skill, set-skill-scope]}
    deletions: {deleted: [delete-skill]}
  - name: skill version
    isPart: true
    key: [version]
    other: word=other
    reads: [get-skill-version, get-skill]
    creations: {uploaded: [upload-skill, force-publish-skill]}
    deletions: {taken offline: [take-skill-offline]}

lists: [list-skills]

item: {name: name, given: draft, reads: [get-skill-version], deletion: delete-skill}
