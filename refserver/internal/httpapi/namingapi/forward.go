package namingapi

import (
	"cmp"
	"encoding/json"
	"errors"
	"net/http"
	"net/url"
	"strings"
	"syscall"

	"github.com/nacos-tck/nacos-tck/internal/neterror"
	"github.com/nacos-tck/nacos-tck/refserver/internal/cluster"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/wire"
)

// peerAgent is the start of the User-Agent of other servers.
const peerAgent = "Nacos-Server"

// PassOwner forwards a write about an instance to the member of the cluster that is responsible for it. It returns false when it
// has responded.
// Source: nacos 2.5.1 naming/src/main/java/com/alibaba/nacos/naming/web/DistroFilter.java:75-150.
func (a *API) PassOwner(c *web.Call) bool {
	if a.cluster == nil || !a.forwards(c) {
		return true
	}
	tag := a.ownerTag(c)
	if tag == "" { // only a service name can be empty; measured on 1.4.8
		c.ErrorPage(http.StatusInternalServerError, `Server failed,caused: Cannot invoke "String.hashCode()" because "serviceName" is null;`)
		return false
	}
	if a.registry.Owns(tag) {
		return true
	}
	if strings.Contains(c.Agent(), peerAgent) {
		c.ErrorPage(http.StatusBadRequest, "receive invalid redirect request from peer "+web.HostOf(c.RemoteAddr, c.RemoteAddr))
		return false
	}
	owner := a.cluster.Members().Owner(tag)
	response, err := a.cluster.Peers().Forward(owner, a.forwarded(c), a.b.Cluster.ForwardTimeout)
	if err != nil {
		response = &cluster.Response{Status: http.StatusInternalServerError, Body: []byte(a.forwardError(owner, err))}
	}
	c.Writer.Header().Set("Content-Type", "application/json;charset=UTF-8")
	c.Writer.WriteHeader(response.Status)
	_, _ = c.Writer.Write(response.Body) // fails if the client has gone
	return false
}

// forwards reports whether the request is a write that only the responsible member serves.
func (a *API) forwards(c *web.Call) bool {
	if c.Method == http.MethodGet || c.Route == nil {
		return false
	}
	version, path, ok := strings.Cut(strings.TrimPrefix(c.Path, "/"), "/ns/")
	if !ok || version == "v1" && !a.b.Cluster.ForwardsV1 || version != "v1" && !a.b.Cluster.ForwardsV2 {
		return false
	}
	switch path {
	case "instance", "instance/beat", "instance/metadata/batch", "health", "health/instance":
		return true
	}
	return false
}

// ownerTag returns what decides which member is responsible for a request.
func (a *API) ownerTag(c *web.Call) string {
	if a.registry.SharesServices() {
		return c.Params["serviceName"]
	}
	ip := c.Params["ip"]
	port := c.Params["port"]
	if web.Blank(ip) {
		var beat struct {
			IP   *wire.Text `json:"ip"`
			Port wire.Int   `json:"port"`
		}
		if json.Unmarshal([]byte(c.Params["beat"]), &beat) == nil && beat.IP != nil {
			ip = string(*beat.IP)
			port = string(web.Encode(beat.Port))
		}
	}
	return strings.TrimSpace(ip) + ":" + cmp.Or(strings.TrimSpace(port), "0")
}

// forwarded returns the request as the responsible member gets it: with all parameters in the query.
func (a *API) forwarded(c *web.Call) *http.Request {
	query := url.Values{}
	for name, value := range c.Params {
		query.Set(name, value)
	}
	header := c.Header.Clone()
	header.Set("User-Agent", strings.Join([]string{peerAgent, a.b.Server.Version}, ":v"))
	header.Del("Content-Type")
	header.Del("Content-Length")
	at := &url.URL{Path: c.URL.Path, RawPath: c.URL.RawPath, RawQuery: query.Encode()}
	r := &http.Request{
		Method: c.Method, URL: at, RequestURI: at.RequestURI(), Header: header, Body: http.NoBody, Host: c.Host,
		Proto: "HTTP/1.1", ProtoMajor: 1, ProtoMinor: 1,
	}
	return r.WithContext(c.Context())
}

// forwardError returns the body of the response if the responsible member did not answer.
func (a *API) forwardError(owner string, err error) string {
	b := a.b.Cluster
	text := b.ReadTimeoutText
	switch {
	case neterror.Is(err, syscall.ECONNRESET):
		text = cmp.Or(b.ResetText, b.RefusedText)
	case neterror.Is(err, syscall.ECONNREFUSED):
		text = b.RefusedText
	case errors.Is(err, cluster.ErrConnectTimeout):
		text = b.ConnectTimeoutText
	}
	return strings.NewReplacer("{address}", owner, "{host}", web.HostOf(owner, owner)).Replace(text)
}

// owner returns the address of the member that is responsible for a service or the address of an instance.
func (c call) owner(tag string) string {
	if c.cluster == nil {
		return c.Self()
	}
	return c.cluster.Members().Owner(tag)
}
