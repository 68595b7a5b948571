package official

import (
	"cmp"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// list reads a push, or an answer that a subscriber gets.
func (c Client) list(a api.Answer) (map[string]any, *match.Fault) {
	if a.Type == Queried && c.Refreshes {
		return c.listIn(a, Queried)
	}
	return c.listIn(a, Subscribed)
}

// listIn reads a push, or an answer that should have the payload type.
func (c Client) listIn(a api.Answer, payloadType string) (map[string]any, *match.Fault) {
	object := a.JSON()

	var fault *match.Fault
	if a.Type == "NotifySubscriberRequest" {
		fault = c.decodePayload(a, anyRequest, a.Type)
	} else {
		fault = c.Accept(a, payloadType)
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

// RefreshInterval returns the time from a list to the next Query: six times its cacheMillis, within limits. With Nacos it is a minute.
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

// Discovers reads the answer to Discover. The application must get the instance with its metadata.
func (c Client) Discovers(a api.Answer, service api.Service, address string) *match.Fault {
	list, fault := c.list(a)
	if fault != nil {
		return fault
	}
	return c.finds(a, list, service, address)
}

// FindsByQuery is Discovers for the answer to Query.
func (c Client) FindsByQuery(a api.Answer, service api.Service, address string) *match.Fault {
	list, fault := c.listIn(a, Queried)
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

	instance, isListed := a.Host(address)
	if !isListed {
		return &match.Fault{Kind: reports.MissingEntry, Text: "Lists of instances do not show what was registered"}
	}
	return c.checkInstance(instance)
}

// checkInstance follows the filter by which clients select the instances that can take requests.
func (c Client) checkInstance(i api.Host) *match.Fault {
	for _, p := range []struct {
		name    string
		isRight bool
	}{
		{"healthy", i.Healthy},
		{"enabled", i.Enabled},
		{"weight", i.Weight > 0},
		{"metadata", i.Metadata["a"] == "b c"},
	} {
		isAbsent := i.Raw[p.name] == nil
		switch {
		case p.isRight, isAbsent && c.assumesUsable && p.name != "metadata":
		case isAbsent:
			return lacking(p.name)
		default:
			return &match.Fault{Kind: reports.WrongContent, Text: "Instances are listed with a wrong value of " + match.Quote(p.name)}
		}
	}
	return nil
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
	hosts, _ := a.Hosts()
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
	if isNull(list, host) {
		return nullIn(host)
	}
	if previous == nil {
		return nil
	}

	now, _ := list["lastRefTime"].(float64)
	before, _ := previous["lastRefTime"].(float64)
	switch {
	case c.order != anyOrder && now < before:
		return unusable("Pushes have an earlier `lastRefTime` than the list before, so clients drop them")
	case c.order == increasing && now == before:
		return unusable("Pushes have the same `lastRefTime` as the list before, so clients drop them")
	}
	return nil
}

func checkName(list map[string]any, service api.Service, form nameForm) *match.Fault {
	name, _ := list["name"].(string)
	group, _ := list["groupName"].(string)
	isGrouped := name == service.Group+"@@"+service.Name
	isApart := name == service.Name && group == service.Group

	switch {
	case isGrouped && form != groupApart, isApart && form != groupInName:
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
	if clusters, _ := list["clusters"].(string); clusters != requested {
		return unusable("Lists of instances have other `clusters` than the request")
	}
	return nil
}
