package api

import (
	"encoding/json"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/wire"
)

// Acknowledged reports whether the server says that it has applied a write. Status 200 alone does not: during an upgrade, v1
// answers a write that has failed with 200 and "caused: Raft put failed", and 3.x answers some errors with 200 and no body.
func (a Answer) Acknowledged() bool {
	if a.Type != "" {
		var response struct{ ResultCode int }
		return json.Unmarshal([]byte(a.Body), &response) == nil && response.ResultCode == wire.CodeSuccess
	}
	if a.Status != http.StatusOK || a.Err != "" {
		return false
	}
	if text := strings.TrimSpace(a.Body); text == "ok" || text == "true" {
		return true
	}
	object := a.JSON()
	if inner, isObject := object["data"].(map[string]any); isObject && inner["code"] != nil { // a beat over v2
		object = inner
	}
	code, hasCode := object["code"].(float64)
	return hasCode && slices.Contains([]int{0, http.StatusOK, V1.BeatAccepted}, int(code)) && object["data"] != false
}

// AcceptsBeatWithoutCode reports whether the answer to a beat over v1 has an interval and no code, which the Java client takes for success.
// Source: nacos 1.4.8 client/naming/beat/BeatReactor.java
func (a Answer) AcceptsBeatWithoutCode() bool {
	if a.Status != http.StatusOK || a.Err != "" || !strings.Contains(a.Body, `"clientBeatInterval"`) {
		return false
	}

	object := a.JSON()
	_, hasInterval := object["clientBeatInterval"].(float64)
	_, hasCode := object["code"]
	return hasInterval && !hasCode
}

// notFound matches the errors of all versions for data that does not exist.
var notFound = regexp.MustCompile(`(?i)not exist|resource not found|not in beta|remove beta data error|` +
	`(^|[^/\w])(service|instance|cluster|config)\b[^"]* not found|no (matched ip|ips|service)[^"]* found`)

// IsNotFound reports whether the server says that it does not have the data that the request names.
func (a Answer) IsNotFound() bool { return !a.IsForbidden() && notFound.MatchString(a.Body) }

// IsForbidden reports whether the request needs a login, or that of another user.
func (a Answer) IsForbidden() bool {
	return a.Status == http.StatusUnauthorized || a.Status == http.StatusForbidden
}

// HasForbiddenCode reports whether the body has the status of a refusal as its code. Some gateways refuse in that way, with status 200.
func (a Answer) HasForbiddenCode() bool {
	code, _ := a.JSON()["code"].(float64)
	return code == http.StatusUnauthorized || code == http.StatusForbidden
}

// LacksRoute reports whether the server does not have the route, or has it switched off.
func (a Answer) LacksRoute() bool {
	if a.Status == http.StatusNotFound {
		return !a.IsNotFound()
	}
	return a.Status == http.StatusMethodNotAllowed || a.Status == http.StatusGone || a.Status == http.StatusNotImplemented
}
