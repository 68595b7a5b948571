description: Deregistrations over gRPC that all find their instance, which returns later
rate: 1000
duration: 30s
services: 100
instances: 10
operations:
- {send: deregister, over: grpc}
- {send: reregister, over: grpc}
