package web

import (
	"net/http"
	"strings"
)

// Dispatch calls the route and renders its result.
func (c *Call) Dispatch() {
	c.crossOrigin()
	if c.Route == nil || c.hasBadTrailingSlash() {
		c.Route = nil
		c.observeUnknownPath()
		c.noRoute()
		return
	}
	if c.form.Multipart != nil {
		c.failMultipart(c.form.Multipart)
		return
	}
	c.Bind()
	result, err := c.Route.Serve(c)
	c.observe(err)
	if err != nil {
		c.fail(err)
		return
	}
	c.succeed(result)
}

// Header values, shared by all responses.
var (
	varyOrigin = []string{"Origin", "Access-Control-Request-Method", "Access-Control-Request-Headers"}
	ownScripts = []string{"script-src 'self'"}
)

// crossOrigin sets the CORS and content security headers.
func (c *Call) crossOrigin() {
	header := c.Writer.Header()
	origin := c.Header.Get("Origin")
	secures := c.B.HTTP.SecuresAnswers || c.Port.Console
	if secures || origin != "" {
		header["Vary"] = varyOrigin
	}
	if origin != "" {
		header.Set("Access-Control-Allow-Origin", origin)
		header.Set("Access-Control-Allow-Credentials", "true")
	}
	if secures {
		header["Content-Security-Policy"] = ownScripts
	}
}

// notText has the parameters that are not strings. If one is repeated, its first value counts.
var notText = map[string]bool{
	"port": true, "weight": true, "healthy": true, "enabled": true, "ephemeral": true, "healthyOnly": true, "heartBeat": true,
	"pageNo": true, "pageSize": true, "protectThreshold": true, "checkPort": true, "useInstancePort4Check": true, "udpPort": true,
	"hasIpCount": true, "withInstances": true, "ignoreEmptyService": true, "aggregation": true, "debug": true, "count": true, "app": true,
	"sampleTime": true, "all": true, "policy": true,
}

// Bind joins the values of repeated strings with commas and, on lines that do this, accepts name[] for name. It does nothing
// unless Spring binds the parameters of the route.
func (c *Call) Bind() {
	if c.Route == nil || !c.Route.Bound {
		return
	}

	for name, all := range c.form.Repeated {
		if !notText[strings.TrimSuffix(name, "[]")] {
			c.Params[name] = strings.Join(all, ",")
		}
	}
	if !c.form.Brackets || !c.B.Framework.BindsBrackets {
		return
	}
	for name, value := range c.Params {
		plain, bracketed := strings.CutSuffix(name, "[]")
		if _, given := c.Params[plain]; bracketed && !given {
			c.Params[plain] = value
		}
	}
}

// SetParam replaces all values of a parameter.
func (c *Call) SetParam(name, value string) {
	c.Params[name] = value
	delete(c.form.Repeated, name)
}

// Repeats reports whether a parameter has several values.
func (c *Call) Repeats(name string) bool { return len(c.form.Repeated[name]) > 1 }

// First returns the first value of a parameter, even if Params has joined values.
func (c *Call) First(name string) string {
	if all := c.form.Repeated[name]; len(all) > 0 {
		return all[0]
	}
	return c.Params[name]
}

// hasBadTrailingSlash reports whether Spring rejects the path because it ends in a slash.
func (c *Call) hasBadTrailingSlash() bool {
	return !c.B.Framework.TrailingSlash && strings.HasSuffix(c.Path, "/") && (c.Route == nil || !c.Route.Slash)
}

// noRoute responds to an unknown path, or an unknown method of a path.
func (c *Call) noRoute() {
	if c.hasBadTrailingSlash() || c.Port.Routes.anyMethod(c.Path) == nil {
		c.NoPath()
		return
	}
	if c.Method == http.MethodOptions {
		c.Writer.Header().Set("Allow", c.Port.Routes.allowed(c.Path))
		if c.B.Framework.RefusesMethods {
			c.Writer.Header().Set("Accept-Patch", "")
		}
		c.StatusOnly(http.StatusOK)
		return
	}
	c.noMethod()
}

// NoPath responds to an unknown path.
func (c *Call) NoPath() {
	switch {
	case c.Port.Console:
		c.noConsolePath()
	case c.B.Framework.NamesEndpoints:
		c.ErrorPage(http.StatusNotFound, "No endpoint "+c.Method+" "+c.URI+".")
	default:
		c.ErrorPage(http.StatusNotFound, NoMessageText)
	}
}

// noConsolePath responds with text or, over v2, with the older envelope.
func (c *Call) noConsolePath() {
	resource := strings.Trim(c.Path, "/")
	if c.B.Framework.NamesRequests {
		resource += " for request '" + c.URI + "'"
	}
	text := htmlEscapes.Replace("caused: No static resource " + resource + ".;")
	if strings.Contains(c.Path, "/v2") {
		c.JSON(http.StatusInternalServerError, c.RestOf(http.StatusInternalServerError, text, nil))
		return
	}
	c.Text(http.StatusInternalServerError, text)
}

func (c *Call) noMethod() {
	methods := strings.TrimSuffix(strings.TrimSuffix(c.Port.Routes.allowed(c.Path), ",OPTIONS"), ",HEAD")
	v2 := strings.HasPrefix(c.Path, "/v2/")
	text := c.EscapeHTML("caused: Request method '" + c.Method + "' not supported;")
	switch {
	case c.Port.Console:
		c.Text(http.StatusInternalServerError, "caused: Request method &#39;"+c.Method+"&#39; is not supported;")
	case c.B.Framework.RefusesMethods:
		c.Writer.Header().Set("Allow", strings.ReplaceAll(methods, ",", ", "))
		c.ErrorPage(http.StatusMethodNotAllowed, "Method '"+c.Method+"' is not supported.")
	case v2 && c.Negotiate(false) == "":
		c.Writer.Header().Set("Allow", methods)
		c.ErrorPage(http.StatusMethodNotAllowed, "Request method '"+c.Method+"' not supported")
	case v2:
		c.JSON(http.StatusInternalServerError, RestResult{Code: http.StatusInternalServerError, Message: &text})
	default:
		c.Text(http.StatusInternalServerError, text)
	}
}
