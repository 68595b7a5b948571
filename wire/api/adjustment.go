package api

import (
	"maps"
	"net/http"
	"net/url"
	"reflect"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/wire"
)

// Adjustment is one small change of an HTTP request that means the same to Nacos. Baselines and expectations files store the names.
type Adjustment string

// The adjustments.
const (
	AlsoInForm  Adjustment = "also-in-form"
	AlsoInQuery Adjustment = "also-in-query"
	OnlyInForm  Adjustment = "only-in-form"
	OnlyInQuery Adjustment = "only-in-query"

	WithNamespace Adjustment = "with-namespace"
	WithGroup     Adjustment = "with-group"
	WithType      Adjustment = "with-type"
	WithCluster   Adjustment = "with-cluster"
	WithWeight    Adjustment = "with-weight"
	GroupInName   Adjustment = "group-in-name"
	GroupAsInV1   Adjustment = "group-as-in-v1"
	TenantAsInV1  Adjustment = "tenant-as-in-v1"

	WithoutMetadata    Adjustment = "without-metadata"
	WithoutContentType Adjustment = "without-content-type"
	WithoutUserAgent   Adjustment = "without-user-agent"
	WithoutModule      Adjustment = "without-module"
)

// The adjustments by what they do.
var (
	// Copies leave each parameter where it was, so a server that ignores the copy still reads the same names.
	Copies = []Adjustment{AlsoInForm, AlsoInQuery}
	// Moves are in the order of Copies. They leave a server that ignores the new place without any name.
	Moves     = []Adjustment{OnlyInForm, OnlyInQuery}
	Additions = []Adjustment{WithNamespace, WithGroup, WithType, WithCluster, WithWeight, GroupInName, GroupAsInV1, TenantAsInV1}
	Removals  = []Adjustment{WithoutMetadata, WithoutContentType, WithoutUserAgent, WithoutModule}
)

// MoveIn returns the move among the adjustments of a route, or "".
func MoveIn(adjustments []Adjustment) Adjustment {
	if at := slices.IndexFunc(adjustments, Adjustment.isMove); at >= 0 {
		return adjustments[at]
	}
	return ""
}

func (a Adjustment) isMove() bool { return slices.Contains(Moves, a) }

type adjustmentKind int

const (
	ofParameters adjustmentKind = iota
	ofSpelling
	ofPlace
)

type adjustmentRow struct {
	name Adjustment
	kind adjustmentKind
	// refused and accepted describe a request before and after the adjustment.
	refused, accepted string
	apply             func(Request) Request
}

// adjustments are applied in this order. A second application changes nothing.
var adjustments = []adjustmentRow{
	{WithNamespace, ofParameters, "without namespaceId", "with namespaceId=public", stating("namespaceId", DefaultNamespace, Request.isOfNaming)},
	{WithGroup, ofParameters, "without groupName", "with groupName=DEFAULT_GROUP", stating("groupName", DefaultGroup, Request.hasPlainName)},
	{WithType, ofParameters, "without ephemeral", "with ephemeral=true", Request.WithType},
	{WithCluster, ofParameters, "without clusterName", "with clusterName=DEFAULT", stating("clusterName", DefaultCluster, Request.namesInstance)},
	{WithWeight, ofParameters, "without weight", "with weight=1", stating("weight", "1", Request.storesInstance)},
	{WithoutMetadata, ofParameters, "with metadata={}", "without metadata", Request.withoutEmptyMetadata},

	{GroupInName, ofSpelling, "with the group only in groupName", "with serviceName=group@@service", Request.withGroupInName},
	{GroupAsInV1, ofSpelling, "with the group only in groupName", "with the parameter group of v1", alsoNamed("groupName", "group")},
	{TenantAsInV1, ofSpelling, "with the namespace only in namespaceId", "with the parameter tenant of v1", alsoNamed("namespaceId", "tenant")},
	{WithoutContentType, ofSpelling, "with a Content-Type but no body", "without a Content-Type", withoutHeader("Content-Type")},
	{WithoutUserAgent, ofSpelling, "with the User-Agent of the Go client", "with another User-Agent", withoutHeader("User-Agent")},
	{WithoutModule, ofSpelling, "with the header Request-Module", "without that header", withoutHeader("Request-Module")},

	{AlsoInForm, ofPlace, "with their parameters only in the query", "with a copy of the parameters in a form body", Request.copiedToForm},
	{AlsoInQuery, ofPlace, "with their parameters only in a form body", "with a copy of the parameters in the query", Request.copiedToQuery},
	{OnlyInForm, ofPlace, "with their parameters in the query", "with the same parameters in a form body", Request.movedToForm},
	{OnlyInQuery, ofPlace, "with their parameters in a form body", "with the same parameters in the query", Request.movedToQuery},
}

// row returns an adjustment that changes nothing for a name of a later release.
func (a Adjustment) row() adjustmentRow {
	at := slices.IndexFunc(adjustments, func(row adjustmentRow) bool { return row.name == a })
	if at < 0 {
		return adjustmentRow{refused: "in the usual form", accepted: string(a), apply: func(r Request) Request { return r }}
	}
	return adjustments[at]
}

// Changes reports whether the adjustment makes another request of a request.
func (a Adjustment) Changes(r Request) bool {
	return !reflect.DeepEqual(a.row().apply(r).HTTPRequest, r.HTTPRequest)
}

// Difference is the smallest difference between a request that a server refuses or ignores, and a request that it carries out.
type Difference struct {
	// Route is the method and the path below the context path.
	Route       string            `json:"route"`
	Adjustments []Adjustment      `json:"adjustments"`
	Refused     wire.HTTPExchange `json:"refused"`
	Accepted    wire.HTTPExchange `json:"accepted"`
}

// Describe returns phrases for both requests: "without namespaceId" and "with namespaceId=public".
func (d Difference) Describe() (refused, accepted string) {
	var before, after []string
	for _, a := range d.Adjustments {
		before = append(before, a.row().refused)
		after = append(after, a.row().accepted)
	}
	return strings.Join(before, " or "), strings.Join(after, " and ")
}

// IsIgnored reports whether the server has answered the refused request with a success.
func (d Difference) IsIgnored() bool {
	a := HTTPAnswer(d.Refused)
	return a.Acknowledged() || (d.Refused.Method == http.MethodGet && a.Status == http.StatusOK)
}

func stating(name, value string, isWanted func(Request) bool) func(Request) Request {
	return func(r Request) Request {
		if !isWanted(r) {
			return r
		}
		return r.withDefault(name, value)
	}
}

// alsoNamed repeats a parameter of a request for configurations under the name that an older version of the API has for it.
func alsoNamed(name, older string) func(Request) Request {
	return func(r Request) Request {
		if value := r.parameter(name); value != "" && strings.Contains(r.Path, "/cs/") {
			return r.withDefault(older, value)
		}
		return r
	}
}

func (r Request) hasPlainName() bool {
	return r.isOfNaming() && !strings.Contains(r.parameter("serviceName"), "@@")
}

// namesInstance is false for a request that names its cluster with the other parameter of v1.
func (r Request) namesInstance() bool {
	return r.isOfNaming() && strings.HasSuffix(r.Path, "/instance") && r.parameter("cluster") == ""
}

func (r Request) withoutEmptyMetadata() Request {
	if !r.storesInstance() || r.Query.Get("metadata") != "{}" {
		return r
	}
	return r.Without("metadata")
}

func withoutHeader(name string) func(Request) Request {
	return func(r Request) Request {
		if name == "Content-Type" && (r.Form != nil || r.Body != "") { // a body needs its type
			return r
		}

		r.Header = maps.Clone(r.Header)
		delete(r.Header, name)
		return r
	}
}

// Parameters returns the parameters of the query and of the form.
func (r Request) Parameters() url.Values {
	all := url.Values{}
	maps.Copy(all, r.Form)
	maps.Copy(all, r.Query)
	return all
}

func (r Request) copiedToForm() Request {
	if r.Method != http.MethodGet && r.Body == "" && len(r.Query) > 0 {
		r.Form = r.Parameters()
	}
	return r
}

func (r Request) copiedToQuery() Request {
	if len(r.Form) > 0 {
		r.Query = r.Parameters()
	}
	return r
}

// movedToForm leaves a DELETE alone. Without its query, a server could take it for the deletion of everything.
func (r Request) movedToForm() Request {
	if r.Method != http.MethodGet && r.Method != http.MethodDelete && r.Body == "" && len(r.Query) > 0 {
		r.Form = r.Parameters()
		r.Query = nil
	}
	return r
}

func (r Request) movedToQuery() Request {
	if len(r.Form) > 0 {
		r.Query = r.Parameters()
		r.Form = nil
	}
	return r
}
