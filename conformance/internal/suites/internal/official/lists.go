package official

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
	"github.com/nacos-tck/nacos-tck/wire/tolerated"
)

// list reads a push, or an answer that a subscriber gets after its subscription.
func (c Client) list(a api.Answer) (map[string]any, *match.Fault) {
	if a.Type == Queried && c.Refresh != "" {
		return c.listIn(a, Queried, tolerated.Query)
	}

	messages := []tolerated.Message{tolerated.Subscription, tolerated.SubscribedList}
	if a.Type == push {
		messages[0] = tolerated.Push
	}
	if isEmpty(a) {
		messages = slices.Insert(messages, 0, tolerated.LastList)
	}
	return c.listIn(a, Subscribed, messages...)
}

const push = "NotifySubscriberRequest"

func isEmpty(a api.Answer) bool {
	hosts, _ := a.Hosts()
	return len(hosts) == 0
}

// listIn reads a push, or an answer that should have the payload type.
func (c Client) listIn(a api.Answer, payloadType string, messages ...tolerated.Message) (map[string]any, *match.Fault) {
	object := Plain(a).JSON()

	var fault *match.Fault
	if a.Type == push {
		fault = cmp.Or(c.decodePayload(a), c.sdk.judge(a, messages...))
	} else {
		fault = c.accept(a, payloadType, messages...)
	}
	if fault != nil {
		return nil, fault
	}

	if c.API != api.GRPC {
		if object == nil {
			return nil, unusable("Lists of instances are no JSON objects")
		}
		return object, nil
	}

	inner, isObject := object[serviceInfo].(map[string]any)
	if !isObject {
		return nil, lacking(serviceInfo)
	}
	return inner, nil
}

// RefreshInterval returns the time from a list to the next Refresh: six times its cacheMillis, within limits. With Nacos it is a minute.
func RefreshInterval(list api.Answer) time.Duration {
	millis, _ := list.Content()["cacheMillis"].(float64)
	seconds := min(max(6*millis/1000, 1), 60)
	return time.Duration(seconds * float64(time.Second))
}

// AcceptList reads a list of any service, which may be empty.
func (c Client) AcceptList(a api.Answer) *match.Fault {
	_, fault := c.list(a)
	return fault
}

// AcceptSubscription reads the answer to Subscribe. It need not have a list, because later lists follow.
func (c Client) AcceptSubscription(a api.Answer) *match.Fault {
	if isEmpty(a) {
		return c.accept(a, Subscribed, tolerated.EmptySubscription)
	}
	return c.accept(a, Subscribed, tolerated.Subscription, tolerated.SubscribedList)
}

// Discovers reads the answer to Discover. The application must get the instance with its metadata.
func (c Client) Discovers(a api.Answer, service api.Service, address string) *match.Fault {
	list, fault := c.listIn(a, Subscribed, tolerated.Discovery)
	if fault != nil {
		return fault
	}
	return c.finds(a, list, service, address)
}

// FindsByQuery is Discovers for the answer to Query.
func (c Client) FindsByQuery(a api.Answer, service api.Service, address string) *match.Fault {
	list, fault := c.listIn(a, Queried, tolerated.Query)
	if fault != nil {
		return fault
	}
	return c.finds(a, list, service, address)
}

func (c Client) finds(a api.Answer, list map[string]any, service api.Service, address string) *match.Fault {
	if c.discoveredBy != anyName {
		if fault := cmp.Or(checkName(list, service, c.discoveredBy), checkClusters(list, "")); fault != nil {
			return fault
		}
	}
	if list[host] == nil {
		return lacking(host)
	}

	instance, isListed := Plain(a).Host(address)
	if !isListed {
		return &match.Fault{Kind: reports.MissingEntry, Text: "Lists of instances do not show what was registered"}
	}
	return checkInstance(instance)
}

// checkInstance follows the filter by which clients select the instances that can take requests.
func checkInstance(i api.Host) *match.Fault {
	var wrong string
	switch {
	case isOff(i.Raw["healthy"]):
		wrong = "healthy"
	case isOff(i.Raw["enabled"]):
		wrong = "enabled"
	case isOff(i.Raw["weight"]):
		wrong = "weight"
	case i.Raw["metadata"] == nil:
		return lacking("metadata")
	case i.Metadata["a"] != "b c":
		wrong = "metadata"
	default:
		return nil
	}
	return &match.Fault{Kind: reports.WrongContent, Text: "Instances are listed with a wrong value of " + match.Quote(wrong)}
}

// isOff reports whether a value means false or no positive number, also for a client that converts it from another type.
func isOff(value any) bool {
	text := fmt.Sprint(value)
	number, err := strconv.ParseFloat(text, 64)
	return strings.EqualFold(text, "false") || (err == nil && number <= 0)
}

// Known returns the sorted addresses that a subscriber knows after it has got the lists. The fault says why it has dropped the last list.
func (c Client) Known(service api.Service, lists []api.Answer) (addresses []string, fault *match.Fault) {
	var previous map[string]any
	for _, a := range lists {
		var list map[string]any
		list, fault = c.list(a)
		if fault == nil {
			fault = c.checkChange(list, previous, service)
		}
		if fault != nil {
			continue
		}

		addresses = addressesIn(a)
		if len(addresses) > 0 || c.SeesEmptyLists { // other clients do not keep an empty list, nor its time
			previous = list
		}
	}
	return addresses, fault
}

func addressesIn(a api.Answer) (addresses []string) {
	hosts, _ := Plain(a).Hosts()
	for _, h := range hosts {
		addresses = append(addresses, h.Address)
	}

	slices.Sort(addresses)
	return slices.Compact(addresses)
}

// checkChange returns why the client does not give a list to its subscribers.
func (c Client) checkChange(list, previous map[string]any, service api.Service) *match.Fault {
	if fault := checkName(list, service, c.notifiedBy); fault != nil {
		return fault
	}
	if fault := checkClusters(list, c.subscribedClusters); fault != nil && !c.ignoresClusters {
		return fault
	}
	if isNull(list, host) && !c.sdk.isMeasured() {
		return nullIn(host)
	}
	if previous == nil {
		return nil
	}

	now, hasTime := list["lastRefTime"].(float64)
	before, hadTime := previous["lastRefTime"].(float64)
	switch {
	case !hasTime && !hadTime:
		return nil
	case c.order != anyOrder && now < before:
		return unusable("Pushes have an earlier `lastRefTime` than the list before, so clients drop them")
	case c.order == increasing && now == before:
		return unusable("Pushes have the same `lastRefTime` as the list before, so clients drop them")
	}
	return nil
}

// checkName and checkClusters judge only values of the right type. A client that gets here tolerates the other forms.
func checkName(list map[string]any, service api.Service, form nameForm) *match.Fault {
	name, isText := list["name"].(string)
	group, _ := list["groupName"].(string)
	isGrouped := name == service.Group+"@@"+service.Name
	isApart := name == service.Name && group == service.Group

	switch {
	case !isText, isGrouped && form != groupApart, isApart && form != groupInName:
		return nil
	case name == "":
		return lacking("name")
	case isGrouped:
		return unusable("Lists of instances over gRPC have the group in `name`")
	case name != service.Name:
		return unusable("Lists of instances have another service in `name`")
	case form == groupApart:
		return unusable("Lists of instances lack the group in `groupName`")
	}
	return unusable("Lists of instances lack the group in `name`")
}

func checkClusters(list map[string]any, requested string) *match.Fault {
	if clusters, isText := list["clusters"].(string); isText && clusters != requested {
		return unusable("Lists of instances have other `clusters` than the request")
	}
	return nil
}
