package configapi

import (
	"net/http"

	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
	"github.com/nacos-tck/nacos-tck/refserver/internal/failure"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/spring"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
)

// capacityKey reads the namespace of a capacity, or else the group. It does not normalize the namespace.
func (c call) capacityKey() (config.CapacityKey, error) {
	p := c.Params
	switch {
	case !web.Blank(p["namespaceId"]):
		return config.CapacityKey{Tenant: p["namespaceId"]}, nil
	case !web.Blank(p["groupName"]):
		return config.CapacityKey{Group: p["groupName"]}, nil
	}
	return config.CapacityKey{}, failure.NewChecked(http.StatusBadRequest, failure.CodeParameterMissing,
		"At least one of the parameters (groupName or namespaceId) must be provided")
}

func v3Capacity(c call) (any, error) {
	key, err := c.capacityKey()
	if err != nil {
		return nil, err
	}
	capacity, err := c.configs.Capacity(key)
	if err != nil {
		return nil, err
	}
	return c.showCapacity(capacity), nil
}

func v3SetCapacity(c call) (any, error) {
	var limits config.CapacityLimits
	given := false
	for _, field := range []struct {
		name string
		to   **int
	}{
		{"quota", &limits.Quota}, {"maxSize", &limits.MaxSize}, {"maxAggrCount", &limits.MaxAggrCount},
		{"maxAggrSize", &limits.MaxAggrSize},
	} {
		n, err := spring.Integer.Bind(c.Params, "updateCapacityForm", field.name, 0)
		if err != nil {
			return nil, err
		}
		if c.Params[field.name] != "" {
			*field.to = &n
			given = true
		}
	}
	key, err := c.capacityKey()
	if err == nil && !given {
		err = failure.NewChecked(http.StatusBadRequest, failure.CodeParameterMissing,
			"The parameters quota, maxSize, maxAggrCount, maxAggrSize cannot be empty at the same time")
	}
	if err != nil {
		return nil, err
	}
	return true, c.configs.SetCapacity(key, limits)
}
