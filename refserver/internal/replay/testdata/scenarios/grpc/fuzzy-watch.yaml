name: fuzzy-watch
versions: [3]
keep: [port, instanceId]
# Naming fuzzy watch: initial sync, finish, changes, cancel.
steps:
  - {conn: p}
  - {conn: w, setup: {abilityTable: {fuzzyWatch: true}}}
  - pushes: {conn: w, for: 0.1}
  - {grpc: InstanceRequest, conn: p, body: &r {namespace: 'n${uid}', serviceName: order-1, groupName: DEFAULT_GROUP, type: registerInstance, instance: {ip: 127.0.0.1, port: 1}}}
  - {wait: 1}
  - {grpc: NamingFuzzyWatchRequest, conn: w, body: &w {namespace: 'n${uid}', groupKeyPattern: 'n${uid}>>DEFAULT_GROUP>>order*', receivedGroupKeys: [], watchType: WATCH, initializing: true}}
  - pushes: {conn: w, for: 4}
  - {grpc: InstanceRequest, conn: p, body: {<<: *r, serviceName: order-2}}
  - pushes: {conn: w, for: 2}
  - {grpc: InstanceRequest, conn: p, body: {<<: *r, serviceName: other}}
  - pushes: {conn: w, for: 2}
  - {grpc: NamingFuzzyWatchRequest, conn: w, body: {<<: *w, watchType: CANCEL_WATCH}}
  - {grpc: InstanceRequest, conn: p, body: {<<: *r, serviceName: order-3}}
  - pushes: {conn: w, for: 2}
  - {grpc: NamingFuzzyWatchRequest, conn: w, body: {<<: *w, watchType: null}}
  - {grpc: NamingFuzzyWatchRequest, conn: w, body: {<<: *w, watchType: NOPE}}
  - {grpc: NamingFuzzyWatchRequest, conn: w, body: {namespace: 'n${uid}', groupKeyPattern: 'n${uid}>>DEFAULT_GROUP>>order*', watchType: WATCH, initializing: true}}
  - {grpc: NamingFuzzyWatchRequest, conn: w, body: {}}
  - pushes: {conn: w, for: 2.5}
