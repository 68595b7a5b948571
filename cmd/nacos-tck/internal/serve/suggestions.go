package serve

import (
	"fmt"
	"net/url"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

// suggestions returns commands to try.
func (o *Options) suggestions(t *fixtures.Target, line behaviour.Behaviour) string {
	base := o.url(t.HTTP) + t.ContextPath
	var b strings.Builder
	if o.Auth.Mode == "on" && o.Auth.Identity == "" && line.Auth.ShippedIdentity == "" {
		b.WriteString("As a real server of this line, it refuses all guarded HTTP requests until it has an identity for servers:\n" +
			"add --auth-identity serverIdentity:security.\n")
		return b.String()
	}
	if o.State.origin != nil && o.Auth.Mode == "on" {
		return "Users keep their passwords if the snapshot has the hashes, and --auth-admin name:password adds an administrator.\n" +
			"With --auth off, everybody who reaches the server can read the copy.\n"
	}
	b.WriteString("Try:\n")
	credentials := ""
	flags := o.curlFlags()
	if o.Auth.Mode == "on" && o.Auth.Admin != "" {
		// The output often ends up in logs, so it must not contain the password.
		b.WriteString("  # first set NACOS_TCK_PASSWORD to the password of --auth-admin\n")
		user, _, _ := strings.Cut(o.Auth.Admin, ":")
		credentials = "&username=" + url.QueryEscape(user)
		flags += ` -G --data-urlencode "password=$NACOS_TCK_PASSWORD"`
	} else if o.Auth.Mode == "on" {
		if !line.Auth.SeedsAdministrator {
			b.WriteString(o.createAdministrator(base, line.API.V3))
		}
		credentials = "&password=nacos&username=nacos"
	}
	instances := base + embedded.InstancePath(o.Line)
	fmt.Fprintf(&b, "  curl -X POST '%s?serviceName=demo&ip=10.0.0.1&port=8080%s'%s\n", instances, credentials, flags)
	fmt.Fprintf(&b, "  curl '%s/list?serviceName=demo%s'%s\n", instances, credentials, flags)
	return b.String()
}

// createAdministrator returns the commands that create the first administrator, for lines without a default one.
func (o *Options) createAdministrator(base string, v3 bool) string {
	path := "/v1/auth/users/admin"
	if v3 {
		path = "/v3/auth/user/admin"
	}
	wait := ""
	if o.Auth.Cache {
		wait = "  sleep 15 # until the server has read its users again\n"
	}
	return fmt.Sprintf("  curl -X POST '%s%s?password=nacos'%s\n%s", base, path, o.curlFlags(), wait)
}

// curlFlags returns what curl needs for HTTPS. The files of a client certificate are placeholders.
func (o *Options) curlFlags() string {
	if !o.TLS.HTTPS {
		return ""
	}
	flags := " --cacert " + plaintext.ShellWord(o.TLS.Cert)
	if o.TLS.ClientCA != "" {
		flags += " --cert CLIENT.pem --key CLIENT-KEY.pem"
	}
	return flags
}
