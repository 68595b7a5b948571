package configapi

import (
	"errors"
	"net/http"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
	"github.com/nacos-tck/nacos-tck/refserver/internal/failure"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/spring"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
)

func v1SearchAccurate(c call) (any, error) { return c.searchV1(false) }
func v1SearchBlur(c call) (any, error)     { return c.searchV1(true) }

// searchV1 returns a page of the matching configurations.
// Source: nacos 2.5.1 config/src/main/java/com/alibaba/nacos/config/server/controller/ConfigController.java:381-438; measured.
func (c call) searchV1(blur bool) (any, error) {
	key, err := c.storedKey()
	if err != nil {
		return nil, err
	}
	s := config.Search{
		Blur: blur, Namespace: key.Namespace, DataID: key.DataID, Group: key.Group, App: c.Params["appName"],
		Tags: commaList(c.Params["config_tags"]),
	}
	if blur && c.B.ConfigHTTP.BlurTellsTypes {
		s.Types = commaList(c.Params["types"])
	}
	if s.PageNo, s.PageSize, err = c.PageNumbers(); err != nil {
		return nil, err
	}
	page, err := c.configs.Search(s)
	if e := (*failure.Error)(nil); errors.As(err, &e) {
		return nil, web.Unexpected("serialize page error, dataId="+key.DataID+", group="+key.Group, e.Message)
	}
	return configPage(page, func(row config.Config) configInfo { return c.found(row, s) }), err
}

// v1ConfigDetail returns a configuration with all fields, an empty response if it does not exist.
func v1ConfigDetail(c call) (any, error) {
	key, err := c.configKey()
	if err == nil {
		err = c.checkConfigKey(key, nil)
	}
	if err != nil {
		return nil, err
	}
	key.Namespace = c.others(key.Namespace)
	row, known := c.configs.Detail(key)
	if !known {
		c.StatusOnly(http.StatusOK)
		return web.AlreadyWritten{}, nil
	}
	return c.complete(row), nil
}

// v1ConfigCatalog returns the descriptive fields of a configuration, null if it does not exist.
func v1ConfigCatalog(c call) (any, error) {
	key, err := c.storedKey()
	if err != nil {
		return nil, err
	}
	if row, known := c.configs.Detail(key); known {
		return c.Rest(advanced(row)), nil
	}
	return c.Rest(nil), nil
}

// listenerStatus has the md5s of listeners, by address or by key. Nacos misspells the name of the property.
type listenerStatus struct {
	Status    int               `json:"collectStatus,omitempty"`
	Listeners map[string]string `json:"lisentersGroupkeyStatus"`
}

// v1Listeners returns the listeners of a configuration.
func v1Listeners(c call) (any, error) { return c.listeners(http.StatusOK) }

// v1Watchers returns the same to another server of the cluster.
func v1Watchers(c call) (any, error) { return c.listeners(0) }

func (c call) listeners(status int) (any, error) {
	key, err := c.configKey()
	if err != nil {
		return nil, err
	}
	if _, err := spring.Int.Read(c.Params, "sampleTime", 1); err != nil && status != 0 {
		return nil, err
	}
	if web.Blank(key.Group) {
		key.Group = c.B.Registration.DefaultGroup
	}
	key.Namespace = c.others(key.Namespace)
	if status == 0 { // another member has asked
		return listenerStatus{status, c.configs.Listeners(key)}, nil
	}
	return listenerStatus{status, c.listenersInCluster(key)}, nil
}

// v1Listening returns what an address listens to: the configurations whose group key contains the tenant, and on some lines
// also those without namespace, or everything.
// Source: nacos 1.4.8 config/src/main/java/com/alibaba/nacos/config/server/controller/ListenerController.java:54-87.
func v1Listening(c call) (any, error) {
	ip, err := c.Params.Present("ip")
	if err != nil {
		return nil, err
	}
	everything, err := spring.Boolean.Read(c.Params, "all", false)
	if err == nil {
		_, err = spring.Int.Read(c.Params, "sampleTime", 1)
	}
	if err != nil {
		return nil, err
	}
	tenant := c.Params["tenant"]
	status := map[string]string{}
	for key, md5 := range c.listenedInCluster(ip) {
		name := key.GroupKey()
		inTenant := !web.Blank(tenant) && strings.Contains(name, tenant)
		beside := (everything || key.Namespace == "") && (web.Blank(tenant) || c.B.ConfigHTTP.ListsBesideTenant)
		if inTenant || beside {
			status[name] = md5
		}
	}
	return listenerStatus{http.StatusOK, status}, nil
}

// v1Watched returns to another server of the cluster the configurations that an address listens to.
func v1Watched(c call) (any, error) {
	ip, err := c.Params.Present("ip")
	if err != nil {
		return nil, err
	}
	status := map[string]string{}
	for key, md5 := range c.configs.ListenedBy(ip) {
		status[key.GroupKey()] = md5
	}
	return listenerStatus{Listeners: status}, nil
}
