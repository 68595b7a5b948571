description: 1000 clients with 5 instances and 5 subscriptions each, while 1 % of the instances restart per second
published:
- "Nacos 2.2, 3 nodes with 8 cores: 2000 such clients work, pushes fail with 4000 (alibaba/nacos issue 11003)"
rate: 50
inFlight: 500
duration: 1m
services: 1000
instances: 5
connections: 1000
subscriptions: 5
operations:
- {send: restart, over: grpc}
