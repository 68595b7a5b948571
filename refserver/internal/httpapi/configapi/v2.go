package configapi

import (
	"cmp"
	"net/http"

	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
	"github.com/nacos-tck/nacos-tck/refserver/internal/failure"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
)

// v2ConfigKey reads the configuration in a form, with the id of the stored namespace.
func (c call) v2ConfigKey() (key config.Key, err error) {
	if key.DataID, err = c.Params.Field("dataId"); err != nil {
		return key, err
	}
	if key.Group, err = c.Params.Field("group"); err != nil {
		return key, err
	}
	key.Namespace = c.configs.Namespace(c.Params["namespaceId"])
	return key, nil
}

func (c call) v2QueryKey() (config.Key, error) {
	key, err := c.configKey()
	all := c.configs
	err = cmp.Or(err, all.CheckNamespace(c.Params["namespaceId"]), all.CheckNames(&key.DataID, &key.Group), all.CheckTagV2(c.Params["tag"]))

	key.Namespace = c.Params.Alias("namespaceId", "tenant")
	return c.normalized(key, all.Behaviour().NormalizesV1Query), err
}

func (c call) v2RemoveKey() (config.Key, error) {
	key, err := c.configKey()
	all := c.configs
	key.Namespace = all.Namespace(c.Params["namespaceId"])
	return key, cmp.Or(err, all.CheckNamespace(key.Namespace), all.CheckNames(&key.DataID, &key.Group), all.CheckTagV2(c.Params["tag"]))
}

// v2Config returns a content in an envelope. The response for a missing content has no media type.
func v2Config(c call) (any, error) {
	key, err := c.v2QueryKey()
	if err != nil {
		return nil, err
	}
	a, err := c.configs.Query(config.Query{Key: key, Tag: c.Params["tag"], AutoTag: c.Header.Get("Vipserver-Tag"), IP: c.clientIP()})
	switch {
	case err != nil:
		return nil, err
	case a.Status == config.Busy:
		c.writeUntypedJSON(http.StatusConflict, failure.CodeResourceConflict, "requested file is being modified, please try later.")
		return web.AlreadyWritten{}, nil
	case a.Status != config.Found:
		c.writeUntypedJSON(http.StatusNotFound, failure.CodeResourceNotFound, "config data not exist")
		return web.AlreadyWritten{}, nil
	}
	c.setConfigHeaders(a)
	return web.TypedBody{Kind: "application/json;charset=UTF-8", Body: web.Encode(web.Envelope{Message: new("success"), Data: a.Content})}, nil
}

func v2PublishConfig(c call) (any, error) {
	key, err := c.v2ConfigKey()
	if err != nil {
		return nil, err
	}
	content, err := c.Params.Field("content")
	if err == nil {
		err = c.configs.CheckNamespace(key.Namespace)
	}
	if err != nil {
		return nil, err
	}
	return c.publish(key, content)
}

func v2RemoveConfig(c call) (any, error) {
	key, err := c.v2RemoveKey()
	if err != nil {
		return nil, err
	}
	return true, c.configs.Remove(key, c.Params["tag"], c.configAuthor(""))
}

// v2SearchDetail also searches contents. Its page has no envelope.
func v2SearchDetail(c call) (any, error) {
	key, err := c.configKey()
	if err != nil {
		return nil, err
	}
	content, err := c.Params.Present("config_detail")
	if err != nil {
		return nil, err
	}
	no, size, err := c.PageNumbers()
	if err != nil {
		return nil, err
	}
	p := c.Params
	search := config.Search{
		Blur: p.Or("search", "blur") == "blur", Namespace: p["tenant"], DataID: key.DataID, Group: key.Group, App: p["appName"],
		Content: content, Tags: commaList(p["config_tags"]), PageNo: no, PageSize: size,
	}
	found, err := c.configs.Search(search)
	if err != nil { // the real server's worker fails without a report
		return nil, failure.NewRuntime(http.StatusServiceUnavailable, "server limit match.")
	}
	return web.NoEnvelope{Value: configPage(found, func(row config.Config) configInfo { return c.found(row, search) })}, nil
}
