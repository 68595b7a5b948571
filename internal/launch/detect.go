package launch

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// The login that Nacos before 2.4 creates by itself. Later releases keep the name.
const (
	Administrator   = "nacos"
	InitialPassword = "nacos"
)

// ErrInitialPassword means that the password of the administrator cannot be chosen.
var ErrInitialPassword = errors.New("expected the password " + InitialPassword + ", which Nacos before 2.4 has at the start")

// passwordOfSchema is for the schemas of database plugins, many of which still have the administrator of Nacos before 2.4.
const passwordOfSchema = "If the schema of your database creates that user, its password is usually " + InitialPassword

// accountCacheTime is how long Nacos may not know a new user.
const accountCacheTime = 15 * time.Second

// detect waits for the server at host:port, which may have been set up for HTTPS. It creates a missing administrator, so it is only
// for servers that this program has started.
func (o Options) detect(ctx context.Context, hostPort string) (*fixtures.Target, error) {
	await := func(a fixtures.Address) (*fixtures.Remote, error) {
		return fixtures.Await(ctx, cmp.Or(o.Wait, DefaultWait), a, o.Dial, o.Unsupported...)
	}
	address := o.Address
	address.URL = hostPort
	remote, err := await(address)
	if refused, isTLS := errors.AsType[*fixtures.TLSError](err); isTLS && refused.Address == hostPort {
		address.URL = "https://" + hostPort
		remote, err = await(address)
	}

	mayLackAdministrator := fixtures.IsLoginRefused(err) || (err != nil && o.Official)
	if mayLackAdministrator && address.User == Administrator {
		if problem := o.createAdministrator(ctx, address); problem != nil {
			return nil, errors.Join(err, problem)
		}
		poll.Until(ctx, 2*accountCacheTime, time.Second, func() bool {
			remote, err = await(address)
			return err == nil
		})
		if err != nil && o.Official && address.Password != InitialPassword {
			return nil, fmt.Errorf("%w. %s", err, passwordOfSchema)
		}
	}
	if err != nil {
		return nil, err
	}
	return remote.Target(), nil
}

// createAdministrator is for a new server that has refused the login.
func (o Options) createAdministrator(ctx context.Context, address fixtures.Address) error {
	target, err := address.Target()
	if err != nil {
		return err
	}
	target.Dial = o.Dial
	for _, v := range []*api.Version{api.V3, api.V1} {
		switch a := ask(ctx, target, v.CreateAdministrator(address.Password)); {
		case a.IsMissing():
			return errors.New("no administrator could be created")
		case hasAdministrator(a) && !o.Official && o.Nodes == 1:
			return errors.New("the server already has an administrator")
		case !a.LacksRoute(): // the login shows whether it has worked, here or at another node
			return nil
		}
	}
	if address.Password == InitialPassword { // the server has this user, but has not read it yet
		return nil
	}
	if !o.Official {
		return errors.New("the server has no route that creates an administrator")
	}
	return ErrInitialPassword
}

// hasAdministrator reads the answer to the creation of an administrator. Nacos reports the conflict in the body.
func hasAdministrator(a api.Answer) bool {
	return a.Status == http.StatusConflict || a.JSON()["code"] == float64(http.StatusConflict)
}
