description: One of 3 nodes is killed, until its 200 clients have restored everything at the others, again and again
nodes: 3
workers: 1
duration: 2m
timeout: 3m
services: 100
instances: 10
connections: 600
operations:
- {send: failover, over: grpc}
