package compat

// form is the way in which a client writes its requests. A request over HTTP is its method, a space and its target below the
// context path, and after another space its body. One over gRPC is the payload type, a space and the JSON. The values of a scenario
// replace {service}, {group}, {ip} and {port}. Every instance has the metadata a="b c".
type form struct {
	// client is the variant of the check.
	client string
	// headers are sent with all requests over HTTP.
	headers                          map[string]string
	register, beat, list, deregister string
}

const formType = "application/x-www-form-urlencoded"

// officialForms were recorded from nacos-client 1.4.8, nacos-naming 2.6.0 (Node) and nacos-sdk-python 0.1.16, and read in the source
// of nacos-sdk-go 1.1.6. Lists name no UDP port, because they would subscribe it.
var officialForms = []form{
	{
		client: "java-v1",
		headers: map[string]string{
			"User-Agent": "Nacos-Java-Client:v1.4.8", "Client-Version": "1.4.8", "Request-Module": "Naming",
			"Content-Type": formType + ";charset=UTF-8", "Accept": "text/html, image/gif, image/jpeg, */*; q=0.2",
		},
		register: "POST /v1/ns/instance?app=unknown&groupName={group}&metadata=%7B%22a%22%3A%22b+c%22%7D&namespaceId=public&port={port}" +
			"&enable=true&healthy=true&ip={ip}&weight=1.0&ephemeral=true&serviceName={group}%40%40{service}",
		beat: "PUT /v1/ns/instance/beat?app=unknown&serviceName={group}%40%40{service}&namespaceId=public&port={port}&ip={ip} " +
			"beat=%7B%22port%22%3A{port}%2C%22ip%22%3A%22{ip}%22%2C%22weight%22%3A1.0%2C%22serviceName%22%3A%22{group}%40%40{service}%22%2C" +
			"%22metadata%22%3A%7B%22a%22%3A%22b+c%22%7D%2C%22scheduled%22%3Afalse%2C%22period%22%3A5000%2C%22stopped%22%3Afalse%7D&",
		list: "GET /v1/ns/instance/list?app=unknown&healthyOnly=false&namespaceId=public&clientIP=127.0.0.1" +
			"&serviceName={group}%40%40{service}&udpPort=0&clusters=",
		deregister: "DELETE /v1/ns/instance?app=unknown&namespaceId=public&port={port}&ip={ip}&ephemeral=true&serviceName={group}%40%40{service}",
	},
	{
		client:  "node-v1",
		headers: map[string]string{"User-Agent": "Nacos-Java-Client:v1.0.0", "Client-Version": "Nacos-Java-Client:v1.0.0", "Request-Module": "Naming"},
		register: "POST /v1/ns/instance?namespaceId=public&serviceName={group}%40%40{service}&groupName={group}&clusterName=DEFAULT" +
			"&ip={ip}&port={port}&weight=1&enable=true&healthy=true&ephemeral=true&metadata=%7B%22a%22%3A%22b%20c%22%7D",
		beat: "PUT /v1/ns/instance/beat?beat=%7B%22serviceName%22%3A%22{group}%40%40{service}%22%2C%22ip%22%3A%22{ip}%22%2C%22port%22%3A{port}%2C" +
			"%22metadata%22%3A%7B%22a%22%3A%22b%20c%22%7D%2C%22scheduled%22%3Afalse%7D&namespaceId=public&serviceName={group}%40%40{service}",
		list: "GET /v1/ns/instance/list?namespaceId=public&serviceName={group}%40%40{service}&clusters=&udpPort=0&clientIP=127.0.0.1" +
			"&healthyOnly=false",
		deregister: "DELETE /v1/ns/instance?namespaceId=public&serviceName={group}%40%40{service}&clusterName=DEFAULT&ip={ip}&port={port}" +
			"&ephemeral=true",
	},
	{
		client:  "python-v1",
		headers: map[string]string{"User-Agent": "Nacos-Python-Client:v0.1.16", "Accept-Encoding": "identity"},
		register: "POST /v1/ns/instance?ip={ip}&port={port}&serviceName={service}&weight=1.0&enable=True&healthy=True&clusterName=DEFAULT" +
			"&ephemeral=True&groupName={group}&metadata=%7B%22a%22%3A+%22b+c%22%7D",
		beat: "PUT /v1/ns/instance/beat?serviceName={service}&beat=%7B%22serviceName%22%3A+%22{service}%22%2C+%22ip%22%3A+%22{ip}%22%2C+" +
			"%22port%22%3A+{port}%2C+%22weight%22%3A+1.0%2C+%22ephemeral%22%3A+true%2C+%22metadata%22%3A+%7B%22a%22%3A+%22b+c%22%7D%7D" +
			"&groupName={group}",
		list:       "GET /v1/ns/instance/list?serviceName={service}&healthyOnly=False&groupName={group}",
		deregister: "DELETE /v1/ns/instance?ip={ip}&port={port}&serviceName={service}&ephemeral=True&groupName={group}",
	},
	{
		client:  "go-v1", // which encodes only the bodies of POST
		headers: map[string]string{"User-Agent": "Nacos-Go-Client:v1.0.1", "Request-Module": "Naming", "Content-Type": formType + ";charset=utf-8"},
		register: "POST /v1/ns/instance app=&clusterName=&enable=true&ephemeral=true&groupName={group}&healthy=true&ip={ip}" +
			"&metadata=%7B%22a%22%3A%22b+c%22%7D&namespaceId=&port={port}&serviceName={group}%40%40{service}&weight=1",
		beat: `PUT /v1/ns/instance/beat serviceName={group}@@{service}&beat={"ip":"{ip}","port":{port},"weight":1,` +
			`"serviceName":"{group}@@{service}","cluster":"","metadata":{"a":"b c"},"scheduled":false}`,
		list:       "GET /v1/ns/instance/list?namespaceId=&serviceName={group}@@{service}&app=&clusters=&udpPort=0&healthyOnly=false&clientIP=127.0.0.1",
		deregister: "DELETE /v1/ns/instance?namespaceId=&serviceName={group}@@{service}&clusterName=&ip={ip}&port={port}&ephemeral=true",
	},
}

// otherForms are those of clients and gateways of other projects. The first was recorded from use-nacos 0.1.6, and the list of the
// second read in the source of Apache APISIX. The others leave every optional parameter empty, as HTTP libraries do with missing
// values, and add one that servers do not know.
var otherForms = []form{
	{
		client:  "use-nacos-v1",
		headers: map[string]string{"User-Agent": "use-py/use-nacos", "Accept": "*/*"},
		register: "POST /v1/ns/instance?ip={ip}&port={port}&serviceName={service}&namespaceId=&weight=1.0&enabled=true&healthy=true" +
			"&metadata=%7B%22a%22%3A%22b+c%22%7D&clusterName=&groupName={group}&ephemeral=&username=&password=",
		beat: "PUT /v1/ns/instance/beat?serviceName={group}%40%40{service}&beat=%7B%22serviceName%22%3A+%22{group}%40%40{service}%22%2C+" +
			"%22ip%22%3A+%22{ip}%22%2C+%22port%22%3A+{port}%2C+%22weight%22%3A+1.0%2C+%22ephemeral%22%3A+null%7D&namespaceId=" +
			"&groupName={group}&username=&password=",
		list: "GET /v1/ns/instance/list?serviceName={service}&namespaceId=&groupName={group}&clusters=&healthyOnly=false&username=&password=",
		deregister: "DELETE /v1/ns/instance?serviceName={service}&ip={ip}&port={port}&groupName={group}&clusterName=&namespaceId=" +
			"&ephemeral=&username=&password=",
	},
	{
		client:     "apisix-v1",
		register:   "POST /v1/ns/instance?serviceName={service}&groupName={group}&ip={ip}&port={port}&metadata=a%3Db+c",
		list:       "GET /v1/ns/instance/list?healthyOnly=true&serviceName={service}&namespaceId=public&groupName={group}",
		deregister: "DELETE /v1/ns/instance?serviceName={service}&groupName={group}&ip={ip}&port={port}",
	},
	{
		client:     "empty-v1",
		register:   "POST /v1/ns/instance?" + withEmptyParameters + "&weight=&enabled=&healthy=&metadata=%7B%22a%22%3A%22b+c%22%7D",
		beat:       "PUT /v1/ns/instance/beat?" + withEmptyParameters + "&beat=",
		list:       "GET /v1/ns/instance/list?serviceName={service}&groupName={group}&namespaceId=&clusters=&healthyOnly=&udpPort=&clientIP=&app=&tck=1",
		deregister: "DELETE /v1/ns/instance?" + withEmptyParameters + "&weight=&enabled=&healthy=&metadata=",
	},
	{
		client:     "empty-v2",
		register:   "POST /v2/ns/instance?" + withEmptyParameters + "&weight=&enabled=&healthy=&metadata=%7B%22a%22%3A%22b+c%22%7D",
		list:       "GET /v2/ns/instance/list?serviceName={service}&groupName={group}&namespaceId=&clusterName=&healthyOnly=&app=&tck=1",
		deregister: "DELETE /v2/ns/instance?" + withEmptyParameters + "&weight=&enabled=&healthy=&metadata=",
	},
	{
		client:     "empty-v3",
		register:   "POST /v3/client/ns/instance?" + withEmptyParameters + "&weight=&enabled=&healthy=&metadata=%7B%22a%22%3A%22b+c%22%7D",
		beat:       "POST /v3/client/ns/instance?" + withEmptyParameters + "&heartBeat=true",
		list:       "GET /v3/client/ns/instance/list?serviceName={service}&groupName={group}&namespaceId=&clusterName=&healthyOnly=&tck=1",
		deregister: "DELETE /v3/client/ns/instance?" + withEmptyParameters + "&weight=&enabled=&healthy=&metadata=",
	},
}

const withEmptyParameters = "serviceName={service}&groupName={group}&ip={ip}&port={port}&namespaceId=&clusterName=&ephemeral=&tck=1"

// grpcForms follow the payload types of nacos-client 2.x, which leaves out what is null and adds computed properties, and of
// nacos-sdk-go 2.3, which sends the zero value of everything that is not set.
var grpcForms = []form{
	grpcForm("java-grpc", `"headers":{},"module":"naming",`, `"udpPort":0`,
		`"metadata":{"a":"b c"},"instanceHeartBeatInterval":5000,"instanceHeartBeatTimeOut":15000,"ipDeleteTimeout":30000,`+
			`"instanceIdGenerator":"simple","clusterName":"DEFAULT","weight":1.0`),
	grpcForm("go-grpc", `"requestId":"","module":"naming",`, `"cluster":"","udpPort":0`,
		`"instanceId":"","clusterName":"","serviceName":"","metadata":{"a":"b c"},"instanceHeartBeatInterval":0,"ipDeleteTimeout":0,`+
			`"instanceHeartBeatTimeOut":0,"weight":1`),
}

// grpcForm returns a form from the properties that a client adds to all requests, to queries and to instances.
func grpcForm(client, common, query, instance string) form {
	service := `{` + common + `"namespace":"public","serviceName":"{service}","groupName":"{group}",`
	instance = `"instance":{"ip":"{ip}","port":{port},"healthy":true,"enabled":true,"ephemeral":true,` + instance + `}}`
	return form{
		client:     client,
		register:   "InstanceRequest " + service + `"type":"registerInstance",` + instance,
		list:       "ServiceQueryRequest " + service + `"healthyOnly":false,` + query + `}`,
		deregister: "InstanceRequest " + service + `"type":"deregisterInstance",` + instance,
	}
}
