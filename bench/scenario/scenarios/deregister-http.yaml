description: Deregistrations over HTTP that all find their instance, which returns later
published:
- "Nacos 1.0, 3 nodes with 16 cores: 1119 to 15477 deregistrations/s (nacos.io, nacos-naming-benchmark)"
rate: 1000
duration: 30s
services: 100
instances: 10
operations:
- {send: deregister, over: http}
- {send: reregister, over: http}
