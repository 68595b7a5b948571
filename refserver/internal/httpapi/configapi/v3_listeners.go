package configapi

import (
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/spring"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
)

// v3Listeners has the md5s of listeners, by address or by configuration.
type v3Listeners struct {
	By     string            `json:"queryType"`
	Status map[string]string `json:"listenersStatus"`
}

// aggregation checks the parameter that includes other cluster members.
func (c call) aggregation() error {
	_, err := spring.Boolean.BindStrict(c.Params, "aggregationForm", "aggregation", true)
	return err
}

func v3ConfigListeners(c call) (any, error) {
	if err := c.aggregation(); err != nil {
		return nil, err
	}
	key, err := c.v3ConfigKey()
	if err != nil {
		return nil, err
	}
	return v3Listeners{"config", c.listenersInCluster(key)}, nil
}

// v3ListenedByIP does not normalize the namespace.
func v3ListenedByIP(c call) (any, error) { return c.listenedByIP(c.Params["namespaceId"]) }

func consoleListenedByIP(c call) (any, error) {
	return c.listenedByIP(c.configs.Namespace(c.Params["namespaceId"]))
}

// listenedByIP returns what an address listens to: the configurations without namespace, and those whose group key contains
// the namespace, or all.
func (c call) listenedByIP(namespace string) (any, error) {
	ip, err := c.Params.Present("ip")
	if err != nil {
		return nil, err
	}
	all, err := spring.Boolean.Read(c.Params, "all", false)
	if err == nil {
		err = c.aggregation()
	}
	if err != nil {
		return nil, err
	}
	view := v3Listeners{"ip", map[string]string{}}
	for key, md5 := range c.listenedInCluster(ip) {
		name := key.GroupKey()
		if all || web.Blank(key.Namespace) || !web.Blank(namespace) && strings.Contains(name, namespace) {
			view.Status[name] = md5
		}
	}
	return view, nil
}
