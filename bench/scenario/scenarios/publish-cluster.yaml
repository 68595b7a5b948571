description: As much new content for 200 configurations as 3 nodes accept
published:
- "Nacos 0.8 over HTTP with MySQL, nodes with 8 cores: 1400 requests/s with 1 node, 4214 with 3, 6863 with 10 (nacos.io, nacos-config-benchmark)"
nodes: 3
workers: 60
duration: 30s
services: 200
instances: 1
connections: 30
operations:
- {send: publish-config, over: grpc}
