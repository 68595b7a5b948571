description: As many reads and writes as 3 nodes answer, to compare with other --nodes
published:
- "Nacos 0.8, from 1 to 3 nodes: an efficiency of 100 % for publishing and 51 % for reading configurations (nacos.io, nacos-config-benchmark)"
nodes: 3
workers: 60
duration: 30s
services: 200
instances: 10
connections: 30
operations:
- {send: register, over: grpc}
- {send: publish-config, over: grpc}
- {send: query, over: grpc, share: 4}
- {send: get-config, over: grpc, share: 4}
