package main

import (
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/wire/api"
	"github.com/nacos-tck/nacos-tck/wire/tolerated"
)

// message is a kind of answer or push, with the task of an application that depends on it.
type message struct {
	name tolerated.Message
	task *task
	// operations are the requests that it answers, or its own payload types. Over HTTP they are the end of the path.
	operations []string
	// selects chooses among these by their body. It may be nil.
	selects func(body string) bool
	// keeps chooses among the paths. It may be nil.
	keeps func(path string) bool
	// codes are tried in place of each code of Nacos. The default is fewCodes.
	codes []string
}

const (
	subscribeRequest = "SubscribeServiceRequest"
	pushRequest      = "NotifySubscriberRequest"
	listenRequest    = "ConfigBatchListenRequest"
	listPath         = "/instance/list"
)

var (
	subscriptions = []string{subscribeRequest, listPath}
	lists         = []string{subscribeRequest, pushRequest, listPath}
	reads         = []string{"ConfigQueryRequest", "/cs/configs"}

	fewCodes  = []string{"0", "500"}
	manyCodes = []string{"0", "200", "301", "400", "403", "404", "20004", "500"}
	statuses  = []string{"200", "400", "403", "503", "500"}
)

var messages = []*message{
	{name: tolerated.ServerCheck, task: subscribing, operations: []string{"ServerCheckRequest"}},
	{name: tolerated.SetupAck, task: subscribing, operations: []string{"SetupAckRequest"}},
	{name: tolerated.Registration, task: registering, operations: []string{"InstanceRequest"}},
	{name: tolerated.KeepAlive, task: stayingAlive, operations: []string{"HealthCheckRequest", "/instance/beat"}},
	{name: tolerated.Discovery, task: discovering, operations: subscriptions},
	{name: tolerated.Query, task: querying, operations: []string{"ServiceQueryRequest"}},

	{name: tolerated.Subscription, task: subscribing, operations: []string{subscribeRequest}, keeps: isOutermost},
	{name: tolerated.Push, task: subscribing, operations: []string{pushRequest}, keeps: isOutermost},
	{name: tolerated.SubscribedList, task: subscribing, operations: []string{subscribeRequest, pushRequest}, keeps: isInList},
	{name: tolerated.SubscribedList, task: subscribing, operations: []string{listPath}},
	{name: tolerated.EmptySubscription, task: subscribingEarly, operations: subscriptions, selects: hasNoInstances},
	{name: tolerated.LastList, task: losingLast, operations: lists, selects: hasNoInstances, keeps: isInstances},

	{name: tolerated.Publication, task: publishing, operations: []string{"ConfigPublishRequest"}},
	{name: tolerated.Config, task: reading, operations: reads},
	{name: tolerated.MissingConfig, task: readingEarly, operations: reads, selects: hasNoContent, codes: manyCodes},
	{name: tolerated.ListenedConfig, task: listening, operations: reads},
	{name: tolerated.ListenUnchanged, task: listening, operations: []string{listenRequest}, selects: namesNoChange},
	{name: tolerated.ListenChanged, task: listeningLate, operations: []string{listenRequest}, selects: namesChange},
	{name: tolerated.Notification, task: listening, operations: []string{"ConfigChangeNotifyRequest"}},

	{name: tolerated.Login, task: loggingIn, operations: []string{"/login"}},
	{name: tolerated.Unasked, task: subscribing, operations: []string{pushRequest}},
}

func isOutermost(path string) bool { return !strings.Contains(path, ".") }
func isInList(path string) bool    { return !isOutermost(path) }
func isInstances(path string) bool { return strings.HasSuffix(path, "hosts") }

func hasNoInstances(body string) bool {
	hosts, _ := api.Answer{Body: body}.Hosts()
	return len(hosts) == 0
}

func hasNoContent(body string) bool  { return !strings.Contains(body, firstContent) }
func namesChange(body string) bool   { return len(api.Answer{Body: body}.ChangedConfigs()) > 0 }
func namesNoChange(body string) bool { return !namesChange(body) }

func (m *message) hasOperation(operation string) bool {
	return slices.ContainsFunc(m.operations, func(o string) bool { return strings.HasSuffix(operation, o) })
}

func (m *message) hasBody(body string) bool { return m.selects == nil || m.selects(body) }

// leftOut has the properties that SDKs declare, but that Nacos leaves out because they are null, or spells otherwise. No message
// shows them, and other servers do send them. The keys are properties that stand beside them.
var leftOut = map[string][]string{
	"resultCode":           {"message", "requestId"},
	"lastModified":         {"content", "contentType", "encryptedDataKey", "isBeta", "md5", "tag"},
	"dataId":               {"tenant"},
	"serviceInfo.checksum": {"serviceInfo.allIPs", "serviceInfo.allIps"},
	"serviceInfo.hosts.ip": {"serviceInfo.hosts.instanceId"},
}

// properties returns what there is to change, from the events of an unchanged trial. It is empty if the SDK does not get the message.
func (m *message) properties(events []refserver.Event) tolerated.Properties {
	operations := map[int]string{} // a response over gRPC has its own payload type
	found := tolerated.Properties{}

	for _, e := range events {
		operations[e.Seq] = e.Operation
		isAnswer := e.Kind == refserver.EventResponse && m.hasOperation(operations[e.ReplyTo])
		isPush := e.Kind == refserver.EventSent && m.hasOperation(e.Operation)

		switch {
		case !isAnswer && !isPush, !m.hasBody(e.Body):
		case m.name == tolerated.Unasked:
			return tolerated.Properties{"SetupAckRequest": {Sent: tolerated.Absent}, tolerated.UnknownType: {Sent: tolerated.Absent}}
		case e.Protocol == refserver.HTTP && e.Status != http.StatusOK:
			if m.name == tolerated.MissingConfig {
				found[tolerated.Status] = tolerated.Property{Sent: tolerated.Integer, Value: strconv.Itoa(e.Status), Values: statuses}
			}
		default:
			m.collect(found, "", tolerated.Decode(e.Body))
		}
	}

	for beside, paths := range leftOut {
		for _, path := range paths {
			if found[beside].Sent != "" && found[path].Sent == "" {
				found[path] = tolerated.Property{Sent: tolerated.Absent}
			}
		}
	}

	for path := range found {
		if m.keeps != nil && !m.keeps(path) {
			delete(found, path)
		}
	}
	return found
}

// freeKeys are the objects whose keys are data, and no properties.
var freeKeys = []string{"metadata", "headers", "abilityTable"}

func (m *message) collect(found tolerated.Properties, prefix string, value any) {
	if items, isArray := value.([]any); isArray {
		for _, item := range items {
			m.collect(found, prefix, item)
		}
	}

	object, _ := value.(map[string]any)
	for name, inner := range object {
		found[prefix+name] = m.property(name, inner)
		if !slices.Contains(freeKeys, name) {
			m.collect(found, prefix+name+".", inner)
		}
	}
}

func (m *message) property(name string, value any) tolerated.Property {
	p := tolerated.Property{Sent: tolerated.FormOf(value)}

	var values []string
	switch {
	case name == "success":
		values = []string{"true", "false"}
	case name != "resultCode" && name != "errorCode":
		return p
	case m.codes != nil:
		values = m.codes
	default:
		values = fewCodes
	}

	p.Value = fmt.Sprint(value)
	p.Values = slices.DeleteFunc(slices.Clone(values), func(v string) bool { return v == p.Value })
	return p
}

// changes returns the forms to try.
func (m *message) changes(path string, p tolerated.Property) []tolerated.Form {
	switch {
	case m.name == tolerated.Unasked:
		return []tolerated.Form{tolerated.Present}
	case path == tolerated.Status:
		return p.OtherValues()
	}
	return p.Changes()
}
