description: More and more clients with an instance each, 14000 in the end, while a reader checks other services
published:
- "3 nodes with 2 cores, 14000 instances: Nacos 1.2 loses half of them, 2.0 needs 20 % of the processors (nacos.io, article-performance-compare)"
rate: 200
duration: 140s
services: 1000
instances: 1
operations:
- {send: join, over: grpc}
- {send: query, over: grpc}
