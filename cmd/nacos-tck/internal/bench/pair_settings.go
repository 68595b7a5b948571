package bench

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/bench/scenario"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// secondSettings are the settings that only the second server of a pair gets.
type secondSettings struct {
	login      bool
	properties []string
	jvmOptions []string
}

func (s *secondSettings) register(flags *pflag.FlagSet) {
	flags.BoolVar(&s.login, "b-login", false, "use authentication only on --b, to measure its cost")
	flags.StringArrayVar(&s.properties, "b-property", nil, "like --property, but only for --b: `name=value`")
	flags.StringArrayVar(&s.jvmOptions, "b-jvm-option", nil, "like --jvm-option, but this `option` is only for --b")
}

// apply changes two complete specs.
func (s secondSettings) apply(a, b *target.Spec) error {
	if len(s.properties)+len(s.jvmOptions) > 0 && b.Kind() != target.Distribution {
		return exit.Usage("--b-property and --b-jvm-option: expected a distribution as --b: name one, or start both servers with their settings yourself")
	}

	b.Properties = slices.Concat(b.Properties, s.properties)
	b.JVMOptions = slices.Concat(b.JVMOptions, s.jvmOptions)
	if !s.login {
		return nil
	}

	a.User = ""
	a.Password = ""
	a.AccessKey = ""
	a.SecretKey = ""
	if b.AccessKey != "" {
		return nil
	}

	canLogIn := logInToBoth(b)
	if !canLogIn {
		return exit.Usage("--b-login: expected an account on --b, found none: add --user and --password")
	}
	return nil
}

// needs returns the scenario for which each server is opened.
func (s secondSettings) needs(both *scenario.Scenario) (a, b *scenario.Scenario) {
	if !s.login {
		return both, both
	}

	a = new(*both)
	a.Authentication = false
	b = new(*both)
	b.Authentication = true
	return a, b
}

// check returns an error if --b-login would measure nothing. A server can accept a login even if its authentication is off.
func (s secondSettings) check(ctx context.Context, b *fixtures.Target) error {
	if !s.login || requiresLogin(ctx, b) {
		return nil
	}
	return exit.Usage("--b-login: expected --b to refuse a request without a login, but it does not: start it with %s=true",
		fixtures.AuthenticationProperty)
}

// requiresLogin reports whether a server forbids a client's read without credentials.
func requiresLogin(ctx context.Context, t *fixtures.Target) bool {
	const timeout = 30 * time.Second
	anonymous := t.HTTPOptions()
	anonymous.Credentials = nil

	for _, version := range []*api.Version{api.V1, api.V3} {
		read := version.ListInstances(api.Service{Namespace: api.DefaultNamespace, Group: api.DefaultGroup, Name: "nacos-tck-probe"})
		answer := api.HTTPAnswer(anonymous.Send(ctx, read.HTTPRequest, timeout))
		if answer.IsForbidden() {
			return true
		}
	}
	return false
}

// advise adds the flag that helps if the login has failed because a server has no authentication.
func (s secondSettings) advise(err error) error {
	cause, hasCause := errors.AsType[*fixtures.AddressError](err)
	if s.login || !hasCause || !cause.IsLogin {
		return err
	}
	return exit.With(exit.Code(err), fmt.Errorf("%w. If only one server has authentication, name it as --b and add --b-login", err))
}
