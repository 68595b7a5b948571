name: lock-owners
about: locks that their owner can acquire again and renew, and others cannot release
versions: ['3.3']
steps:
  - {conn: a}
  - {conn: b}
  - {id: acquire, grpc: LockOperationRequest, conn: a, body: {lockOperationEnum: ACQUIRE, lockInstance: &k {key: 'k${uid}', lockType: REENTRANT, expiredTime: 10000}}}
  - {id: again, grpc: LockOperationRequest, conn: a, body: {lockOperationEnum: ACQUIRE, lockInstance: *k}}
  - {id: other, grpc: LockOperationRequest, conn: b, body: {lockOperationEnum: ACQUIRE, lockInstance: *k}}
  - {id: other-renews, grpc: LockOperationRequest, conn: b, body: {lockOperationEnum: RENEW, lockInstance: *k}}
  - {id: other-releases, grpc: LockOperationRequest, conn: b, body: {lockOperationEnum: RELEASE, lockInstance: *k}}
  - {id: renew, grpc: LockOperationRequest, conn: a, body: {lockOperationEnum: RENEW, lockInstance: *k}}
  - {id: release, grpc: LockOperationRequest, conn: a, body: {lockOperationEnum: RELEASE, lockInstance: *k}}
  - {id: release-again, grpc: LockOperationRequest, conn: a, body: {lockOperationEnum: RELEASE, lockInstance: *k}}
  - {id: free, grpc: LockOperationRequest, conn: b, body: {lockOperationEnum: ACQUIRE, lockInstance: *k}}
