package main

import (
	"strings"

	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// authFlags configure authentication.
type authFlags struct {
	mode, secret, identity, admin string
	cache, hardened               bool
}

func (f *authFlags) register(flags *pflag.FlagSet) {
	flags.StringVar(&f.mode, "auth", "off", "authentication: on, off, or `shipped`, the default of this Nacos version (line 3.0: for administrators and the console, others: off)")
	flags.StringVar(&f.secret, "auth-secret", "", "secret that signs tokens: `base64` of at least 32 bytes, for example from openssl rand -base64 32")
	flags.StringVar(&f.identity, "auth-identity", "", "`header:value` that identifies other cluster nodes")
	flags.StringVar(&f.admin, "auth-admin", "", "create an administrator: `name:password`")
	flags.BoolVar(&f.cache, "auth-cache", true, "reload users, roles and permissions every 15 s, as Nacos does")
	flags.BoolVar(&f.hardened, "hardened", false, "also protect the routes that this version leaves open with --auth on")
}

func (f *authFlags) options() ([]refserver.Option, error) {
	a := refserver.Authentication{}
	var ok bool
	switch f.mode {
	case "on":
		a.Open, a.Admin, a.Console = true, true, true
	case "shipped":
		a.Shipped = true
	case "off":
		if f.secret != "" || f.identity != "" || f.hardened || !f.cache {
			return nil, exit.Usage("--auth-secret, --auth-identity, --auth-cache, --hardened: expected --auth on or shipped beside them")
		}
	default:
		return nil, exit.Usage("--auth: expected on, shipped or off, found %q", f.mode)
	}
	a.Secret, a.Uncached, a.Hardened = f.secret, !f.cache, f.hardened
	if a.IdentityKey, a.IdentityValue, ok = strings.Cut(f.identity, ":"); f.identity != "" && !ok {
		return nil, exit.Usage("--auth-identity: expected header:value, found %q", f.identity)
	}
	if a.Administrator, a.Password, ok = strings.Cut(f.admin, ":"); f.admin != "" && (!ok || a.Administrator == "" || a.Password == "") {
		return nil, exit.Usage("--auth-admin: expected name:password, neither of them empty")
	}
	return []refserver.Option{refserver.WithAuthentication(a)}, nil
}
