name: persistent-excluded
versions: [2, 3]
keep: [port, instanceId]
# A service that is ephemeral refuses persistent instances, also after its instances are gone.
steps:
  - {conn: a}
  - {grpc: InstanceRequest, conn: a, body: &p {namespace: public, serviceName: 's${uid}', groupName: DEFAULT_GROUP, type: registerInstance, instance: {ip: 127.0.0.1, port: 1}}}
  - {wait: 1}
  - {grpc: PersistentInstanceRequest, conn: a, body: {<<: *p, instance: {ip: 127.0.0.2, port: 2, ephemeral: false}}}
  - {grpc: InstanceRequest, conn: a, body: {<<: *p, type: deregisterInstance}}
  - {wait: 1}
  - {grpc: PersistentInstanceRequest, conn: a, body: {<<: *p, instance: {ip: 127.0.0.2, port: 2, ephemeral: false}}}
  - {grpc: PersistentInstanceRequest, conn: a, body: {<<: *p, type: deregisterInstance, instance: {ip: 127.0.0.2, port: 2}}}
  - {grpc: PersistentInstanceRequest, conn: a, body: {<<: *p, serviceName: 'never${uid}', type: deregisterInstance}}
  - {grpc: PersistentInstanceRequest, conn: a, body: {<<: *p, serviceName: 'e${uid}', type: xx}}
  - {grpc: PersistentInstanceRequest, conn: a, body: {<<: *p, serviceName: 'e${uid}', instance: null}}
  - {grpc: PersistentInstanceRequest, conn: a, body: {<<: *p, serviceName: ''}}
  - {grpc: PersistentInstanceRequest, conn: a, body: {<<: *p, serviceName: 'e${uid}', instance: {ip: 127.0.0.1, port: 65536}}}
  - {grpc: PersistentInstanceRequest, conn: a, body: {<<: *p, serviceName: 'e${uid}', instance: {ip: 127.0.0.1, port: 1, clusterName: a_b}}}
