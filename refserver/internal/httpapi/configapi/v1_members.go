package configapi

import (
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
)

// v1DataChange receives a change from another server of the cluster.
// Source: nacos 1.4.8 config/src/main/java/com/alibaba/nacos/config/server/controller/CommunicationController.java:58-77.
func v1DataChange(c call) (any, error) {
	key, err := c.configKey()
	if err != nil {
		return nil, err
	}
	key.DataID = strings.TrimSpace(key.DataID)
	key.Group = strings.TrimSpace(key.Group)
	variant := ""
	switch tag := c.Params["tag"]; {
	case c.Header.Get("isBeta") == "true":
		variant = config.Beta
	case !web.Blank(tag):
		variant = config.TagPrefix + tag
	}
	c.configs.Redump(key, variant)
	return true, nil
}

// v1ConfigMetrics returns the copies of a configuration that the clients at an address have.
func v1ConfigMetrics(c call) (any, error) {
	if _, err := c.Params.Present("ip"); err != nil {
		return nil, err
	}
	if c.B.HTTP.ChecksParameters {
		err := c.configs.CheckTenant(c.Params["tenant"])
		if err == nil {
			err = c.configs.CheckNames(c.Params.OptionalText("dataId"), c.Params.OptionalText("group"))
		}
		if err != nil {
			return nil, err
		}
	}

	if web.Blank(c.Params["dataId"]) {
		return map[string]any{}, nil
	}
	key := config.Key{Namespace: c.Params["tenant"], Group: c.Params["group"], DataID: c.Params["dataId"]}
	return c.clientCopies(c.Params["ip"], key), nil
}
