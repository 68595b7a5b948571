description: 6000 gRPC connections that listen to 200 configurations each
published:
- "Nacos 2.0, 1 node with 8 cores: 6000 to 42000 such connections (nacos.io, nacos2-config-benchmark)"
rate: 1
duration: 1m
services: 200
instances: 1
connections: 6000
operations:
- {send: change-config, over: grpc}
