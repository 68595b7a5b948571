description: Registrations of 100 instances with each request
rate: 50
duration: 30s
services: 100
instances: 100
operations:
- {send: register-batch, over: grpc}
