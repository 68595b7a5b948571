package kubectl

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
)

// Route is the way from kubectl to the API server.
type Route struct {
	// Proxy is nil for a direct connection. The other fields may then be empty.
	Proxy, Server *url.URL
	// ServerName is the name in the certificate of the server.
	ServerName string
}

// Route reads the cluster of the context, and the variables for proxies. It reads nothing about the user.
func (c *Client) Route(ctx context.Context) (r Route, err error) {
	if c.Context == "" { // a pod has no kubeconfig
		return r, nil
	}

	output, err := c.Run(ctx, nil, "config", "view", "--minify", "--output=jsonpath={.clusters[0].cluster}")
	if err != nil {
		return r, err
	}
	var cluster struct {
		Server     string
		Proxy      string `json:"proxy-url"`
		ServerName string `json:"tls-server-name"`
	}
	if err := json.Unmarshal(output, &cluster); err != nil {
		return r, fmt.Errorf("kubectl config view: expected a cluster as JSON: %w", err)
	}

	r.Server, err = url.Parse(cluster.Server)
	if err != nil {
		return r, err
	}
	r.ServerName = cmp.Or(cluster.ServerName, r.Server.Hostname())

	if cluster.Proxy != "" {
		r.Proxy, err = url.Parse(cluster.Proxy)
	} else {
		r.Proxy, err = http.ProxyFromEnvironment(&http.Request{URL: r.Server})
	}
	if err != nil { // its text would show the password of the proxy
		return r, errors.New("expected a URL as the proxy of kubectl")
	}
	return r, nil
}
