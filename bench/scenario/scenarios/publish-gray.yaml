description: Gray (beta) releases of 200 configurations of 5 kB over HTTP
rate: 200
duration: 30s
services: 200
instances: 1
operations:
- {send: publish-gray, over: http}
