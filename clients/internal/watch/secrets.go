package watch

import (
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// secretName matches the names of credentials, and of the content of a configuration, which often has some.
const secretName = `(?i:content|ak|encrypted-?DataKey|cookie|authorization|[\w.-]*(?:password|secret|token|signature|accessKey)[\w.-]*)`

var (
	isSecretName   = regexp.MustCompile(`^` + secretName + `$`).MatchString
	secretProperty = regexp.MustCompile(`("` + secretName + `"\s*:\s*")((?:[^"\\]|\\.)*)`)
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
	hideSecrets(e)
}

var maskChecksum = api.MD5(redact.Mask)

// contentIn returns the content in the response to a read of a configuration.
func contentIn(e *trace.Event) string {
	version := api.GRPC
	if e.Protocol == refserver.HTTP {
		version = api.Of(e.Operation)
	}
	if version == nil || !e.OK() || len(e.Actions) == 0 || e.Actions[0].Verb != trace.Read || e.Actions[0].Item.Kind != trace.Listener {
		return ""
	}
	return version.ServedConfig(api.Answer{Status: e.Status, Type: e.ResponseType, Body: e.Body}, nil).Content
}

func hideSecrets(e *trace.Event) {
	e.Headers = maps.Clone(e.Headers)
	for name, value := range e.Headers {
		if isSecretName(name) {
			e.Headers[name] = masked(value)
		}
	}
	e.Body = hideInJSON(e.Body)
	if e.Protocol == refserver.UDP && e.Kind != refserver.EventReceived {
		e.RequestBody = masked(e.RequestBody) // its list is JSON inside a string, and no check reads it
		return
	}
	if e.Protocol != refserver.HTTP {
		e.RequestBody = hideInJSON(e.RequestBody)
		return
	}
	if e.Query != "" {
		e.Query = "?" + hideInForm(e.Query[1:])
	}
	switch contentType := strings.ToLower(e.Header("Content-Type")); {
	case strings.Contains(contentType, "x-www-form-urlencoded"):
		e.RequestBody = hideInForm(e.RequestBody)
	case strings.Contains(contentType, "json"):
		e.RequestBody = hideInJSON(e.RequestBody)
	default:
		e.RequestBody = masked(e.RequestBody)
	}
	if e.OK() && strings.HasPrefix(e.Operation, "GET ") && strings.Contains(e.Operation, "/cs/") && !isEnvelopedError(e) {
		e.Body = masked(e.Body)
	}
}

// masked keeps the token of the servers, which checks look for.
func masked(value string) string {
	if value == "" || strings.TrimPrefix(value, "Bearer ") == accessToken {
		return value
	}
	return redact.Mask
}

func hideInJSON(text string) string {
	return secretProperty.ReplaceAllStringFunc(text, func(property string) string {
		parts := secretProperty.FindStringSubmatch(property)
		return parts[1] + masked(parts[2])
	})
}

// hideInForm keeps all other parameters as the client has written them.
func hideInForm(form string) string {
	params := strings.Split(form, "&")
	for i, param := range params {
		name, encoded, _ := strings.Cut(param, "=")
		value, err := url.QueryUnescape(encoded)
		if err != nil {
			value = encoded
		}
		hidden := hideInJSON(value) // metadata and beats are JSON
		if isSecretName(name) {
			hidden = masked(value)
		}
		if hidden != value {
			params[i] = name + "=" + strings.ReplaceAll(url.QueryEscape(hidden), "%2A", "*")
		}
	}
	return strings.Join(params, "&")
}
