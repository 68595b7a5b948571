package coreapi

import (
	"net/http"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
)

// Pages for browsers, and the routes of Spring's actuator.

// landingPage replaces the pages of the console.
const landingPage = `<!DOCTYPE html>
<html lang="en">
<head><meta charset="UTF-8"><title>nacos-tck</title></head>
<body><h1>nacos-tck reference server</h1><p>It serves the API of the console, but not its pages.</p></body>
</html>
`

func landing(call) (any, error) {
	return web.TypedBody{Kind: "text/html;charset=UTF-8", Body: []byte(landingPage)}, nil
}

// consoleLanding is the start page of a separate console.
func consoleLanding(c call) (any, error) {
	if !c.B.V3.ConsoleRedirects || c.Path != "/" {
		return landing(c)
	}
	c.Writer.Header().Set("Location", c.Origin()+"/next/")
	c.StatusOnly(http.StatusFound)
	return web.AlreadyWritten{}, nil
}

// actuatorType is the type of responses of Spring's actuator, unless the client accepts plain JSON.
func (c call) actuatorType() string {
	switch {
	case strings.HasPrefix(c.Header.Get("Accept"), "application/json"):
		return "application/json"
	case c.B.Operations.EarlyActuator:
		return "application/vnd.spring-boot.actuator.v2+json"
	}
	return "application/vnd.spring-boot.actuator.v3+json"
}

func actuatorHealth(c call) (any, error) {
	return web.TypedBody{Kind: c.actuatorType(), Body: web.Encode(map[string]string{"status": "UP"})}, nil
}

// actuator lists the endpoints of Spring's actuator.
func actuator(c call) (any, error) {
	type link struct {
		Href      string `json:"href"`
		Templated bool   `json:"templated"`
	}
	base := c.Origin() + c.URI
	return web.TypedBody{Kind: c.actuatorType(), Body: web.Encode(map[string]map[string]link{"_links": {
		"self": {Href: base}, "health": {Href: base + "/health"}, "health-path": {base + "/health/{*path}", true},
	}})}, nil
}
