package doctor

import (
	"cmp"
	"context"
	"net"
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
		case needsLogin && !d.IsCertain:
			x.addUncertain("client-version", title, d.Evidence, d.Next)
		case needsLogin:
			x.add(Problem, "client-version", title, d.Evidence, d.Next)
		case d.IsCertain && x.target.User != "":
			x.add(Note, "client-version", title, d.Evidence, d.Next)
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

// releaseDefects names the defects of the Java client that matter with this server.
func (x *examination) releaseDefects() {
	usesServices := x.MayUseServices()
	if usesServices && libraries.Major(x.Version) > 0 {
		x.addClientDefects(libraries.UsesServices)
	}
	if usesServices && x.target.ContextPath != "/nacos" {
		x.addClientDefects(libraries.OtherContextPath)
	}
	if usesServices && needsDNS(x.target.HTTP) {
		x.addClientDefects(libraries.ServerByName)
	}
	if strings.HasPrefix(x.target.HTTP, "[") {
		x.addClientDefects(libraries.ServerByIPv6)
	}
}

// addClientDefects adds notes, because a library can bring another version than the build names.
func (x *examination) addClientDefects(when libraries.Situation) {
	for _, d := range libraries.JavaClient.Defects(x.ClientVersion, when) {
		x.add(Note, d.ID, d.Title, d.Evidence, d.Next)
		x.Incomplete = x.Incomplete || !d.IsCertain
	}
}

func needsDNS(address string) bool {
	host, _, _ := net.SplitHostPort(address)
	return net.ParseIP(host) == nil && !isLoopback(host)
}
