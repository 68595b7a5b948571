description: Registrations of 100 instances with each request, to compare with register-grpc
rate: 50
duration: 30s
services: 100
instances: 100
operations:
- {send: register-batch, over: grpc}
