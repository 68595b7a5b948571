# What the official SDKs tolerate. Written by "make client-tolerance"; do not edit.
#
# Each line is a property of a message, with the form in which Nacos sends it. It was changed to each other form, one at a time: absent,
# null, text, quoted ("8080"), integer, fraction (8080.0), exponent (8.08e+03), boolean and collection ({}, or [] for an object).
# The forms in "breaks" have kept the application from its task twice. It has worked with all forms that are not listed.
- language: golang
  versions: [1.0.9, 1.1.6]
  messages:
    discovery:
      allIPs: {sent: boolean}
      cacheMillis: {sent: integer, breaks: [text, boolean, collection, quoted, fraction, exponent]}
      checksum: {sent: text, breaks: [integer, boolean, collection]}
      clusters: {sent: text, breaks: [integer, boolean, collection]}
      groupName: {sent: text}
      hosts: {sent: array, breaks: [absent, "null", text, integer, boolean, collection]}
      hosts.clusterName: {sent: text, breaks: [integer, boolean, collection]}
      hosts.enabled: {sent: boolean, breaks: [absent, "null", text, integer, collection, quoted]}
      hosts.ephemeral: {sent: boolean, breaks: [text, integer, collection, quoted]}
      hosts.healthy: {sent: boolean, breaks: [absent, "null", text, integer, collection, quoted]}
      hosts.instanceHeartBeatInterval: {sent: integer}
      hosts.instanceHeartBeatTimeOut: {sent: integer}
      hosts.instanceId: {sent: text, breaks: [integer, boolean, collection]}
      hosts.ip: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      hosts.ipDeleteTimeout: {sent: integer}
      hosts.metadata: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      hosts.port: {sent: integer, breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent]}
      hosts.serviceName: {sent: text, breaks: [integer, boolean, collection]}
      hosts.weight: {sent: fraction, breaks: [absent, "null", text, boolean, collection, quoted]}
      lastRefTime: {sent: integer, breaks: [text, boolean, collection, quoted, fraction, exponent]}
      name: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      reachProtectionThreshold: {sent: boolean}
      valid: {sent: boolean}
    keep-alive:
      clientBeatInterval: {sent: integer}
      code: {sent: integer}
      lightBeatEnabled: {sent: boolean}
    list of a subscriber:
      allIPs: {sent: boolean}
      cacheMillis: {sent: integer, breaks: [text, boolean, collection, quoted, fraction, exponent]}
      checksum: {sent: text, breaks: [integer, boolean, collection]}
      clusters: {sent: text, breaks: [integer, boolean, collection]}
      groupName: {sent: text}
      hosts: {sent: array, breaks: [absent, "null", text, integer, boolean, collection]}
      hosts.clusterName: {sent: text, breaks: [integer, boolean, collection]}
      hosts.enabled: {sent: boolean, breaks: [absent, "null", text, integer, collection, quoted]}
      hosts.ephemeral: {sent: boolean, breaks: [text, integer, collection, quoted]}
      hosts.healthy: {sent: boolean, breaks: [absent, "null", text, integer, collection, quoted]}
      hosts.instanceHeartBeatInterval: {sent: integer}
      hosts.instanceHeartBeatTimeOut: {sent: integer}
      hosts.instanceId: {sent: text, breaks: [integer, boolean, collection]}
      hosts.ip: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      hosts.ipDeleteTimeout: {sent: integer}
      hosts.metadata: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      hosts.port: {sent: integer, breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent]}
      hosts.serviceName: {sent: text, breaks: [integer, boolean, collection]}
      hosts.weight: {sent: fraction, breaks: [absent, "null", text, boolean, collection, quoted]}
      lastRefTime: {sent: integer, breaks: [text, boolean, collection, quoted, fraction, exponent]}
      name: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      reachProtectionThreshold: {sent: boolean}
      valid: {sent: boolean}
    login:
      accessToken: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      globalAdmin: {sent: boolean}
      tokenTtl: {sent: integer, breaks: [absent, "null", text, boolean, collection, quoted]}
      username: {sent: text}
    missing configuration:
      (status): {sent: integer, value: "404", values: ["200", "400", "403", "503", "500"], breaks: [=200, =400, =403, =503, =500]}
    subscription without instances:
      allIPs: {sent: boolean}
      cacheMillis: {sent: integer, breaks: [text, boolean, collection, quoted, fraction, exponent]}
      checksum: {sent: text, breaks: [integer, boolean, collection]}
      clusters: {sent: text, breaks: [integer, boolean, collection]}
      groupName: {sent: text}
      hosts: {sent: array, breaks: [text, integer, boolean, collection]}
      lastRefTime: {sent: integer, breaks: [text, boolean, collection, quoted, fraction, exponent]}
      name: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      reachProtectionThreshold: {sent: boolean}
      valid: {sent: boolean}
- language: golang
  versions: [2.3.5]
  messages:
    configuration:
      beta: {sent: boolean}
      content: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      contentType: {sent: text, breaks: [integer, boolean, collection]}
      encryptedDataKey: {sent: text, breaks: [integer, boolean, collection]}
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      isBeta: {sent: absent, breaks: [text, integer, collection, quoted]}
      lastModified: {sent: integer, breaks: [text, boolean, collection, quoted, fraction, exponent]}
      md5: {sent: text, breaks: [integer, boolean, collection]}
      message: {sent: absent, breaks: [integer, boolean, collection]}
      requestId: {sent: absent, breaks: [integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      success: {sent: boolean, value: "true", values: ["false"], breaks: ["null", text, integer, collection, quoted, =false]}
      tag: {sent: absent, breaks: [text, integer, collection, quoted]}
    configuration of a listener:
      beta: {sent: boolean}
      content: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      contentType: {sent: text, breaks: [integer, boolean, collection]}
      encryptedDataKey: {sent: text, breaks: [integer, boolean, collection]}
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      isBeta: {sent: absent, breaks: [text, integer, collection, quoted]}
      lastModified: {sent: integer, breaks: [text, boolean, collection, quoted, fraction, exponent]}
      md5: {sent: text, breaks: [integer, boolean, collection]}
      message: {sent: absent, breaks: [integer, boolean, collection]}
      requestId: {sent: absent, breaks: [integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      success: {sent: boolean, value: "true", values: ["false"], breaks: ["null", text, integer, collection, quoted, =false]}
      tag: {sent: absent, breaks: [text, integer, collection, quoted]}
    discovery:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      message: {sent: text, breaks: [integer, boolean, collection]}
      requestId: {sent: absent, breaks: [integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.allIPs: {sent: absent, breaks: [text, integer, collection, quoted]}
      serviceInfo.allIps: {sent: boolean, breaks: [text, integer, collection, quoted]}
      serviceInfo.cacheMillis: {sent: integer, breaks: [text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.checksum: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.clusters: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.groupName: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.hosts: {sent: array, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.clusterName: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.hosts.enabled: {sent: boolean, breaks: [absent, "null", text, integer, collection, quoted]}
      serviceInfo.hosts.ephemeral: {sent: boolean, breaks: [text, integer, collection, quoted]}
      serviceInfo.hosts.healthy: {sent: boolean, breaks: [absent, "null", text, integer, collection, quoted]}
      serviceInfo.hosts.instanceHeartBeatInterval: {sent: integer, breaks: [text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.hosts.instanceHeartBeatTimeOut: {sent: integer, breaks: [text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.hosts.instanceId: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.hosts.ip: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.hosts.ipDeleteTimeout: {sent: integer, breaks: [text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.hosts.metadata: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.port: {sent: integer, breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.hosts.serviceName: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.hosts.weight: {sent: fraction, breaks: [absent, "null", text, boolean, collection, quoted]}
      serviceInfo.lastRefTime: {sent: integer, breaks: [text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.name: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.reachProtectionThreshold: {sent: boolean, breaks: [text, integer, collection, quoted]}
      serviceInfo.valid: {sent: boolean, breaks: [text, integer, collection, quoted]}
      success: {sent: boolean, value: "true", values: ["false"], breaks: [text, integer, collection, quoted]}
    keep-alive:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      message: {sent: absent, breaks: [integer, boolean, collection]}
      requestId: {sent: absent, breaks: [integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      success: {sent: boolean, value: "true", values: ["false"], breaks: ["null", text, integer, collection, quoted, =false]}
    list of a subscriber:
      serviceInfo.allIPs: {sent: absent, breaks: [text, integer, collection, quoted]}
      serviceInfo.allIps: {sent: boolean, breaks: [text, integer, collection, quoted]}
      serviceInfo.cacheMillis: {sent: integer, breaks: [text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.checksum: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.clusters: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.groupName: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.hosts: {sent: array, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.clusterName: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.hosts.enabled: {sent: boolean, breaks: [absent, "null", text, integer, collection, quoted]}
      serviceInfo.hosts.ephemeral: {sent: boolean, breaks: [text, integer, collection, quoted]}
      serviceInfo.hosts.healthy: {sent: boolean, breaks: [absent, "null", text, integer, collection, quoted]}
      serviceInfo.hosts.instanceHeartBeatInterval: {sent: integer, breaks: [text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.hosts.instanceHeartBeatTimeOut: {sent: integer, breaks: [text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.hosts.instanceId: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.hosts.ip: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.hosts.ipDeleteTimeout: {sent: integer, breaks: [text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.hosts.metadata: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.port: {sent: integer, breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.hosts.serviceName: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.hosts.weight: {sent: fraction, breaks: [absent, "null", text, boolean, collection, quoted]}
      serviceInfo.lastRefTime: {sent: integer, breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.name: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.reachProtectionThreshold: {sent: boolean, breaks: [text, integer, collection, quoted]}
      serviceInfo.valid: {sent: boolean, breaks: [text, integer, collection, quoted]}
    listening with a change:
      changedConfigs: {sent: array, breaks: [absent, "null", text, integer, boolean, collection]}
      changedConfigs.dataId: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      changedConfigs.group: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      changedConfigs.tenant: {sent: text, breaks: [integer, boolean, collection]}
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      message: {sent: absent, breaks: [integer, boolean, collection]}
      requestId: {sent: absent, breaks: [integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      success: {sent: boolean, value: "true", values: ["false"], breaks: ["null", text, integer, collection, quoted, =false]}
    listening without a change:
      changedConfigs: {sent: array}
      errorCode: {sent: integer, value: "0", values: ["500"]}
      message: {sent: absent}
      requestId: {sent: absent}
      resultCode: {sent: integer, value: "200", values: ["0", "500"]}
      success: {sent: boolean, value: "true", values: ["false"]}
    login:
      accessToken: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      globalAdmin: {sent: boolean}
      tokenTtl: {sent: integer, breaks: [absent, "null", text, boolean, collection, quoted]}
      username: {sent: text}
    message that was not asked for:
      SetupAckRequest: {sent: absent}
      UnknownRequest: {sent: absent}
    missing configuration:
      beta: {sent: boolean}
      content: {sent: absent, breaks: [integer, boolean, collection, quoted]}
      contentType: {sent: absent, breaks: [integer, boolean, collection]}
      encryptedDataKey: {sent: absent, breaks: [integer, boolean, collection]}
      errorCode: {sent: integer, value: "300", values: ["0", "200", "301", "400", "403", "404", "20004", "500"], breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent, =0, =200, =301, =400, =403, =404, =20004, =500]}
      isBeta: {sent: absent, breaks: [text, integer, collection, quoted]}
      lastModified: {sent: integer, breaks: [text, boolean, collection, quoted, fraction, exponent]}
      md5: {sent: absent, breaks: [integer, boolean, collection]}
      message: {sent: text, breaks: [integer, boolean, collection]}
      requestId: {sent: absent, breaks: [integer, boolean, collection]}
      resultCode: {sent: integer, value: "500", values: ["0", "200", "301", "400", "403", "404", "20004"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      success: {sent: boolean, value: "false", values: ["true"], breaks: [text, integer, collection, quoted]}
      tag: {sent: absent, breaks: [text, integer, collection, quoted]}
    notification:
      dataId: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      group: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      headers: {sent: object}
      module: {sent: text, breaks: [integer, boolean, collection]}
      requestId: {sent: text, breaks: [integer, boolean, collection]}
      tenant: {sent: absent, breaks: [integer, boolean, collection, quoted]}
    publication:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      message: {sent: absent, breaks: [integer, boolean, collection]}
      requestId: {sent: absent, breaks: [integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      success: {sent: boolean, value: "true", values: ["false"], breaks: ["null", text, integer, collection, quoted, =false]}
    push:
      headers: {sent: object}
      module: {sent: text, breaks: [integer, boolean, collection]}
      requestId: {sent: text, breaks: [absent, integer, boolean, collection]}
      serviceInfo: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
    registration:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      message: {sent: absent, breaks: [integer, boolean, collection]}
      requestId: {sent: absent, breaks: [integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      success: {sent: boolean, value: "true", values: ["false"], breaks: ["null", text, integer, collection, quoted, =false]}
      type: {sent: text}
    server check:
      connectionId: {sent: text, breaks: [integer, boolean, collection]}
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      message: {sent: absent, breaks: [integer, boolean, collection]}
      requestId: {sent: absent, breaks: [integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      success: {sent: boolean, value: "true", values: ["false"], breaks: [text, integer, collection, quoted]}
      supportAbilityNegotiation: {sent: boolean}
    subscription:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      message: {sent: text, breaks: [integer, boolean, collection]}
      requestId: {sent: absent, breaks: [integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo: {sent: object, breaks: [text, integer, boolean, collection]}
      success: {sent: boolean, value: "true", values: ["false"], breaks: [text, integer, collection, quoted]}
    subscription without instances:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      message: {sent: text, breaks: [integer, boolean, collection]}
      requestId: {sent: absent, breaks: [integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo: {sent: object, breaks: [text, integer, boolean, collection]}
      serviceInfo.allIPs: {sent: absent, breaks: [text, integer, collection, quoted]}
      serviceInfo.allIps: {sent: boolean, breaks: [text, integer, collection, quoted]}
      serviceInfo.cacheMillis: {sent: integer, breaks: [text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.checksum: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.clusters: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.groupName: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.hosts: {sent: array, breaks: [text, integer, boolean, collection]}
      serviceInfo.lastRefTime: {sent: integer, breaks: [text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.name: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.reachProtectionThreshold: {sent: boolean, breaks: [text, integer, collection, quoted]}
      serviceInfo.valid: {sent: boolean, breaks: [text, integer, collection, quoted]}
      success: {sent: boolean, value: "true", values: ["false"], breaks: [text, integer, collection, quoted]}
- language: golang
  versions: [2.3.6]
  messages:
    configuration:
      beta: {sent: boolean}
      content: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      contentType: {sent: text, breaks: [integer, boolean, collection]}
      encryptedDataKey: {sent: text, breaks: [integer, boolean, collection]}
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      isBeta: {sent: absent, breaks: [text, integer, collection, quoted]}
      lastModified: {sent: integer, breaks: [text, boolean, collection, quoted, fraction, exponent]}
      md5: {sent: text, breaks: [integer, boolean, collection]}
      message: {sent: absent, breaks: [integer, boolean, collection]}
      requestId: {sent: absent, breaks: [integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      success: {sent: boolean, value: "true", values: ["false"], breaks: ["null", text, integer, collection, quoted, =false]}
      tag: {sent: absent, breaks: [text, integer, collection, quoted]}
    configuration of a listener:
      beta: {sent: boolean}
      content: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      contentType: {sent: text, breaks: [integer, boolean, collection]}
      encryptedDataKey: {sent: text, breaks: [integer, boolean, collection]}
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      isBeta: {sent: absent, breaks: [text, integer, collection, quoted]}
      lastModified: {sent: integer, breaks: [text, boolean, collection, quoted, fraction, exponent]}
      md5: {sent: text, breaks: [integer, boolean, collection]}
      message: {sent: absent, breaks: [integer, boolean, collection]}
      requestId: {sent: absent, breaks: [integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      success: {sent: boolean, value: "true", values: ["false"], breaks: ["null", text, integer, collection, quoted, =false]}
      tag: {sent: absent, breaks: [text, integer, collection, quoted]}
    discovery:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      message: {sent: text, breaks: [integer, boolean, collection]}
      requestId: {sent: absent, breaks: [integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.allIPs: {sent: absent, breaks: [text, integer, collection, quoted]}
      serviceInfo.allIps: {sent: boolean, breaks: [text, integer, collection, quoted]}
      serviceInfo.cacheMillis: {sent: integer, breaks: [text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.checksum: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.clusters: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.groupName: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.hosts: {sent: array, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.clusterName: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.hosts.enabled: {sent: boolean, breaks: [absent, "null", text, integer, collection, quoted]}
      serviceInfo.hosts.ephemeral: {sent: boolean, breaks: [text, integer, collection, quoted]}
      serviceInfo.hosts.healthy: {sent: boolean, breaks: [absent, "null", text, integer, collection, quoted]}
      serviceInfo.hosts.instanceHeartBeatInterval: {sent: integer, breaks: [text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.hosts.instanceHeartBeatTimeOut: {sent: integer, breaks: [text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.hosts.instanceId: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.hosts.ip: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.hosts.ipDeleteTimeout: {sent: integer, breaks: [text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.hosts.metadata: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.port: {sent: integer, breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.hosts.serviceName: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.hosts.weight: {sent: fraction, breaks: [absent, "null", text, boolean, collection, quoted]}
      serviceInfo.lastRefTime: {sent: integer, breaks: [text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.name: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.reachProtectionThreshold: {sent: boolean, breaks: [text, integer, collection, quoted]}
      serviceInfo.valid: {sent: boolean, breaks: [text, integer, collection, quoted]}
      success: {sent: boolean, value: "true", values: ["false"], breaks: ["null", text, integer, collection, quoted, =false]}
    keep-alive:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      message: {sent: absent, breaks: [integer, boolean, collection]}
      requestId: {sent: absent, breaks: [integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      success: {sent: boolean, value: "true", values: ["false"], breaks: ["null", text, integer, collection, quoted, =false]}
    list of a subscriber:
      serviceInfo.allIPs: {sent: absent, breaks: [text, integer, collection, quoted]}
      serviceInfo.allIps: {sent: boolean, breaks: [text, integer, collection, quoted]}
      serviceInfo.cacheMillis: {sent: integer, breaks: [text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.checksum: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.clusters: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.groupName: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.hosts: {sent: array, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.clusterName: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.hosts.enabled: {sent: boolean, breaks: [absent, "null", text, integer, collection, quoted]}
      serviceInfo.hosts.ephemeral: {sent: boolean, breaks: [text, integer, collection, quoted]}
      serviceInfo.hosts.healthy: {sent: boolean, breaks: [absent, "null", text, integer, collection, quoted]}
      serviceInfo.hosts.instanceHeartBeatInterval: {sent: integer, breaks: [text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.hosts.instanceHeartBeatTimeOut: {sent: integer, breaks: [text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.hosts.instanceId: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.hosts.ip: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.hosts.ipDeleteTimeout: {sent: integer, breaks: [text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.hosts.metadata: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.port: {sent: integer, breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.hosts.serviceName: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.hosts.weight: {sent: fraction, breaks: [absent, "null", text, boolean, collection, quoted]}
      serviceInfo.lastRefTime: {sent: integer, breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.name: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.reachProtectionThreshold: {sent: boolean, breaks: [text, integer, collection, quoted]}
      serviceInfo.valid: {sent: boolean, breaks: [text, integer, collection, quoted]}
    listening with a change:
      changedConfigs: {sent: array, breaks: [absent, "null", text, integer, boolean, collection]}
      changedConfigs.dataId: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      changedConfigs.group: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      changedConfigs.tenant: {sent: text, breaks: [integer, boolean, collection]}
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      message: {sent: absent, breaks: [integer, boolean, collection]}
      requestId: {sent: absent, breaks: [integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      success: {sent: boolean, value: "true", values: ["false"], breaks: ["null", text, integer, collection, quoted, =false]}
    listening without a change:
      changedConfigs: {sent: array}
      errorCode: {sent: integer, value: "0", values: ["500"]}
      message: {sent: absent}
      requestId: {sent: absent}
      resultCode: {sent: integer, value: "200", values: ["0", "500"]}
      success: {sent: boolean, value: "true", values: ["false"]}
    login:
      accessToken: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      globalAdmin: {sent: boolean}
      tokenTtl: {sent: integer, breaks: [absent, "null", text, boolean, collection, quoted]}
      username: {sent: text}
    message that was not asked for:
      SetupAckRequest: {sent: absent}
      UnknownRequest: {sent: absent}
    missing configuration:
      beta: {sent: boolean}
      content: {sent: absent, breaks: [integer, boolean, collection, quoted]}
      contentType: {sent: absent, breaks: [integer, boolean, collection]}
      encryptedDataKey: {sent: absent, breaks: [integer, boolean, collection]}
      errorCode: {sent: integer, value: "300", values: ["0", "200", "301", "400", "403", "404", "20004", "500"], breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent, =0, =200, =301, =400, =403, =404, =20004, =500]}
      isBeta: {sent: absent, breaks: [text, integer, collection, quoted]}
      lastModified: {sent: integer, breaks: [text, boolean, collection, quoted, fraction, exponent]}
      md5: {sent: absent, breaks: [integer, boolean, collection]}
      message: {sent: text, breaks: [integer, boolean, collection]}
      requestId: {sent: absent, breaks: [integer, boolean, collection]}
      resultCode: {sent: integer, value: "500", values: ["0", "200", "301", "400", "403", "404", "20004"], breaks: [text, boolean, collection, quoted, fraction, exponent, =403]}
      success: {sent: boolean, value: "false", values: ["true"], breaks: [text, integer, collection, quoted]}
      tag: {sent: absent, breaks: [text, integer, collection, quoted]}
    notification:
      dataId: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      group: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      headers: {sent: object}
      module: {sent: text, breaks: [integer, boolean, collection]}
      requestId: {sent: text, breaks: [integer, boolean, collection]}
      tenant: {sent: absent, breaks: [integer, boolean, collection, quoted]}
    publication:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      message: {sent: absent, breaks: [integer, boolean, collection]}
      requestId: {sent: absent, breaks: [integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      success: {sent: boolean, value: "true", values: ["false"], breaks: ["null", text, integer, collection, quoted, =false]}
    push:
      headers: {sent: object}
      module: {sent: text, breaks: [integer, boolean, collection]}
      requestId: {sent: text, breaks: [absent, integer, boolean, collection]}
      serviceInfo: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
    registration:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      message: {sent: absent, breaks: [integer, boolean, collection]}
      requestId: {sent: absent, breaks: [integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      success: {sent: boolean, value: "true", values: ["false"], breaks: ["null", text, integer, collection, quoted, =false]}
      type: {sent: text}
    server check:
      connectionId: {sent: text, breaks: [integer, boolean, collection]}
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      message: {sent: absent, breaks: [integer, boolean, collection]}
      requestId: {sent: absent, breaks: [integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      success: {sent: boolean, value: "true", values: ["false"], breaks: [text, integer, collection, quoted]}
      supportAbilityNegotiation: {sent: boolean}
    subscription:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      message: {sent: text, breaks: [integer, boolean, collection]}
      requestId: {sent: absent, breaks: [integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo: {sent: object, breaks: [text, integer, boolean, collection]}
      success: {sent: boolean, value: "true", values: ["false"], breaks: ["null", text, integer, collection, quoted, =false]}
    subscription without instances:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      message: {sent: text, breaks: [integer, boolean, collection]}
      requestId: {sent: absent, breaks: [integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: [text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo: {sent: object, breaks: [text, integer, boolean, collection]}
      serviceInfo.allIPs: {sent: absent, breaks: [text, integer, collection, quoted]}
      serviceInfo.allIps: {sent: boolean, breaks: [text, integer, collection, quoted]}
      serviceInfo.cacheMillis: {sent: integer, breaks: [text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.checksum: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.clusters: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.groupName: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.hosts: {sent: array, breaks: [text, integer, boolean, collection]}
      serviceInfo.lastRefTime: {sent: integer, breaks: [text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.name: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.reachProtectionThreshold: {sent: boolean, breaks: [text, integer, collection, quoted]}
      serviceInfo.valid: {sent: boolean, breaks: [text, integer, collection, quoted]}
      success: {sent: boolean, value: "true", values: ["false"], breaks: ["null", text, integer, collection, quoted, =false]}
- language: java
  versions: [1.4.8]
  messages:
    discovery:
      allIPs: {sent: boolean, breaks: [collection]}
      cacheMillis: {sent: integer, breaks: [boolean, collection]}
      checksum: {sent: text, breaks: [collection]}
      clusters: {sent: text, breaks: [integer, boolean, collection]}
      groupName: {sent: text, breaks: [collection]}
      hosts: {sent: array, breaks: [absent, "null", text, integer, boolean, collection]}
      hosts.clusterName: {sent: text, breaks: [collection]}
      hosts.enabled: {sent: boolean, breaks: ["null", text, collection]}
      hosts.ephemeral: {sent: boolean, breaks: [collection]}
      hosts.healthy: {sent: boolean, breaks: ["null", text, collection]}
      hosts.instanceHeartBeatInterval: {sent: integer}
      hosts.instanceHeartBeatTimeOut: {sent: integer}
      hosts.instanceId: {sent: text, breaks: [collection]}
      hosts.ip: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      hosts.ipDeleteTimeout: {sent: integer}
      hosts.metadata: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      hosts.port: {sent: integer, breaks: [absent, "null", text, boolean, collection]}
      hosts.serviceName: {sent: text, breaks: [collection]}
      hosts.weight: {sent: fraction, breaks: ["null", text, boolean, collection]}
      lastRefTime: {sent: integer, breaks: [boolean, collection]}
      name: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      reachProtectionThreshold: {sent: boolean}
      valid: {sent: boolean}
    keep-alive:
      clientBeatInterval: {sent: integer}
      code: {sent: integer}
      lightBeatEnabled: {sent: boolean}
    list after the last instance:
      hosts: {sent: array, breaks: ["null", text, integer, boolean, collection]}
    list of a subscriber:
      allIPs: {sent: boolean, breaks: [collection]}
      cacheMillis: {sent: integer, breaks: [boolean, collection]}
      checksum: {sent: text, breaks: [collection]}
      clusters: {sent: text, breaks: [integer, boolean, collection]}
      groupName: {sent: text, breaks: [collection]}
      hosts: {sent: array, breaks: [absent, "null", text, integer, boolean, collection]}
      hosts.clusterName: {sent: text, breaks: [collection]}
      hosts.enabled: {sent: boolean, breaks: ["null", text, collection]}
      hosts.ephemeral: {sent: boolean, breaks: [collection]}
      hosts.healthy: {sent: boolean, breaks: ["null", text, collection]}
      hosts.instanceHeartBeatInterval: {sent: integer}
      hosts.instanceHeartBeatTimeOut: {sent: integer}
      hosts.instanceId: {sent: text, breaks: [collection]}
      hosts.ip: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      hosts.ipDeleteTimeout: {sent: integer}
      hosts.metadata: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      hosts.port: {sent: integer, breaks: [absent, "null", text, boolean, collection]}
      hosts.serviceName: {sent: text, breaks: [collection]}
      hosts.weight: {sent: fraction, breaks: ["null", text, boolean, collection]}
      lastRefTime: {sent: integer, breaks: [boolean, collection]}
      name: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      reachProtectionThreshold: {sent: boolean}
      valid: {sent: boolean}
    login:
      accessToken: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      globalAdmin: {sent: boolean}
      tokenTtl: {sent: integer}
      username: {sent: text}
    missing configuration:
      (status): {sent: integer, value: "404", values: ["200", "400", "403", "503", "500"], breaks: [=200, =403]}
    subscription without instances:
      allIPs: {sent: boolean, breaks: [collection]}
      cacheMillis: {sent: integer, breaks: [boolean, collection]}
      checksum: {sent: text, breaks: [collection]}
      clusters: {sent: text, breaks: [collection]}
      groupName: {sent: text, breaks: [collection]}
      hosts: {sent: array, breaks: ["null", text, integer, boolean, collection]}
      lastRefTime: {sent: integer, breaks: [boolean, collection]}
      name: {sent: text, breaks: [absent, "null", collection]}
      reachProtectionThreshold: {sent: boolean}
      valid: {sent: boolean}
- language: java
  versions: [2.5.1]
  messages:
    acknowledgement of the set-up:
      abilityTable: {sent: object, breaks: [text, integer, boolean, collection]}
      headers: {sent: object, breaks: [text, integer, boolean, collection]}
      module: {sent: text}
    configuration:
      beta: {sent: boolean, breaks: [collection]}
      content: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      contentType: {sent: text, breaks: [collection]}
      encryptedDataKey: {sent: text, breaks: [collection]}
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [boolean, collection]}
      isBeta: {sent: absent}
      lastModified: {sent: integer, breaks: [boolean, collection]}
      md5: {sent: text, breaks: [collection]}
      message: {sent: absent, breaks: [collection]}
      requestId: {sent: absent, breaks: [collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      success: {sent: boolean, value: "true", values: ["false"]}
      tag: {sent: absent, breaks: [collection]}
    configuration of a listener:
      beta: {sent: boolean, breaks: [collection]}
      content: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      contentType: {sent: text, breaks: [collection]}
      encryptedDataKey: {sent: text, breaks: [collection]}
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [boolean, collection]}
      isBeta: {sent: absent}
      lastModified: {sent: integer, breaks: [boolean, collection]}
      md5: {sent: text, breaks: [collection]}
      message: {sent: absent, breaks: [collection]}
      requestId: {sent: absent, breaks: [collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      success: {sent: boolean, value: "true", values: ["false"]}
      tag: {sent: absent, breaks: [collection]}
    discovery:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [boolean, collection]}
      message: {sent: text, breaks: [collection]}
      requestId: {sent: absent, breaks: [collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      serviceInfo: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.allIPs: {sent: absent, breaks: [collection]}
      serviceInfo.allIps: {sent: boolean}
      serviceInfo.cacheMillis: {sent: integer, breaks: [boolean, collection]}
      serviceInfo.checksum: {sent: text, breaks: [collection]}
      serviceInfo.clusters: {sent: text, breaks: [collection]}
      serviceInfo.groupName: {sent: text, breaks: [collection]}
      serviceInfo.hosts: {sent: array, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.clusterName: {sent: text, breaks: [collection]}
      serviceInfo.hosts.enabled: {sent: boolean, breaks: ["null", text, collection]}
      serviceInfo.hosts.ephemeral: {sent: boolean, breaks: [collection]}
      serviceInfo.hosts.healthy: {sent: boolean, breaks: ["null", text, collection]}
      serviceInfo.hosts.instanceHeartBeatInterval: {sent: integer}
      serviceInfo.hosts.instanceHeartBeatTimeOut: {sent: integer}
      serviceInfo.hosts.instanceId: {sent: text, breaks: [collection]}
      serviceInfo.hosts.ip: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.hosts.ipDeleteTimeout: {sent: integer}
      serviceInfo.hosts.metadata: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.port: {sent: integer, breaks: [absent, "null", text, boolean, collection]}
      serviceInfo.hosts.serviceName: {sent: text, breaks: [collection]}
      serviceInfo.hosts.weight: {sent: fraction, breaks: ["null", text, boolean, collection]}
      serviceInfo.lastRefTime: {sent: integer, breaks: [boolean, collection]}
      serviceInfo.name: {sent: text, breaks: [absent, "null", collection]}
      serviceInfo.reachProtectionThreshold: {sent: boolean, breaks: [collection]}
      serviceInfo.valid: {sent: boolean}
      success: {sent: boolean, value: "true", values: ["false"]}
    keep-alive:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [boolean, collection]}
      message: {sent: absent, breaks: [collection]}
      requestId: {sent: absent, breaks: [collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      success: {sent: boolean, value: "true", values: ["false"]}
    list after the last instance:
      serviceInfo.hosts: {sent: array, breaks: ["null", text, integer, boolean, collection]}
    list of a subscriber:
      serviceInfo.allIPs: {sent: absent, breaks: [collection]}
      serviceInfo.allIps: {sent: boolean}
      serviceInfo.cacheMillis: {sent: integer, breaks: [boolean, collection]}
      serviceInfo.checksum: {sent: text, breaks: [collection]}
      serviceInfo.clusters: {sent: text, breaks: [collection]}
      serviceInfo.groupName: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.hosts: {sent: array, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.clusterName: {sent: text, breaks: [collection]}
      serviceInfo.hosts.enabled: {sent: boolean, breaks: ["null", text, collection]}
      serviceInfo.hosts.ephemeral: {sent: boolean, breaks: [collection]}
      serviceInfo.hosts.healthy: {sent: boolean, breaks: ["null", text, collection]}
      serviceInfo.hosts.instanceHeartBeatInterval: {sent: integer}
      serviceInfo.hosts.instanceHeartBeatTimeOut: {sent: integer}
      serviceInfo.hosts.instanceId: {sent: text, breaks: [collection]}
      serviceInfo.hosts.ip: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.hosts.ipDeleteTimeout: {sent: integer}
      serviceInfo.hosts.metadata: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.port: {sent: integer, breaks: [absent, "null", text, boolean, collection]}
      serviceInfo.hosts.serviceName: {sent: text, breaks: [collection]}
      serviceInfo.hosts.weight: {sent: fraction, breaks: ["null", text, boolean, collection]}
      serviceInfo.lastRefTime: {sent: integer, breaks: [boolean, collection]}
      serviceInfo.name: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.reachProtectionThreshold: {sent: boolean, breaks: [collection]}
      serviceInfo.valid: {sent: boolean}
    listening with a change:
      changedConfigs: {sent: array, breaks: [absent, "null", text, integer, boolean, collection]}
      changedConfigs.dataId: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      changedConfigs.group: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      changedConfigs.tenant: {sent: text, breaks: [integer, boolean, collection]}
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [boolean, collection]}
      message: {sent: absent, breaks: [collection]}
      requestId: {sent: absent, breaks: [collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      success: {sent: boolean, value: "true", values: ["false"]}
    listening without a change:
      changedConfigs: {sent: array}
      errorCode: {sent: integer, value: "0", values: ["500"]}
      message: {sent: absent}
      requestId: {sent: absent}
      resultCode: {sent: integer, value: "200", values: ["0", "500"]}
      success: {sent: boolean, value: "true", values: ["false"]}
    login:
      accessToken: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      globalAdmin: {sent: boolean}
      tokenTtl: {sent: integer, breaks: [absent, "null", text, boolean, collection, fraction, exponent]}
      username: {sent: text}
    message that was not asked for:
      SetupAckRequest: {sent: absent}
      UnknownRequest: {sent: absent}
    missing configuration:
      beta: {sent: boolean}
      content: {sent: absent}
      contentType: {sent: absent}
      encryptedDataKey: {sent: absent}
      errorCode: {sent: integer, value: "300", values: ["0", "200", "301", "400", "403", "404", "20004", "500"], breaks: [=403]}
      isBeta: {sent: absent}
      lastModified: {sent: integer, breaks: [collection]}
      md5: {sent: absent, breaks: [collection]}
      message: {sent: text}
      requestId: {sent: absent, breaks: [collection]}
      resultCode: {sent: integer, value: "500", values: ["0", "200", "301", "400", "403", "404", "20004"], breaks: [collection]}
      success: {sent: boolean, value: "false", values: ["true"]}
      tag: {sent: absent}
    notification:
      dataId: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      group: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      headers: {sent: object, breaks: [text, integer, boolean, collection]}
      module: {sent: text}
      requestId: {sent: text, breaks: [collection]}
      tenant: {sent: absent, breaks: [integer, boolean, collection, quoted]}
    publication:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [boolean, collection]}
      message: {sent: absent, breaks: [collection]}
      requestId: {sent: absent, breaks: [collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      success: {sent: boolean, value: "true", values: ["false"]}
    push:
      headers: {sent: object, breaks: [text, integer, boolean, collection]}
      module: {sent: text}
      requestId: {sent: text, breaks: [collection]}
      serviceInfo: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
    query without a subscription:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [boolean, collection]}
      message: {sent: absent, breaks: [collection]}
      requestId: {sent: absent, breaks: [collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      serviceInfo: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.allIPs: {sent: absent, breaks: [collection]}
      serviceInfo.allIps: {sent: boolean}
      serviceInfo.cacheMillis: {sent: integer, breaks: [boolean, collection]}
      serviceInfo.checksum: {sent: text, breaks: [collection]}
      serviceInfo.clusters: {sent: text, breaks: [collection]}
      serviceInfo.groupName: {sent: text, breaks: [collection]}
      serviceInfo.hosts: {sent: array, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.clusterName: {sent: text, breaks: [collection]}
      serviceInfo.hosts.enabled: {sent: boolean, breaks: ["null", text, collection]}
      serviceInfo.hosts.ephemeral: {sent: boolean, breaks: [collection]}
      serviceInfo.hosts.healthy: {sent: boolean, breaks: ["null", text, collection]}
      serviceInfo.hosts.instanceHeartBeatInterval: {sent: integer}
      serviceInfo.hosts.instanceHeartBeatTimeOut: {sent: integer}
      serviceInfo.hosts.instanceId: {sent: text, breaks: [collection]}
      serviceInfo.hosts.ip: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.hosts.ipDeleteTimeout: {sent: integer}
      serviceInfo.hosts.metadata: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.port: {sent: integer, breaks: [absent, "null", text, boolean, collection]}
      serviceInfo.hosts.serviceName: {sent: text, breaks: [collection]}
      serviceInfo.hosts.weight: {sent: fraction, breaks: ["null", text, boolean, collection]}
      serviceInfo.lastRefTime: {sent: integer, breaks: [boolean, collection]}
      serviceInfo.name: {sent: text, breaks: [collection]}
      serviceInfo.reachProtectionThreshold: {sent: boolean, breaks: [collection]}
      serviceInfo.valid: {sent: boolean}
      success: {sent: boolean, value: "true", values: ["false"]}
    registration:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [boolean, collection]}
      message: {sent: absent, breaks: [collection]}
      requestId: {sent: absent, breaks: [collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      success: {sent: boolean, value: "true", values: ["false"]}
      type: {sent: text, breaks: [collection]}
    server check:
      connectionId: {sent: text, breaks: [collection]}
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [boolean, collection]}
      message: {sent: absent, breaks: [collection]}
      requestId: {sent: absent, breaks: [collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: [boolean, collection]}
      success: {sent: boolean, value: "true", values: ["false"]}
      supportAbilityNegotiation: {sent: boolean, breaks: [collection]}
    subscription:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [boolean, collection]}
      message: {sent: text, breaks: [collection]}
      requestId: {sent: absent, breaks: [collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      serviceInfo: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      success: {sent: boolean, value: "true", values: ["false"]}
    subscription without instances:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [boolean, collection]}
      message: {sent: text, breaks: [collection]}
      requestId: {sent: absent, breaks: [collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      serviceInfo: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.allIPs: {sent: absent, breaks: [collection]}
      serviceInfo.allIps: {sent: boolean}
      serviceInfo.cacheMillis: {sent: integer, breaks: [boolean, collection]}
      serviceInfo.checksum: {sent: text, breaks: [collection]}
      serviceInfo.clusters: {sent: text, breaks: [collection]}
      serviceInfo.groupName: {sent: text, breaks: [collection]}
      serviceInfo.hosts: {sent: array, breaks: ["null", text, integer, boolean, collection]}
      serviceInfo.lastRefTime: {sent: integer, breaks: [boolean, collection]}
      serviceInfo.name: {sent: text, breaks: [absent, "null", collection]}
      serviceInfo.reachProtectionThreshold: {sent: boolean, breaks: [collection]}
      serviceInfo.valid: {sent: boolean}
      success: {sent: boolean, value: "true", values: ["false"]}
- language: java
  versions: [3.1.1]
  messages:
    acknowledgement of the set-up:
      abilityTable: {sent: object, breaks: [text, integer, boolean, collection]}
      headers: {sent: object, breaks: [text, integer, boolean, collection]}
      module: {sent: text}
    configuration:
      beta: {sent: boolean, breaks: [collection]}
      content: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      contentType: {sent: text, breaks: [collection]}
      encryptedDataKey: {sent: text, breaks: [collection]}
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [boolean, collection]}
      isBeta: {sent: absent}
      lastModified: {sent: integer, breaks: [boolean, collection]}
      md5: {sent: text, breaks: [collection]}
      message: {sent: absent, breaks: [collection]}
      requestId: {sent: absent, breaks: [collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      success: {sent: boolean, value: "true", values: ["false"]}
      tag: {sent: absent, breaks: [collection]}
    configuration of a listener:
      beta: {sent: boolean, breaks: [collection]}
      content: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      contentType: {sent: text, breaks: [collection]}
      encryptedDataKey: {sent: text, breaks: [collection]}
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [boolean, collection]}
      isBeta: {sent: absent}
      lastModified: {sent: integer, breaks: [boolean, collection]}
      md5: {sent: text, breaks: [collection]}
      message: {sent: absent, breaks: [collection]}
      requestId: {sent: absent, breaks: [collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      success: {sent: boolean, value: "true", values: ["false"]}
      tag: {sent: absent, breaks: [collection]}
    discovery:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [boolean, collection]}
      message: {sent: text, breaks: [collection]}
      requestId: {sent: absent, breaks: [collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      serviceInfo: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.allIPs: {sent: absent}
      serviceInfo.allIps: {sent: boolean, breaks: [collection]}
      serviceInfo.cacheMillis: {sent: integer, breaks: [boolean, collection]}
      serviceInfo.checksum: {sent: text, breaks: [collection]}
      serviceInfo.clusters: {sent: text, breaks: [collection]}
      serviceInfo.groupName: {sent: text, breaks: [collection]}
      serviceInfo.hosts: {sent: array, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.clusterName: {sent: text, breaks: [collection]}
      serviceInfo.hosts.enabled: {sent: boolean, breaks: ["null", text, collection]}
      serviceInfo.hosts.ephemeral: {sent: boolean, breaks: [collection]}
      serviceInfo.hosts.healthy: {sent: boolean, breaks: ["null", text, collection]}
      serviceInfo.hosts.instanceHeartBeatInterval: {sent: integer}
      serviceInfo.hosts.instanceHeartBeatTimeOut: {sent: integer}
      serviceInfo.hosts.instanceId: {sent: text, breaks: [collection]}
      serviceInfo.hosts.ip: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.hosts.ipDeleteTimeout: {sent: integer}
      serviceInfo.hosts.metadata: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.port: {sent: integer, breaks: [absent, "null", text, boolean, collection]}
      serviceInfo.hosts.serviceName: {sent: text, breaks: [collection]}
      serviceInfo.hosts.weight: {sent: fraction, breaks: ["null", text, boolean, collection]}
      serviceInfo.lastRefTime: {sent: integer, breaks: [boolean, collection]}
      serviceInfo.name: {sent: text, breaks: [absent, "null", collection]}
      serviceInfo.reachProtectionThreshold: {sent: boolean, breaks: [collection]}
      serviceInfo.valid: {sent: boolean}
      success: {sent: boolean, value: "true", values: ["false"]}
    keep-alive:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [boolean, collection]}
      message: {sent: absent, breaks: [collection]}
      requestId: {sent: absent, breaks: [collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      success: {sent: boolean, value: "true", values: ["false"]}
    list after the last instance:
      serviceInfo.hosts: {sent: array, breaks: ["null", text, integer, boolean, collection]}
    list of a subscriber:
      serviceInfo.allIPs: {sent: absent}
      serviceInfo.allIps: {sent: boolean, breaks: [collection]}
      serviceInfo.cacheMillis: {sent: integer, breaks: [boolean, collection]}
      serviceInfo.checksum: {sent: text, breaks: [collection]}
      serviceInfo.clusters: {sent: text, breaks: [collection]}
      serviceInfo.groupName: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.hosts: {sent: array, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.clusterName: {sent: text, breaks: [collection]}
      serviceInfo.hosts.enabled: {sent: boolean, breaks: ["null", text, collection]}
      serviceInfo.hosts.ephemeral: {sent: boolean, breaks: [collection]}
      serviceInfo.hosts.healthy: {sent: boolean, breaks: ["null", text, collection]}
      serviceInfo.hosts.instanceHeartBeatInterval: {sent: integer}
      serviceInfo.hosts.instanceHeartBeatTimeOut: {sent: integer}
      serviceInfo.hosts.instanceId: {sent: text, breaks: [collection]}
      serviceInfo.hosts.ip: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.hosts.ipDeleteTimeout: {sent: integer}
      serviceInfo.hosts.metadata: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.port: {sent: integer, breaks: [absent, "null", text, boolean, collection]}
      serviceInfo.hosts.serviceName: {sent: text, breaks: [collection]}
      serviceInfo.hosts.weight: {sent: fraction, breaks: ["null", text, boolean, collection]}
      serviceInfo.lastRefTime: {sent: integer, breaks: [boolean, collection]}
      serviceInfo.name: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.reachProtectionThreshold: {sent: boolean, breaks: [collection]}
      serviceInfo.valid: {sent: boolean}
    listening with a change:
      changedConfigs: {sent: array, breaks: [absent, "null", text, integer, boolean, collection]}
      changedConfigs.dataId: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      changedConfigs.group: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      changedConfigs.tenant: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [boolean, collection]}
      message: {sent: absent, breaks: [collection]}
      requestId: {sent: absent, breaks: [collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      success: {sent: boolean, value: "true", values: ["false"]}
    listening without a change:
      changedConfigs: {sent: array}
      errorCode: {sent: integer, value: "0", values: ["500"]}
      message: {sent: absent}
      requestId: {sent: absent}
      resultCode: {sent: integer, value: "200", values: ["0", "500"]}
      success: {sent: boolean, value: "true", values: ["false"]}
    login:
      accessToken: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      globalAdmin: {sent: boolean}
      tokenTtl: {sent: integer, breaks: [absent, "null", text, boolean, collection, fraction, exponent]}
      username: {sent: text}
    message that was not asked for:
      SetupAckRequest: {sent: absent}
      UnknownRequest: {sent: absent}
    missing configuration:
      beta: {sent: boolean}
      content: {sent: absent}
      contentType: {sent: absent}
      encryptedDataKey: {sent: absent, breaks: [collection]}
      errorCode: {sent: integer, value: "300", values: ["0", "200", "301", "400", "403", "404", "20004", "500"], breaks: [=403]}
      isBeta: {sent: absent}
      lastModified: {sent: integer}
      md5: {sent: absent}
      message: {sent: text}
      requestId: {sent: absent}
      resultCode: {sent: integer, value: "500", values: ["0", "200", "301", "400", "403", "404", "20004"]}
      success: {sent: boolean, value: "false", values: ["true"]}
      tag: {sent: absent}
    notification:
      dataId: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      group: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      headers: {sent: object, breaks: [text, integer, boolean, collection]}
      module: {sent: text}
      requestId: {sent: text, breaks: [collection]}
      tenant: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
    publication:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [boolean, collection]}
      message: {sent: absent, breaks: [collection]}
      requestId: {sent: absent, breaks: [collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      success: {sent: boolean, value: "true", values: ["false"]}
    push:
      headers: {sent: object, breaks: [text, integer, boolean, collection]}
      module: {sent: text}
      requestId: {sent: text, breaks: [collection]}
      serviceInfo: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
    query without a subscription:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [boolean, collection]}
      message: {sent: absent, breaks: [collection]}
      requestId: {sent: absent, breaks: [collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      serviceInfo: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.allIPs: {sent: absent}
      serviceInfo.allIps: {sent: boolean, breaks: [collection]}
      serviceInfo.cacheMillis: {sent: integer, breaks: [boolean, collection]}
      serviceInfo.checksum: {sent: text, breaks: [collection]}
      serviceInfo.clusters: {sent: text, breaks: [collection]}
      serviceInfo.groupName: {sent: text, breaks: [collection]}
      serviceInfo.hosts: {sent: array, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.clusterName: {sent: text, breaks: [collection]}
      serviceInfo.hosts.enabled: {sent: boolean, breaks: ["null", text, collection]}
      serviceInfo.hosts.ephemeral: {sent: boolean, breaks: [collection]}
      serviceInfo.hosts.healthy: {sent: boolean, breaks: ["null", text, collection]}
      serviceInfo.hosts.instanceHeartBeatInterval: {sent: integer}
      serviceInfo.hosts.instanceHeartBeatTimeOut: {sent: integer}
      serviceInfo.hosts.instanceId: {sent: text, breaks: [collection]}
      serviceInfo.hosts.ip: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.hosts.ipDeleteTimeout: {sent: integer}
      serviceInfo.hosts.metadata: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.port: {sent: integer, breaks: [absent, "null", text, boolean, collection]}
      serviceInfo.hosts.serviceName: {sent: text, breaks: [collection]}
      serviceInfo.hosts.weight: {sent: fraction, breaks: ["null", text, boolean, collection]}
      serviceInfo.lastRefTime: {sent: integer, breaks: [boolean, collection]}
      serviceInfo.name: {sent: text, breaks: [collection]}
      serviceInfo.reachProtectionThreshold: {sent: boolean, breaks: [collection]}
      serviceInfo.valid: {sent: boolean}
      success: {sent: boolean, value: "true", values: ["false"]}
    registration:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [boolean, collection]}
      message: {sent: absent, breaks: [collection]}
      requestId: {sent: absent, breaks: [collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      success: {sent: boolean, value: "true", values: ["false"]}
      type: {sent: text, breaks: [collection]}
    server check:
      connectionId: {sent: text, breaks: [collection]}
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [boolean, collection]}
      message: {sent: absent, breaks: [collection]}
      requestId: {sent: absent, breaks: [collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: [boolean, collection]}
      success: {sent: boolean, value: "true", values: ["false"]}
      supportAbilityNegotiation: {sent: boolean, breaks: [collection]}
    subscription:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [boolean, collection]}
      message: {sent: text, breaks: [collection]}
      requestId: {sent: absent, breaks: [collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      serviceInfo: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      success: {sent: boolean, value: "true", values: ["false"]}
    subscription without instances:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [boolean, collection]}
      message: {sent: text, breaks: [collection]}
      requestId: {sent: absent, breaks: [collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      serviceInfo: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.allIPs: {sent: absent}
      serviceInfo.allIps: {sent: boolean, breaks: [collection]}
      serviceInfo.cacheMillis: {sent: integer, breaks: [boolean, collection]}
      serviceInfo.checksum: {sent: text, breaks: [collection]}
      serviceInfo.clusters: {sent: text, breaks: [collection]}
      serviceInfo.groupName: {sent: text, breaks: [collection]}
      serviceInfo.hosts: {sent: array, breaks: ["null", text, integer, boolean, collection]}
      serviceInfo.lastRefTime: {sent: integer, breaks: [boolean, collection]}
      serviceInfo.name: {sent: text, breaks: [absent, "null", collection]}
      serviceInfo.reachProtectionThreshold: {sent: boolean, breaks: [collection]}
      serviceInfo.valid: {sent: boolean}
      success: {sent: boolean, value: "true", values: ["false"]}
- language: java
  versions: [3.2.1]
  messages:
    acknowledgement of the set-up:
      abilityTable: {sent: object, breaks: [text, integer, boolean, collection]}
      headers: {sent: object, breaks: [text, integer, boolean, collection]}
      module: {sent: text}
    configuration:
      beta: {sent: boolean, breaks: [collection]}
      content: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      contentType: {sent: text, breaks: [collection]}
      encryptedDataKey: {sent: text, breaks: [collection]}
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [boolean, collection]}
      isBeta: {sent: absent}
      lastModified: {sent: integer, breaks: [boolean, collection]}
      md5: {sent: text, breaks: [collection]}
      message: {sent: absent, breaks: [collection]}
      requestId: {sent: absent, breaks: [collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      success: {sent: boolean, value: "true", values: ["false"]}
      tag: {sent: absent, breaks: [collection]}
    configuration of a listener:
      beta: {sent: boolean, breaks: [collection]}
      content: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      contentType: {sent: text, breaks: [collection]}
      encryptedDataKey: {sent: text, breaks: [collection]}
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [boolean, collection]}
      isBeta: {sent: absent}
      lastModified: {sent: integer, breaks: [boolean, collection]}
      md5: {sent: text, breaks: [collection]}
      message: {sent: absent, breaks: [collection]}
      requestId: {sent: absent, breaks: [collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      success: {sent: boolean, value: "true", values: ["false"]}
      tag: {sent: absent, breaks: [collection]}
    discovery:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [boolean, collection]}
      message: {sent: text, breaks: [collection]}
      requestId: {sent: absent, breaks: [collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      serviceInfo: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.allIPs: {sent: absent}
      serviceInfo.allIps: {sent: boolean, breaks: [collection]}
      serviceInfo.cacheMillis: {sent: integer, breaks: [boolean, collection]}
      serviceInfo.checksum: {sent: text, breaks: [collection]}
      serviceInfo.clusters: {sent: text, breaks: [collection]}
      serviceInfo.groupName: {sent: text, breaks: [collection]}
      serviceInfo.hosts: {sent: array, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.clusterName: {sent: text, breaks: [collection]}
      serviceInfo.hosts.enabled: {sent: boolean, breaks: ["null", text, collection]}
      serviceInfo.hosts.ephemeral: {sent: boolean, breaks: [collection]}
      serviceInfo.hosts.healthy: {sent: boolean, breaks: ["null", text, collection]}
      serviceInfo.hosts.instanceHeartBeatInterval: {sent: integer}
      serviceInfo.hosts.instanceHeartBeatTimeOut: {sent: integer}
      serviceInfo.hosts.instanceId: {sent: text, breaks: [collection]}
      serviceInfo.hosts.ip: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.hosts.ipDeleteTimeout: {sent: integer}
      serviceInfo.hosts.metadata: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.port: {sent: integer, breaks: [absent, "null", text, boolean, collection]}
      serviceInfo.hosts.serviceName: {sent: text, breaks: [collection]}
      serviceInfo.hosts.weight: {sent: fraction, breaks: ["null", text, boolean, collection]}
      serviceInfo.lastRefTime: {sent: integer, breaks: [boolean, collection]}
      serviceInfo.name: {sent: text, breaks: [absent, "null", collection]}
      serviceInfo.reachProtectionThreshold: {sent: boolean, breaks: [collection]}
      serviceInfo.valid: {sent: boolean}
      success: {sent: boolean, value: "true", values: ["false"]}
    keep-alive:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [boolean, collection]}
      message: {sent: absent, breaks: [collection]}
      requestId: {sent: absent, breaks: [collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      success: {sent: boolean, value: "true", values: ["false"]}
    list after the last instance:
      serviceInfo.hosts: {sent: array, breaks: ["null", text, integer, boolean, collection]}
    list of a subscriber:
      serviceInfo.allIPs: {sent: absent}
      serviceInfo.allIps: {sent: boolean, breaks: [collection]}
      serviceInfo.cacheMillis: {sent: integer, breaks: [boolean, collection]}
      serviceInfo.checksum: {sent: text, breaks: [collection]}
      serviceInfo.clusters: {sent: text, breaks: [collection]}
      serviceInfo.groupName: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.hosts: {sent: array, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.clusterName: {sent: text, breaks: [collection]}
      serviceInfo.hosts.enabled: {sent: boolean, breaks: ["null", text, collection]}
      serviceInfo.hosts.ephemeral: {sent: boolean, breaks: [collection]}
      serviceInfo.hosts.healthy: {sent: boolean, breaks: ["null", text, collection]}
      serviceInfo.hosts.instanceHeartBeatInterval: {sent: integer}
      serviceInfo.hosts.instanceHeartBeatTimeOut: {sent: integer}
      serviceInfo.hosts.instanceId: {sent: text, breaks: [collection]}
      serviceInfo.hosts.ip: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.hosts.ipDeleteTimeout: {sent: integer}
      serviceInfo.hosts.metadata: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.port: {sent: integer, breaks: [absent, "null", text, boolean, collection]}
      serviceInfo.hosts.serviceName: {sent: text, breaks: [collection]}
      serviceInfo.hosts.weight: {sent: fraction, breaks: ["null", text, boolean, collection]}
      serviceInfo.lastRefTime: {sent: integer, breaks: [boolean, collection]}
      serviceInfo.name: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.reachProtectionThreshold: {sent: boolean, breaks: [collection]}
      serviceInfo.valid: {sent: boolean}
    listening with a change:
      changedConfigs: {sent: array, breaks: [absent, "null", text, integer, boolean, collection]}
      changedConfigs.dataId: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      changedConfigs.group: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      changedConfigs.tenant: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [boolean, collection]}
      message: {sent: absent, breaks: [collection]}
      requestId: {sent: absent, breaks: [collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      success: {sent: boolean, value: "true", values: ["false"]}
    listening without a change:
      changedConfigs: {sent: array}
      errorCode: {sent: integer, value: "0", values: ["500"]}
      message: {sent: absent}
      requestId: {sent: absent}
      resultCode: {sent: integer, value: "200", values: ["0", "500"]}
      success: {sent: boolean, value: "true", values: ["false"]}
    login:
      accessToken: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      globalAdmin: {sent: boolean}
      tokenTtl: {sent: integer, breaks: [absent, "null", text, boolean, collection, fraction, exponent]}
      username: {sent: text}
    message that was not asked for:
      SetupAckRequest: {sent: absent}
      UnknownRequest: {sent: absent}
    missing configuration:
      beta: {sent: boolean, breaks: [collection]}
      content: {sent: absent, breaks: [collection]}
      contentType: {sent: absent, breaks: [collection]}
      encryptedDataKey: {sent: absent}
      errorCode: {sent: integer, value: "300", values: ["0", "200", "301", "400", "403", "404", "20004", "500"], breaks: [collection, =403]}
      isBeta: {sent: absent}
      lastModified: {sent: integer, breaks: [collection]}
      md5: {sent: absent, breaks: [collection]}
      message: {sent: text, breaks: [collection]}
      requestId: {sent: absent, breaks: [collection]}
      resultCode: {sent: integer, value: "500", values: ["0", "200", "301", "400", "403", "404", "20004"], breaks: [boolean]}
      success: {sent: boolean, value: "false", values: ["true"]}
      tag: {sent: absent, breaks: [collection]}
    notification:
      dataId: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      group: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      headers: {sent: object, breaks: [text, integer, boolean, collection]}
      module: {sent: text}
      requestId: {sent: text, breaks: [collection]}
      tenant: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
    publication:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [boolean, collection]}
      message: {sent: absent, breaks: [collection]}
      requestId: {sent: absent, breaks: [collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      success: {sent: boolean, value: "true", values: ["false"]}
    push:
      headers: {sent: object, breaks: [text, integer, boolean, collection]}
      module: {sent: text}
      requestId: {sent: text, breaks: [collection]}
      serviceInfo: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
    query without a subscription:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [boolean, collection]}
      message: {sent: absent, breaks: [collection]}
      requestId: {sent: absent, breaks: [collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      serviceInfo: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.allIPs: {sent: absent}
      serviceInfo.allIps: {sent: boolean, breaks: [collection]}
      serviceInfo.cacheMillis: {sent: integer, breaks: [boolean, collection]}
      serviceInfo.checksum: {sent: text, breaks: [collection]}
      serviceInfo.clusters: {sent: text, breaks: [collection]}
      serviceInfo.groupName: {sent: text, breaks: [collection]}
      serviceInfo.hosts: {sent: array, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.clusterName: {sent: text, breaks: [collection]}
      serviceInfo.hosts.enabled: {sent: boolean, breaks: ["null", text, collection]}
      serviceInfo.hosts.ephemeral: {sent: boolean, breaks: [collection]}
      serviceInfo.hosts.healthy: {sent: boolean, breaks: ["null", text, collection]}
      serviceInfo.hosts.instanceHeartBeatInterval: {sent: integer}
      serviceInfo.hosts.instanceHeartBeatTimeOut: {sent: integer}
      serviceInfo.hosts.instanceId: {sent: text, breaks: [collection]}
      serviceInfo.hosts.ip: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.hosts.ipDeleteTimeout: {sent: integer}
      serviceInfo.hosts.metadata: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.port: {sent: integer, breaks: [absent, "null", text, boolean, collection]}
      serviceInfo.hosts.serviceName: {sent: text, breaks: [collection]}
      serviceInfo.hosts.weight: {sent: fraction, breaks: ["null", text, boolean, collection]}
      serviceInfo.lastRefTime: {sent: integer, breaks: [boolean, collection]}
      serviceInfo.name: {sent: text, breaks: [collection]}
      serviceInfo.reachProtectionThreshold: {sent: boolean, breaks: [collection]}
      serviceInfo.valid: {sent: boolean}
      success: {sent: boolean, value: "true", values: ["false"]}
    registration:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [boolean, collection]}
      message: {sent: absent, breaks: [collection]}
      requestId: {sent: absent, breaks: [collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      success: {sent: boolean, value: "true", values: ["false"]}
      type: {sent: text, breaks: [collection]}
    server check:
      connectionId: {sent: text, breaks: [collection]}
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [boolean, collection]}
      message: {sent: absent, breaks: [collection]}
      requestId: {sent: absent, breaks: [collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: [boolean, collection]}
      success: {sent: boolean, value: "true", values: ["false"]}
      supportAbilityNegotiation: {sent: boolean, breaks: [collection]}
    subscription:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [boolean, collection]}
      message: {sent: text, breaks: [collection]}
      requestId: {sent: absent, breaks: [collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      serviceInfo: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      success: {sent: boolean, value: "true", values: ["false"]}
    subscription without instances:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [boolean, collection]}
      message: {sent: text, breaks: [collection]}
      requestId: {sent: absent, breaks: [collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      serviceInfo: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.allIPs: {sent: absent}
      serviceInfo.allIps: {sent: boolean, breaks: [collection]}
      serviceInfo.cacheMillis: {sent: integer, breaks: [boolean, collection]}
      serviceInfo.checksum: {sent: text, breaks: [collection]}
      serviceInfo.clusters: {sent: text, breaks: [collection]}
      serviceInfo.groupName: {sent: text, breaks: [collection]}
      serviceInfo.hosts: {sent: array, breaks: ["null", text, integer, boolean, collection]}
      serviceInfo.lastRefTime: {sent: integer, breaks: [boolean, collection]}
      serviceInfo.name: {sent: text, breaks: [absent, "null", collection]}
      serviceInfo.reachProtectionThreshold: {sent: boolean, breaks: [collection]}
      serviceInfo.valid: {sent: boolean}
      success: {sent: boolean, value: "true", values: ["false"]}
- language: node
  versions: [2.6.3]
  messages:
    discovery:
      allIPs: {sent: boolean}
      cacheMillis: {sent: integer}
      checksum: {sent: text}
      clusters: {sent: text, breaks: [collection]}
      groupName: {sent: text}
      hosts: {sent: array, breaks: [absent, "null", text, integer, boolean, collection]}
      hosts.clusterName: {sent: text}
      hosts.enabled: {sent: boolean, breaks: [absent, "null", text]}
      hosts.ephemeral: {sent: boolean}
      hosts.healthy: {sent: boolean, breaks: [absent, "null", text, integer, collection, quoted]}
      hosts.instanceHeartBeatInterval: {sent: integer}
      hosts.instanceHeartBeatTimeOut: {sent: integer}
      hosts.instanceId: {sent: text}
      hosts.ip: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      hosts.ipDeleteTimeout: {sent: integer}
      hosts.metadata: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      hosts.port: {sent: integer, breaks: [absent, "null", text, boolean, collection]}
      hosts.serviceName: {sent: text}
      hosts.weight: {sent: fraction, breaks: [absent, "null", text, collection]}
      lastRefTime: {sent: integer}
      name: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      reachProtectionThreshold: {sent: boolean}
      valid: {sent: boolean}
    keep-alive:
      clientBeatInterval: {sent: integer}
      code: {sent: integer}
      lightBeatEnabled: {sent: boolean}
    list of a subscriber:
      allIPs: {sent: boolean}
      cacheMillis: {sent: integer}
      checksum: {sent: text}
      clusters: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      groupName: {sent: text}
      hosts: {sent: array, breaks: [absent, "null", text, integer, boolean, collection]}
      hosts.clusterName: {sent: text}
      hosts.enabled: {sent: boolean, breaks: [absent, "null", text]}
      hosts.ephemeral: {sent: boolean}
      hosts.healthy: {sent: boolean, breaks: [absent, "null", text]}
      hosts.instanceHeartBeatInterval: {sent: integer}
      hosts.instanceHeartBeatTimeOut: {sent: integer}
      hosts.instanceId: {sent: text}
      hosts.ip: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      hosts.ipDeleteTimeout: {sent: integer}
      hosts.metadata: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      hosts.port: {sent: integer, breaks: [absent, "null", text, boolean, collection]}
      hosts.serviceName: {sent: text}
      hosts.weight: {sent: fraction, breaks: [absent, "null", text, collection]}
      lastRefTime: {sent: integer}
      name: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      reachProtectionThreshold: {sent: boolean}
      valid: {sent: boolean}
    missing configuration:
      (status): {sent: integer, value: "404", values: ["200", "400", "403", "503", "500"], breaks: [=200, =400, =403, =503, =500]}
    subscription without instances:
      allIPs: {sent: boolean}
      cacheMillis: {sent: integer}
      checksum: {sent: text}
      clusters: {sent: text}
      groupName: {sent: text}
      hosts: {sent: array, breaks: [collection]}
      lastRefTime: {sent: integer}
      name: {sent: text}
      reachProtectionThreshold: {sent: boolean}
      valid: {sent: boolean}
- language: python
  versions: [3.2.0]
  messages:
    acknowledgement of the set-up:
      abilityTable: {sent: object, breaks: [absent, text, integer, boolean, collection]}
      headers: {sent: object, breaks: ["null", text, integer, boolean, collection]}
      module: {sent: text, breaks: ["null", integer, boolean, collection]}
    configuration:
      beta: {sent: boolean}
      content: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      contentType: {sent: text, breaks: [integer, boolean, collection]}
      encryptedDataKey: {sent: text, breaks: ["null", integer, boolean, collection]}
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: ["null", text, collection]}
      isBeta: {sent: absent, breaks: ["null", text, collection]}
      lastModified: {sent: integer, breaks: [text, collection]}
      md5: {sent: text, breaks: [integer, boolean, collection]}
      message: {sent: absent, breaks: ["null", integer, boolean, collection]}
      requestId: {sent: absent, breaks: ["null", integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      success: {sent: boolean, value: "true", values: ["false"]}
      tag: {sent: absent, breaks: ["null", text, collection]}
    configuration of a listener:
      beta: {sent: boolean}
      content: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      contentType: {sent: text, breaks: [integer, boolean, collection]}
      encryptedDataKey: {sent: text, breaks: ["null", integer, boolean, collection]}
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: ["null", text, collection]}
      isBeta: {sent: absent, breaks: ["null", text, collection]}
      lastModified: {sent: integer, breaks: [text, collection]}
      md5: {sent: text, breaks: [integer, boolean, collection]}
      message: {sent: absent, breaks: ["null", integer, boolean, collection]}
      requestId: {sent: absent, breaks: ["null", integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      success: {sent: boolean, value: "true", values: ["false"]}
      tag: {sent: absent, breaks: ["null", text, collection]}
    discovery:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: ["null", text, collection, =500]}
      message: {sent: text, breaks: ["null", integer, boolean, collection]}
      requestId: {sent: absent, breaks: ["null", integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      serviceInfo: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.allIps: {sent: boolean, breaks: ["null", text, collection]}
      serviceInfo.cacheMillis: {sent: integer, breaks: ["null", text, collection]}
      serviceInfo.checksum: {sent: text, breaks: ["null", integer, boolean, collection]}
      serviceInfo.clusters: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.groupName: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.hosts: {sent: array, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.clusterName: {sent: text, breaks: ["null", integer, boolean, collection]}
      serviceInfo.hosts.enabled: {sent: boolean, breaks: ["null", text, collection]}
      serviceInfo.hosts.ephemeral: {sent: boolean, breaks: ["null", text, collection]}
      serviceInfo.hosts.healthy: {sent: boolean, breaks: ["null", text, collection]}
      serviceInfo.hosts.instanceHeartBeatInterval: {sent: integer}
      serviceInfo.hosts.instanceHeartBeatTimeOut: {sent: integer}
      serviceInfo.hosts.instanceId: {sent: text, breaks: ["null", integer, boolean, collection]}
      serviceInfo.hosts.ip: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.hosts.ipDeleteTimeout: {sent: integer}
      serviceInfo.hosts.metadata: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.port: {sent: integer, breaks: [absent, "null", text, boolean, collection]}
      serviceInfo.hosts.serviceName: {sent: text, breaks: ["null", integer, boolean, collection]}
      serviceInfo.hosts.weight: {sent: fraction, breaks: ["null", text, collection]}
      serviceInfo.lastRefTime: {sent: integer, breaks: ["null", text, collection]}
      serviceInfo.name: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.reachProtectionThreshold: {sent: boolean, breaks: ["null", text, collection]}
      serviceInfo.valid: {sent: boolean}
      success: {sent: boolean, value: "true", values: ["false"]}
    keep-alive:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: ["null", text, collection, =500]}
      message: {sent: absent, breaks: ["null", integer, boolean, collection]}
      requestId: {sent: absent, breaks: ["null", integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, collection]}
      success: {sent: boolean, value: "true", values: ["false"]}
    list of a subscriber:
      serviceInfo.allIps: {sent: boolean, breaks: ["null", text, collection]}
      serviceInfo.cacheMillis: {sent: integer, breaks: ["null", text, collection]}
      serviceInfo.checksum: {sent: text, breaks: ["null", integer, boolean, collection]}
      serviceInfo.clusters: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.groupName: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.hosts: {sent: array, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.clusterName: {sent: text, breaks: ["null", integer, boolean, collection]}
      serviceInfo.hosts.enabled: {sent: boolean, breaks: ["null", text, collection]}
      serviceInfo.hosts.ephemeral: {sent: boolean, breaks: ["null", text, collection]}
      serviceInfo.hosts.healthy: {sent: boolean, breaks: ["null", text, collection]}
      serviceInfo.hosts.instanceHeartBeatInterval: {sent: integer}
      serviceInfo.hosts.instanceHeartBeatTimeOut: {sent: integer}
      serviceInfo.hosts.instanceId: {sent: text, breaks: ["null", integer, boolean, collection]}
      serviceInfo.hosts.ip: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.hosts.ipDeleteTimeout: {sent: integer}
      serviceInfo.hosts.metadata: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.port: {sent: integer, breaks: [absent, "null", text, boolean, collection]}
      serviceInfo.hosts.serviceName: {sent: text, breaks: ["null", integer, boolean, collection]}
      serviceInfo.hosts.weight: {sent: fraction, breaks: ["null", text, collection]}
      serviceInfo.lastRefTime: {sent: integer, breaks: [absent, "null", text, boolean, collection]}
      serviceInfo.name: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.reachProtectionThreshold: {sent: boolean, breaks: ["null", text, collection]}
      serviceInfo.valid: {sent: boolean}
    listening with a change:
      changedConfigs: {sent: array, breaks: [absent, "null", text, integer, boolean, collection]}
      changedConfigs.dataId: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      changedConfigs.group: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      changedConfigs.tenant: {sent: text, breaks: ["null", integer, boolean, collection]}
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: ["null", text, collection]}
      message: {sent: absent, breaks: ["null", integer, boolean, collection]}
      requestId: {sent: absent, breaks: ["null", integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      success: {sent: boolean, value: "true", values: ["false"]}
    listening without a change:
      changedConfigs: {sent: array}
      errorCode: {sent: integer, value: "0", values: ["500"]}
      message: {sent: absent}
      requestId: {sent: absent}
      resultCode: {sent: integer, value: "200", values: ["0", "500"]}
      success: {sent: boolean, value: "true", values: ["false"]}
    login:
      accessToken: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      globalAdmin: {sent: boolean}
      tokenTtl: {sent: integer, breaks: ["null", text, collection, quoted]}
      username: {sent: text}
    message that was not asked for:
      SetupAckRequest: {sent: absent}
      UnknownRequest: {sent: absent}
    missing configuration:
      beta: {sent: boolean}
      content: {sent: absent, breaks: [integer, boolean, collection]}
      contentType: {sent: absent, breaks: [integer, boolean, collection]}
      encryptedDataKey: {sent: absent, breaks: [integer, boolean, collection]}
      errorCode: {sent: integer, value: "300", values: ["0", "200", "301", "400", "403", "404", "20004", "500"], breaks: [absent, "null", text, boolean, collection, =0, =200, =301, =400, =403, =404, =20004, =500]}
      isBeta: {sent: absent, breaks: ["null", text, collection]}
      lastModified: {sent: integer, breaks: [text, collection]}
      md5: {sent: absent, breaks: [integer, boolean, collection]}
      message: {sent: text, breaks: ["null", integer, boolean, collection]}
      requestId: {sent: absent, breaks: ["null", integer, boolean, collection]}
      resultCode: {sent: integer, value: "500", values: ["0", "200", "301", "400", "403", "404", "20004"], breaks: ["null", text, collection]}
      success: {sent: boolean, value: "false", values: ["true"]}
      tag: {sent: absent, breaks: ["null", text, collection]}
    notification:
      dataId: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      group: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      headers: {sent: object, breaks: ["null", text, integer, boolean, collection]}
      module: {sent: text, breaks: ["null", integer, boolean, collection]}
      requestId: {sent: text, breaks: ["null", integer, boolean, collection]}
      tenant: {sent: absent, breaks: [integer, boolean, collection]}
    publication:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: ["null", text, collection, =500]}
      message: {sent: absent, breaks: ["null", integer, boolean, collection]}
      requestId: {sent: absent, breaks: ["null", integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      success: {sent: boolean, value: "true", values: ["false"]}
    push:
      headers: {sent: object, breaks: ["null", text, integer, boolean, collection]}
      module: {sent: text, breaks: ["null", integer, boolean, collection]}
      requestId: {sent: text, breaks: ["null", integer, boolean, collection]}
      serviceInfo: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
    registration:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: ["null", text, collection, =500]}
      message: {sent: absent, breaks: ["null", integer, boolean, collection]}
      requestId: {sent: absent, breaks: ["null", integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      success: {sent: boolean, value: "true", values: ["false"]}
      type: {sent: text}
    server check:
      connectionId: {sent: text, breaks: [integer, boolean, collection]}
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: ["null", text, collection]}
      message: {sent: absent, breaks: ["null", integer, boolean, collection]}
      requestId: {sent: absent, breaks: ["null", integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, collection]}
      success: {sent: boolean, value: "true", values: ["false"]}
      supportAbilityNegotiation: {sent: boolean, breaks: ["null", text, collection]}
    subscription:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: ["null", text, collection]}
      message: {sent: text, breaks: ["null", integer, boolean, collection]}
      requestId: {sent: absent, breaks: ["null", integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      serviceInfo: {sent: object, breaks: [text, integer, boolean, collection]}
      success: {sent: boolean, value: "true", values: ["false"]}
    subscription without instances:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: ["null", text, collection]}
      message: {sent: text, breaks: ["null", integer, boolean, collection]}
      requestId: {sent: absent, breaks: ["null", integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: ["null", text, boolean, collection, =0, =500]}
      serviceInfo: {sent: object, breaks: [text, integer, boolean, collection]}
      serviceInfo.allIps: {sent: boolean, breaks: ["null", text, collection]}
      serviceInfo.cacheMillis: {sent: integer, breaks: ["null", text, collection]}
      serviceInfo.checksum: {sent: text, breaks: ["null", integer, boolean, collection]}
      serviceInfo.clusters: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.groupName: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.hosts: {sent: array, breaks: ["null", text, integer, boolean, collection]}
      serviceInfo.lastRefTime: {sent: integer, breaks: ["null", text, collection]}
      serviceInfo.name: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.reachProtectionThreshold: {sent: boolean, breaks: ["null", text, collection]}
      serviceInfo.valid: {sent: boolean}
      success: {sent: boolean, value: "true", values: ["false"]}
- language: rust
  versions: [0.8.3]
  messages:
    configuration:
      beta: {sent: boolean, breaks: [absent, "null", text, integer, collection, quoted]}
      content: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      contentType: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      encryptedDataKey: {sent: text, breaks: [integer, boolean, collection]}
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent]}
      isBeta: {sent: absent}
      lastModified: {sent: integer, breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent]}
      md5: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      message: {sent: absent, breaks: [integer, boolean, collection]}
      requestId: {sent: absent, breaks: [integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent, =0, =500]}
      success: {sent: boolean, value: "true", values: ["false"]}
      tag: {sent: absent, breaks: [integer, boolean, collection]}
    configuration of a listener:
      beta: {sent: boolean, breaks: [absent, "null", text, integer, collection, quoted]}
      content: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      contentType: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      encryptedDataKey: {sent: text, breaks: [integer, boolean, collection]}
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent]}
      isBeta: {sent: absent}
      lastModified: {sent: integer, breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent]}
      md5: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      message: {sent: absent, breaks: [integer, boolean, collection]}
      requestId: {sent: absent, breaks: [integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent, =0, =500]}
      success: {sent: boolean, value: "true", values: ["false"]}
      tag: {sent: absent, breaks: [integer, boolean, collection]}
    discovery:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent]}
      message: {sent: text, breaks: [integer, boolean, collection]}
      requestId: {sent: absent, breaks: [integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent, =0, =500]}
      serviceInfo: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.allIPs: {sent: absent, breaks: [text, integer, collection, quoted]}
      serviceInfo.allIps: {sent: boolean, breaks: [text, integer, collection, quoted]}
      serviceInfo.cacheMillis: {sent: integer, breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.checksum: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.clusters: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.groupName: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.hosts: {sent: array, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.clusterName: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.hosts.enabled: {sent: boolean, breaks: [absent, "null", text, integer, collection, quoted]}
      serviceInfo.hosts.ephemeral: {sent: boolean, breaks: [absent, "null", text, integer, collection, quoted]}
      serviceInfo.hosts.healthy: {sent: boolean, breaks: [absent, "null", text, integer, collection, quoted]}
      serviceInfo.hosts.instanceHeartBeatInterval: {sent: integer}
      serviceInfo.hosts.instanceHeartBeatTimeOut: {sent: integer}
      serviceInfo.hosts.instanceId: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.hosts.ip: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.hosts.ipDeleteTimeout: {sent: integer}
      serviceInfo.hosts.metadata: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.port: {sent: integer, breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.hosts.serviceName: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.hosts.weight: {sent: fraction, breaks: [absent, "null", text, boolean, collection, quoted]}
      serviceInfo.lastRefTime: {sent: integer, breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.name: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.reachProtectionThreshold: {sent: boolean, breaks: [absent, "null", text, integer, collection, quoted]}
      serviceInfo.valid: {sent: boolean}
      success: {sent: boolean, value: "true", values: ["false"]}
    keep-alive:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent]}
      message: {sent: text, breaks: [integer, boolean, collection]}
      requestId: {sent: absent, breaks: [integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent]}
      success: {sent: boolean, value: "true", values: ["false"]}
    list of a subscriber:
      serviceInfo.allIPs: {sent: absent, breaks: [text, integer, collection, quoted]}
      serviceInfo.allIps: {sent: boolean, breaks: [text, integer, collection, quoted]}
      serviceInfo.cacheMillis: {sent: integer, breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.checksum: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.clusters: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.groupName: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.hosts: {sent: array, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.clusterName: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.hosts.enabled: {sent: boolean, breaks: [absent, "null", text, integer, collection, quoted]}
      serviceInfo.hosts.ephemeral: {sent: boolean, breaks: [absent, "null", text, integer, collection, quoted]}
      serviceInfo.hosts.healthy: {sent: boolean, breaks: [absent, "null", text, integer, collection, quoted]}
      serviceInfo.hosts.instanceHeartBeatInterval: {sent: integer}
      serviceInfo.hosts.instanceHeartBeatTimeOut: {sent: integer}
      serviceInfo.hosts.instanceId: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.hosts.ip: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.hosts.ipDeleteTimeout: {sent: integer}
      serviceInfo.hosts.metadata: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.port: {sent: integer, breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.hosts.serviceName: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.hosts.weight: {sent: fraction, breaks: [absent, "null", text, boolean, collection, quoted]}
      serviceInfo.lastRefTime: {sent: integer, breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.name: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.reachProtectionThreshold: {sent: boolean, breaks: [absent, "null", text, integer, collection, quoted]}
      serviceInfo.valid: {sent: boolean}
    listening with a change:
      changedConfigs: {sent: array, breaks: [absent, "null", text, integer, boolean, collection]}
      changedConfigs.dataId: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      changedConfigs.group: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      changedConfigs.tenant: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent]}
      message: {sent: absent, breaks: [integer, boolean, collection]}
      requestId: {sent: absent, breaks: [integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent, =0, =500]}
      success: {sent: boolean, value: "true", values: ["false"]}
    listening without a change:
      changedConfigs: {sent: array}
      errorCode: {sent: integer, value: "0", values: ["500"]}
      message: {sent: absent}
      requestId: {sent: absent}
      resultCode: {sent: integer, value: "200", values: ["0", "500"]}
      success: {sent: boolean, value: "true", values: ["false"]}
    login:
      accessToken: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      globalAdmin: {sent: boolean}
      tokenTtl: {sent: integer, breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent]}
      username: {sent: text}
    message that was not asked for:
      SetupAckRequest: {sent: absent}
      UnknownRequest: {sent: absent}
    missing configuration:
      beta: {sent: boolean, breaks: [absent, "null", text, integer, collection, quoted]}
      content: {sent: absent, breaks: [integer, boolean, collection]}
      contentType: {sent: absent, breaks: [integer, boolean, collection]}
      encryptedDataKey: {sent: absent, breaks: [integer, boolean, collection]}
      errorCode: {sent: integer, value: "300", values: ["0", "200", "301", "400", "403", "404", "20004", "500"], breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent, =0, =200, =301, =400, =403, =404, =20004, =500]}
      isBeta: {sent: absent}
      lastModified: {sent: integer, breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent]}
      md5: {sent: absent, breaks: [integer, boolean, collection]}
      message: {sent: text, breaks: [integer, boolean, collection]}
      requestId: {sent: absent, breaks: [integer, boolean, collection]}
      resultCode: {sent: integer, value: "500", values: ["0", "200", "301", "400", "403", "404", "20004"], breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent, =200]}
      success: {sent: boolean, value: "false", values: ["true"]}
      tag: {sent: absent, breaks: [integer, boolean, collection]}
    notification:
      dataId: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      group: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      headers: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      module: {sent: text}
      requestId: {sent: text, breaks: [integer, boolean, collection]}
      tenant: {sent: absent, breaks: [integer, boolean, collection, quoted]}
    publication:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent]}
      message: {sent: absent, breaks: [integer, boolean, collection]}
      requestId: {sent: absent, breaks: [integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent, =0, =500]}
      success: {sent: boolean, value: "true", values: ["false"]}
    push:
      headers: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      module: {sent: text}
      requestId: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
    query without a subscription:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent]}
      message: {sent: absent, breaks: [integer, boolean, collection]}
      requestId: {sent: absent, breaks: [integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent, =0, =500]}
      serviceInfo: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.allIPs: {sent: absent, breaks: [text, integer, collection, quoted]}
      serviceInfo.allIps: {sent: boolean, breaks: [text, integer, collection, quoted]}
      serviceInfo.cacheMillis: {sent: integer, breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.checksum: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.clusters: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.groupName: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.hosts: {sent: array, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.clusterName: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.hosts.enabled: {sent: boolean, breaks: [absent, "null", text, integer, collection, quoted]}
      serviceInfo.hosts.ephemeral: {sent: boolean, breaks: [absent, "null", text, integer, collection, quoted]}
      serviceInfo.hosts.healthy: {sent: boolean, breaks: [absent, "null", text, integer, collection, quoted]}
      serviceInfo.hosts.instanceHeartBeatInterval: {sent: integer}
      serviceInfo.hosts.instanceHeartBeatTimeOut: {sent: integer}
      serviceInfo.hosts.instanceId: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.hosts.ip: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.hosts.ipDeleteTimeout: {sent: integer}
      serviceInfo.hosts.metadata: {sent: object, breaks: [absent, "null", text, integer, boolean, collection]}
      serviceInfo.hosts.port: {sent: integer, breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.hosts.serviceName: {sent: text, breaks: [integer, boolean, collection]}
      serviceInfo.hosts.weight: {sent: fraction, breaks: [absent, "null", text, boolean, collection, quoted]}
      serviceInfo.lastRefTime: {sent: integer, breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent]}
      serviceInfo.name: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      serviceInfo.reachProtectionThreshold: {sent: boolean, breaks: [absent, "null", text, integer, collection, quoted]}
      serviceInfo.valid: {sent: boolean}
      success: {sent: boolean, value: "true", values: ["false"]}
    registration:
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent]}
      message: {sent: absent, breaks: [integer, boolean, collection]}
      requestId: {sent: absent, breaks: [integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent, =0, =500]}
      success: {sent: boolean, value: "true", values: ["false"]}
      type: {sent: text, breaks: [integer, boolean, collection]}
    server check:
      connectionId: {sent: text, breaks: [absent, "null", integer, boolean, collection]}
      errorCode: {sent: integer, value: "0", values: ["500"], breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent]}
      message: {sent: absent, breaks: [integer, boolean, collection]}
      requestId: {sent: absent, breaks: [integer, boolean, collection]}
      resultCode: {sent: integer, value: "200", values: ["0", "500"], breaks: [absent, "null", text, boolean, collection, quoted, fraction, exponent]}
      success: {sent: boolean, value: "true", values: ["false"]}
      supportAbilityNegotiation: {sent: boolean}
    subscription:
      errorCode: {sent: integer, value: "0", values: ["500"]}
      message: {sent: text}
      requestId: {sent: absent}
      resultCode: {sent: integer, value: "200", values: ["0", "500"]}
      serviceInfo: {sent: object}
      success: {sent: boolean, value: "true", values: ["false"]}
    subscription without instances:
      errorCode: {sent: integer, value: "0", values: ["500"]}
      message: {sent: text}
      requestId: {sent: absent}
      resultCode: {sent: integer, value: "200", values: ["0", "500"]}
      serviceInfo: {sent: object}
      serviceInfo.allIPs: {sent: absent}
      serviceInfo.allIps: {sent: boolean}
      serviceInfo.cacheMillis: {sent: integer}
      serviceInfo.checksum: {sent: text}
      serviceInfo.clusters: {sent: text}
      serviceInfo.groupName: {sent: text}
      serviceInfo.hosts: {sent: array}
      serviceInfo.lastRefTime: {sent: integer}
      serviceInfo.name: {sent: text}
      serviceInfo.reachProtectionThreshold: {sent: boolean}
      serviceInfo.valid: {sent: boolean}
      success: {sent: boolean, value: "true", values: ["false"]}
