# Source: nacos 3.2.2 ai/controller/PipelineAdminController.java, AiResourceImportAdminController.java
area: ai
releases: 3.2.0..
probe: list-pipelines.v3-older
inDatabase: true

parameters:
  namespace: {as: {all: namespaceId}, names: true, ordinary: "tck-sweep_{space}"}
  resourceType: {ordinary: skill, valid: [<absent>, mcp, unknown]}
  resourceName: {ordinary: "tck-s-{id}"}
  pipelineId: {ordinary: "tck-{id}"}
  pageNo: {pages: true, ordinary: "1", malformed: ["0"]}
  pageSize: {pages: true, ordinary: "20", malformed: ["0"]}

operations:
  - name: list-pipelines
    access: read
    routes:
      v3: GET /v3/admin/ai/pipelines/list
      v3-older: GET /v3/admin/ai/pipelines
      console: GET /v3/console/ai/pipelines/list
      console-older: GET /v3/console/ai/pipelines
    parameters: [namespace, resourceType, resourceName, pageNo, pageSize]
  - name: get-pipeline
    access: read
    routes:
      v3: GET /v3/admin/ai/pipelines/detail
      v3-older: GET /v3/admin/ai/pipelines/{pipelineId}
      console: GET /v3/console/ai/pipelines/detail
      console-older: GET /v3/console/ai/pipelines/{pipelineId}
    parameters: [namespace, pipelineId]
  # The list comes from the settings. All other routes of imports contact these sources.
  - name: list-import-sources
    access: read
    routes: {v3: GET /v3/admin/ai/import/sources, console: GET /v3/console/ai/import/sources}
    parameters: [namespace, resourceType]
