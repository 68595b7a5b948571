package compare

import "strings"

// The properties that count when a server is compared with another implementation. Such a comparison ignores all others: times,
// checksums of lists, and what no client reads. A comparison with a baseline needs no such list.
var (
	// Stored properties show the effect of a write.
	Stored = strings.Fields(`weight healthy enabled ephemeral metadata protectThreshold expression type path expectedResponseCode
		defaultCheckPort healthyCheckPort useIPPort4Check useInstancePortForCheck content desc configTags appName use effect schema betaIps
		grayRule quota maxSize namespaceShowName namespaceDesc globalAdmin data`)
	// Derived properties count only in the answer to the request of a case.
	Derived = strings.Fields(`ip port clusterName serviceName service name groupName group namespaceId namespace tenant dataId md5 contentType
		count totalCount pageNumber pagesAvailable ipCount healthyInstanceCount clusterCount configCount succCount skipCount
		unrecognizedCount opType grayName originalContent updatedContent clientType username role resource action code cacheData snapshotData
		reachProtectionThreshold`)
	// Echoed properties count only if the case has chosen their value. Otherwise they depend on the user and the plugins of the server.
	Echoed = strings.Fields(`createUser encryptedDataKey`)
	// Required properties have other values on each server, or follow a switch.
	Required = strings.Fields(`id accessToken tokenTtl clientId clientBeatInterval lightBeatEnabled cacheMillis lastModified lastModifiedTime
		createTime modifyTime`)

	// InSequences are the properties that explore compares. Its checks are named after them, in this order.
	InSequences = strings.Fields(`weight healthy enabled ephemeral metadata clusterName serviceName name groupName namespaceId
		clusters expression protectThreshold reachProtectionThreshold count totalCount ipCount healthyInstanceCount
		clientBeatInterval lightBeatEnabled instanceHeartBeatInterval cacheMillis
		content md5 type tenant desc configTags appName betaIps succCount skipCount srcUser
		namespaceShowName namespaceDesc tokenTtl globalAdmin result`)
	// NestedInSequences are the objects and lists in which explore looks for those properties.
	NestedInSequences = strings.Fields(`data serviceInfo hosts list instances ips updated clusters clusterMap healthChecker selector
		subscribers doms services serviceNames serviceList pageItems changedConfigs`)
)
