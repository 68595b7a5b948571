description: Queries to a server with a million instances; needs several GB of memory
published:
- "Nacos 2.0, 3 nodes with 8 cores, a million instances: 12785 to 30680 requests/s (nacos.io, nacos2-naming-benchmark)"
rate: 1000
duration: 30s
services: 100000
instances: 10
connections: 100
operations:
- {send: query, over: grpc}
