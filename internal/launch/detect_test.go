package launch

import (
	"io"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/fixtures"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// newServer answers as Nacos 1.4 does after its start: it refuses every login until it has read its users.
type newServer struct {
	readsUsers time.Time
	logins     atomic.Int32
	// isSince24 gives it the route that creates an administrator, which changes no existing user.
	isSince24 bool
}

func (s *newServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	switch {
	case s.isSince24 && strings.HasSuffix(r.URL.Path, "/admin"):
		io.WriteString(w, `{"code":409}`)
	case strings.Contains(r.URL.Path, "/v3/") || strings.HasSuffix(r.URL.Path, "/admin"):
		http.NotFound(w, r)
	case !strings.HasSuffix(r.URL.Path, "/login"):
		io.WriteString(w, `{"version":"1.4.8","name":"a","hosts":[]}`)
	default:
		s.login(w, r)
	}
}

func (s *newServer) login(w http.ResponseWriter, r *http.Request) {
	s.logins.Add(1)
	if time.Now().Before(s.readsUsers) || r.FormValue("password") != InitialPassword {
		http.Error(w, "unknown user!", http.StatusForbidden)
		return
	}
	io.WriteString(w, `{"accessToken":"a"}`)
}

func TestStartedServerReadsItsUsersLate(t *testing.T) {
	for _, test := range []struct {
		password  string
		isSince24 bool
		outcome   OmegaMatcher
	}{
		{InitialPassword, false, Succeed()},
		{"other", false, MatchError(ErrInitialPassword)},
		{InitialPassword, true, Succeed()},
		{"other", true, MatchError(HaveSuffix(passwordOfSchema))},
	} {
		synctest.Test(t, func(t *testing.T) {
			const address = "127.0.0.1:8848"
			network := new(memnet.Network)
			listener, _ := network.Listen(netip.MustParseAddrPort(address))
			server := http.Server{Handler: &newServer{readsUsers: time.Now().Add(5 * time.Second), isSince24: test.isSince24}}
			go server.Serve(listener)
			defer server.Close()
			o := Options{Official: true, Dial: network.Dial, Address: fixtures.Address{User: Administrator, Password: test.password}}
			_, err := o.detect(t.Context(), address)
			NewWithT(t).Expect(err).To(test.outcome, test.password)
		})
	}
}

func TestOnlyAStartedServerGetsAnAdministrator(t *testing.T) {
	g := NewWithT(t)
	var isCreated atomic.Bool
	site := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case isCreated.Load():
			(&newServer{isSince24: true}).ServeHTTP(w, r)
		case strings.HasSuffix(r.URL.Path, "/admin"):
			isCreated.Store(r.FormValue("password") == InitialPassword)
		default:
			(&newServer{readsUsers: time.Now().Add(time.Hour)}).ServeHTTP(w, r)
		}
	}))
	defer site.Close()

	start := func(user, password string) error {
		o := Options{Nodes: 1, Address: fixtures.Address{User: user, Password: password}}
		_, err := o.detect(t.Context(), site.Listener.Addr().String())
		return err
	}

	running := []fixtures.Address{{URL: site.URL, User: Administrator, Password: InitialPassword}}
	g.Expect(Connect(t.Context(), running, Options{})).Error().To(Satisfy(fixtures.IsLoginRefused))
	g.Expect(start("alice", InitialPassword)).To(Satisfy(fixtures.IsLoginRefused))
	g.Expect(isCreated.Load()).To(BeFalse())

	g.Expect(start(Administrator, InitialPassword)).To(Succeed())
	g.Expect(start(Administrator, "other")).To(MatchError(HaveSuffix("already has an administrator")))
}

func TestLoginIsRepeatedOnceAfterAWait(t *testing.T) {
	g, server := NewWithT(t), &newServer{readsUsers: time.Now().Add(accountCacheTime)}
	site := httptest.NewServer(server)
	defer site.Close()
	nodes := []fixtures.Address{{URL: site.URL, User: Administrator, Password: InitialPassword}}

	g.Expect(Connect(t.Context(), nodes, Options{})).Error().To(Satisfy(fixtures.IsLoginRefused))
	g.Expect(server.logins.Swap(0)).To(BeEquivalentTo(1))

	remote, err := Connect(t.Context(), nodes, Options{Wait: time.Minute})
	g.Expect(err).To(Succeed())
	defer remote.Close()
	g.Expect(server.logins.Load()).To(BeNumerically("<=", 2))
}
