description: Requests that are not sent, to see the lateness and the cost of the load generator alone
rate: 10000
duration: 10s
services: 1
instances: 1
operations:
- {send: nothing, over: none}
