// Package web routes the requests of the HTTP API: it finds the route of a request, binds its parameters, and renders
// results and errors for each version of the API. Packages tomcat, spring and jackson imitate those libraries.
package web

import (
	"cmp"
	"net"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/spring"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/tomcat"
)

// Server has the data that all requests share.
type Server struct {
	B   behaviour.Behaviour
	Now func() time.Time
	// MainPort returns the number of the port that clients use.
	MainPort func() int
}

// Port is one of the HTTP ports of a server: the main one, or that of a separate console.
type Port struct {
	// ContextPath is the prefix of every path.
	ContextPath string
	Routes      *Table
	Console     bool
}

// Call is one request with its route and its response.
type Call struct {
	*http.Request
	*Server
	Port   *Port
	Writer http.ResponseWriter
	// Path is the path after the context path, URI the whole escaped path.
	Path, URI string
	// Params has the first value of each parameter until the route is called; see Route.Bound.
	Params Params
	// File is the uploaded file, nil for none.
	File []byte
	form tomcat.Form
	// Route is nil when no route matches.
	Route *Route
	// Variable is the last segment of the path on routes with a variable, or the last three on routes with two.
	Variable string
	// Kept is data that the parameter check has read and the route reuses.
	Kept any
	// Access is the result of the permission check.
	Access   Access
	observer Observer
	accept   spring.Accept
	// readable is false when the Accept header is malformed.
	readable bool
}

// Access is the result of the authentication of a request.
type Access struct {
	// Checked is true when authentication is on for the route's port, whether the route requires it or not.
	Checked bool
	// User is the authenticated user, nil when the route requires none.
	User *string
}

// NewCall returns the call for a request to a port.
func NewCall(s *Server, p *Port, w http.ResponseWriter, r *http.Request) *Call {
	c := &Call{Request: r, Server: s, Port: p, Writer: w, URI: r.URL.EscapedPath()}
	c.accept, c.readable = spring.ParseAccept(r.Header["Accept"])
	c.observer, _ = w.(Observer)
	return c
}

// Resolve applies the rules of Tomcat and of Spring's firewall, reads the parameters and finds the route. It returns false
// when it has responded.
func (c *Call) Resolve() bool {
	if status := tomcat.RefusalStatus(c.Request); status != 0 {
		c.tomcatPage(status)
		return false
	}
	path, ok := strings.CutPrefix(c.URI, c.Port.ContextPath)
	switch {
	case !ok || path != "" && path[0] != '/':
		c.tomcatPage(http.StatusNotFound)
		return false
	case path == "":
		c.redirectToContextPath()
		return false
	}
	if !c.passFirewall() {
		return false
	}
	c.Path = Unescape(path)
	c.setSecurityHeaders()
	if !c.passFormSize() {
		return false
	}
	var err error
	c.form, err = tomcat.ReadForm(c.Request, c.B.HTTP.ReadsForms)
	c.Params = c.form.First
	c.File = c.form.File
	if err != nil {
		c.rejectForm(err)
		return false
	}
	c.Route, c.Variable = c.Port.Routes.Find(c.Method, c.Path)
	return true
}

// IgnoreBody keeps only the parameters of the query.
func (c *Call) IgnoreBody() {
	c.form = tomcat.ReadQuery(c.Request)
	c.Params = c.form.First
}

// InNamingV3 reports whether a request belongs to naming over v3, for clients or administrators.
func (c *Call) InNamingV3() bool {
	return !c.Port.Console && (isBelow(c.Path, "/v3/client/ns") || isBelow(c.Path, "/v3/admin/ns"))
}

// isBelow reports whether a path is that of a folder, or lies in the folder.
func isBelow(path, folder string) bool {
	rest, found := strings.CutPrefix(path, folder)
	return found && (rest == "" || rest[0] == '/')
}

// Agent returns the name and version of the client.
func (c *Call) Agent() string {
	return cmp.Or(c.Header.Get("User-Agent"), c.Header.Get("Client-Version"))
}

// Unescape decodes a path. Malformed ones stay as they are.
func Unescape(path string) string {
	if text, err := url.PathUnescape(path); err == nil {
		return text
	}
	return path
}

// Self returns the address of this server for clients.
func (c *Call) Self() string {
	host := "127.0.0.1"
	if address, ok := c.Context().Value(http.LocalAddrContextKey).(interface{ String() string }); ok {
		host = HostOf(address.String(), host)
	}
	return host + ":" + strconv.Itoa(c.MainPort())
}

// HostOf returns the host of an address, or the fallback if it has none.
func HostOf(address, fallback string) string {
	if host, _, err := net.SplitHostPort(address); err == nil {
		return host
	}
	return fallback
}

// IsOlderConsole reports whether a path belongs to the console before v3.
func IsOlderConsole(path string) bool {
	return strings.HasPrefix(path, "/v1/auth") || strings.HasPrefix(path, "/v1/console") || strings.HasPrefix(path, "/v2/console")
}
