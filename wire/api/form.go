package api

import (
	"cmp"
	"maps"
	"net/http"
	"strings"
)

// Form says what a run adds to the HTTP requests of this package, which have only the parameters that the caller has named.
type Form string

const (
	// BareForm adds nothing. Releases of nacos-tck up to 0.8.0 sent it.
	BareForm Form = ""
	// ClientForm adds the headers of the official Go client, and the empty metadata that the Java and Go clients give an instance.
	ClientForm Form = "client"
	// FullForm is ClientForm with the names as those clients write them: with the namespace, the group and the type of an instance,
	// and over v1 with the group in the name of the service.
	FullForm Form = "full"
)

// clientAgent is not that of the Java client, because Nacos 1.x gives that client other names in its lists than all other callers.
// Source: nacos 1.4.8 naming/controllers/InstanceController.java, doSrvIpxt
const clientAgent = "Nacos-Go-Client:v1.0.1"

// Apply returns a request in the form. What the request has stays, also if it is empty.
func (f Form) Apply(r Request) Request {
	if f == BareForm || r.Payload != nil {
		return r
	}

	if r.storesInstance() {
		r = r.withDefault("metadata", "{}")
	}
	if f == FullForm {
		r = r.WithNames(DefaultNamespace, DefaultGroup).WithType()
	}
	return f.ApplyToGiven(r)
}

// ApplyToGiven is Apply for a request that lacks parameters on purpose. It adds none.
func (f Form) ApplyToGiven(r Request) Request {
	if f == BareForm || r.Payload != nil {
		return r
	}

	if f == FullForm {
		r = r.withGroupInName()
	}
	return r.withClientHeaders()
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
