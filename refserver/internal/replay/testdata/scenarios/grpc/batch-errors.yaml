name: batch-errors
versions: [2, 3]
keep: [port, instanceId]
steps:
  - {conn: a}
  - {grpc: BatchInstanceRequest, conn: a, body: &r {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, type: batchRegisterInstance}}
  - {grpc: BatchInstanceRequest, conn: a, body: {<<: *r, type: registerInstance, instances: []}}
  - {grpc: BatchInstanceRequest, conn: a, body: {<<: *r, type: null, instances: []}}
  - {grpc: BatchInstanceRequest, conn: a, body: {<<: *r, instances: [{ip: 127.0.0.1, port: 1, serviceName: 'DEFAULT_GROUP@@s'}]}}
  - {grpc: BatchInstanceRequest, conn: a, body: {<<: *r, instances: [{ip: 127.0.0.1, port: 70000}]}}
  - {grpc: BatchInstanceRequest, conn: a, body: {<<: *r, instances: [{ip: 127.0.0.1, port: 1, clusterName: 'a b'}]}}
  - {grpc: BatchInstanceRequest, conn: a, body: {<<: *r, instances: [{ip: 127.0.0.1, port: 1, clusterName: 'a_b'}]}}
  - {grpc: BatchInstanceRequest, conn: a, body: {<<: *r, instances: [{ip: 127.0.0.1, port: 1, metadata: {preserved.heart.beat.interval: '60000'}}]}}
  - {grpc: BatchInstanceRequest, conn: a, body: {<<: *r, instances: [null]}}
  - {grpc: BatchInstanceRequest, conn: a, body: {<<: *r, serviceName: '', instances: [{ip: 127.0.0.1, port: 1}]}}
  - {grpc: BatchInstanceRequest, conn: a, body: {}}
