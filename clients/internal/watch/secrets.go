package watch

import (
	"maps"
	"net/url"
	"regexp"
	"strings"

	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// secretName matches the names of credentials, and of the content of a configuration, which often has some.
const secretName = `(?i:content|ak|encrypted-?DataKey|cookie|authorization|[\w.-]*(?:password|secret|token|signature|accessKey)[\w.-]*)`

var (
	isSecretName   = regexp.MustCompile(`^` + secretName + `$`).MatchString
	secretProperty = regexp.MustCompile(`("` + secretName + `"\s*:\s*")((?:[^"\\]|\\.)*)`)
)

// hideSecrets removes the credentials of an application and the contents of its configurations from an event, because reports are
// passed on.
func hideSecrets(e *trace.Event) {
	e.Headers = maps.Clone(e.Headers)
	for name, value := range e.Headers {
		if isSecretName(name) {
			e.Headers[name] = masked(value)
		}
	}
	e.Body = hideInJSON(e.Body)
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
