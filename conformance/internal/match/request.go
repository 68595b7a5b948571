package match

import (
	"cmp"
	"net"
	"net/http"
	"net/url"
	"regexp"
	"strings"

	"github.com/nacos-tck/nacos-tck/reports"
)

// request is what an event has sent. For a message of the server, it has only the payload type.
type request struct {
	method, url, payloadType, body string
	// casHeader is the checksum of a compare-and-set over v1.
	casHeader string
}

// apiPath matches a path from the version on, without the key that v2 puts at the end of one.
var apiPath = regexp.MustCompile(`/v\d/(?:.*/statuses|.*)`)

// route returns the method and the path without the context path, or the payload type.
func (r request) route() string {
	if r.method == "" {
		return r.payloadType
	}
	path, _, _ := strings.Cut(r.url, "?")
	if address, err := url.Parse(path); err == nil {
		path = address.Path
	}
	return r.method + " " + cmp.Or(apiPath.FindString(path), path)
}

// instanceUse matches the property that tells registrations from deregistrations over gRPC.
var instanceUse = regexp.MustCompile(`"type":"((?:de)?registerInstance)"`)

// routeWithUse returns the route as reports.AnswerChange.Request has it.
func (r request) routeWithUse() string {
	if use := instanceUse.FindStringSubmatch(r.body); use != nil {
		return r.route() + " (type=" + use[1] + ")"
	}
	return r.route()
}

var watchingRoute = regexp.MustCompile(`(?i)subscribe|listen|watch`)

// storesData is false for a write that only watches data, keeps it alive, or names none.
func (r request) storesData() bool {
	return len(r.names()) > 0 && !watchingRoute.MatchString(r.route()) && r.operation().name != heartbeats
}

// parameter returns a parameter of the query or the form.
func (r request) parameter(name string) string {
	_, query, _ := strings.Cut(r.url, "?")
	values, _ := url.ParseQuery(query + "&" + r.body) // a body that is no form adds nothing
	return values.Get(name)
}

// expectedMD5 matches the checksum of a compare-and-set in a query, a form or a payload.
var expectedMD5 = regexp.MustCompile(`casMd5(=|":")\w`)

// isCompareAndSet reports whether a publication names the checksum of the content that it replaces.
func (r request) isCompareAndSet() bool {
	return r.casHeader != "" || expectedMD5.MatchString(r.url+" "+r.body)
}

// address returns the ip:port of the instance in an HTTP request.
func (r request) address() string { return net.JoinHostPort(r.parameter("ip"), r.parameter("port")) }

// uniqueName matches the names that scenarios make up.
var uniqueName = regexp.MustCompile(`tck-[\w-]*?-[0-9a-f]{8,12}`)

// names returns the services, groups, namespaces and configurations of the scenario that the request mentions.
func (r request) names() []string { return uniqueName.FindAllString(r.url+" "+r.body, -1) }

// operation is a kind of request over all versions of the API.
type operation struct {
	// name is a noun in the plural.
	name  string
	route *regexp.Regexp
	// answerCheck is the requirement whose checks fail for another text of success. The other checks then tolerate that text.
	answerCheck string
	// carries is the property with the result, which each successful answer has.
	carries string
}

const (
	registrations   = "Registrations"
	deregistrations = "Deregistrations"
	heartbeats      = "Heartbeats"
)

// operations are tried in their order.
var operations = []operation{
	{name: heartbeats, route: regexp.MustCompile(`/instance/beat$|/instance heartBeat$`)},
	{name: registrations, route: regexp.MustCompile(`^POST .*/ns/instance$`), answerCheck: "naming.lifecycle.registration-answer"},
	{name: deregistrations, route: regexp.MustCompile(`^DELETE .*/ns/instance$`), answerCheck: "naming.lifecycle.deregistration-answer"},
	{name: "Updates of instances", route: regexp.MustCompile(`^PUT .*/ns/instance$`),
		answerCheck: "naming.metadata.update-overrides-metadata"},
	{
		name: "Partial updates of instances", route: regexp.MustCompile(`^PATCH .*/ns/instance$|/instance/partial$`),
		answerCheck: "naming.metadata.partial-update-keeps-metadata",
	},
	{name: "Changes of services", route: regexp.MustCompile(`^(POST|PUT|DELETE) .*/ns/service$`),
		answerCheck: "naming.service.settings-apart"},
	{name: "Queries for instances", route: regexp.MustCompile(`/instance/list$|^ServiceQueryRequest$`), carries: "hosts"},
	{name: "Subscriptions", route: regexp.MustCompile(`^SubscribeServiceRequest$`), carries: "hosts"},
	{name: "Pushes", route: regexp.MustCompile(`^NotifySubscriberRequest$`), carries: "hosts"},
	{name: "Queries for the health of instances", route: regexp.MustCompile(`/instance/statuses$`), carries: "ips"},
	{name: "Queries for services", route: regexp.MustCompile(`^GET /v1/ns/service/list$`), carries: "doms"},
	{name: "Queries for services", route: regexp.MustCompile(`^GET /v2/ns/service/list$`), carries: "services"},
	{name: "Queries for services", route: regexp.MustCompile(`^GET /v3/admin/ns/service/list$`), carries: "pageItems"},
	{name: "Queries for services", route: regexp.MustCompile(`^ServiceListRequest$`), carries: "serviceNames"},
	{name: "Reads of configurations", route: regexp.MustCompile(`^GET /v3/client/cs/config$|^ConfigQueryRequest$`), carries: "content"},
	{name: "Reads of configurations", route: regexp.MustCompile(`^GET .*/cs/configs?$`)},
	{name: "Publications of configurations", route: regexp.MustCompile(`^POST .*/cs/configs?$|^ConfigPublishRequest$`)},
}

// operation returns the kind of the request. One that the table lacks is named by its route.
func (r request) operation() operation {
	route := r.route()
	key := route
	if r.parameter("heartBeat") == "true" { // v3 has one route for registrations and heartbeats
		key += " heartBeat"
	}
	for _, o := range operations {
		if o.route.MatchString(key) {
			return o
		}
	}
	if r.method == "" {
		return operation{name: "Requests of type " + route}
	}
	return operation{name: "Requests to " + route}
}

// errorResponse is the payload type of errors that no handler has made.
const errorResponse = "ErrorResponse"

// isExchange reports whether the event is a request with its response.
func (a Answer) isExchange() bool {
	return a.Event.Kind == reports.KindRequest || a.Event.Kind == reports.KindSample
}

var readingPayload = regexp.MustCompile(`(Query|List|Check)Request$`)

// isWrite reports whether the request changes something on the server. A subscription does.
func (a Answer) isWrite() bool {
	return a.Event.Kind == reports.KindRequest && a.request.method != http.MethodGet && !readingPayload.MatchString(a.request.payloadType)
}

// isError reports whether a request got an error, or no response.
func (a Answer) isError() bool {
	switch code, hasCode := a.JSON()["resultCode"].(float64); {
	case !a.isExchange():
		return false
	case a.IsMissing(), a.Status >= http.StatusBadRequest, a.Type == errorResponse:
		return true
	case a.Status == 0 && !hasCode:
		return a.JSON()["success"] == false
	case a.Status == 0:
		return code != http.StatusOK
	case !a.API.HasCodes: // some routes of v1 have the status in the body
		status, _ := a.JSON()["code"].(float64)
		return status >= http.StatusBadRequest && status <= http.StatusNetworkAuthenticationRequired
	}
	return a.API.HasCodes && a.API.Result(a.Answer).Code != 0 && !a.Acknowledged() && a.request.operation().name != heartbeats
}
