description: As many queries over HTTP as the server answers, and a registration for every ten
published:
- "r-nacos, laptop with 4 cores: 30000 queries/s without registrations (r-nacos, performance.md)"
workers: 64
duration: 1m
services: 1000
instances: 5
operations:
- {send: query, over: http, share: 10}
- {send: register, over: http}
