package configapi

import (
	"net/http"
	"net/url"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
)

// setConfigHeaders sets the headers that describe a content over v2.
// Source: nacos 2.5.1 config/src/main/java/com/alibaba/nacos/config/server/controller/ConfigServletInner.java:300-339.
func (c call) setConfigHeaders(a config.Answer) {
	header := c.Writer.Header()
	header.Set("Config-Type", a.Type)
	header["Content-MD5"] = []string{a.MD5}
	c.ForbidCaching()
	header.Set("Last-Modified", time.UnixMilli(a.Modified).UTC().Format(http.TimeFormat))
	if a.EncryptedDataKey != nil {
		header.Set("Encrypted-Data-Key", *a.EncryptedDataKey)
	}
	switch {
	case a.Beta:
		header["isBeta"] = []string{"true"}
	case a.Tag != "":
		header["tag"] = []string{url.QueryEscape(a.Tag)}
	}
}

// writeUntypedJSON responds with a line of JSON without its media type.
func (c call) writeUntypedJSON(status, code int, reason string) {
	c.Writer.Header()["Content-Type"] = nil
	c.Writer.WriteHeader(status)
	_, _ = c.Writer.Write(append(web.Encode(web.Envelope{Code: code, Message: new(web.CodeText(code)), Data: reason}), '\n')) // the client is gone when this fails
}

// found renders a configuration in the result of a search. The fields depend on the kind of search.
// Source: nacos 3.0.3 plugin/datasource/src/main/java/com/alibaba/nacos/plugin/datasource/impl/derby/ConfigInfoMapperByDerby.java:186-260,
// ConfigInfoTagsRelationMapperByDerby.java:46-126.
func (c call) found(row config.Config, by config.Search) configInfo {
	view := c.listed(row)
	switch {
	case by.Blur && !c.B.ConfigHTTP.BlurTellsTypes:
		view.Type = nil
	case by.Tags == nil && by.Blur:
		view.EncryptedDataKey = c.encryption(&row.EncryptedDataKey)
	case by.Tags != nil && !by.Blur && !c.B.ConfigHTTP.TagSearchTellsMD5:
		view.Type = nil
	}
	if c.B.ConfigHTTP.SearchTellsMD5 && (by.Tags == nil || c.B.ConfigHTTP.TagSearchTellsMD5) {
		view.MD5 = &row.MD5
	}
	return view
}

// namespaceConfigs returns all configurations of a namespace, without ids and contents.
func (c call) namespaceConfigs(namespace string) []configWrapper {
	all := []configWrapper{}
	for _, row := range c.configs.Configs(&namespace) {
		view := configWrapper{c.listed(row), row.Modified}
		view.ID = "0"
		view.Content = nil
		all = append(all, view)
	}
	return all
}
