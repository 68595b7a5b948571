description: A short and light load that reads and writes
rate: 40
duration: 5s
services: 4
instances: 2
connections: 3
operations:
- {send: beat, over: http}
- {send: query, over: http}
- {send: register, over: http}
- {send: churn-persistent, over: http}
- {send: query, over: grpc}
- {send: register, over: grpc}
