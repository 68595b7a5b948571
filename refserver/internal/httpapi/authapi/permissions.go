package authapi

import (
	"cmp"
	_ "embed"
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/accounts"
	"github.com/nacos-tck/nacos-tck/refserver/internal/failure"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
)

// permissionRule is the permission that a route needs.
type permissionRule struct {
	// api is open, admin or console.
	api string
	// action is r or w.
	action string
	// resource is config or naming for the resource in the request, or else a fixed resource.
	resource string
	// name and value are a parameter that the request must have; empty for none.
	name, value string
	// identity is true if any authenticated user has the permission.
	identity bool
}

// permissionRules are the rules by method and path.
type permissionRules map[string][]permissionRule

//go:embed permissions.txt
var permissionList string

// newPermissionRules returns the rules of a line.
func newPermissionRules(b behaviour.Behaviour) permissionRules {
	has := map[string]bool{
		"any": true, "early": b.HTTP.ServesEarlyV2 || b.HTTP.ServesV2, "v2": b.HTTP.ServesV2, "v3": b.API.V3,
		"operations": b.Auth.GuardsOperations, "listed": !b.Auth.SearchNeedsKind, "searched": b.Auth.SearchNeedsKind,
		"upgrade": b.V1.UpgradeRoutes, "doms": b.V1.DomRoutes,
		"metadata": b.V3.UpdatesMetadata, "grays": b.V3.ServesGrays, "deregisters": b.V3.ConsoleDeregisters,
		"readers": b.Auth.ReadersGetInstance, "writers": b.API.V3 && !b.Auth.ReadersGetInstance,
	}
	all := permissionRules{}
	for line := range strings.Lines(permissionList) {
		fields := strings.Fields(line)
		if len(fields) < 6 || fields[0] == "#" || !has[fields[0]] {
			continue
		}
		path, condition, _ := strings.Cut(fields[4], "?")
		rule := permissionRule{api: fields[1], action: fields[2], resource: fields[5], identity: len(fields) > 6}
		rule.name, rule.value, _ = strings.Cut(condition, "=")
		if b.Auth.GuardsAccounts && (strings.HasPrefix(path, "/v3/auth/") || path == "/v3/admin/cs/config/clone") {
			rule.api = "admin"
		}
		for method := range strings.SplitSeq(fields[3], ",") {
			all[method+" "+path] = append(all[method+" "+path], rule)
		}
	}
	return all
}

// Forget removes the rules of a route that the line lacks, so that a request for it is not found, with or without a permission.
func (a *API) Forget(r *web.Route) {
	delete(a.rules, cmp.Or(r.Method, http.MethodGet)+" "+r.Path)
}

// authorize rejects requests without permission. It returns false when it has responded.
// Source: nacos 1.4.8 and 2.5.1 core/src/main/java/com/alibaba/nacos/core/auth/AuthFilter.java; 3.0.3
// AbstractWebAuthFilter.java beside it; measured.
func (c call) authorize() bool {
	if !c.Authenticates() {
		return true
	}
	rule, needed := c.permissionRule()
	if !needed {
		return true
	}
	settings := c.accounts.Settings()
	c.Access.Checked = c.inForce("open") || c.inForce("admin")
	if !c.inForce(rule.api) || c.isServer(settings) {
		return true
	}
	err := c.admit(rule, settings)
	if err != nil {
		c.deny(err)
	}
	return err == nil
}

// Authenticates reports whether authentication is on.
func (a *API) Authenticates() bool { return a.accounts != nil && a.accounts.Settings().On() }

// inForce reports whether authentication is on for an API on this port.
func (c call) inForce(api string) bool {
	s := c.accounts.Settings()
	switch separate := c.B.Auth.SeparateSwitches; {
	case separate && c.Port.Console:
		return s.Console
	case separate && api == "admin":
		return s.Admin
	}
	return s.Open
}

// permissionRule returns the rule of the request, if it has one.
func (c call) permissionRule() (permissionRule, bool) {
	if c.B.Auth.GuardsAll {
		return c.hardenedRule()
	}
	return c.listedRule(c.Method)
}

func (c call) listedRule(method string) (permissionRule, bool) {
	path := c.Path
	if c.Port.Console {
		// Its filter knows the routes of both ports, with or without the context path of the main one. Source: measured 3.0.3.
		path = strings.TrimPrefix(path, c.B.HTTP.ContextPath)
	}
	for _, rule := range c.rules[method+" "+strings.TrimSuffix(path, "/")] {
		if (c.Port.Console || c.onThisPort()) && (rule.name == "" || c.Params[rule.name] == rule.value) {
			return rule, true
		}
	}
	return permissionRule{}, false
}

// onThisPort reports whether the port serves a path. A separate console only has its own routes and those for accounts.
func (c call) onThisPort() bool {
	if !c.B.API.OwnConsole || strings.HasPrefix(c.Path, "/v3/auth/") {
		return true
	}
	console := strings.HasPrefix(c.Path, "/v3/console/") || web.IsOlderConsole(c.Path)
	return console == c.Port.Console || strings.HasPrefix(c.Path, "/v1/auth")
}

// isServer reports whether the request has the identity of a cluster node. A separate console does not accept it.
func (c call) isServer(s accounts.Settings) bool {
	own := c.B.API.OwnConsole && c.Port.Console
	return !own && s.IdentityKey != "" && s.IdentityValue != "" && c.Header.Get(s.IdentityKey) == s.IdentityValue
}

// noIdentity is the message of servers without a configured identity.
const noIdentity = "Invalid server identity key or value, Please make sure set `nacos.core.auth.server.identity.key`" +
	" and `nacos.core.auth.server.identity.value`, or open `nacos.core.auth.enable.userAgentAuthWhite`"

// admit authenticates the caller and checks the permission.
func (c call) admit(rule permissionRule, s accounts.Settings) error {
	if s.IdentityKey == "" || s.IdentityValue == "" {
		return &accounts.Refusal{Status: http.StatusUnauthorized, Reason: noIdentity}
	}
	if !c.B.Auth.GuardsHealthUpdates && strings.HasPrefix(c.Path, "/v1/ns/health") {
		return &accounts.Refusal{Status: http.StatusForbidden, Reason: "resource name invalid!"}
	}
	if err := c.checkNamespaces(); err != nil {
		return err
	}
	caller, err := c.accounts.Authenticate(c.credentials())
	if err != nil {
		return err
	}
	c.Access.User = &caller.User
	if c.B.Auth.GuardBeginsSessions {
		c.sessions.continued(c)
	}
	if c.allowsAnyUser(rule, caller.User) {
		return nil
	}
	for _, r := range c.resources(rule.resource) {
		if err := c.accounts.Authorize(caller.User, r, rule.action); err != nil {
			return err
		}
	}
	return nil
}

// byID has the routes of v3 that select configurations by their ids, or import them.
var byID = regexp.MustCompile(`^/v3/(admin|console)/cs/config/(clone|import|export2?|batch|batchDelete)$`)

// checkNamespaces rejects requests to these routes that repeat a namespace, which they would need permissions for.
// Source: nacos 3.3.0 config/src/main/java/com/alibaba/nacos/config/server/auth/AbstractConfigNamespaceHttpResourceParser.java.
func (c call) checkNamespaces() error {
	if !c.B.V3.KeepsNamespaces || !byID.MatchString(c.Path) {
		return nil
	}
	for _, name := range []string{"namespaceId", "sourceNamespaceId", "targetNamespaceId"} {
		_, given := c.Params[name]
		if _, listed := c.Params[name+"[]"]; c.Repeats(name) || listed && !given {
			return failure.NewArgument("Parameter '%s' must have one value", name)
		}
	}
	return nil
}

// deny responds to a request without permission.
func (c call) deny(err error) {
	var refusal *accounts.Refusal
	var e *naming.Error
	switch envelopes := c.B.Auth.EnvelopesRefusals; {
	case errors.As(err, &refusal) && envelopes && refusal.Reason == noIdentity:
		c.Refuse(http.StatusForbidden, web.CodeAccessDenied, noIdentity)
	case errors.As(err, &refusal) && envelopes:
		c.Refuse(http.StatusForbidden, web.CodeAccessDenied, refusalText(refusal))
	case errors.As(err, &e) && e.Flavour == naming.Argument && envelopes:
		c.Refuse(http.StatusBadRequest, failure.CodeParameterInvalid, web.Causes(e.Error()))
	case envelopes:
		failUnhandled(c.Call, err)
	case errors.As(err, &refusal) && refusal.Reason == noIdentity:
		c.deniedPage(http.StatusForbidden, noIdentity)
	case errors.As(err, &refusal) && c.B.Auth.WrapsRefusals:
		c.deniedPage(http.StatusForbidden, refusalText(refusal))
	case errors.As(err, &refusal):
		c.deniedPage(http.StatusForbidden, refusal.Reason)
	case errors.As(err, &e) && e.Flavour == naming.Argument:
		c.deniedPage(http.StatusBadRequest, web.Causes(e.Error()))
	case c.B.Auth.SwallowsFailures:
		c.deniedPage(http.StatusOK, "")
	default:
		c.deniedPage(http.StatusInternalServerError, c.B.Auth.FailurePrefix+err.Error())
	}
}

// refusalText returns the message of a refusal with its code.
func refusalText(r *accounts.Refusal) string {
	return fmt.Sprintf("Code: %d, Message: %s.", r.Status, r.Reason)
}

// deniedPage responds with an error page, or with an empty success. Over v1, configuration management always responds with the
// media type of JSON.
func (c call) deniedPage(status int, message string) {
	const typed = "application/json;charset=UTF-8"
	older := strings.HasPrefix(c.Path, "/v1/cs/")
	switch kind := c.Negotiate(false); {
	case older && !c.PrefersHTML() && (kind == "" && !c.B.Framework.PagesErrors || status == http.StatusOK):
		c.Writer.Header().Set("Content-Type", typed)
		c.Writer.WriteHeader(status)
	case older && !c.PrefersHTML():
		c.Writer = contentTypeWriter{c.Writer, typed}
		if kind == "" {
			c.IgnoreAccept()
		}
		c.ErrorPage(status, message)
	case status == http.StatusOK:
		c.StatusOnly(status)
	default:
		c.ErrorPage(status, message)
	}
}

// contentTypeWriter replaces the media type of the response.
type contentTypeWriter struct {
	http.ResponseWriter
	kind string
}

func (w contentTypeWriter) WriteHeader(status int) {
	w.Header().Set("Content-Type", w.kind)
	w.ResponseWriter.WriteHeader(status)
}
