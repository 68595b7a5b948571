package web

import (
	"cmp"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/spring"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/tomcat"
	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
	"github.com/nacos-tck/nacos-tck/wire"
)

// Results of routes that are not JSON or have no envelope of v2.
type (
	// TextBody is sent as text or, on routes with an envelope, as its data.
	TextBody string
	// Bytes are sent as application/octet-stream.
	Bytes []byte
	// NoContent is an empty response without a Content-Type.
	NoContent struct{}
	// NoEnvelope is JSON without an envelope.
	NoEnvelope struct{ Value any }
	// TypedBody has a fixed Content-Type, whatever the client accepts.
	TypedBody struct {
		Kind string
		Body []byte
	}
	// AlreadyWritten is the result of a route that has responded itself.
	AlreadyWritten struct{}
)

// Envelope is the envelope of v2 and v3.
type Envelope struct {
	Code    int     `json:"code"`
	Message *string `json:"message"`
	Data    any     `json:"data"`
}

// RestResult is the older envelope of a few routes.
type RestResult Envelope

// Rest returns a successful result in the older envelope.
func (c *Call) Rest(data any) any { return c.RestOf(http.StatusOK, "", data) }

// RestOf returns a result in the older envelope. An empty message becomes null.
func (c *Call) RestOf(code int, message string, data any) any {
	r := RestResult{Code: code, Message: OrNull(message), Data: data}
	if !c.B.API.TellsRights {
		return r
	}
	return struct {
		RestResult
		NoRight bool `json:"noRight"`
	}{RestResult: r}
}

// OK returns the result of a successful write.
func (c *Call) OK() TextBody {
	if c.Route.Enveloped {
		return "ok"
	}
	return TextBody(c.B.HTTP.SuccessText)
}

// succeed renders the result of a route.
func (c *Call) succeed(result any) {
	switch r := result.(type) {
	case AlreadyWritten:
	case TypedBody:
		c.Send(http.StatusOK, r.Kind, r.Body)
	case NoContent:
		c.StatusOnly(http.StatusOK)
	case NoEnvelope:
		if text, ok := r.Value.(TextBody); ok {
			c.Text(http.StatusOK, string(text))
		} else {
			c.JSON(http.StatusOK, r.Value)
		}
	case TextBody:
		if c.Route.Enveloped {
			c.JSON(http.StatusOK, Success(string(r)))
		} else {
			c.ConfigText(http.StatusOK, string(r))
		}
	case Bytes:
		c.Send(http.StatusOK, "application/octet-stream", r)
	default:
		if c.Route.Enveloped {
			result = Success(result)
		}
		c.JSON(http.StatusOK, result)
	}
}

var success = "success"

// Success returns a result in the envelope of v2.
func Success(data any) Envelope { return Envelope{Message: &success, Data: data} }

// Negotiate returns the Content-Type for text or JSON, empty if the client accepts none.
func (c *Call) Negotiate(text bool) string { return c.accept.Negotiate(text) }

// PrefersHTML reports whether the client is a browser, which gets errors as pages.
func (c *Call) PrefersHTML() bool { return c.accept.PrefersHTML() }

// IgnoreAccept makes the call ignore the Accept header.
func (c *Call) IgnoreAccept() { c.accept, c.readable = spring.ParseAccept(nil) }

// Text responds with text, with the Content-Type that the client prefers.
func (c *Call) Text(status int, body string) {
	kind := c.Negotiate(true)
	if kind == "" {
		c.unwritable(status)
		return
	}
	if !strings.Contains(kind, "charset=") && !strings.HasSuffix(kind, "json") {
		kind += ";charset=UTF-8"
	}
	c.Send(status, kind, []byte(body))
}

// JSON responds with JSON, or with an error when the client does not accept it.
func (c *Call) JSON(status int, body any) {
	kind := c.Negotiate(false)
	switch {
	case kind != "":
		buffer := buffers.Get().(*[pooledBytes]byte)
		defer buffers.Put(buffer)
		c.Send(status, kind, java.StreamedJSON(appendJSON(buffer[:0], body)))
	case c.B.Framework.ListsTypes:
		c.listTypes()
	case c.Route != nil && c.Route.V2Errors:
		c.ErrorPage(http.StatusNotAcceptable, "Could not find acceptable representation")
	default:
		c.Text(http.StatusInternalServerError, "caused: Could not find acceptable representation;")
	}
}

// pooledBytes is enough for a list of 30 instances. Longer answers get memory of their own.
const pooledBytes = 16 << 10

var buffers = sync.Pool{New: func() any { return new([pooledBytes]byte) }}

// listTypes responds to a client that does not accept JSON with the available types.
func (c *Call) listTypes() {
	if c.Route == nil || !c.Route.V2Errors {
		c.Text(http.StatusInternalServerError, "caused: No acceptable representation;")
		return
	}
	if !c.readable {
		c.StatusOnly(http.StatusBadRequest)
		return
	}
	const types = "application/json, application/*+json"
	c.Writer.Header().Set("Accept", types)
	c.ErrorPage(http.StatusNotAcceptable, "Acceptable representations: ["+types+"].")
}

// ConfigText responds with text. On some lines, configuration management over v1 labels it as JSON.
func (c *Call) ConfigText(status int, text string) {
	if c.inConfigs() && c.B.ConfigHTTP.LabelsTextAsJSON {
		c.Send(status, "application/json", []byte(text))
		return
	}
	c.Text(status, text)
}

// unwritable responds with an error status when the client accepts no Content-Type of the response.
func (c *Call) unwritable(status int) {
	switch unreadable := c.B.HTTP.UnreadableAccept; {
	case unreadable != 0:
		status = unreadable
	case status == http.StatusOK:
		status = http.StatusInternalServerError
	}
	c.StatusOnly(status)
}

// ErrorPage responds as Spring does to errors outside controllers: with JSON, or with HTML for browsers.
func (c *Call) ErrorPage(status int, message string) {
	now := c.Now().UTC()
	if c.PrefersHTML() {
		c.Writer.Header().Set("Content-Language", "en")
		c.Send(status, "text/html;charset=UTF-8", spring.WhitelabelPage(status, message, now))
		return
	}
	switch kind := c.Negotiate(false); {
	case kind != "":
		c.Send(status, kind, Encode(c.errorAttributes(status, message, now)))
	case c.B.HTTP.ExplainsUnacceptable:
		c.Text(http.StatusInternalServerError, "caused: Could not find acceptable representation;")
	default:
		c.StatusOnly(status)
	}
}

// errorAttributes returns the error page as JSON, with the properties and names that the line has.
func (c *Call) errorAttributes(status int, message string, now time.Time) spring.ErrorAttributes {
	page := spring.NewErrorAttributes(status, message, c.URI, now)
	if status == http.StatusRequestEntityTooLarge {
		page.Error = cmp.Or(c.B.Framework.TooLargeText, page.Error)
	}
	if c.B.Framework.OmitsMessages {
		page.Message = nil
	}
	return page
}

// tomcatPage responds as Tomcat does to requests that do not reach Spring.
func (c *Call) tomcatPage(status int) {
	c.Writer.Header().Set("Content-Language", "en")
	c.Send(status, "text/html;charset=utf-8", tomcat.ErrorPage(status))
}

// Encode returns the JSON that Jackson writes to a string.
func Encode(body any) []byte { return java.JSON(appendJSON(nil, body)) }

func appendJSON(buffer []byte, body any) []byte {
	text, err := wire.AppendJSON(buffer, body)
	if err != nil {
		return []byte("null")
	}
	return text
}

// usualTypes has the header values of most responses, which saves allocations.
var usualTypes = map[string][]string{
	"application/json":               {"application/json"},
	"application/json;charset=UTF-8": {"application/json;charset=UTF-8"},
	"text/plain;charset=UTF-8":       {"text/plain;charset=UTF-8"},
}

// Send responds with a body and its Content-Type.
func (c *Call) Send(status int, kind string, body []byte) {
	if (c.B.HTTP.TellsCharset || c.inConfigs()) && !strings.Contains(kind, "charset=") {
		kind += ";charset=UTF-8"
	}
	if values := usualTypes[kind]; values != nil {
		c.Writer.Header()["Content-Type"] = values
	} else {
		c.Writer.Header().Set("Content-Type", kind)
	}
	c.Writer.WriteHeader(status)
	_, _ = c.Writer.Write(body) // fails when the client is gone
}

// StatusOnly responds with a status and no body.
func (c *Call) StatusOnly(status int) {
	c.keepContentType()
	c.Writer.WriteHeader(status)
}

// keepContentType removes the Content-Type, except in configuration management over v1, where a filter always sets it.
func (c *Call) keepContentType() {
	c.Writer.Header()["Content-Type"] = nil
	if c.inConfigs() {
		c.Writer.Header()["Content-Type"] = []string{"application/json;charset=UTF-8"}
	}
}

// ForbidCaching tells clients not to cache the response.
func (c *Call) ForbidCaching() {
	header := c.Writer.Header()
	header["Pragma"] = noCache
	header["Expires"] = longAgo
	header["Cache-Control"] = noCacheNoStore
}

// Values of ForbidCaching, shared by all responses.
var (
	noCache        = []string{"no-cache"}
	longAgo        = []string{"Thu, 01 Jan 1970 00:00:00 GMT"}
	noCacheNoStore = []string{"no-cache,no-store"}
)

// inConfigs reports whether a request belongs to configuration management over v1. A line that has removed v1 has its filter only
// for the routes that were brought back.
func (c *Call) inConfigs() bool {
	return strings.HasPrefix(c.Path, "/v1/cs/") && (c.Route != nil || !c.B.API.RemovesDeprecated)
}

// OrNull returns nil for empty text.
func OrNull(text string) *string {
	if text == "" {
		return nil
	}
	return &text
}

// Discard discards a response.
type Discard struct{}

// Header implements http.ResponseWriter.
func (Discard) Header() http.Header { return http.Header{} }

func (Discard) Write(b []byte) (int, error) { return len(b), nil }

// WriteHeader implements http.ResponseWriter.
func (Discard) WriteHeader(int) {}
