package configapi

import (
	"cmp"
	"net/http"

	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
	"github.com/nacos-tck/nacos-tck/refserver/internal/failure"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/spring"
)

// Variants of configurations over v3, each with a name and a rule.
// Source: nacos 3.2.2 config/src/main/java/com/alibaba/nacos/config/server/controller/v3/ConfigControllerV3.java; measured.

// grayKey reads the name of a variant and its configuration.
func (c call) grayKey() (key config.Key, name string, err error) {
	name, isGiven := c.Params["grayName"]
	if !isGiven {
		return key, "", &spring.Missing{Name: "grayName", Kind: "String"}
	}

	if key, err = c.v3ConfigKey(); err != nil {
		return key, "", err
	}
	if _, err = c.Params.Field("grayName"); err != nil {
		return key, "", err
	}
	return key, name, c.configs.CheckGrayName(name)
}

func v3PublishGray(c call) (any, error) {
	content, contentErr := c.Params.Field("content")
	key, keyErr := c.v3ConfigKey()
	name, nameErr := c.Params.Field("grayName")
	if expression := c.Params["grayMatchRuleExp"]; expression != "" {
		c.SetParam("grayRuleExp", expression)
	}
	rule := config.Rule{Type: c.Params.Or("grayType", config.RuleLabels)}
	var ruleErr, versionErr, priorityErr error
	rule.Expr, ruleErr = c.Params.Field("grayRuleExp")
	rule.Version, versionErr = c.Params.Field("grayVersion")
	rule.Priority, priorityErr = spring.Int.Bind(c.Params, "configFormV3", "grayPriority", 0)
	all := c.configs
	err := cmp.Or(priorityErr, keyErr, contentErr, nameErr, all.CheckGrayName(name), ruleErr, versionErr,
		all.CheckNames(&key.DataID, &key.Group), all.CheckContent(&content))
	if err != nil {
		return nil, err
	}
	return true, all.PublishGray(c.publication(key, "srcUser", "configTags"), name, rule)
}

func v3Gray(c call) (any, error) {
	key, name, err := c.grayKey()
	if err != nil {
		return nil, err
	}
	g, known := c.configs.Gray(key, name)
	if !known {
		return nil, failure.NewChecked(http.StatusNotFound, failure.CodeResourceNotFound, "Config gray version not found.")
	}
	return v3GrayOf(g), nil
}

func v3StopGray(c call) (any, error) {
	key, name, err := c.grayKey()
	if err != nil {
		return nil, err
	}
	return true, c.configs.RemoveGray(key, name, c.configAuthor(""))
}
