description: Reads of 200 configurations of 5 kB over HTTP
rate: 1000
duration: 30s
services: 200
instances: 1
operations:
- {send: get-config, over: http}
