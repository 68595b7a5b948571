name: lock
versions: [3]
keep: [port, instanceId]
steps:
  - {conn: a}
  - {conn: b}
  - {grpc: LockOperationRequest, conn: a, body: &l {lockInstance: {key: 'k${uid}', expiredTime: 60000, lockType: NACOS_LOCK}, lockOperationEnum: ACQUIRE}}
  - {grpc: LockOperationRequest, conn: b, body: *l}
  - {grpc: LockOperationRequest, conn: b, body: {<<: *l, lockOperationEnum: RELEASE}}
  - {grpc: LockOperationRequest, conn: b, body: *l}
  - {grpc: LockOperationRequest, conn: a, body: {<<: *l, lockOperationEnum: EXPIRE}}
  - {grpc: LockOperationRequest, conn: a, body: {<<: *l, lockOperationEnum: NOPE}}
  - {grpc: LockOperationRequest, conn: a, body: {lockInstance: {key: 'x${uid}', lockType: NACOS_LOCK}, lockOperationEnum: ACQUIRE}}
  - {grpc: LockOperationRequest, conn: a, body: {lockInstance: {key: 'x${uid}', expiredTime: 1000, lockType: nope}, lockOperationEnum: ACQUIRE}}
  - {grpc: LockOperationRequest, conn: a, body: {lockOperationEnum: ACQUIRE}}
  - {grpc: LockOperationRequest, conn: a, body: {lockInstance: {key: 'y${uid}', expiredTime: 1500, lockType: NACOS_LOCK}, lockOperationEnum: ACQUIRE}}
  - {wait: 2.5}
  - {grpc: LockOperationRequest, conn: b, body: {lockInstance: {key: 'y${uid}', expiredTime: 1500, lockType: NACOS_LOCK}, lockOperationEnum: ACQUIRE}}
  - {grpc: LockOperationRequest, conn: b, body: {lockInstance: {key: 'never${uid}', expiredTime: 1500, lockType: NACOS_LOCK}, lockOperationEnum: RELEASE}}
