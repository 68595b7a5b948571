package conformance

import (
	"net/url"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// unwrittenContents returns an error for each read of a scenario that shows a content which the scenario has never published.
// No late write explains such a content.
func unwrittenContents(scenario, check string, exchanges []recordedExchange) (all []baseline.Error) {
	isPublished := map[string]bool{} // by data ID
	isWritten := map[string]bool{}   // by content
	for _, x := range exchanges {
		if content := x.parameter("content"); content != "" {
			isPublished[x.parameter("dataId")] = true
			isWritten[content] = true
		}
	}

	for _, x := range exchanges {
		content := x.readContent()
		if content != "" && !isWritten[content] && isPublished[x.parameter("dataId")] {
			all = append(all, baseline.Error{
				Route: x.route(), Kind: baseline.WrongData, Place: scenario + ", step " + x.event.Name, Check: check,
				Detail: "a content that no request has written",
			})
		}
	}
	return all
}

// usesSDK reports whether a scenario also writes through a client library, whose requests are not recorded.
func usesSDK(events []reports.Event) bool {
	return slices.ContainsFunc(events, func(e reports.Event) bool { return e.Kind == reports.KindFact && e.Name == client.LibraryFact })
}

// parameter returns a value from the query, the form or the gRPC payload of the request.
func (x recordedExchange) parameter(name string) string {
	if x.Method == "" {
		value, _ := api.Answer{Body: x.RequestBody}.JSON()[name].(string)
		return value
	}

	_, query, _ := strings.Cut(x.URL, "?")
	values, _ := url.ParseQuery(query + "&" + x.RequestBody) // the valid pairs are enough
	return values.Get(name)
}

// configReads has the routes through which clients read a configuration.
var configReads = map[string]*api.Version{
	"GET /v1/cs/configs": api.V1, "GET /v2/cs/config": api.V2, "GET /v3/client/cs/config": api.V3, "ConfigQueryRequest": api.GRPC,
}

// otherReads are the parameters that choose another operation on the route of v1.
var otherReads = []string{"search", "show", "beta", "export", "exportV2"}

// readContent returns the content that a client has read, and "" for any other exchange.
func (x recordedExchange) readContent() string {
	version := configReads[x.route()]
	if version == nil || slices.ContainsFunc(otherReads, func(name string) bool { return x.parameter(name) != "" }) {
		return ""
	}
	return version.ServedConfig(api.Answer{Status: x.Status, Type: x.ResponseType, Body: x.Body}, nil).Content
}
