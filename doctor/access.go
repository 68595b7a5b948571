package doctor

import (
	"cmp"
	"context"
	"net/http"
	"regexp"
	"slices"
	"strconv"

	"github.com/nacos-tck/nacos-tck/doctor/internal/libraries"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// logIn gets a token. If that fails, the Java client goes on without one, and so does the examination.
func (x *examination) logIn(ctx context.Context) {
	if x.target.User+x.target.AccessKey == "" {
		return
	}
	x.examined("login")
	x.loginError = x.target.LogIn(ctx)
	if x.Version != "" {
		x.Version = x.target.Version
	}
}

// loginRoute tries the only route over which Java clients before 3.0 log in. doctor itself also uses the other routes.
// Source: SecurityProxy and HttpLoginProcessor of 1.2.1 to 3.0.3.
func (x *examination) loginRoute(ctx context.Context) {
	if x.target.User == "" || x.loginError != nil || libraries.Major(x.ClientVersion) > 2 {
		return
	}
	request := api.V1.Login(x.target.User, x.target.Password)
	request.Path = "/v1/auth/users/login"
	r := x.send(ctx, request)
	isBlocked := r.LacksRoute() || r.isForbidden()
	if !isBlocked || !x.needsLogin(ctx) {
		return
	}
	const (
		title = "Java clients before 3.0 cannot log in: the server accepts the account, but not over their route."
		next  = "Let proxies pass this route, or use a server that has it."
	)
	if x.isJava && x.ClientVersion != "" {
		x.add(Problem, "login", title, r.String(), next)
		return
	}
	x.addUncertain("login", title, r.String(), next)
}

// loginOutcome reports a failed login that no read has suffered from.
func (x *examination) loginOutcome() {
	if x.loginError != nil && !slices.ContainsFunc(x.Findings, func(f Finding) bool { return f.ID == "login" }) {
		found, _ := splitAdvice(x.loginError)
		x.add(Note, "login", "The login fails, but the server answers without one.", found,
			"Remove the account ("+x.AccountSettings+"), or correct it. Java clients log the failure again and again, other clients stop.")
	}
}

// anyRead finds out whether the client can read at all.
func (x *examination) anyRead(ctx context.Context) {
	namespace := cmp.Or(x.Namespace, api.DefaultNamespace)
	instances, _, listed := x.readService(ctx, api.Service{Namespace: namespace, Group: api.DefaultGroup, Name: model.Probe})
	config, served := x.readConfig(ctx, api.Config{Namespace: x.Namespace, DataID: model.Probe})
	if x.lacksPermission(instances) && config.isForbidden() && x.Namespace == "" {
		x.skipped("reads, because the account has no rights in the namespace public (--namespace)")
		return
	}
	x.examined("reads over " + x.protocol())
	switch {
	case !listed && instances.lacksModule() && served.NotFound && libraries.Major(x.ClientVersion) != 1:
		x.refusal(Note, "services", namespace, instances)
	case !listed:
		x.serviceRefusal(ctx, namespace, instances)
	case !served.NotFound && served.Content == "":
		x.refusal(Note, configurations, namespace, config)
	}
}

func (x *examination) protocol() string {
	if x.api == api.GRPC {
		return "gRPC"
	}
	return "HTTP"
}

// code returns the HTTP status, or the error code over gRPC.
func (r response) code() int {
	if r.Type != "" {
		return api.GRPC.Result(r.Answer).Code
	}
	return r.Status
}

func (r response) isForbidden() bool {
	return r.code() == http.StatusUnauthorized || r.code() == http.StatusForbidden
}

// lacksModule reports whether the server does not know the request.
func (r response) lacksModule() bool {
	const noHandler = 302
	return r.Type != "" && r.code() == noHandler || r.Type == "" && r.LacksRoute()
}

// isLimited reports whether the server or a proxy has refused the request because there were too many.
func (r response) isLimited() bool {
	return tooManyCalls.MatchString(r.Body) || r.Status == http.StatusTooManyRequests
}

func (x *examination) rateLimit(level Level, r response) {
	x.add(level, "rate-limit", "The server or a proxy limits requests.", r.String(), "Raise the limit, or find the client that uses it up.")
}

var (
	badToken      = regexp.MustCompile(`(?i)token (is )?(invalid|expired)|invalid (token|signature)|user not found|unknown user`)
	oldMode       = regexp.MustCompile(`(?i)1\.X mode`)
	noIdentity    = regexp.MustCompile(`(?i)invalid server identity key or value`)
	badParameter  = regexp.MustCompile(`(?i)param check invalid|is illegal|invalid (dataId|group|tenant|namespace)`)
	tooManyCalls  = regexp.MustCompile(`(?i)flow restricted|too many requests`)
	answerOfNacos = regexp.MustCompile(`(?i)"timestamp"|"code"|whitelabel|user not found|authorization failed|token|unknown user`)
)

// lacksPermission reports whether the server knows the account, and refuses the request.
func (x *examination) lacksPermission(r response) bool {
	return r.isForbidden() && x.target.Credentials != nil && x.loginError == nil && !badToken.MatchString(r.Body) &&
		!noIdentity.MatchString(r.Body)
}

// isOtherServerOnGRPC reports whether only the gRPC port does not know the account, and adds that.
func (x *examination) isOtherServerOnGRPC(ctx context.Context, r response) bool {
	if x.api != api.GRPC || !r.isForbidden() || x.loginError != nil || !badToken.MatchString(r.Body) {
		return false
	}
	if _, listed := x.send(ctx, api.V1.ListInstances(api.Service{Namespace: x.Namespace, Name: model.Probe})).Hosts(); !listed {
		return false
	}
	x.otherServerOnGRPC("The main port serves the client, but " + r.String())
	return true
}

func (x *examination) otherServerOnGRPC(evidence string) {
	x.add(Problem, "grpc-port", "The gRPC port "+x.target.GRPC+" leads to another server than the main port.", evidence,
		"Look for another process that had the port first, or for a wrong forwarding. If both are nodes of one cluster, give them the "+
			"same database and the same settings below nacos.core.auth.")
}

// serviceRefusal explains why the client cannot read services. Before 2.3, the console stores a permission for public under the
// empty id. Clients send that id for configurations, but not for services. Source: alibaba/nacos#10347.
func (x *examination) serviceRefusal(ctx context.Context, namespace string, r response) {
	if x.isOtherServerOnGRPC(ctx, r) {
		return
	}
	if x.lacksPermission(r) && namespace == api.DefaultNamespace && x.target.IsRelease && release.Compare(x.Version, "2.3.0") < 0 {
		if _, served := x.readConfig(ctx, api.Config{DataID: model.Probe}); served.NotFound {
			x.add(Problem, "permission", "A permission for public that was given in the console does not count for services.",
				"The account may read configurations there, but "+r.String(),
				"Add the resource public:*:* to its role (POST /v1/auth/permissions), use another namespace, or upgrade to 2.3.")
			return
		}
	}
	x.refusal(Problem, "services", namespace, r)
}

// configurations is the data of a refusal that concerns the client of configurations.
const configurations = "configurations"

// refusal explains why the client cannot read or write something in a namespace.
func (x *examination) refusal(level Level, what, namespace string, r response) {
	switch {
	case r.isForbidden():
		x.forbidden(level, "read", what, namespace, r)
	case oldMode.MatchString(r.Body):
		x.add(level, "upgrade-mode", oldModeTitle, r.String(), oldModeAdvice)
	case r.lacksModule() && libraries.Major(x.ClientVersion) == 1 && libraries.Major(x.Version) > 2:
		x.add(level, "client-version", "Clients of 1.x cannot use this server.", r.String(),
			"Use a client of 2.x or later. Nacos 3.0 and 3.1 serve the old API with nacos.core.api.compatibility.client.enabled=true, "+
				"later releases need the legacy adapter.")
	case r.lacksModule():
		x.add(level, "function-mode", "The server does not serve "+what+".", r.String(),
			"Start it with all modules (without -f, FUNCTION_MODE or nacos.functionMode), and let proxies pass all its routes.")
	case badParameter.MatchString(r.Body):
		x.add(level, "invalid-name", "The server refuses a name.", r.String(),
			"Use only letters, digits and - _ . : in data ids and groups, no spaces or @@ in names of services, and the id of the namespace.")
	case r.isLimited():
		x.rateLimit(level, r)
	default:
		x.add(level, "server-error", "Clients cannot read "+what+".", r.String(),
			"Look for this error in nacos.log of the server, and in the log of a proxy before it.")
	}
}

// forbidden explains why the server refuses an action, such as to "read" the "services".
func (x *examination) forbidden(level Level, verb, what, namespace string, r response) {
	action := verb + " " + what
	switch {
	case noIdentity.MatchString(r.Body):
		x.add(level, "server-identity", "The server has authentication without a server identity, so it refuses the request for every account.", r.String(),
			"Set nacos.core.auth.server.identity.key and nacos.core.auth.server.identity.value to the same texts on all nodes.")
	case r.Type == "" && x.Version == fixtures.UnknownVersion && !answerOfNacos.MatchString(r.Body):
		x.add(level, "main-port", "Something that does not answer like Nacos refuses all requests.", r.String(),
			"Let the proxy or gateway pass the requests of this machine, or correct the address.")
	case x.loginError != nil:
		found, _ := splitAdvice(x.loginError)
		x.add(level, "login", "The server refuses the login of "+strconv.Quote(x.target.User)+".", found,
			"Correct the user or the password ("+x.AccountSettings+"). A new user works after 15 s. Since 2.4, a new server has no "+
				"user until the password of the administrator is set in the console.")
	case x.target.Credentials == nil && x.LateAccountAdvice != "" && what == configurations:
		x.add(level, "login", "The server needs a login, and the account comes too late for the client of configurations.",
			"The files have a user and a password, but the client starts before Spring has read them. "+r.String(), x.LateAccountAdvice)
	case x.target.Credentials == nil:
		x.add(level, "login", "The server needs a login, and the client has no account.", r.String(),
			"Log in with a user and a password ("+x.AccountSettings+").")
	case x.target.User != "" && badToken.MatchString(r.Body):
		x.add(level, "token", "The server refuses the token of its own login.", r.String(),
			"Give all nodes the same nacos.core.auth.plugin.nacos.token.secret.key and the same time, and let proxies pass the token.")
	default:
		x.add(level, "permission", "The account may not "+action+" in the namespace "+namespace+".", r.String(),
			"Give one of its roles that permission for the id of this namespace, or use the namespace that it has rights in. "+
				"A client that registers needs both read and write. Changes take up to 15 s.")
	}
}
