description: 10000 instances restart within 10 seconds, until the last subscriber knows
published:
- "Promised for 10000 instances that leave and return: 99.9 % of the pushes within 1 s (nacos.io, introduction of the e-book)"
rate: 1000
inFlight: 4000
duration: 10s
services: 1000
instances: 10
connections: 200
subscriptions: 5
operations:
- {send: restart, over: grpc}
