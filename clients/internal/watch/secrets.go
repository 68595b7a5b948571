package watch

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// redactor removes the credentials of an application and the contents of its configurations from events, because reports are passed on.
type redactor struct {
	// checksums are those of the contents that the application has read so far.
	checksums []string
}

// hide changes the next event. The checksum of a content becomes that of the mask, so that checks can still compare the two.
func (r *redactor) hide(e *trace.Event) {
	if content := contentIn(e); content != "" && !slices.Contains(r.checksums, api.MD5(content)) {
		r.checksums = append(r.checksums, api.MD5(content))
	}
	if len(e.Actions) > 0 && e.Actions[0].Item.Kind == trace.Listener {
		for _, checksum := range r.checksums {
			e.RequestBody = strings.ReplaceAll(e.RequestBody, checksum, maskChecksum)
			e.Query = strings.ReplaceAll(e.Query, checksum, maskChecksum)
			e.Body = strings.ReplaceAll(e.Body, checksum, maskChecksum)
		}
	}

	for i := range e.Actions {
		a := &e.Actions[i]
		if slices.Contains(r.checksums, a.MD5) {
			a.MD5 = maskChecksum
		}
		a.Instance = withoutSecrets(a.Instance)
		a.Reason = redact.Secrets{}.Hide(a.Reason)
	}
	hideSecrets(e)
}

// withoutSecrets returns a copy of an instance, which may be nil.
func withoutSecrets(instance *adapter.Instance) *adapter.Instance {
	if instance == nil || len(instance.Metadata) == 0 {
		return instance
	}

	hidden := *instance
	hidden.Metadata = nil
	text, _ := json.Marshal(instance.Metadata)                              // texts always encode
	_ = json.Unmarshal([]byte(redact.JSON(string(text))), &hidden.Metadata) // without JSON, the copy has no metadata
	return &hidden
}

var maskChecksum = api.MD5(redact.Mask)

// contentIn returns the content in the response to a read of a configuration.
func contentIn(e *trace.Event) string {
	version := api.GRPC
	if e.Protocol == refserver.HTTP {
		version = api.Of(e.Operation)
	}
	if version == nil || !e.OK() || !e.ReadsConfiguration() {
		return ""
	}
	return version.ServedConfig(api.Answer{Status: e.Status, Type: e.ResponseType, Body: e.Body}, nil).Content
}

// hideSecrets keeps the token of the servers, which checks look for.
func hideSecrets(e *trace.Event) {
	e.Headers = maps.Clone(e.Headers)
	for name, value := range e.Headers {
		e.Headers[name] = redact.Header(name, value, accessToken)
	}
	e.Body = hideInBody(e.Body)
	if e.Protocol == refserver.UDP && e.Kind != refserver.EventReceived {
		e.RequestBody = masked(e.RequestBody) // its list is JSON inside a string, and no check reads it
		return
	}
	if e.Protocol != refserver.HTTP {
		e.RequestBody = redact.JSON(e.RequestBody, accessToken)
		return
	}
	if e.Query != "" {
		e.Query = "?" + redact.Form(e.Query[1:], accessToken)
	}
	switch contentType := strings.ToLower(e.Header("Content-Type")); {
	case strings.Contains(contentType, "x-www-form-urlencoded"):
		e.RequestBody = redact.Form(e.RequestBody, accessToken)
	case strings.Contains(contentType, "json"):
		e.RequestBody = redact.JSON(e.RequestBody, accessToken)
	default:
		e.RequestBody = masked(e.RequestBody)
	}
	if e.OK() && strings.HasPrefix(e.Operation, "GET ") && strings.Contains(e.Operation, "/cs/") && e.Effect() != refserver.EffectNotFound {
		e.Body = masked(e.Body)
	}
}

// masked hides a body whose parts have no names.
func masked(body string) string {
	if body == "" {
		return ""
	}
	return redact.Mask
}

// hideInBody also reads the plain text of an error, which can repeat the request.
func hideInBody(body string) string {
	if json.Valid([]byte(body)) {
		return redact.JSON(body, accessToken)
	}
	return redact.Secrets{}.Hide(body)
}
