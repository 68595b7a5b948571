package web

import (
	"errors"
	"io"
	"net/http"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/spring"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/tomcat"
)

// Responses of the filters that run before the routes.

// passFirewall rejects unusual methods and ambiguous paths. It returns false when it has responded.
func (c *Call) passFirewall() bool {
	switch c.Method {
	case http.MethodGet, http.MethodPost, http.MethodPut, http.MethodPatch, http.MethodDelete, http.MethodHead, http.MethodOptions:
	default:
		c.rejectMethod()
		return false
	}
	reason := spring.FirewallReason(c.URI)
	switch {
	case reason == "":
		return true
	case c.B.Framework.ExplainsRejections:
		c.ErrorPage(http.StatusInternalServerError, reason)
	default:
		c.ErrorPage(http.StatusBadRequest, NoMessageText)
	}
	return false
}

// NoMessageText is the text of error pages without a message.
const NoMessageText = "No message available"

func (c *Call) rejectMethod() {
	switch trace := c.Method == http.MethodTrace; {
	case c.B.Framework.ExplainsRejections && trace:
		c.tomcatPage(http.StatusMethodNotAllowed)
	case c.B.Framework.ExplainsRejections:
		c.tomcatPage(http.StatusInternalServerError)
	case trace:
		c.Writer.Header().Set("Allow", "HEAD, DELETE, POST, GET, OPTIONS, PUT")
		c.StatusOnly(http.StatusBadRequest)
	default:
		c.StatusOnly(http.StatusBadRequest)
	}
}

// Origin returns the scheme and host of the request, for links in responses.
func (c *Call) Origin() string {
	if c.TLS != nil {
		return "https://" + c.Host
	}
	return "http://" + c.Host
}

// redirectToContextPath adds the missing slash after the context path.
func (c *Call) redirectToContextPath() {
	location := c.Origin() + c.URI + "/"
	if c.URL.RawQuery != "" {
		location += "?" + c.URL.RawQuery
	}
	c.Writer.Header().Set("Location", location)
	c.StatusOnly(http.StatusFound)
}

// setSecurityHeaders sets the security headers of all responses after the firewall, including errors.
func (c *Call) setSecurityHeaders() {
	if !c.B.Framework.Hardens {
		return
	}
	header := c.Writer.Header()
	header["X-Content-Type-Options"] = []string{"nosniff"}
	header["X-XSS-Protection"] = []string{"0"}
	header["Cache-Control"] = []string{"no-cache, no-store, max-age=0, must-revalidate"}
	header["Pragma"] = []string{"no-cache"}
	header["Expires"] = []string{"0"}
	header["X-Frame-Options"] = []string{"DENY"}
}

// passFormSize rejects a large form on lines that do this. It returns false when it has responded. Like the filter of Nacos, it
// overlooks a form without a length, and one whose media type has a parameter.
func (c *Call) passFormSize() bool {
	large := c.ContentLength > tomcat.MaxForm && strings.EqualFold(c.Header.Get("Content-Type"), "application/x-www-form-urlencoded")
	if !large || !c.B.Framework.RefusesLargeForms {
		return true
	}
	// Tomcat reads the rest too, so that a client that is still sending gets the response.
	_, _ = io.CopyN(io.Discard, c.Body, tomcat.MaxUpload)
	c.ErrorPage(http.StatusRequestEntityTooLarge, "Payload Too Large")
	return false
}

// rejectForm responds to a form with a malformed escape or an unreadable body. For an unreadable body, 2.5.1 and 3.0.3 respond
// differently, because they respond twice.
func (c *Call) rejectForm(err error) {
	switch {
	case errors.Is(err, tomcat.ErrChunks):
		c.ErrorPage(http.StatusBadRequest, err.Error())
	case c.B.Framework.NamesEscapes:
		c.ErrorPage(http.StatusInternalServerError, err.Error())
	default:
		c.ErrorPage(http.StatusInternalServerError, "Could not decode HTTP form payload")
	}
}
