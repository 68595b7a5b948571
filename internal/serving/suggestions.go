package serving

import (
	"fmt"
	"net/url"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

// suggestions returns commands to try.
func (o *Options) suggestions(t *fixtures.Target, line behaviour.Behaviour) string {
	base := "http://" + t.HTTP + t.ContextPath
	var b strings.Builder
	if o.Auth.Mode == "on" && o.Auth.Identity == "" && line.Auth.ShippedIdentity == "" {
		b.WriteString("As a real server of this line, it refuses all guarded HTTP requests until it has an identity for servers:\n" +
			"add --auth-identity serverIdentity:security.\n")
		return b.String()
	}
	b.WriteString("Try:\n")
	credentials := ""
	if o.Auth.Mode == "on" {
		user, password := "nacos", "nacos"
		if o.Auth.Admin != "" {
			user, password, _ = strings.Cut(o.Auth.Admin, ":")
		} else if !line.Auth.SeedsAdministrator {
			b.WriteString(o.createAdministrator(base, password, line.API.V3))
		}
		credentials = "&" + url.Values{"username": {user}, "password": {password}}.Encode()
	}
	instances := base + embedded.InstancePath(o.Line)
	fmt.Fprintf(&b, "  curl -X POST '%s?serviceName=demo&ip=10.0.0.1&port=8080%s'\n", instances, credentials)
	fmt.Fprintf(&b, "  curl '%s/list?serviceName=demo%s'\n", instances, credentials)
	return b.String()
}

// createAdministrator returns the commands that create the first administrator, for lines without a default one.
func (o *Options) createAdministrator(base, password string, v3 bool) string {
	path := "/v1/auth/users/admin"
	if v3 {
		path = "/v3/auth/user/admin"
	}
	wait := ""
	if o.Auth.Cache {
		wait = "  sleep 15 # until the server has read its users again\n"
	}
	return fmt.Sprintf("  curl -X POST '%s%s?password=%s'\n%s", base, path, password, wait)
}
