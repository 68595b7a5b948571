package serve

import (
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// Auth configures authentication.
type Auth struct {
	Mode, Secret, Identity, Admin string
	Cache, Hardened               bool
	// ModeGiven is false if Mode is only the default, which does not hold for the copy of a protected server.
	ModeGiven bool

	// The other fields come from the variables of the image. switches, unless nil, replace the switches of Mode.
	isOfImage bool
	switches  *switches
	tokenLife time.Duration
	// withoutVariables has the flags alone. It is nil outside the image.
	withoutVariables *Auth
}

// switches say which APIs need a login.
type switches struct{ clients, admin, console bool }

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
		hasSettings := o.Secret != "" || o.Identity != "" || !o.Cache
		if o.Hardened || (hasSettings && !o.isOfImage) {
			return nil, exit.Usage("--auth-secret, --auth-identity, --auth-cache, --hardened: expected --auth on or shipped beside them")
		}
	default:
		return nil, exit.Usage("--auth: expected on, shipped or off, found %q", o.Mode)
	}

	if o.switches != nil {
		a.Shipped = false
		a.Open = o.switches.clients
		a.Admin = o.switches.admin
		a.Console = o.switches.console
	}

	a.TokenLife = o.tokenLife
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
