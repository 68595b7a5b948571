package configapi

import (
	"net/http"

	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/spring"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
)

// v1Capacity returns the limits of a namespace or a group.
// Source: nacos 2.5.1 config/src/main/java/com/alibaba/nacos/config/server/controller/CapacityController.java:59-156; measured.
func v1Capacity(c call) (any, error) {
	group := c.Params.OptionalText("group")
	tenant := c.Params.OptionalText("tenant")
	refuse := func(text string) (any, error) {
		c.JSON(http.StatusBadRequest, c.RestOf(http.StatusBadRequest, text, nil))
		return web.AlreadyWritten{}, nil
	}
	switch {
	case group == nil && tenant == nil:
		return refuse("The parameter group and tenant cannot be empty at the same time")
	case group == nil && web.Blank(*tenant):
		return refuse("tenant cannot be an empty string")
	case c.B.ConfigHTTP.CapacityFails:
		c.JSON(http.StatusInternalServerError, c.RestOf(http.StatusInternalServerError, sqlError(tenant), nil))
		return web.AlreadyWritten{}, nil
	}
	key := config.CapacityKey{Tenant: c.Params["tenant"], Group: c.Params["group"]}
	capacity, err := c.configs.Capacity(key)
	if err != nil {
		return nil, err
	}
	return c.Rest(c.showCapacity(capacity)), nil
}

// sqlError is the error of a database that does not support a statement.
func sqlError(tenant *string) string {
	column := "group_id"
	table := "group_capacity"
	if tenant != nil && !web.Blank(*tenant) {
		column = "tenant_id"
		table = "tenant_capacity"
	}
	return "PreparedStatementCallback; bad SQL grammar [SELECT id, quota, `usage`, `max_size`, max_aggr_count, max_aggr_size, " +
		column + " FROM " + table + " WHERE " + column + "=?]; nested exception is java.sql.SQLSyntaxErrorException: " +
		"Lexical error at line 1, column 19.  Encountered: \"`\" (96), after : \"\"."
}

// capacityView is a capacity with its namespace or group. Embedded storage does not read its times.
type capacityView struct {
	ID           int64   `json:"id,string"`
	Quota        int     `json:"quota"`
	Usage        int     `json:"usage"`
	MaxSize      int     `json:"maxSize"`
	MaxAggrCount int     `json:"maxAggrCount"`
	MaxAggrSize  int     `json:"maxAggrSize"`
	Created      *string `json:"gmtCreate"`
	Modified     *string `json:"gmtModified"`
	Tenant       string  `json:"tenant,omitempty"`
	Group        *string `json:"group,omitempty"`
	Namespace    string  `json:"namespaceId,omitempty"`
	GroupName    *string `json:"groupName,omitempty"`
}

func (c call) showCapacity(k config.Capacity) capacityView {
	view := capacityView{
		ID: k.ID, Quota: k.Quota, Usage: k.Usage, MaxSize: k.MaxSize, MaxAggrCount: k.MaxAggrCount,
		MaxAggrSize: k.MaxAggrSize,
	}
	switch renamed := c.B.ConfigHTTP.NewCapacityNames; {
	case k.Tenant != "" && renamed:
		view.Namespace = k.Tenant
	case k.Tenant != "":
		view.Tenant = k.Tenant
	case renamed:
		view.GroupName = &k.Group
	default:
		view.Group = &k.Group
	}
	return view
}

// v1SetCapacity replaces limits of a namespace or a group.
func v1SetCapacity(c call) (any, error) {
	limits, given, err := c.capacityLimits()
	if err != nil {
		return nil, err
	}
	group := c.Params["group"]
	tenant := c.Params.OptionalText("tenant")
	refuse := func(status int, text string) (any, error) {
		c.JSON(status, c.RestOf(status, text, false))
		return web.AlreadyWritten{}, nil
	}
	name, value := "group", group
	if tenant != nil {
		name = "tenant"
		value = *tenant
	}
	unnamed := web.Blank(group) && web.Blank(c.Params["tenant"])
	fails := c.B.ConfigHTTP.CapacityFails
	switch {
	case unnamed && fails && len(c.configs.Configs(nil)) > 0:
		return nil, sqlInsertError()
	case unnamed:
		return refuse(http.StatusBadRequest, "The parameter group and tenant cannot be empty at the same time")
	case !given:
		return refuse(http.StatusBadRequest, "The parameters quota, maxSize, maxAggrCount, maxAggrSize cannot be empty at the same time")
	case web.Blank(value):
		return refuse(http.StatusBadRequest, "parameter "+name+" is empty.")
	case fails:
		return refuse(http.StatusInternalServerError, sqlError(tenant))
	}
	if err := c.configs.SetCapacity(config.CapacityKey{Tenant: c.Params["tenant"], Group: group}, limits); err != nil {
		return nil, err
	}
	return c.RestOf(http.StatusOK, "successfully updated the capacity information configuration of "+name+" to "+value, true), nil
}

// sqlInsertError is the error of a database that does not support the statement to create the capacities of all groups and
// namespaces. It occurs on servers with at least one configuration.
func sqlInsertError() error {
	const lexical = "Lexical error at line 1, column 46.  Encountered: \"`\" (96), after : \"\"."
	return web.Unexpected("PreparedStatementCallback; bad SQL grammar []; nested exception is java.sql.SQLSyntaxErrorException: "+lexical, lexical, lexical)
}

// capacityLimits reads the limits in a request. given is false if there are none.
func (c call) capacityLimits() (limits config.CapacityLimits, given bool, err error) {
	for _, limit := range []struct {
		name string
		to   **int
	}{
		{"quota", &limits.Quota}, {"maxSize", &limits.MaxSize}, {"maxAggrCount", &limits.MaxAggrCount}, {"maxAggrSize", &limits.MaxAggrSize},
	} {
		if web.Blank(c.Params[limit.name]) {
			continue
		}
		n, err := spring.Integer.ReadStrict(c.Params, limit.name, 0)
		if err != nil {
			return limits, true, err
		}
		*limit.to = &n
		given = true
	}
	return limits, given, nil
}
