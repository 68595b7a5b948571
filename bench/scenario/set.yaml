# heartbeats
description: Heartbeats and repeated registrations over HTTP
rate: 1000
services: 10
instances: 10
operations: [{send: beat, over: http, share: 3}, {send: register, over: http}]
---
# registrations
description: Health checks and repeated registrations over gRPC
rate: 1000
services: 20
instances: 10
operations: [{send: beat, over: grpc}, {send: register, over: grpc}]
---
# small-lists
description: Reads of services with 5 instances
rate: 1000
services: 20
instances: 5
operations: [{send: query, over: http}, {send: query, over: grpc}, {send: subscribe, over: grpc}]
---
# large-lists
description: Reads of a service with 200 instances
rate: 150
services: 1
instances: 200
metadataLength: 200
operations: [{send: query, over: http}, {send: query, over: grpc}]
---
# churn-http
description: Instances that come and go, over HTTP
rate: 300
services: 10
instances: 10
operations: [{send: churn, over: http}, {send: deregister, over: http}, {send: reregister, over: http}]
---
# churn-grpc
description: Instances that come and go, over gRPC
rate: 500
services: 20
instances: 10
operations:
- {send: churn, over: grpc}
- {send: deregister, over: grpc}
- {send: reregister, over: grpc}
- {send: release, over: grpc}
- {send: probe, over: grpc}
---
# persistent
description: Persistent instances that come and go
rate: 40
services: 10
instances: 10
operations: [{send: churn-persistent, over: http}]
---
# batches
description: Registrations of 100 instances with each request
rate: 60
services: 10
instances: 100
operations: [{send: register-batch, over: grpc}]
---
# small-pushes
description: Changes of services with 5 instances and 50 subscribers
rate: 40
services: 20
instances: 5
connections: 50
operations: [{send: change, over: grpc}]
---
# large-pushes
description: Restarts in services with 100 instances and 20 subscribers
rate: 20
services: 5
instances: 100
subscriptions: 1
operations: [{send: restart, over: grpc}]
---
# connections
description: Clients that connect, subscribe, register and reconnect
rate: 30
services: 100
instances: 1
operations: [{send: connect, over: grpc, share: 7}, {send: join, over: grpc, share: 7}, {send: reconnect, over: grpc}]
---
# small-configurations
description: Reads of configurations of 200 bytes
rate: 1000
services: 50
instances: 1
configLength: 200
operations: [{send: get-config, over: http}, {send: get-config, over: grpc}]
---
# large-configurations
description: Reads of configurations of 90 kB
rate: 200
services: 10
instances: 1
configLength: 90000
operations: [{send: get-config, over: http}, {send: get-config, over: grpc}]
---
# publications
description: New contents of 200 bytes
rate: 60
services: 30
instances: 1
configLength: 200
operations: [{send: publish-config, over: http}, {send: publish-config, over: grpc}, {send: publish-gray, over: http}]
---
# listeners
description: New contents of 20 kB for 20 listeners
rate: 16
services: 10
instances: 1
connections: 20
configLength: 20000
operations: [{send: change-config, over: http}, {send: change-config, over: grpc}]
---
# logins
description: Logins with a password
rate: 4
services: 1
instances: 1
authentication: true
operations: [{send: login, over: http}]
