package auth

import (
	"net/http"
	"net/url"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/official"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// clientLogins has all official clients of a version of the API, because each scenario may get a server of its own.
func clientLogins(v *api.Version) scenario {
	var clients []official.Client
	for _, c := range append([]official.Client{official.Java3}, official.Clients...) {
		if c.API == v {
			clients = append(clients, c)
		}
	}

	s := scenario{
		ID:          "auth.official-clients",
		Description: "Each official client logs in as the user of the run, and asks for a service and a configuration.",
		Run: func(s *client.Session) {
			findScopes(s)
			isAdministrator := userOfRun(s).logIn(s, "own-login").GlobalAdmin
			s.Assume(isAdministrator == nil || *isAdministrator, "the check reads in the default namespace: name an administrator with --user")

			service := s.NewServiceIn("public", "login") // a subscription creates it
			for _, c := range clients {
				useAccount(s, c, service)
			}
		},
	}

	for _, c := range clients {
		s.Checks = append(s.Checks, c.Check("log-in", usesAccount(c)...))
	}
	return s
}

// useAccount logs in as the client does, and sends its reads.
func useAccount(s *client.Session, c official.Client, service api.Service) {
	u := userOfRun(s)
	account := official.Values{"{user}", url.QueryEscape(u.name), "{password}", url.QueryEscape(u.password)}

	token, isRefused := logInAs(s, c, account)
	if isRefused {
		return
	}

	naming := official.ForInstance(api.Instance{Service: service})
	config := official.ForConfig(api.Config{Group: client.ConfigGroup, DataID: s.Name("login")}, "unpublished")

	if c.API == api.GRPC {
		signed := s.As(client.Token(token))
		if p := c.Start(signed, c.ID, c.Naming); p != nil {
			p.Send("discover", c.Discover, naming)
		}
		if p := c.Start(signed, c.ID+"-config", c.Config); p != nil {
			p.Send("read", c.Read, config)
		}
		return
	}

	credentials := append(account, "{token}", url.QueryEscape(token)).Fill(c.Credentials)
	send := func(step, request string, headers map[string]string) {
		// The client adds its credentials to the body if there is one, and that is the end of the text.
		sendVerbatim(s, step, official.OverHTTP(strings.TrimSuffix(request, "&")+"&"+credentials, headers), token)
	}
	send(c.ID+".discover", naming.Fill(c.Discover), c.Naming.Headers)
	send(c.ID+"-config.read", config.Fill(c.Read), c.Config.Headers)
	send(c.ID+"-config.poll", config.Fill(c.Listen), withoutHolding(c.PollHeaders()))
}

// withoutHolding adds the header with which the Java client sends its first long poll.
func withoutHolding(headers map[string]string) map[string]string {
	headers["Long-Pulling-Timeout-No-Hangup"] = "true"
	return headers
}

// logInAs returns no token for a client that does not log in.
func logInAs(s *client.Session, c official.Client, account official.Values) (token string, isRefused bool) {
	for i, request := range c.Logins {
		r := official.OverHTTP(account.Fill(request), c.LoginHeaders)
		r.Feature = "" // servers without v1 keep its login
		a := sendVerbatim(s, c.ID+".login", r, "")

		isUnknown := a.Status == http.StatusNotFound || a.Status == http.StatusNotImplemented
		if isUnknown && i+1 < len(c.Logins) {
			continue
		}

		token, fault := c.Token(a)
		return token, fault != nil && !a.IsMissing()
	}
	return "", false
}

// sendVerbatim sends a request that has secrets in its target or its body.
func sendVerbatim(s *client.Session, step string, r api.Request, token string) api.Answer {
	return s.As(nil).WithoutDefaults().SendHiding(step, r, func(x *wire.HTTPExchange) {
		hideSecrets(x)

		path, query, hasQuery := strings.Cut(x.URL, "?")
		if hasQuery {
			hidden := redact.Form(query)
			x.URL = path + "?" + hidden
			x.Err = strings.ReplaceAll(x.Err, query, hidden)
			x.Body = strings.ReplaceAll(x.Body, query, hidden)
		}
		if token != "" {
			x.Body = strings.ReplaceAll(x.Body, token, "***")
		}
	})
}

func usesAccount(c official.Client) (finders []official.Finder) {
	logsIn := func(_ engine.History, a api.Answer) *match.Fault {
		_, fault := c.Token(a)
		return fault
	}
	// Other checks are about the content of these answers.
	isLetIn := func(_ engine.History, a api.Answer) *match.Fault {
		if a.IsRefused() || a.IsMissing() {
			return &match.Fault{Kind: reports.Refused}
		}
		return nil
	}
	getsList := func(_ engine.History, a api.Answer) *match.Fault {
		if _, isList := a.Hosts(); isList || a.IsNotFound() {
			return nil
		}
		return c.AcceptList(a)
	}

	// The clients share a scenario, so the log of an earlier release has that scenario without the clients that were added later.
	isRecorded := func(h engine.History) *match.Fault {
		suites.RequireRecorded(h, c.ID+".login")
		return nil
	}

	if len(c.Logins) > 0 {
		finders = append(finders, isRecorded, official.InLast(c.ID+".login", logsIn))
	}
	finders = append(finders,
		c.Connects(c.ID, c.ID+"-config"),
		official.InLast(c.ID+".discover", isLetIn),
		official.InLast(c.ID+".discover", getsList),
		official.InLast(c.ID+"-config.read", isLetIn))
	if c.API != api.GRPC {
		finders = append(finders, official.InLast(c.ID+"-config.poll", isLetIn))
	}
	return finders
}
