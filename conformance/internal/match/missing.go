package match

import (
	"cmp"
	"iter"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// noHandler matches the ways in which servers say that they do not know a payload type.
var noHandler = regexp.MustCompile(`(?i)handler not found|no handler|unsupported|not supported|` +
	`unimplemented|not implemented|unknown (request|type)`)

// saysNoRoute reports whether the answer looks like that for a route which the server does not have.
func saysNoRoute(x Answer) bool {
	return x.isExchange() && (x.LacksRoute() || x.Status == 0 && x.isError() && noHandler.MatchString(x.Code+" "+x.Body))
}

// lacksRoute reports whether the server has answered so to every request of the run on this route. Otherwise a 404 means that it
// lacks the data.
func (d diagnosis) lacksRoute(x Answer) bool {
	return saysNoRoute(x) && !d.usesOf(x).served && !d.mayBeUnknownToNacos(x)
}

// missingRoutesBeside returns the other routes that the check needs and the server lacks.
func (d diagnosis) missingRoutesBeside(first string) []string {
	var routes []string
	for _, step := range d.steps {
		if !d.lacksRoute(step) || !d.needs(step) {
			continue
		}
		if route := step.request.route(); route != first && !slices.Contains(routes, route) {
			routes = append(routes, route)
		}
	}
	return routes
}

// routeUse is what a whole run shows about a route.
type routeUse struct {
	served    bool
	scenarios int
}

func (d diagnosis) usesOf(x Answer) routeUse {
	return d.Survey(surveyRoutes).(map[string]routeUse)[x.request.route()]
}

func surveyRoutes(events iter.Seq[reports.Event]) any {
	uses := map[string]routeUse{}
	seen := map[[2]string]bool{} // routes in scenarios
	for e := range events {
		x := Read(e)
		if e.Kind == reports.KindPush && strings.HasSuffix(e.Name, ".push") {
			uses[pushesOver(x.Type == "NotifySubscriberRequest")] = routeUse{served: true}
		}
		if !x.isExchange() {
			continue
		}
		route := x.request.route()
		use := uses[route]
		use.served = use.served || !x.IsMissing() && !saysNoRoute(x) && !x.IsForbidden() && x.Status != http.StatusBadRequest
		if key := [2]string{route, e.Timeline}; !seen[key] {
			seen[key] = true
			use.scenarios++
		}
		uses[route] = use
	}
	return uses
}

func missingRoute(x Answer) reports.Deviation {
	return deviation(reports.MissingRoute, x, "", "The server lacks the route")
}

func missingProperty(x Answer, name string) reports.Deviation {
	if !x.isExchange() {
		return deviation(reports.MissingProperty, x, "Messages of the server", "lack the property "+quote(name))
	}
	if isPlainArray(x, name) {
		return deviation(reports.MissingProperty, x, x.request.operation().name, "are answered without an array in `data`")
	}
	return deviation(reports.MissingProperty, x, x.request.operation().name, "are answered without the property "+quote(name))
}

// isPlainArray reports whether only api.Answer.Content has the property. Over v3, the instances are the data itself.
func isPlainArray(x Answer, name string) bool {
	return name == "hosts" && strings.Contains(x.request.route(), "/v3/")
}

// unreadableWithout returns a property that the answer lacks and without which no client can use it, or "".
func (d diagnosis) unreadableWithout(x Answer) string {
	object := x.JSON()
	if object == nil || x.isError() || x.request.route() == "" {
		return ""
	}
	if x.API == api.GRPC && object["resultCode"] == nil {
		return "resultCode"
	}
	if carries := x.request.operation().carries; carries != "" && x.Content()[carries] == nil {
		_, hasInstances := x.Hosts()
		switch {
		case d.acceptsOtherLists && hasInstances && isPlainArray(x, carries):
			return ""
		case x.API.HasCodes && object["data"] == nil:
			return "data"
		case x.Status == 0 && carries == "hosts" && object["serviceInfo"] == nil:
			return "serviceInfo"
		}
		return carries
	}
	return cmp.Or(lackedByInstances(x, "ip"), lackedByInstances(x, "port"))
}

// instanceProperties are those that every release shows for an instance, each with the words by which checks ask for it.
var instanceProperties = []struct {
	name  string
	words *regexp.Regexp
}{
	{"healthy", regexp.MustCompile(`health|\bdata\b`)},
	{"weight", regexp.MustCompile(`weight|\bdata\b`)},
	{"metadata", regexp.MustCompile(`data\b`)},
	{"clusterName", regexp.MustCompile(`cluster|DEFAULT|\bdata\b`)},
	{"enabled", regexp.MustCompile(`(en|dis)able|\bdata\b`)},
	{"ephemeral", regexp.MustCompile(`ephemeral|persistent|\bdata\b`)},
	{"serviceName", regexp.MustCompile(`service|\bdata\b`)},
}

// lackedByExamined returns a property that the failed assertion needs and the examined answer lacks, or "".
func (d diagnosis) lackedByExamined() string {
	x := d.examined
	switch {
	case x.JSON() == nil || d.verdict.code == WrongStatus:
		return ""
	case x.isError() != d.isProvoked(x): // the outcome is wrong, so that other properties are no surprise
		return lackedByEnvelope(x)
	}
	return cmp.Or(lackedByEnvelope(x), d.unreadableWithout(x), d.verdict.property, d.lackedForExpectation(x))
}

// lackedByEnvelope returns the property that is missing in {"code", "message", "data"} of v2 and v3 or in an error over gRPC, or "".
func lackedByEnvelope(x Answer) string {
	object := x.JSON()
	_, hasCode := object["code"]
	_, hasData := object["data"]
	switch {
	case x.API == api.GRPC && x.isError() && object["errorCode"] == nil:
		return "errorCode"
	case !x.API.HasCodes || x.Status == 0 || object["message"] == nil || hasCode == hasData:
		return ""
	case hasCode:
		return "data"
	}
	return "code"
}

// lackedForExpectation returns a property of instances that the failed assertion asks for and the answer lacks, or "".
func (d diagnosis) lackedForExpectation(x Answer) string {
	needed := d.verdict.expected
	if d.verdict.state == api.Unhealthy { // as which an instance without the property is read
		needed += " health"
	}
	for _, p := range instanceProperties {
		if p.words.MatchString(needed) && lackedByInstances(x, p.name) != "" {
			return p.name
		}
	}
	return ""
}

// lackedByInstances returns the name if the answer has instances, and none of them has that property.
func lackedByInstances(x Answer, name string) string {
	hosts, _ := x.Hosts() // over v2 and v3, these can be the items of any list
	isOtherList := x.Status != 0 && !strings.Contains(x.request.route(), "/instance")
	if len(hosts) == 0 || isOtherList || slices.ContainsFunc(hosts, func(h Host) bool { return h.Raw[name] != nil }) {
		return ""
	}
	return name
}

// varying matches what differs between two answers with one cause: the names of scenarios, addresses and numbers.
var varying = regexp.MustCompile(`[\w@#-]*tck-[\w@#-]*|\b\d+(\.\d+){3}(:\d+)?|\b\d{4,}\b`)

// quote returns a text of the server for a headline.
func quote(text string) string {
	const longest = 80
	text = strings.Join(strings.Fields(varying.ReplaceAllString(text, "…")), " ")
	if text == "" {
		return "nothing"
	}
	return "`" + plaintext.Cut(text, longest) + "`"
}
