package official

import (
	"maps"
	"strings"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Clients were recorded with a proxy, apart from the client for C#, whose requests follow its source. The rules for values are from their
// sources. Three things differ from the recordings: requests accept no compression, lists name no UDP port, and ids and times are fixed.
var Clients = []Client{java1, java2, go1, golang, python, node, rust, csharp}

// Java3 is the Java client since 3.0. It differs from that of 2.x in its tenant, its abilities and its login.
var Java3 = func() Client {
	c := javaOverGRPC("3.2.1", "public", `{"agent":true,"fuzzyWatch":true,"lock":true,"mcp":true}`)
	c.ID = "java3"
	c.sdk = sdk{language: "java", major: "3."}
	c.Logins = []string{"POST /v3/auth/user/login?username={user} password={password}&", javaLogin}
	return c
}()

const (
	formType   = "application/x-www-form-urlencoded"
	javaAccept = "text/html, image/gif, image/jpeg, */*; q=0.2"
	javaLogin  = "POST /v1/auth/users/login?username={user} password={password}&"

	// The token of a request for configurations is the MD5 of its time.
	requestTime  = "1798985060691"
	requestToken = "0a4b40914ce47a9e2a8db09d372d5fdb"
)

var (
	javaHeaders = map[string]string{
		"Accept": javaAccept, "Accept-Charset": "UTF-8", "Content-Type": formType + ";charset=UTF-8", "User-Agent": "Java/17.0.15",
	}
	configHeaders = map[string]string{
		"Client-AppName": "unknown", "Client-RequestTS": requestTime, "Client-RequestToken": requestToken, "exConfigInfo": "true",
	}
)

// merged returns the entries of all maps. Later maps replace the values of earlier maps.
func merged[V any](all ...map[string]V) map[string]V {
	result := map[string]V{}
	for _, m := range all {
		maps.Copy(result, m)
	}
	return result
}

const java1List = "GET /v1/ns/instance/list?app=unknown&healthyOnly=false&namespaceId=public&clientIP=127.0.0.1" +
	"&serviceName={group}%40%40{service}&udpPort=0&clusters="

const java1Beat = "PUT /v1/ns/instance/beat?app=unknown&namespaceId=public&port={port}&clusterName=DEFAULT&ip={ip}" +
	"&serviceName={group}%40%40{service}"

// Source of what it reads: HostReactor.java, InstancesChangeNotifier.java, BeatReactor.java, ClientWorker.java, SecurityProxy.java.
var java1 = Client{
	ID: "java1", Name: "nacos-client 1.4.8", API: api.V1,
	Naming: Module{Headers: merged(javaHeaders, map[string]string{
		"User-Agent": "Nacos-Java-Client:v1.4.8", "Client-Version": "1.4.8", "Request-Module": "Naming",
	})},
	Config: Module{Headers: merged(javaHeaders, configHeaders, map[string]string{"Client-Version": "1.4.8"})},
	Requests: Requests{
		Register: "POST /v1/ns/instance?app=unknown&metadata=%7B%22a%22%3A%22b+c%22%7D&ip={ip}&weight=1.0&ephemeral=true" +
			"&serviceName={group}%40%40{service}&groupName={group}&namespaceId=public&port={port}&enable=true&healthy=true&clusterName=DEFAULT",
		Deregister: "DELETE /v1/ns/instance?app=unknown&namespaceId=public&port={port}&clusterName=DEFAULT&ip={ip}&ephemeral=true" +
			"&serviceName={group}%40%40{service}",
		Beat: java1Beat + " beat=%7B%22port%22%3A{port}%2C%22ip%22%3A%22{ip}%22%2C%22weight%22%3A1.0%2C" +
			"%22serviceName%22%3A%22{group}%40%40{service}%22%2C%22cluster%22%3A%22DEFAULT%22%2C%22metadata%22%3A%7B%22a%22%3A%22b+c%22%7D%2C" +
			"%22scheduled%22%3Afalse%2C%22period%22%3A5000%2C%22stopped%22%3Afalse%7D&",
		LightBeat: java1Beat,
		Discover:  java1List,
		Subscribe: java1List,

		Publish: "POST /v1/cs/configs dataId={dataId}&type=text&content={content}&group={group}&",
		Read:    "GET /v1/cs/configs?dataId={dataId}&group={group}",
		Listen:  "POST /v1/cs/configs/listener Listening-Configs={dataId}%02{group}%02{md5}%01&",

		Logins: []string{javaLogin}, LoginHeaders: javaHeaders, Credentials: "accessToken={token}",
	},
	SeesEmptyLists: true,
	sdk:            sdk{language: "java", major: "1."},
	reading:        reading{discoveredBy: eitherForm, notifiedBy: groupInName},
}

var java2 = javaOverGRPC("2.5.1", "", `{}`)

// Source of what it reads: GrpcClient.java, ServiceInfoHolder.java, InstancesChangeNotifier.java, ClientWorker.java,
// HttpLoginProcessor.java.
func javaOverGRPC(version, tenant, abilities string) Client {
	const (
		service  = `{"headers":{},"namespace":"public","serviceName":"{service}","groupName":"{group}",`
		instance = `"instance":{"ip":"{ip}","port":{port},"weight":1.0,"healthy":true,"enabled":true,"ephemeral":true,"clusterName":"DEFAULT",` +
			`"metadata":{"a":"b c"},"instanceHeartBeatInterval":5000,"instanceHeartBeatTimeOut":15000,"ipDeleteTimeout":30000},"module":"naming"}`
		subscribe = "SubscribeServiceRequest " + service + `"subscribe":true,"clusters":"","module":"naming"}`
	)
	config := `{"headers":{},"dataId":"{dataId}","group":"{group}","tenant":"` + tenant + `",`
	setUpStart := `{"headers":{},"clientVersion":"Nacos-Java-Client:v` + version + `",`
	setUpEnd := `"AppName":"unknown","tls.enable":"false"},"abilityTable":` + abilities + `,"module":"internal"}`

	return Client{
		ID: "java2", Name: "nacos-client " + version, API: api.GRPC, Tenant: tenant,
		Naming: Module{
			SetUp:   setUpStart + `"labels":{"source":"sdk","module":"naming",` + setUpEnd,
			Headers: map[string]string{"app": "unknown"},
		},
		Config: Module{
			SetUp:   setUpStart + `"tenant":"` + tenant + `","labels":{"source":"sdk","taskId":"0","module":"config",` + setUpEnd,
			Headers: merged(configHeaders, map[string]string{"charset": "UTF-8"}),
		},
		Requests: Requests{
			ServerCheck: `ServerCheckRequest {"headers":{},"module":"internal"}`,
			HealthCheck: `HealthCheckRequest {"headers":{},"module":"internal"}`,

			Register:   "InstanceRequest " + service + `"type":"registerInstance",` + instance,
			Deregister: "InstanceRequest " + service + `"type":"deregisterInstance",` + instance,
			Discover:   subscribe,
			Subscribe:  subscribe,
			Query:      "ServiceQueryRequest " + service + `"cluster":"","healthyOnly":false,"udpPort":0,"module":"naming"}`,

			Publish: "ConfigPublishRequest " + config + `"content":"{content}","additionMap":{"encryptedDataKey":"","type":"text"},"module":"config"}`,
			Read:    "ConfigQueryRequest " + config + `"notify":false,"module":"config"}`,
			Listen: `ConfigBatchListenRequest {"headers":{},"listen":true,` +
				`"configListenContexts":[{"group":"{group}","md5":"{md5}","dataId":"{dataId}","tenant":"` + tenant + `"}],"module":"config"}`,

			Logins: []string{javaLogin}, LoginHeaders: javaHeaders,
		},
		SeesEmptyLists: true, AfterNotification: ListenAndRead,
		connecting: connecting{awaitsAck: true},
		sdk:        sdk{language: "java", major: "2.", laterMajor: "3."},
		reading:    reading{notifiedBy: groupApart, ignoresClusters: true, order: notDecreasing},
	}
}

const go1List = "GET /v1/ns/instance/list?serviceName={group}@@{service}&app=&clusters=&healthyOnly=false&clientIP=127.0.0.1" +
	"&namespaceId=&udpPort=0"

var go1Headers = map[string]string{
	"User-Agent": "Nacos-Go-Client:v1.1.6", "Client-Version": "Nacos-Go-Client:v1.1.6", "Request-Module": "Naming",
	"Content-Type": formType + ";charset=utf-8", "RequestId": "1e77177e-2c4c-4a88-a454-118bad48e0d7",
}

// go1 escapes only the bodies of POST. Its other parameters come in a random order.
//
// Source of what it reads: host_reactor.go, subscribe_callback.go, naming_proxy.go, config_client.go, config_proxy.go, security_proxy.go.
var go1 = Client{
	ID: "go1", Name: "nacos-sdk-go 1.1.6", API: api.V1,
	Naming: Module{Headers: go1Headers},
	Config: Module{Headers: merged(go1Headers, map[string]string{
		"exConfigInfo": "true", "Timestamp": "1799442255237", "Spas-AccessKey": "", "Spas-Signature": "zIld9QtC74KBeSA6M4OCaKg5Kn0=",
	})},
	Requests: Requests{
		Register: "POST /v1/ns/instance app=&clusterName=DEFAULT&enable=true&ephemeral=true&groupName={group}&healthy=true&ip={ip}" +
			"&metadata=%7B%22a%22%3A%22b+c%22%7D&namespaceId=&port={port}&serviceName={group}%40%40{service}&weight=1",
		Deregister: "DELETE /v1/ns/instance?port={port}&ephemeral=true&namespaceId=&serviceName={group}@@{service}&clusterName=DEFAULT&ip={ip}",
		Beat: `PUT /v1/ns/instance/beat serviceName={group}@@{service}&beat={"ip":"{ip}","port":{port},"weight":1,` +
			`"serviceName":"{group}@@{service}","cluster":"DEFAULT","metadata":{"a":"b c"},"scheduled":false}`,
		Discover:  go1List,
		Subscribe: go1List,

		Publish: "POST /v1/cs/configs content={content}&dataId={dataId}&group={group}",
		Read:    "GET /v1/cs/configs?dataId={dataId}&group={group}",
		Listen:  "POST /v1/cs/configs/listener Listening-Configs={dataId}%02{group}%02{md5}%01",

		Logins: goLogins, LoginHeaders: goLoginHeaders, Credentials: "accessToken={token}",
	},
	NeedsNotFound: true,
	sdk:           sdk{language: "golang", major: "1."},
	reading:       reading{discoveredBy: groupInName, notifiedBy: groupInName, ignoresTenant: true, needsTrue: true},
}

var (
	goLogins       = []string{"POST /v1/auth/users/login password={password}&username={user}"}
	goLoginHeaders = map[string]string{"Content-Type": formType, "User-Agent": "Go-http-client/1.1"}
)

const (
	goService   = `{"requestId":"","namespace":"public","serviceName":"{service}","groupName":"{group}","module":"naming",`
	goSubscribe = "SubscribeServiceRequest " + goService + `"subscribe":true,"clusters":""}`
	goTimes     = `"instanceHeartBeatInterval":0,"ipDeleteTimeout":0,"instanceHeartBeatTimeOut":0}}`
	goConfig    = `{"requestId":"","group":"{group}","dataId":"{dataId}","tenant":"","module":"config",`
	goSetUp     = `{"requestId":"","module":"internal","clientVersion":"Nacos-Go-Client:v2.3.5","tenant":"",`
)

// Source of what it reads: rpc_response/utils.go, model/service.go, service_info_holder.go, config_client.go, nacos_auth_client.go.
var golang = Client{
	ID: "go", Name: "nacos-sdk-go 2.3.5", API: api.GRPC,
	Naming: Module{SetUp: goSetUp + `"labels":{"module":"naming","source":"sdk"},"clientAbilities":{}}`},
	Config: Module{
		SetUp:   goSetUp + `"labels":{"AppName":"","module":"config","source":"sdk","taskId":"0"},"clientAbilities":{}}`,
		Headers: merged(configHeaders, map[string]string{"Client-AppName": "", "charset": "utf-8"}),
	},
	Requests: Requests{
		ServerCheck: `ServerCheckRequest {"requestId":"","module":"internal"}`,
		HealthCheck: `HealthCheckRequest {"requestId":"","module":"internal"}`,

		Register: "InstanceRequest " + goService + `"type":"registerInstance","instance":{"instanceId":"","ip":"{ip}","port":{port},"weight":1,` +
			`"healthy":true,"enabled":true,"ephemeral":true,"clusterName":"DEFAULT","serviceName":"","metadata":{"a":"b c"},` + goTimes,
		Deregister: "InstanceRequest " + goService + `"type":"deregisterInstance","instance":{"instanceId":"","ip":"{ip}","port":{port},"weight":0,` +
			`"healthy":false,"enabled":false,"ephemeral":true,"clusterName":"DEFAULT","serviceName":"","metadata":null,` + goTimes,
		Discover:  goSubscribe,
		Subscribe: goSubscribe,

		Publish: "ConfigPublishRequest " + goConfig + `"content":"{content}","casMd5":"",` +
			`"additionMap":{"appName":"","betaIps":"","config_tags":"","encryptedDataKey":"","src_user":"","tag":"","type":""}}`,
		Read: "ConfigQueryRequest " + goConfig + `"tag":""}`,
		Listen: `ConfigBatchListenRequest {"requestId":"","group":"","dataId":"","tenant":"","module":"config","listen":true,` +
			`"configListenContexts":[{"group":"{group}","md5":"{md5}","dataId":"{dataId}","tenant":""}]}`,

		Logins: goLogins, LoginHeaders: goLoginHeaders,
	},
	NeedsNotFound: true,
	sdk:           sdk{language: "golang", major: "2."},
	reading:       reading{notifiedBy: groupApart, order: increasing, needsOutcome: true},
}

const (
	pythonRequest   = `{"headers": {}, "requestId": "", "module": ""`
	pythonService   = pythonRequest + `, "namespace": "public", "serviceName": "{service}", "groupName": "{group}", `
	pythonSubscribe = "SubscribeServiceRequest " + pythonService + `"subscribe": true, "clusters": ""}`
	pythonInstance  = `"instance": {"instanceId": "", "ip": "{ip}", "port": {port}, "weight": 1.0, "healthy": true, "enabled": true, ` +
		`"ephemeral": true, "clusterName": "DEFAULT", "serviceName": "", `
	pythonConfig = pythonRequest + `, "group": "{group}", "dataId": "{dataId}", "tenant": "", `
	pythonSetUp  = pythonRequest + `, "clientVersion": "Nacos-Python-Client:v3.2.0", "tenant": "", `
	pythonTable  = `"abilityTable": {"mcp": true, "agent": true}}`
)

// Source of what it reads: the models of pydantic in v2/nacos, service_info_cache.py, config_grpc_client_proxy.py, auth_client.py.
var python = Client{
	ID: "python", Name: "nacos-sdk-python 3.2.0", API: api.GRPC,
	Naming: Module{SetUp: pythonSetUp + `"labels": {"source": "sdk", "module": "naming"}, ` + pythonTable},
	Config: Module{
		SetUp:   pythonSetUp + `"labels": {"source": "sdk", "module": "config", "AppName": "unknown", "taskId": "0"}, ` + pythonTable,
		Headers: merged(configHeaders, map[string]string{"charset": "utf-8", "Timestamp": requestTime}),
	},
	Requests: Requests{
		ServerCheck: "ServerCheckRequest " + pythonRequest + "}",
		HealthCheck: "HealthCheckRequest " + pythonRequest + "}",

		Register:   "InstanceRequest " + pythonService + `"type": "registerInstance", ` + pythonInstance + `"metadata": {"a": "b c"}}}`,
		Deregister: "InstanceRequest " + pythonService + `"type": "deregisterInstance", ` + pythonInstance + `"metadata": {}}}`,
		Discover:   pythonSubscribe,
		Subscribe:  pythonSubscribe,

		Publish: "ConfigPublishRequest " + pythonConfig + `"content": "{content}", "casMd5": "", ` +
			`"additionMap": {"tag": "", "appName": "", "betaIps": "", "type": "", "src_user": "", "encryptedDataKey": ""}}`,
		Read: "ConfigQueryRequest " + pythonConfig + `"tag": ""}`,
		Listen: "ConfigBatchListenRequest " + pythonRequest + `, "group": "", "dataId": "", "tenant": "", "listen": true, ` +
			`"configListenContexts": [{"group": "{group}", "md5": "{md5}", "dataId": "{dataId}", "tenant": ""}]}`,

		Logins:       []string{"POST /v1/auth/users/login?username={user}&password={password}"},
		LoginHeaders: map[string]string{"Accept": "*/*", "Content-Type": "application/octet-stream", "User-Agent": "Python/3.11 aiohttp/3.14.5"},
	},
	NeedsNotFound: true,
	connecting:    connecting{awaitsAck: true},
	sdk:           sdk{language: "python"},
	reading:       reading{notifiedBy: groupApart, order: increasing, checksAllTypes: true, ignoresTenant: true},
}

const nodeList = "GET /v1/ns/instance/list?namespaceId=public&serviceName={group}%40%40{service}&clusters=&udpPort=0&clientIP=127.0.0.1" +
	"&healthyOnly=false"

// Source of what it reads: host_reactor.js, service_info.js and client.js of nacos-naming; client_worker.js of nacos-config.
var node = Client{
	ID: "node", Name: "nacos 2.6.3 for Node", API: api.V1,
	Naming: Module{Headers: map[string]string{
		"User-Agent": "Nacos-Java-Client:v1.0.0", "Client-Version": "Nacos-Java-Client:v1.0.0", "Request-Module": "Naming",
	}},
	Config: Module{Headers: map[string]string{
		"User-Agent": "node-urllib/2.44.1 Node.js/20.20.2 (Linux; x64)", "Client-Version": "nodejs-diamond-client/2.6.3",
		"Content-Type": formType + "; charset=utf8", "exConfigInfo": "true", "timeStamp": requestTime,
	}},
	Requests: Requests{
		Register: "POST /v1/ns/instance?namespaceId=public&serviceName={group}%40%40{service}&groupName={group}&clusterName=DEFAULT" +
			"&ip={ip}&port={port}&weight=1&enable=true&healthy=true&ephemeral=true&metadata=%7B%22a%22%3A%22b%20c%22%7D",
		Deregister: "DELETE /v1/ns/instance?namespaceId=public&serviceName={group}%40%40{service}&clusterName=DEFAULT&ip={ip}&port={port}" +
			"&ephemeral=true",
		Beat: "PUT /v1/ns/instance/beat?beat=%7B%22serviceName%22%3A%22{group}%40%40{service}%22%2C%22ip%22%3A%22{ip}%22%2C" +
			"%22port%22%3A{port}%2C%22cluster%22%3A%22DEFAULT%22%2C%22weight%22%3A1%2C%22metadata%22%3A%7B%22a%22%3A%22b%20c%22%7D%2C" +
			"%22scheduled%22%3Atrue%7D&namespaceId=public&serviceName={group}%40%40{service}",
		Discover:  nodeList,
		Subscribe: strings.Replace(nodeList, "clusters=", "clusters="+api.DefaultCluster, 1),

		Publish: "POST /v1/cs/configs dataId={dataId}&group={group}&content={content}&tenant=&type=&appName=",
		Read:    "GET /v1/cs/configs?dataId={dataId}&group={group}&tenant=",
		Listen:  "POST /v1/cs/configs/listener Listening-Configs={dataId}%02{group}%02{md5}%01",

		Credentials: "username={user}&password={password}",
	},
	NeedsNotFound: true,
	sdk:           sdk{language: "node"},
	reading:       reading{discoveredBy: groupInName, notifiedBy: groupInName, subscribedClusters: api.DefaultCluster, ignoresTenant: true},
}

const (
	rustService   = `"headers":{},"requestId":"5","namespace":"public","serviceName":"{service}","groupName":"{group}"}`
	rustSubscribe = `SubscribeServiceRequest {"subscribe":true,"clusters":"",` + rustService
	rustQuery     = `ServiceQueryRequest {"cluster":"","healthyOnly":false,"udpPort":0,` + rustService
	rustInstance  = `"instance":{"instanceId":null,"ip":"{ip}","port":{port},"weight":1.0,"healthy":true,"enabled":true,"ephemeral":true,` +
		`"clusterName":"DEFAULT","serviceName":null,"metadata":{"a":"b c"}},`
	rustConfig = `"headers":{},"requestId":"5","tenant":"","dataId":"{dataId}","group":"{group}"}`
	rustSetUp  = `{"clientVersion":"Nacos-Rust-Client:0.8.3","abilities":{"remoteAbility":{"supportRemoteConnection":true},` +
		`"configAbility":{"supportRemoteMetrics":true},"namingAbility":{"supportDeltaPush":false,"supportRemoteMetric":false}},`
)

// Source of what it reads: the structs of serde in naming and config, nacos_grpc_connection.rs, worker.rs, auth_by_http.rs.
var rust = Client{
	ID: "rust", Name: "nacos-sdk 0.8.3 for Rust", API: api.GRPC,
	Naming: Module{
		SetUp:   rustSetUp + `"tenant":"public","labels":{"module":"naming","AppName":"unknown","source":"sdk"},"headers":{},"requestId":null}`,
		Headers: map[string]string{"app": "unknown"},
	},
	Config: Module{
		SetUp:   rustSetUp + `"tenant":"","labels":{"module":"config","AppName":"unknown","source":"sdk"},"headers":{},"requestId":null}`,
		Headers: map[string]string{"app": "unknown"},
	},
	Requests: Requests{
		ServerCheck: `ServerCheckRequest {"headers":{},"requestId":"1"}`,
		HealthCheck: `HealthCheckRequest {"headers":{},"requestId":null}`,

		Register:   `InstanceRequest {"type":"registerInstance",` + rustInstance + rustService,
		Deregister: `InstanceRequest {"type":"deregisterInstance",` + rustInstance + rustService,
		Discover:   rustSubscribe,
		Subscribe:  rustSubscribe,
		Query:      strings.Replace(rustQuery, `"requestId":"5"`, `"requestId":null`, 1),
		Refresh:    rustQuery,

		Publish: `ConfigPublishRequest {"content":"{content}","casMd5":null,"additionMap":{"encryptedDataKey":""},` + rustConfig,
		Read:    `ConfigQueryRequest {` + rustConfig,
		Listen: `ConfigBatchListenRequest {"listen":true,"configListenContexts":[{"dataId":"{dataId}","group":"{group}","tenant":"",` +
			`"md5":"{md5}"}],"headers":{},"requestId":"5","tenant":null,"dataId":null,"group":null}`,

		Logins: []string{"POST /v1/auth/login?username={user}&password={password}"}, LoginHeaders: map[string]string{"Accept": "*/*"},
	},
	AfterNotification: ReadOnly,
	connecting:        connecting{checksLast: true},
	sdk:               sdk{language: "rust"},
	reading:           reading{notifiedBy: eitherForm, ignoresClusters: true, order: notDecreasing, checksAllTypes: true},
}

const (
	csharpRequest   = `"headers":{},"requestId":null}`
	csharpService   = `"namespace":"public","serviceName":"{service}","groupName":"{group}",` + csharpRequest
	csharpSubscribe = `SubscribeServiceRequest {"subscribe":true,"clusters":"",` + csharpService
	csharpQuery     = `ServiceQueryRequest {"cluster":"","healthyOnly":false,"udpPort":0,` + csharpService
	csharpInstance  = `"instance":{"instanceId":null,"ip":"{ip}","port":{port},"weight":1,"healthy":true,"enabled":true,"ephemeral":true,` +
		`"clusterName":"DEFAULT","serviceName":null,"metadata":{"a":"b c"}},`
	csharpConfig  = `{"tenant":"","dataId":"{dataId}","group":"{group}",`
	csharpVersion = "Nacos-CSharp-Client:v1.3.10"
)

// Source: the classes in src/Nacos/V2/Remote, which System.Text.Json writes with all their null values; ServiceInfoHolder.cs,
// GrpcClient.cs, InstancesChangeNotifier.cs, ConfigRpcTransportClient.cs, SecurityProxy.cs.
var csharp = Client{
	ID: "csharp", Name: "nacos-sdk-csharp 1.3.10", API: api.GRPC,
	Naming: Module{
		SetUp: `{"clientVersion":"` + csharpVersion + `","abilities":null,"tenant":null,"labels":{"source":"sdk","module":"naming"},` +
			csharpRequest,
	},
	Config: Module{
		SetUp: `{"clientVersion":"` + csharpVersion + `","abilities":{"remoteAbility":{"supportRemoteConnection":true},` +
			`"configAbility":{"supportRemoteMetrics":false},"namingAbility":{"supportDeltaPush":false,"supportRemoteMetric":false}},"tenant":"",` +
			`"labels":{"source":"sdk","module":"config","AppName":"unknown","Vipserver-Tag":"","Amory-Tag":"","Location-Tag":""},` + csharpRequest,
		Headers: merged(configHeaders, map[string]string{"Client-Version": csharpVersion, "Accept-Charset": "UTF-8"}),
	},
	Requests: Requests{
		ServerCheck: "ServerCheckRequest {" + csharpRequest,
		HealthCheck: "HealthCheckRequest {" + csharpRequest,

		Register:   `InstanceRequest {"type":"registerInstance",` + csharpInstance + csharpService,
		Deregister: `InstanceRequest {"type":"deregisterInstance",` + csharpInstance + csharpService,
		Discover:   csharpSubscribe,
		Subscribe:  csharpSubscribe,
		Query:      csharpQuery,
		Refresh:    csharpQuery,

		Publish: "ConfigPublishRequest " + csharpConfig + `"content":"{content}",` +
			`"additionMap":{"tag":null,"appName":null,"betaIps":null,"type":"text","encryptedDataKey":""},` + csharpRequest,
		Read: "ConfigQueryRequest " + csharpConfig + `"tag":null,` + csharpRequest,
		Listen: `ConfigBatchListenRequest {"configListenContexts":[{"group":"{group}","md5":"{md5}","dataId":"{dataId}","tenant":""}],` +
			`"listen":true,` + csharpRequest,

		Logins:       []string{"POST /v1/auth/users/login username={user}&password={password}"},
		LoginHeaders: map[string]string{"Content-Type": formType},
	},
	SeesEmptyLists: true,
	connecting:     connecting{stopsAtAck: true},
	reading: reading{
		decoder: decoder{
			required: names{serviceInfo: "name", login: "tokenTtl"},
			notNull: names{
				anyResponse: "resultCode errorCode", "ConfigQueryResponse": "isBeta lastModified",
				serviceInfo: "cacheMillis lastRefTime", host: "port weight healthy enabled ephemeral",
			},
			types: merged(typesOfNacos, typed(aText, "tag")),

			needsIntegers: true,
		},
		notifiedBy: groupApart, order: notDecreasing,
	},
}
