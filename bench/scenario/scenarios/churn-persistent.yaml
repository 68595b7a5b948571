description: Persistent instances that come and go, with health checks of loopback addresses
published:
- "Nacos 2.2, 3 nodes with 8 cores: health checks pile up from 500000 to 4 million while a million instances leave (alibaba/nacos issue 11003)"
rate: 50
duration: 30s
services: 20
instances: 10
operations:
- {send: churn-persistent, over: http}
