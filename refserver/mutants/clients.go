package mutants

import (
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

// The official clients by their transport, and their tasks in naming.
const (
	clientsOverHTTP = "java1 go1 node"
	clientsOverGRPC = "java2 go python rust csharp"
	allClients      = clientsOverHTTP + " " + clientsOverGRPC

	clientsWithQuery = "java2 rust csharp"

	namingTasks = "register stay-alive discover subscribe subscribe-early"
	// subscriptionsOverGRPC are the tasks that read pushes.
	subscriptionsOverGRPC = "subscribe subscribe-early subscribe-closed"
)

// tasksOf returns the checks of each task of each client.
func tasksOf(clients, tasks string) string {
	var ids []string
	for client := range strings.FieldsSeq(clients) {
		for task := range strings.FieldsSeq(tasks) {
			ids = append(ids, "naming.compat.official-clients."+client+"-"+task)
		}
	}
	return strings.Join(ids, " ")
}

// clientMutants returns servers that break tasks of some official clients. Each names these tasks exactly, so it also proves that
// the other clients do not read what it changes.
func clientMutants() []Mutant {
	const (
		lists         = `^GET \S*/v1/ns/instance/list`
		subscriptions = `^SubscribeServiceRequest`
		pushes        = `^NotifySubscriberRequest`
		notifications = `^ConfigChangeNotifyRequest`
		refusal       = `"resultCode":500,"errorCode":500${1}"success":false`
	)
	overGRPC := func(old, replacement string) func(*behaviour.Behaviour) {
		return rewriting(inResponse(subscriptions, old, replacement), inServerRequest(pushes, old, replacement))
	}

	return []Mutant{
		mutant("compat.deregistration-misses", "A deregistration over v1 with a cluster removes another address, and one over gRPC another service.",
			rewriting(
				inRequest(`^DELETE \S*/v1/ns/instance\?.*clusterName=DEFAULT&ip=(.*&ephemeral=true|[\d.]+\s)`, `\bip=127\.`, "ip=10."),
				inRequest(`"deregisterInstance".*"b c"|"deregisterInstance".*"metadata": ?(null|\{\})`, `tck-client-`, "tck-other-"))).
			mustFail("wrong-body", tasksOf(allClients, "register")).
			mayFail(tasksOf(allClients, "subscribe"), "official-clients.{java-v1,node-v1,java-grpc,go-grpc}"),
		mutant("compat.beats-miss", "A heartbeat over v1 renews another address.",
			rewriting(inRequest(`^PUT \S*/v1/ns/instance/beat`, `(\bip=|%22ip%22%3A%22|"ip":")127\.`, "${1}10."), inResponse(`/beat`, `20404`, "10200"))).
			mustFail("gone", tasksOf(clientsOverHTTP, "stay-alive")).
			mayFail("official-clients.{java-v1,node-v1,go-v1}"),
		mutant("compat.health-checks-fail", "A health check is answered with a failure.",
			rewriting(inResponse(`^HealthCheckRequest`, `"resultCode":200,"errorCode":0(.*)"success":true`, refusal))).
			mustFail("wrong-code", tasksOf("java2 go python csharp", "stay-alive")),
		mutant("compat.null-in-health-check-refused", "A health check with null in requestId cannot be parsed.",
			rewriting(inRequest(`^HealthCheckRequest`, `"requestId":null`, `"requestId":`))).
			mustFail("wrong-code", tasksOf("rust csharp", "stay-alive")),
		mutant("compat.enabled-left-out", "Lists over v1 leave out that an instance is enabled.",
			rewriting(inResponse(lists, `"enabled":true,`, ""))).
			mustFail("missing", tasksOf("go1 node", "discover subscribe subscribe-early")),
		mutant("compat.discovered-metadata-changed", "The lists that clients get have other metadata.",
			rewriting(inResponse(lists+"|"+subscriptions, `"a":"b c"`, `"a":"b+c"`))).
			mustFail("wrong-body", tasksOf(allClients, "discover")).
			mayFail("official-clients.{java-v1,node-v1,python-v1,go-v1}"),
		mutant("compat.name-without-group", "The name in a list over v1 lacks the group.",
			rewriting(inResponse(lists, `"name":"[^"@]*@@`, `"name":"`))).
			mustFail("wrong-body", tasksOf(clientsOverHTTP, "subscribe subscribe-early"), tasksOf("go1 node", "discover")),
		mutant("compat.pushed-name-with-group", "The name in a list over gRPC has the group.",
			overGRPC(`"name":"tck-client`, `"name":"DEFAULT_GROUP@@tck-client`)).
			mustFail("wrong-body", tasksOf("java2 go python csharp", subscriptionsOverGRPC)),
		mutant("compat.pushes-name-other-service", "A push over gRPC has another service in name.",
			rewriting(inServerRequest(pushes, `"name":"tck-client`, `"name":"tck-other`))).
			mustFail("wrong-body", tasksOf(clientsOverGRPC, subscriptionsOverGRPC)),
		mutant("compat.list-time-constant", "All lists over gRPC have the same lastRefTime.", overGRPC(`"lastRefTime":\d+`, `"lastRefTime":1`)).
			mustFail("wrong-body", tasksOf("go python", "subscribe subscribe-closed")),
		mutant("compat.empty-list-null", "A push without instances has null in hosts.",
			rewriting(inServerRequest(pushes, `"hosts":\[\]`, `"hosts":null`))).
			mustFail("wrong-body", tasksOf("java2 csharp", "subscribe")),
		mutant("compat.empty-subscription-refused", "A subscription to a service without instances is refused.",
			rewriting(inResponse(subscriptions, `"resultCode":200,"errorCode":0(.*)"success":true(.*"hosts":\[\])`, refusal+"${2}"))).
			mustFail("wrong-code", tasksOf(clientsOverGRPC, "subscribe-early subscribe-closed")).
			mayFail(tasksOf(clientsOverGRPC, "subscribe")),
		mutant("compat.closed-provider-not-pushed", "Subscribers get no push when a provider closes its connection.",
			func(b *behaviour.Behaviour) { b.Push.OnDisconnect = false }).
			mustFail("missing", tasksOf(clientsOverGRPC, "subscribe-closed")),
		mutant("compat.queries-find-nothing", "The queries of clients over gRPC look in a cluster without instances.",
			rewriting(inRequest(`^ServiceQueryRequest.*tck-client-`, `"cluster":"",("healthyOnly":false,"udpPort":0)`, `"cluster":"other",${1}`))).
			mustFail("missing", tasksOf(clientsWithQuery, "discover-unsubscribed")).
			mayFail(tasksOf(clientsOverGRPC, "register stay-alive")),
		mutant("compat.null-request-id-misread", "A query with null in requestId is read as one for another service.",
			rewriting(inRequest(`^ServiceQueryRequest.*"requestId":null`, `tck-client-`, "tck-other-"))).
			mustFail("missing", tasksOf("rust csharp", "discover-unsubscribed")),
		mutant("compat.missing-config-is-server-error", "The read of a missing configuration gets the code or the status 500.",
			rewriting(inResponse(configReads, `"errorCode":300`, `"errorCode":500`), inResponse(configReads, `^(HTTP/1.1) 404`, "${1} 500"))).
			mustFail("wrong-body", tasksOf("go1 go python node", "read-config-early")),
		mutant("compat.early-listeners-ignored", "A listener without a checksum listens to another group.",
			rewriting(
				inRequest(configListeners, `%02%01`, "-other%02%01"),
				inRequest(`^ConfigBatchListenRequest.*"md5": ?""`, `tck-config"`, `tck-other"`))).
			mustFail("missing", tasksOf(allClients, "listen-early")),
		mutant("compat.null-addition-rejected", "A publication with null in additionMap is rejected.",
			rewriting(inRequest(`"additionMap":\{"tag":null`, `"content":"\w+"`, `"content":""`))).
			mustFail("wrong-code", tasksOf("csharp", "publish")),
		mutant("compat.publication-answered-ok", "A publication over v1 is answered with ok in place of true.",
			rewriting(inResponse(`(?s)^POST \S*/v1/cs/configs\s.*\bcontent=first\b`, `true$`, "ok"))).
			mustFail("wrong-body", tasksOf("go1", "publish")),
		mutant("compat.served-content-changed", "A configuration is served with other content.",
			rewriting(inResponse(configReads, `\bfirst\b`, "other"))).
			mustFail("missing", tasksOf(allClients+" java3", "publish read-config listen")),
		mutant("compat.empty-tag-sent", "The answer to a read over gRPC has an empty text in tag.",
			rewriting(inResponse(`^ConfigQueryRequest`, `"content":`, `"tag":"","content":`))).
			mustFail("wrong-body", tasksOf("go python", "read-config read-config-early listen listen-early")),
		mutant("compat.changed-tenant-left-out", "The answer to a listener over gRPC lacks the empty tenant of a changed configuration.",
			rewriting(inResponse(`^ConfigBatchListenRequest`, `,"tenant":""`, ""))).
			mustFail("missing", tasksOf("rust", "listen")),
		mutant("compat.default-tenant-named", "Notifications name the default namespace default.",
			rewriting(
				inResponse(`^POST \S*/listener`, `%01`, "%02default%01"),
				inServerRequest(notifications, `"dataId":`, `"tenant":"default","dataId":`))).
			mustFail("wrong-body", tasksOf("java1 java2 go rust csharp", "listen listen-early")),
		mutant("compat.token-life-left-out", "The answer to a login lacks tokenTtl.",
			rewriting(inResponse(`^POST \S*/login\?|^POST \S*/users/login`, `"tokenTtl"`, `"expires"`))).
			mustFail("missing", tasksOf("java2 java3 go1 go rust csharp", "log-in")),
		mutant("compat.token-is-object", "The answer to a login with the user in the query has the token inside an object.",
			rewriting(inResponse(`^POST \S*/users/login\?username=[^&\s]*\s`, `"accessToken":("[^"]*")`, `"accessToken":{"value":${1}}`))).
			mustFail("missing", tasksOf("java1 java2 java3", "log-in")),
		mutant("compat.password-in-query-ignored", "A password in the query of a request is ignored.",
			rewriting(inRequest(``, `(?m)^((?:GET|POST) \S*&)password=`, "${1}ignored="))).
			mustFail("wrong-status", tasksOf("python rust node", "log-in")),
	}
}
