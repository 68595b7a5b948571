target: Nacos 3.0.3, three nodes with embedded storage
about: For chaos runs with the strict invariants. Gaps depend on timing, so a run can also pass one of these checks.
known:
  - checks: [chaos.no-gaps.partition, chaos.no-gaps.locks]
    reason: Each side of a partition takes over the HTTP instances of the other, and misses their beats.
  - checks: [chaos.no-gaps.beta-restart]
    reason: Live HTTP instances are unhealthy or missing for seconds while a node restarts.
  - checks: [chaos.any-node.any-node]
    reason: Writes over v2 and v3 are not forwarded to the owner of an instance, and other nodes do not replicate it.
