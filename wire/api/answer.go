package api

import (
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/wire"
)

// Answer is the response to a request, or a message that the server pushed.
type Answer struct {
	// Status is the HTTP status, 0 over gRPC and without a response.
	Status int
	// Type is the payload type over gRPC.
	Type string
	Body string
	// Err is the reason why there is no response.
	Err string

	content map[string]any // cached result of Content; see Parsed
}

// HTTPAnswer returns the answer in an exchange.
func HTTPAnswer(x wire.HTTPExchange) Answer {
	return Answer{Status: x.Status, Body: x.Body, Err: x.Err}
}

// GRPCAnswer returns the answer in an exchange.
func GRPCAnswer(x wire.GRPCExchange) Answer {
	return Answer{Type: x.ResponseType, Body: x.Body, Err: x.Err}
}

// IsMissing reports whether there is no response.
func (a Answer) IsMissing() bool { return a.Status == 0 && a.Type == "" }

// Result is the outcome of a request.
type Result struct {
	// Code is 0 for success. Otherwise it is the error code, or the HTTP status if the API has no codes.
	Code int
	// Message describes the code, if the API has codes.
	Message string
	// Text is the result of a write, "ok" for success, or the text of the error.
	Text string
}

// Result reads the outcome of a request of the version.
func (v *Version) Result(a Answer) Result { return v.readResult(a) }

// Accepts is Answer.Acknowledged for a write over HTTP, but only in the form of this version: the code 0, or else its text.
func (v *Version) Accepts(a Answer) bool {
	if v.HasCodes && a.JSON()["code"] == 0.0 {
		return a.Acknowledged()
	}
	return v.Result(a) == v.Success
}

func resultInStatus(a Answer) Result {
	r := Result{Text: strings.TrimSpace(a.Body)}
	if a.Status != http.StatusOK {
		r.Code = a.Status
	}
	return r
}

// resultInEnvelope reads {"code", "message", "data"}. Errors of filters and of the framework come without it.
func resultInEnvelope(a Answer) Result {
	object := a.JSON()
	code, isEnvelope := object["code"].(float64)
	if !isEnvelope {
		return resultInStatus(a)
	}
	r := Result{Code: int(code)}
	r.Message, _ = object["message"].(string)
	r.Text, _ = object["data"].(string)
	return r
}

func resultInPayload(a Answer) Result {
	object := a.JSON()
	text, _ := object["message"].(string)
	if success, _ := object["resultCode"].(float64); success == http.StatusOK {
		return Result{Text: text}
	}
	code, _ := object["errorCode"].(float64)
	return Result{Code: int(code), Text: text}
}

// JSON returns the body as a JSON object, nil when it is something else.
func (a Answer) JSON() map[string]any {
	// Many bodies are texts such as "ok", for which the decoder would build an error.
	if !strings.HasPrefix(strings.TrimSpace(a.Body), "{") {
		return nil
	}
	var object map[string]any
	if json.Unmarshal([]byte(a.Body), &object) != nil {
		return nil
	}
	return object
}

// Parsed returns the answer with its content cached, for callers that use it more than once.
func (a Answer) Parsed() Answer {
	a.content = a.Content()
	return a
}

// Content returns the object with the naming data: the body, the data of its envelope, or its service info. The
// instance list of v3, which is an array, becomes the property "hosts" that the others have.
func (a Answer) Content() map[string]any {
	if a.content != nil {
		return a.content
	}
	object := a.JSON()
	for _, key := range []string{"data", "serviceInfo"} {
		switch inner := object[key].(type) {
		case map[string]any:
			return inner
		case []any:
			return map[string]any{"hosts": inner}
		case string: // a push over UDP contains the list as text
			var list map[string]any
			if json.Unmarshal([]byte(inner), &list) == nil && list != nil {
				return list
			}
		}
	}
	return object
}

// Host is an instance in an answer.
type Host struct {
	Address, InstanceID, Cluster, Service string
	Healthy, Enabled, Ephemeral           bool
	Weight                                float64
	Metadata                              map[string]string
	// Raw holds every property of the JSON object, so that an absent one differs from an empty one.
	Raw map[string]any
}

// Hosts returns the instances in a list, a query, a subscription or a push, or the single instance that was read. It returns
// false if the answer is none of these.
func (a Answer) Hosts() ([]Host, bool) {
	content := a.Content()
	if content["ip"] != nil {
		return []Host{readHost(content)}, true
	}
	for _, key := range []string{"hosts", "list", "instances"} {
		if list, isList := content[key].([]any); isList {
			hosts := []Host{}
			for _, item := range list {
				if raw, isObject := item.(map[string]any); isObject {
					hosts = append(hosts, readHost(raw))
				}
			}
			return hosts, true
		}
	}
	return nil, false
}

func readHost(raw map[string]any) Host {
	h := Host{Raw: raw, Metadata: map[string]string{}}
	ip, _ := raw["ip"].(string)
	port, _ := raw["port"].(float64)
	h.Address = net.JoinHostPort(ip, strconv.Itoa(int(port)))
	h.InstanceID, _ = raw["instanceId"].(string)
	h.Cluster, _ = raw["clusterName"].(string)
	h.Service, _ = raw["serviceName"].(string)
	h.Healthy, _ = raw["healthy"].(bool)
	h.Enabled, _ = raw["enabled"].(bool)
	h.Ephemeral, _ = raw["ephemeral"].(bool)
	h.Weight, _ = raw["weight"].(float64)
	metadata, _ := raw["metadata"].(map[string]any)
	for k, v := range metadata {
		h.Metadata[k] = fmt.Sprint(v)
	}
	return h
}

// Host returns the instance at ip:port, false if the answer does not contain it.
func (a Answer) Host(address string) (Host, bool) {
	hosts, _ := a.Hosts()
	return hostAt(hosts, address)
}

// hostAt chooses by their content among several instances at the address, because the order of a list can differ in each answer.
func hostAt(hosts []Host, address string) (chosen Host, isFound bool) {
	for _, h := range hosts {
		if h.Address == address && (!isFound || h.sortKey() < chosen.sortKey()) {
			chosen = h
			isFound = true
		}
	}
	return chosen, isFound
}

func (h Host) sortKey() string { return fmt.Sprint(h.Cluster, " ", h.Healthy, h.Weight, h.Metadata) }

// ServiceNames returns the names in a list of services, false if the answer has no such list.
func (a Answer) ServiceNames() ([]string, bool) {
	content := a.Content()
	for _, key := range []string{"doms", "services", "serviceNames", "serviceList", "pageItems"} {
		if list, isList := content[key].([]any); isList {
			names := []string{}
			for _, item := range list {
				if view, isView := item.(map[string]any); isView {
					item = view["name"]
				}
				names = append(names, fmt.Sprint(item))
			}
			return names, true
		}
	}
	return nil, false
}

// Count returns the number that a page reports for the whole list, false if it reports none.
func (a Answer) Count() (count int, found bool) {
	content := a.Content()
	for _, key := range []string{"count", "totalCount"} {
		if count, isNumber := content[key].(float64); isNumber {
			return int(count), true
		}
	}
	return 0, false
}

// Subscribers returns the number of subscribers in a list of them, false if the answer is none.
func (a Answer) Subscribers() (count int, isList bool) {
	content := a.Content()
	for _, key := range []string{"subscribers", "pageItems"} {
		if list, isList := content[key].([]any); isList {
			return len(list), true
		}
	}
	return 0, false
}

// ServiceName returns the name in the settings of a service.
func (a Answer) ServiceName() string {
	content := a.Content()
	for _, key := range []string{"serviceName", "name"} {
		if name, isText := content[key].(string); isText {
			return name
		}
	}
	return ""
}

// Mentions reports whether the text is part of a value in the JSON, or of a body that is not JSON.
func (a Answer) Mentions(text string) bool {
	var value any
	if json.Unmarshal([]byte(a.Body), &value) != nil {
		return strings.Contains(a.Body, text)
	}
	return mentions(value, text)
}

func mentions(value any, text string) bool {
	switch value := value.(type) {
	case map[string]any:
		for _, inner := range value {
			if mentions(inner, text) {
				return true
			}
		}
		return false
	case []any:
		return slices.ContainsFunc(value, func(inner any) bool { return mentions(inner, text) })
	}
	return strings.Contains(fmt.Sprint(value), text)
}
