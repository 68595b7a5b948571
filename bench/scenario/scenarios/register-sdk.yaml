description: Registrations with the official Go client
rate: 1000
duration: 30s
services: 100
instances: 100
operations:
- {send: register, over: sdk}
