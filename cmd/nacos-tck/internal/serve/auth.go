package serve

import (
	"strings"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// Auth configures authentication.
type Auth struct {
	Mode, Secret, Identity, Admin string
	Cache, Hardened               bool
}

func (o *Auth) options() ([]refserver.Option, error) {
	a := refserver.Authentication{}
	var ok bool
	switch o.Mode {
	case "on":
		a.Open = true
		a.Admin = true
		a.Console = true
	case "shipped":
		a.Shipped = true
	case "off":
		if o.Secret != "" || o.Identity != "" || o.Hardened || !o.Cache {
			return nil, exit.Usage("--auth-secret, --auth-identity, --auth-cache, --hardened: expected --auth on or shipped beside them")
		}
	default:
		return nil, exit.Usage("--auth: expected on, shipped or off, found %q", o.Mode)
	}
	a.Secret = o.Secret
	a.Uncached = !o.Cache
	a.Hardened = o.Hardened
	if a.IdentityKey, a.IdentityValue, ok = strings.Cut(o.Identity, ":"); o.Identity != "" && !ok {
		return nil, exit.Usage("--auth-identity: expected header:value, found %q", o.Identity)
	}
	if a.Administrator, a.Password, ok = strings.Cut(o.Admin, ":"); o.Admin != "" && (!ok || a.Administrator == "" || a.Password == "") {
		return nil, exit.Usage("--auth-admin: expected name:password, neither of them empty")
	}
	return []refserver.Option{refserver.WithAuthentication(a)}, nil
}
