target: Nacos 3.1.0, three nodes with embedded storage
about: For chaos runs with the strict invariants. Gaps depend on timing, so a run can also pass one of these checks.
known:
  - checks: [chaos.no-gaps.partition]
    reason: Each side removes the HTTP instances of the other, and sends these removals to it after the partition.
  - checks: [chaos.no-gaps.restart, chaos.no-gaps.slow-join]
    reason: A starting node checks the beats of its share of the instances before beats can reach it.
  - checks: [chaos.any-node.any-node]
    reason: Writes over v2 and v3 are not forwarded to the owner of an instance, and other nodes do not replicate it.
