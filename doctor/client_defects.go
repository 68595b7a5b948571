package doctor

import (
	"cmp"
	"context"
	"net"
	"regexp"
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/libraries"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// clientDefects names what keeps the user's client from logging in even with the right account.
func (x *examination) clientDefects(ctx context.Context) {
	if x.target.User != "" {
		x.loginOfPythonSDK()
	}
	if len(x.LoginDefects) == 0 {
		return
	}
	const title = "The login of this client has a known defect."
	needsLogin := x.needsLogin(ctx)
	for _, d := range x.LoginDefects {
		switch {
		case needsLogin && d.IsUncertain:
			x.addUncertain("client-version", title, d.Effect, d.Next)
		case needsLogin:
			x.add(Problem, "client-version", title, d.Effect, d.Next)
		case !d.IsUncertain && x.target.User != "":
			x.add(Note, "client-version", title, d.Effect, d.Next)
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
		return api.HTTPAnswer(options.Send(ctx, v.ListInstances(api.Service{Name: model.Probe}).HTTPRequest, timeout))
	}
	answer := list(api.V1)
	if answer.LacksRoute() && libraries.Major(x.Version) > 2 {
		answer = list(api.V3)
	}
	return answer.IsForbidden()
}

// knownClientDefects are those of Java clients apart from their login. Each has a condition, so that other users of the release get no note.
var knownClientDefects = []struct {
	clients             *regexp.Regexp
	applies             func(*examination) bool
	title, reason, next string
}{
	{ // Source: NamingProxy.registerService, and alibaba/nacos#930
		clients: regexp.MustCompile(`^0\.[1-7]\.`),
		applies: func(x *examination) bool { return x.MayUseServices() && libraries.Major(x.Version) > 0 },
		title:   "Clients before 0.8.0 cannot register with this server.",
		reason:  "They send PUT, with which servers since 1.0 only update an instance.",
		next:    "Upgrade the client, or the starter that brings it.",
	},
	{ // Source: InitUtils.initWebRootContext
		clients: regexp.MustCompile(`^1\.([0-3]\.|4\.0)`),
		applies: func(x *examination) bool { return x.MayUseServices() && x.target.ContextPath != "/nacos" },
		title:   "For services, clients before 1.4.1 ignore the context path in their settings.",
		reason:  "The server does not answer below /nacos.",
		next:    "Name the path with -Dnacos.naming.web.context, or use client 1.4.2 or later.",
	},
	{ // Source: IPUtil.splitIPPortStr, BeatReactor, and alibaba/nacos#5291
		clients: regexp.MustCompile(`^1\.4\.1$`),
		applies: func(x *examination) bool { return x.MayUseServices() && needsDNS(x.target.HTTP) },
		title:   "After one failed DNS query, client 1.4.1 sends no more heartbeats, and the server removes its instances.",
		reason:  "The address of the server is a name.",
		next:    "Use client 1.4.2 or later.",
	},
	{ // Source: RpcClient.resolveServerInfo, and alibaba/spring-cloud-alibaba#3805
		clients: regexp.MustCompile(`^2\.(0\.|1\.[01]$)`),
		applies: func(x *examination) bool { return strings.HasPrefix(x.target.HTTP, "[") },
		title:   "Clients 2.0.0 to 2.1.1 cannot connect to an IPv6 address.",
		reason:  "They take its first colon for the start of the port.",
		next:    "Use client 2.1.2 or later, or a host name.",
	},
}

// releaseDefects adds notes, because a library can bring another version than the build names.
func (x *examination) releaseDefects() {
	for _, d := range knownClientDefects {
		if d.clients.MatchString(x.ClientVersion) && d.applies(x) {
			x.addUncertain("client-version", d.title, d.reason+" The client has version "+x.ClientVersion+".", d.next)
		}
	}
}

// droppedList is for a service without usable instances. Source: ServiceInfo.validate of 0.2.1-RC1 and 0.2.1, and alibaba/nacos#836.
func (x *examination) droppedList() {
	if x.ClientVersion == "0.2.1" || x.ClientVersion == "0.2.1-RC1" {
		x.add(Note, "client-version", "Client 0.2.1-RC1 ignores a list without a usable instance, even in getAllInstances.",
			"The client has version "+x.ClientVersion+". The starter 0.2.1 for Spring Boot brings 0.2.1-RC1.",
			"Use client 0.8.0 or later: earlier ones also cannot register with servers since 1.0.")
	}
}

func needsDNS(address string) bool {
	host, _, _ := net.SplitHostPort(address)
	return net.ParseIP(host) == nil && !isLoopback(host)
}
