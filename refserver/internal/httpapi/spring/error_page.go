package spring

import (
	"html"
	"net/http"
	"strconv"
	"strings"
	"time"
)

// WhitelabelPage is the error page of Spring Boot for browsers.
func WhitelabelPage(status int, message string, now time.Time) []byte {
	return []byte("<html><body><h1>Whitelabel Error Page</h1><p>This application has no explicit mapping for /error, so you are seeing this as a fallback.</p><div id='created'>" +
		now.Format("Mon Jan 02 15:04:05 UTC 2006") + "</div><div>There was an unexpected error (type=" + http.StatusText(status) +
		", status=" + strconv.Itoa(status) + ").</div><div>" + strings.ReplaceAll(html.EscapeString(message), "&#34;", "&quot;") + "</div></body></html>")
}

// ErrorAttributes is the error page as JSON.
type ErrorAttributes struct {
	Timestamp string  `json:"timestamp"`
	Status    int     `json:"status"`
	Error     string  `json:"error"`
	Message   *string `json:"message,omitempty"`
	Path      string  `json:"path"`
}

// NewErrorAttributes returns the JSON error page for a request to a path.
func NewErrorAttributes(status int, message, path string, now time.Time) ErrorAttributes {
	return ErrorAttributes{now.Format("2006-01-02T15:04:05.000+00:00"), status, http.StatusText(status), &message, path}
}
