package doctor

import (
	"cmp"
	"context"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// isAtLeast compares a version of a client library, which can have four numbers, with some numbers.
func isAtLeast(version string, least ...int) bool {
	return slices.Compare(release.Numbers(version), least) >= 0
}

// knownLoginDefects are those of old Java clients, which the login of the doctor does not have. Sources: SecurityProxy of these releases,
// and alibaba/nacos#2462, #2831, #3992 and #7067.
var knownLoginDefects = []struct {
	clients *regexp.Regexp
	// password matches those that the defect concerns.
	password *regexp.Regexp
	effect   string
}{
	{
		clients: regexp.MustCompile(`^1\.[01]\.`), password: regexp.MustCompile(``),
		effect: "Clients before 1.2.0 cannot log in.",
	},
	{
		clients: regexp.MustCompile(`^1\.2\.0$`), password: regexp.MustCompile(``),
		effect: "With Spring Cloud Alibaba, client 1.2.0 sends its login without the context path, unless context-path is set.",
	},
	{
		clients: regexp.MustCompile(`^1\.(2\.\d|3\.0)$`), password: regexp.MustCompile(`[&+%]`),
		effect: "Clients up to 1.3.0 do not encode the password, and this one has one of & + %.",
	},
	{
		clients: regexp.MustCompile(`^1\.3\.[1-3]$`), password: regexp.MustCompile(`[^\w.*-]`),
		effect: "Clients 1.3.1 to 1.3.3 encode the password twice, and this one has special characters.",
	},
}

// loginDefect is a reason why a client does not log in, and its remedy.
type loginDefect struct {
	effect, next string
	// isUncertain makes it a note, and only for a server that needs a login.
	isUncertain bool
}

// hostWithoutPort matches such an entry in a list of servers.
var hostWithoutPort = regexp.MustCompile(`(^|[,;])\s*[\w.-]+\s*($|[,;])`)

// addLoginDefects adds those of the client's version. servers is its address as the user has written it.
func (c *client) addLoginDefects(servers string, usesServices bool) {
	for _, d := range knownLoginDefects {
		if d.clients.MatchString(c.clientVersion) && d.password.MatchString(c.address.Password) {
			c.loginDefects = append(c.loginDefects, loginDefect{effect: d.effect, next: "Use client 1.4.1 or later."})
		}
	}
	if usesServices {
		c.addLoginAtPort80(servers)
	}
}

// addLoginAtPort80 adds a defect of old clients for services.
func (c *client) addLoginAtPort80(servers string) {
	isJava := strings.Contains(c.clientVersion, ".")
	if isJava && !isAtLeast(c.clientVersion, 2, 2, 1) && hostWithoutPort.MatchString(servers) {
		c.loginDefects = append(c.loginDefects, loginDefect{ // Source: SecurityProxy and HttpLoginProcessor
			effect: "For services, clients before 2.2.1 send their login to port 80 if the address has no port.",
			next:   "Write the port in the address, as in nacos:8848.",
		})
	}
}

// clientDefects names what keeps the user's client from logging in even with the right account.
func (x *examination) clientDefects(ctx context.Context) {
	if x.target.User != "" {
		x.loginOfPythonSDK()
	}
	if len(x.loginDefects) == 0 {
		return
	}
	const title = "The login of this client has a known defect."
	needsLogin := x.needsLogin(ctx)
	for _, d := range x.loginDefects {
		switch {
		case needsLogin && d.isUncertain:
			x.addUncertain("client-version", title, d.effect, d.next)
		case needsLogin:
			x.add(Problem, "client-version", title, d.effect, d.next)
		case !d.isUncertain && x.target.User != "":
			x.add(Note, "client-version", title, d.effect, d.next)
		}
	}
}

// loginOfPythonSDK is a note, because doctor does not know the language of the client.
// Sources: auth_client.py of nacos-sdk-python 2.0.6 to 3.2.0, and alibaba/nacos#14583.
func (x *examination) loginOfPythonSDK() {
	if x.target.ContextPath == "/nacos" || x.isJava {
		return
	}
	x.add(Note, "client-version", "The Python SDK up to 3.0.4 cannot log in to this server.",
		"That SDK always sends its login below /nacos, and the server answers below "+cmp.Or(x.target.ContextPath, "/")+".",
		"If your client is nacos-sdk-python, use 3.2.0 or later, and set its context_path.")
}

func (x *examination) needsLogin(ctx context.Context) bool {
	options := x.target.HTTPOptions()
	options.Credentials = nil
	list := func(v *api.Version) api.Answer {
		return api.HTTPAnswer(options.Send(ctx, v.ListInstances(api.Service{Name: probe}).HTTPRequest, timeout))
	}
	answer := list(api.V1)
	if answer.LacksRoute() && generation(x.Version) > 2 {
		answer = list(api.V3)
	}
	return answer.IsForbidden()
}
