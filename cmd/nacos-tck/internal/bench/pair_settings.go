package bench

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/bench/scenario"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/internal/redact"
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

	for _, property := range s.properties {
		if name, _, hasValue := strings.Cut(property, "="); !hasValue || strings.TrimSpace(name) == "" {
			return exit.Usage("--b-property: expected name=value, found %q", redact.Command(property))
		}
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

// check returns an error if --b-login would measure nothing over HTTP or over gRPC.
func (s secondSettings) check(ctx context.Context, b *fixtures.Target) error {
	if !s.login {
		return nil
	}

	gap := authenticationGap(ctx, b)
	if gap == "" {
		return nil
	}
	return exit.Usage("--b-login: expected --b to refuse a request without a login, but %s: start it with %s=true",
		gap, fixtures.AuthenticationProperty)
}

// adviseOnFirst corrects the advice if the first server requires a login. With --b-login, adding --user would not help.
func (s secondSettings) adviseOnFirst(err error) error {
	cause, hasCause := errors.AsType[*fixtures.AddressError](err)
	if !s.login || !hasCause || !(api.Answer{Status: cause.Status}).IsForbidden() {
		return err
	}
	return exit.With(exit.Code(err),
		fmt.Errorf("%s: --b-login logs in only to --b. Swap the servers, or leave out --b-login if both have authentication", cause.Found))
}

// advise adds the flag that helps if the login has failed because a server has no authentication.
func (s secondSettings) advise(err error) error {
	cause, hasCause := errors.AsType[*fixtures.AddressError](err)
	if s.login || !hasCause || !cause.IsLogin {
		return err
	}
	return exit.With(exit.Code(err), fmt.Errorf("%w. If only one server has authentication, name it as --b and add --b-login", err))
}
