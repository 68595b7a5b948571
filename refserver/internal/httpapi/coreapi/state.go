package coreapi

import (
	"net/http"
	"strconv"

	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
)

func liveness(call) (any, error)   { return web.TextBody("OK"), nil }
func v2Liveness(call) (any, error) { return web.TextBody("ok"), nil }

func readiness(c call) (any, error) {
	if why := c.notReadyReason(); why != "" {
		return nil, &naming.Error{Flavour: naming.Checked, Status: http.StatusInternalServerError, Message: why}
	}
	return web.TextBody("OK"), nil
}

// v2Readiness returns its failure with status 200.
func v2Readiness(c call) (any, error) {
	if why := c.notReadyReason(); why != "" {
		return web.NoEnvelope{Value: web.Envelope{Code: naming.CodeServerError, Message: &why}}, nil
	}
	return web.TextBody("ok"), nil
}

// serverState returns the settings of the server as text.
func serverState(c call) (any, error) {
	mode := "standalone"
	if c.Cluster != nil {
		mode = "cluster"
	}
	if !c.B.Server.FullState {
		return map[string]any{"version": c.B.Server.Version, "standalone_mode": mode, "function_mode": nil}, nil
	}
	s := c.Configs.Settings()
	state := map[string]any{
		"version": c.B.Server.Version, "startup_mode": mode, "function_mode": nil,
		"server_port": strconv.Itoa(c.MainPort()), "console_ui_enabled": "true", "login_page_enabled": strconv.FormatBool(c.Auth.LoginPageEnabled()),
		"auth_enabled": strconv.FormatBool(c.Auth.AuthEnabled()), "auth_system_type": "nacos", "auth_admin_request": strconv.FormatBool(c.Auth.NeedsAdministrator()),
		"datasource_platform": "", "plugin_datasource_log_enabled": "false", "config_retention_days": "30",
		"defaultMaxSize": strconv.Itoa(s.MaxSize), "defaultMaxAggrSize": strconv.Itoa(s.MaxAggrSize),
		"defaultMaxAggrCount": strconv.Itoa(s.MaxAggrCount), "defaultGroupQuota": strconv.Itoa(s.GroupQuota),
		"defaultClusterQuota": strconv.Itoa(s.ClusterQuota), "maxContent": strconv.Itoa(s.MaxContent),
		"maxHealthCheckFailCount": "12", "isHealthCheck": "true", "isManageCapacity": "true",
		"isCapacityLimitCheck": strconv.FormatBool(s.LimitCheck), "notifyConnectTimeout": "100", "notifySocketTimeout": "200",
	}
	if c.B.Server.StateHasModules {
		state["console_ui_default"] = "next"
		state["ai_enabled"] = "true"
		state["copilot_enabled"] = "true"
	}
	return state, nil
}
