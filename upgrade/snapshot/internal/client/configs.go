package client

import (
	"cmp"
	"context"
	"net/http"
	"net/url"

	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Search returns the request for the configurations of a namespace, which a blurred search takes as a pattern.
func (c *Client) Search(kind, namespace string) api.Request {
	if c.IsV3() {
		return Request("/v3/admin/cs/config/list", url.Values{"search": {kind}, "dataId": {""}, "groupName": {""}, "namespaceId": {namespace}})
	}
	return Request("/v1/cs/configs", url.Values{"search": {kind}, "dataId": {""}, "group": {""}, "tenant": {c.Tenant(namespace)}})
}

// Tenant returns a namespace as the routes for configurations spell it.
func (c *Client) Tenant(namespace string) string {
	if namespace == snapshot.TenantPublic {
		return api.DefaultNamespace
	}
	if c.IsV3() {
		return snapshot.NamespaceID(namespace)
	}
	return snapshot.OmitDefault(namespace, api.DefaultNamespace)
}

// ConfigJSON is a configuration or a beta as administrators read it.
type ConfigJSON struct {
	Content                   *string
	Type, AppName, ConfigTags string
	Desc, Use, Effect, Schema string
	MD5, EncryptedDataKey     string
	ModifyTime                int64
	BetaIPs, GrayRule         string

	// IsBasic is true if the server has answered as it answers clients: with the content, and perhaps the type.
	IsBasic bool `json:"-"`
}

// Details returns the request that reads a configuration from the database, with its attributes.
func (c *Client) Details(id api.Config) api.Request {
	r := c.API.GetConfig(id)
	if c.IsV3() {
		r.Path = "/v3/admin/cs/config"
		return r
	}
	return r.With("show", "all")
}

// ReadConfig reads a configuration with its attributes. A configuration that is found has a content.
func (c *Client) ReadConfig(ctx context.Context, id api.Config) Result[ConfigJSON] {
	details := c.Details(id)

	return Decode(ctx, c, details, func(a api.Answer, header map[string]string) (found ConfigJSON, err error) {
		if IsBareContent(a, header) {
			return ConfigJSON{Content: &a.Body, Type: header["Config-Type"], IsBasic: true}, nil
		}

		isUnderstood := c.unmarshal(a, &found)
		if !isUnderstood {
			return found, unexpectedError{AnswerError{Answer: a}}
		}

		return found, cmp.Or(Require(found.Content != nil, "a content"), checkProperties(details, c.Version, a.Body))
	})
}

// IsBareContent reports whether a server has ignored the parameter that asks for the details or the beta of a configuration, as r-nacos
// does. The content can be JSON itself, so the checksum decides.
func IsBareContent(a api.Answer, header map[string]string) bool {
	checksum := header["Content-Md5"]
	return a.Status == http.StatusOK && checksum != "" && checksum == api.MD5(a.Body)
}
