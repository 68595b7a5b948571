description: What clients of 1.x with 5000 instances send all day
published:
- "Nacos 1.4, 5 nodes with 16 cores: at most 70000 instances (alibaba/nacos issue 7302)"
rate: 1333
duration: 1m
services: 500
instances: 10
operations:
- {send: beat, over: http, share: 75}
- {send: query, over: http, share: 24}
- {send: register, over: http}
