description: Logins with a password, which each client sends at its start
rate: 5
duration: 30s
services: 1
instances: 1
authentication: true
operations:
- {send: login, over: http}
