description: Rare changes of a configuration, until its only listener knows
published:
- "Nacos 0.8: nine changes took 35 to 183 ms (nacos.io, nacos-config-benchmark)"
rate: 2
duration: 1m
services: 1
instances: 1
operations:
- {send: change-config, over: grpc}
