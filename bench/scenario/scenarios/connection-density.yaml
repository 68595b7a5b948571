description: 10000 instances on 4000 gRPC connections that only send health checks
published:
- "Nacos 2.1, 10000 instances: 47 % of the processors with 4000 connections, 6 % with 135 (apache/dubbo issue 11563)"
rate: 800
duration: 1m
services: 1000
instances: 10
connections: 4000
operations:
- {send: beat, over: grpc}
