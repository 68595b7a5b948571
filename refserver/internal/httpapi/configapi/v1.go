package configapi

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
	"github.com/nacos-tck/nacos-tck/refserver/internal/failure"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
)

// configKey reads the required data id and group, and the tenant as the namespace.
func (c call) configKey() (key config.Key, err error) {
	key.Namespace = c.Params["tenant"]
	if key.DataID, err = c.Params.Present("dataId"); err == nil {
		key.Group, err = c.Params.Present("group")
	}
	return key, err
}

// storedKey is configKey with the id of the stored namespace.
func (c call) storedKey() (config.Key, error) {
	key, err := c.configKey()
	key.Namespace = c.others(key.Namespace)
	return key, err
}

// normalized returns a key with the id of the stored namespace, if the route normalizes it on this line.
func (c call) normalized(key config.Key, normalizes bool) config.Key {
	if normalizes {
		key.Namespace = c.configs.Namespace(key.Namespace)
	}
	return key
}

func (c call) v1PublishKey() (config.Key, error) {
	key, err := c.configKey()
	return c.normalized(key, c.B.Config.NormalizesV1Publish), err
}

func (c call) v1QueryKey() (config.Key, error) {
	key, err := c.configKey()
	err = cmp.Or(err, c.checkConfigKey(key, nil))

	if namespace := c.Params["namespaceId"]; c.B.ConfigHTTP.ReadsNamespaceID && !web.Blank(namespace) {
		key.Namespace = namespace
	}
	return c.normalized(key, c.B.Config.NormalizesV1Query), err
}

func (c call) v1RemoveKey() (config.Key, error) {
	key, err := c.configKey()
	return c.normalized(key, c.B.Config.NormalizesV1Removal), cmp.Or(err, c.checkConfigKey(key, nil))
}

// checkConfigKey rejects invalid names, contents and tags, in the order of v1. A nil content is not checked.
func (c call) checkConfigKey(key config.Key, content *string) error {
	err := cmp.Or(c.configs.CheckTenant(key.Namespace), c.configs.CheckNames(&key.DataID, &key.Group))
	if err == nil && content != nil {
		err = c.configs.CheckContent(content)
	}
	return cmp.Or(err, c.configs.CheckTag(c.Params["tag"]))
}

// others returns the namespace of requests that do not publish, read or remove.
func (c call) others(name string) string {
	if c.B.Config.NormalizesV1Others {
		return c.configs.Namespace(name)
	}
	return name
}

// v1Publish stores a configuration or a variant.
// Source: nacos 1.4.8 and 2.5.1 config/src/main/java/com/alibaba/nacos/config/server/controller/ConfigController.java.
func v1Publish(c call) (any, error) {
	key, err := c.v1PublishKey()
	if err != nil {
		return nil, err
	}
	content, err := c.Params.Present("content")
	if err != nil {
		return nil, err
	}
	if err := c.checkConfigKey(key, &content); err != nil {
		return nil, err
	}
	user := ""
	if c.B.ConfigHTTP.ReadsUser {
		user = "src_user"
	}
	err = c.configs.Publish(c.publication(key, user, "config_tags"))
	if e := (*failure.Error)(nil); c.B.ConfigHTTP.PublishesFalse && errors.As(err, &e) && e.Flavour == failure.Checked {
		c.JSON(web.ClampStatus(e.Status), false)
		return web.AlreadyWritten{}, nil
	}
	return true, err
}

// v1Query returns a content as the response body.
func v1Query(c call) (any, error) {
	key, err := c.v1QueryKey()
	if err != nil {
		return nil, err
	}
	a, err := c.configs.Query(config.Query{
		Key: key, Tag: c.Params["tag"], AutoTag: c.Header.Get("Vipserver-Tag"), IP: c.clientIP(),
	})
	if err != nil {
		return nil, err
	}
	c.content(a)
	return web.AlreadyWritten{}, nil
}

// content writes the answer to a query.
func (c call) content(a config.Answer) {
	kind := "application/json"
	if c.B.ConfigHTTP.TypesContent && a.Type != "" && a.Status != config.Busy {
		kind = mediaTypeOf(a.Type)
		c.setRawHeader("Config-Type", a.Type)
	}
	switch a.Status {
	case config.NotFound, config.TagNotFound:
		c.Send(http.StatusNotFound, kind, []byte("config data not exist\n"))
		return
	case config.Busy:
		c.Send(http.StatusConflict, kind, []byte("requested file is being modified, please try later.\n"))
		return
	}
	if !c.B.ConfigHTTP.TypesContent {
		kind = "text/plain"
	}
	c.contentHeaders(a)
	c.Send(http.StatusOK, kind, []byte(a.Content))
}

// contentHeaders sets the headers that describe a content.
func (c call) contentHeaders(a config.Answer) {
	c.setRawHeader("Config-Type", a.Type)
	if a.MD5 != "" {
		c.setRawHeader("Content-MD5", a.MD5)
	}
	c.ForbidCaching()
	c.setRawHeader("Last-Modified", time.UnixMilli(a.Modified).UTC().Format(http.TimeFormat))
	if a.EncryptedDataKey != nil && c.B.ConfigHTTP.TellsEncryption {
		c.setRawHeader("Encrypted-Data-Key", *a.EncryptedDataKey)
	}
	switch {
	case a.Beta:
		c.setRawHeader("isBeta", "true")
	case a.Tag != "" && c.B.ConfigHTTP.TellsTag:
		c.setRawHeader("tag", encodeURL(a.Tag))
	case a.AutoTag && !c.B.ConfigHTTP.TellsTag:
		c.setRawHeader("Vipserver-Tag", encodeURL(a.Tag))
	}
}

// setRawHeader sets a header without changing the case of its name.
func (c call) setRawHeader(name, value string) { c.Writer.Header()[name] = []string{value} }

// mediaTypeOf returns the media type for a type of configuration.
// Source: nacos 1.4.8 config/src/main/java/com/alibaba/nacos/config/server/enums/FileTypeEnum.java:33-73.
func mediaTypeOf(kind string) string {
	switch strings.ToLower(kind) {
	case "json":
		return "application/json"
	case "xml":
		return "application/xml"
	case "html", "htm":
		return "text/html"
	}
	return "text/plain"
}

// v1Remove removes a configuration, or the variant of a tag.
func v1Remove(c call) (any, error) {
	key, err := c.v1RemoveKey()
	if err != nil {
		return nil, err
	}
	return true, c.configs.Remove(key, c.Params["tag"], c.configAuthor(""))
}

// v1RemoveByIDs removes the configurations with these ids.
func v1RemoveByIDs(c call) (any, error) {
	list, err := c.requiredIDs()
	if err != nil {
		return nil, err
	}
	ids := []int64{}
	for _, id := range list {
		if id != nil {
			ids = append(ids, *id)
		}
	}
	if _, err = c.configs.RemoveAll(ids, nil, c.batchAuthor("")); err != nil && c.B.ConfigHTTP.RemovesSingly {
		return c.RestOf(http.StatusInternalServerError, err.Error(), nil), nil
	}
	return c.Rest(true), err
}

// v1Beta returns the beta of a configuration, null if there is none.
func v1Beta(c call) (any, error) {
	key, err := c.storedKey()
	if err != nil {
		return nil, err
	}
	gray, known := c.configs.Gray(key, config.Beta)
	if !known {
		return c.RestOf(http.StatusOK, c.B.ConfigHTTP.BetaFound, nil), nil
	}
	view := configBeta{configInfo{
		ID: fmt.Sprint(gray.ID), DataID: gray.DataID, Group: gray.Group, Content: &gray.Content,
		EncryptedDataKey: c.encryption(nil), Tenant: gray.Namespace, App: gray.App,
	}, gray.Rule.Expr}
	if c.B.ConfigHTTP.BetaTellsMD5 {
		view.MD5 = &gray.MD5
	}
	return c.RestOf(http.StatusOK, c.B.ConfigHTTP.BetaFound, view), nil
}

// v1StopBeta deletes a beta.
func v1StopBeta(c call) (any, error) {
	key, err := c.storedKey()
	if err != nil {
		return nil, err
	}
	if c.configs.StopBeta(key, config.Author{User: c.Params["srcUser"], IP: c.clientIP()}) != nil {
		return c.RestOf(http.StatusInternalServerError, "remove beta data error", false), nil
	}
	return c.RestOf(http.StatusOK, "stop beta ok", true), nil
}
