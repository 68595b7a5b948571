description: One of 3 nodes starts without data, until it answers and until it has 10000 instances and 1000 configurations
nodes: 3
workers: 1
duration: 2m
timeout: 3m
services: 1000
instances: 10
connections: 100
operations:
- {send: boot, over: grpc}
- {send: boot-and-sync, over: grpc}
