description: 3000 clients that wait in long polls
published:
- "1 node: 9000 with Nacos 0.8 (nacos.io, nacos-config-benchmark), 3500 with Nacos 2.2 (alibaba/nacos issue 10446)"
rate: 1
duration: 1m
services: 10
instances: 1
connections: 3000
operations:
- {send: change-config, over: http}
