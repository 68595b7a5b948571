# The causes of the failures, each confirmed in the source of this version. Paths are those of its package.
format: 2
target: nacos-client 3.2.1
known:
  - checks: [client.discovery.older-list-not-read.grpc]
    verdict: fail
    reason: >-
      The list is stored before its time is compared with that of the old one (`ServiceInfoHolder.java:139`).
  - checks: [client.lifecycle.silent-after-close.address-server]
    verdict: fail
    reason: >-
      The configuration client starts its `ConfigServerListManager`, and never shuts it down (`NacosConfigService.java:83`).
