package conformance

import (
	"net/http"
	"net/url"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/internal/baseline"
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

// readContent returns the content that a client has read, and "" for any other exchange.
func (x recordedExchange) readContent() (content string) {
	if x.Method != "" && x.Status != http.StatusOK {
		return ""
	}

	answer := api.Answer{Body: x.Body}
	switch x.route() {
	case "GET /v1/cs/configs":
		if x.parameter("search")+x.parameter("show")+x.parameter("beta")+x.parameter("export")+x.parameter("exportV2") == "" {
			content = x.Body
		}
	case "GET /v2/cs/config":
		content, _ = answer.JSON()["data"].(string)
	case "GET /v3/client/cs/config", "ConfigQueryRequest":
		content, _ = answer.Content()["content"].(string)
	}
	return content
}
