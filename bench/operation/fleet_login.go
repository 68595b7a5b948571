package operation

import (
	"context"
	"errors"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/session/javaclient"
	"github.com/nacos-tck/nacos-tck/internal/poll"
)

// clientsPerApplication counts the naming client and the configuration client, each of which logs in.
const clientsPerApplication = 2

// fleetLogin is the login of all applications. They send it because checking a password is costly for a server. Their other requests
// have the token of the session, which costs the server the same as a token of their own.
type fleetLogin struct {
	request  request
	lifetime time.Duration
}

func (f *Fleet) prepareLogin(ctx context.Context) error {
	if !f.session.logsIn() {
		return nil
	}

	message, lifetime, err := f.session.findLogin(ctx)
	f.login = &fleetLogin{request: f.session.lazyRequest(func() ([]byte, error) { return message, nil }), lifetime: lifetime}
	return err
}

// runLogins logs in for both clients, at the start and before each token expires.
func (a *application) runLogins() {
	for a.alive.Err() == nil {
		pool := a.newPool(&clientState{}, 0) // Java tries the nodes in the order of its list
		pause := javaclient.TokenUse(a.fleet.login.lifetime)

		if err := a.logIn(pool); err != nil {
			a.login.fail(err)
			pause = javaclient.LoginCheckInterval
		} else {
			a.login.isReady.Store(true)
		}

		// A client of 1.x sends its next requests over this connection, so the pool of its naming client stands for it.
		kept := min(pause, javaclient.KeepAlive)
		if a.is1x {
			kept = 0
		}
		poll.Sleep(a.alive, kept)
		pool.close()
		poll.Sleep(a.alive, pause-kept)
	}
}

func (a *application) logIn(pool *httpPool) error {
	for range clientsPerApplication {
		err := a.fleet.call(a.alive, "log in", func() error {
			body, err := pool.exchange(a.alive, a.fleet.login.request)
			if _, isRefusal := errors.AsType[*refusal](err); isRefusal {
				return errNoToken
			}
			if err == nil && !hasToken(body) {
				return errNoToken
			}
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}
