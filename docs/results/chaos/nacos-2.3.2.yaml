target: Nacos 2.3.2, three nodes with embedded storage
about: For chaos runs with the strict invariants. Gaps depend on timing, so a run can also pass one of these checks.
known:
  - checks: [chaos.compare-and-set.*]
    reason: All nodes serve the content of a compare-and-set that has failed.
  - checks: [chaos.no-gaps.partition]
    reason: Each side removes the HTTP instances of the other, and sends these removals to it after the partition.
  - checks: [chaos.no-gaps.pause]
    reason: Beats for the paused node are lost until the others take over, and it lacks instances for some seconds when it resumes.
  - checks: [chaos.no-gaps.metadata-reset]
    reason: An instance ends with its connection, and is missing until the client has registered it again.
  - checks: [chaos.any-node.any-node]
    reason: Writes over v2 are not forwarded to the owner of an instance, and other nodes do not replicate it.
