package api

import (
	"cmp"
	"encoding/json"
	"maps"
	"net/http"
	"slices"
	"strings"
)

// Form says how a run sends the HTTP requests of this package, which have only the parameters that the caller has named.
type Form struct {
	// Base is what all requests get.
	Base Base `json:"base"`
	// Adjustments are what a server needs beyond Nacos, by route: "POST /v1/ns/instance". The entry of a method, such as "POST", is for
	// the routes without an entry.
	Adjustments map[string][]Adjustment `json:"adjustments"`
}

// Base is the part of a form that is the same for all routes.
type Base string

const (
	// bareBase adds nothing. Releases of nacos-tck up to 0.8.0 sent it.
	bareBase Base = ""
	// clientBase adds the headers of the official Go client, and the empty metadata that the Java and Go clients give an instance.
	clientBase Base = "client"
	// fullBase also names the namespace, the group and the type of an instance. Only baselines of release 0.9.0 have it.
	fullBase Base = "full"
)

var (
	// BareForm sends requests as they are written.
	BareForm = Form{Base: bareBase}
	// ClientForm is the form for a server that takes requests as Nacos does.
	ClientForm = Form{Base: clientBase}
)

// MarshalJSON writes a form without adjustments as the name of its base, as earlier releases do. Those releases cannot read any other
// form, and so cannot compare a baseline with the answers to other requests.
func (f Form) MarshalJSON() ([]byte, error) {
	if len(f.Adjustments) == 0 {
		return json.Marshal(f.Base)
	}

	type fields Form
	return json.Marshal(fields(f))
}

// UnmarshalJSON reads what MarshalJSON writes.
func (f *Form) UnmarshalJSON(data []byte) error {
	if strings.HasPrefix(string(data), `"`) {
		return json.Unmarshal(data, &f.Base)
	}

	type fields Form
	return json.Unmarshal(data, (*fields)(f))
}

// clientAgent is not that of the Java client, because Nacos 1.x gives that client other names in its lists than all other callers.
// Source: nacos 1.4.8 naming/controllers/InstanceController.java, doSrvIpxt
const clientAgent = "Nacos-Go-Client:v1.0.1"

// Route returns the method and the path of a request over HTTP.
func (r Request) Route() string { return r.Method + " " + r.Path }

// AdjustmentsFor returns the adjustments for the route of a request.
func (f Form) AdjustmentsFor(r Request) []Adjustment {
	if own, hasEntry := f.Adjustments[r.Route()]; hasEntry {
		return own
	}
	return f.Adjustments[r.Method]
}

// OnlyAdjustments returns the form for requests that need no base: those that have it already, and those of a clean-up.
func (f Form) OnlyAdjustments() Form { return Form{Adjustments: f.Adjustments} }

// RoutesWithMoves returns the sorted routes whose parameters the form moves.
func (f Form) RoutesWithMoves() (routes []string) {
	for route, adjustments := range f.Adjustments {
		if MoveIn(adjustments) != "" {
			routes = append(routes, route)
		}
	}

	slices.Sort(routes)
	return routes
}

// WithoutMoves returns a form that leaves the parameters of some routes in their place.
func (f Form) WithoutMoves(routes []string) Form {
	if len(routes) == 0 {
		return f
	}

	f.Adjustments = maps.Clone(f.Adjustments)
	for _, route := range routes {
		if own, hasEntry := f.Adjustments[route]; hasEntry {
			f.Adjustments[route] = slices.DeleteFunc(slices.Clone(own), Adjustment.isMove)
		}
	}
	return f
}

// Apply returns a request in the form. What the request has stays, also if it is empty.
func (f Form) Apply(r Request) Request { return f.Place(f.Complete(r)) }

// Complete is Apply without Place, for a caller that goes on to change the parameters of the query.
func (f Form) Complete(r Request) Request {
	if r.Payload != nil {
		return r
	}

	if f.Base != bareBase && r.storesInstance() {
		r = r.withDefault("metadata", "{}")
	}
	if f.Base == fullBase {
		r = r.WithNames(DefaultNamespace, DefaultGroup).WithType()
	}
	return f.respell(f.adjust(r, ofParameters))
}

// ApplyToGiven is Apply for a request that has or lacks its parameters on purpose.
func (f Form) ApplyToGiven(r Request) Request {
	if r.Payload != nil {
		return r
	}
	return f.Place(f.respell(r))
}

// Place puts the parameters where the server reads them, and changes nothing else.
func (f Form) Place(r Request) Request { return f.adjust(r, ofPlace) }

// respell changes the headers, and the way in which given names are written.
func (f Form) respell(r Request) Request {
	if f.Base == fullBase {
		r = r.withGroupInName()
	}
	if f.Base != bareBase {
		r = r.withClientHeaders()
	}
	return f.adjust(r, ofSpelling)
}

// adjust applies the adjustments of one kind.
func (f Form) adjust(r Request, kind adjustmentKind) Request {
	if len(f.Adjustments) == 0 {
		return r
	}

	needed := f.AdjustmentsFor(r)
	for _, row := range adjustments {
		if row.kind == kind && slices.Contains(needed, row.name) {
			r = row.apply(r)
		}
	}
	return r
}

func (r Request) withClientHeaders() Request {
	header := map[string]string{"User-Agent": clientAgent}
	if r.isOfNaming() {
		header["Request-Module"] = "Naming"
	}
	if r.Method != http.MethodGet && r.Body == "" {
		header["Content-Type"] = "application/x-www-form-urlencoded"
	}

	maps.Copy(header, r.Header)
	r.Header = header
	return r
}

// WithNames returns a naming request that names a namespace and a group. Other requests stay as they are.
func (r Request) WithNames(namespace, group string) Request {
	if !r.isOfNaming() {
		return r
	}

	r = r.withDefault("namespaceId", namespace)
	if strings.Contains(r.parameter("serviceName"), "@@") {
		return r
	}
	return r.withDefault("groupName", group)
}

// WithType returns a request for an instance that says whether the instance is ephemeral. Other requests stay as they are.
func (r Request) WithType() Request {
	if !r.isOfNaming() || !strings.HasSuffix(r.Path, "/instance") {
		return r
	}
	return r.withDefault("ephemeral", "true")
}

// withGroupInName leaves a blank name alone, which a test has made invalid on purpose.
func (r Request) withGroupInName() Request {
	name := r.Query.Get("serviceName")
	isPlain := strings.TrimSpace(name) != "" && !strings.Contains(name, "@@")
	group := r.Query.Get("groupName")

	if Of(r.Path) != V1 || !r.isOfNaming() || !isPlain || strings.TrimSpace(group) == "" {
		return r
	}
	return r.With("serviceName", group+"@@"+name)
}

func (r Request) isOfNaming() bool { return strings.Contains(r.Path, "/ns/") }

// storesInstance reports whether the request replaces all data of an instance. A beat over v3 has the route of a registration.
func (r Request) storesInstance() bool {
	isWrite := r.Method == http.MethodPost || r.Method == http.MethodPut
	return isWrite && strings.HasSuffix(r.Path, "/ns/instance") && r.parameter("heartBeat") == ""
}

func (r Request) parameter(name string) string { return cmp.Or(r.Query.Get(name), r.Form.Get(name)) }

// withDefault sets a parameter that the request lacks, beside its other parameters. A request whose parameters are in its path or
// its body stays as it is written.
func (r Request) withDefault(name, value string) Request {
	if r.Query.Has(name) || r.Form.Has(name) || r.Body != "" || strings.Contains(r.Path, "?") {
		return r
	}
	if len(r.Query) > 0 || len(r.Form) == 0 {
		return r.With(name, value)
	}

	r.Form = maps.Clone(r.Form)
	r.Form.Set(name, value)
	return r
}
