// Package lock is the suite of its area: the distributed locks of Nacos 3.
package lock

import (
	"slices"
	"time"

	"github.com/onsi/gomega"
	"github.com/onsi/gomega/types"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

type scenario = suites.Scenario

var expect = suites.Expect

// Suite returns the suite.
func Suite() engine.Suite[*fixtures.Target] {
	return suites.NewSuite("lock", []scenario{
		exclusion(), race(), expiry("expires", 3*time.Second, 3*time.Second), expiry("default-lease", -time.Millisecond, 30*time.Second),
		ownership("reentrant", wire.LockReentrant), ownership("non-reentrant", wire.LockNonReentrant), renewal(), queue(), disconnection(),
		cancellation(), endOfLease(), endOfWait(),
	})
}

const (
	// lease is long enough for a slow server. A killed run leaves its locks for this time.
	lease = time.Minute
	// patience is how long a client waits for what the catalogue expects within 5 s.
	patience      = 7 * time.Second
	retryInterval = 500 * time.Millisecond
)

// holder is a client of locks.
type holder struct {
	*client.Connection
	s *client.Session
}

// connect ends the scenario if the server has no locks.
func connect(s *client.Session, name string) holder {
	c := s.Dial(name)
	setup := client.NamingSetup()
	setup.Labels["module"] = "lock"
	c.SetUp(setup)
	s.Assume(c.Announces("lock"), "the server does not announce the ability lock")
	return holder{Connection: c, s: s}
}

func (h holder) instance(key string, lease time.Duration) *wire.LockInstance {
	return &wire.LockInstance{
		Key: new(wire.Text(h.s.Name(key))), LockType: new(wire.Text(wire.LockMutex)), ExpiredTime: new(wire.Int(lease.Milliseconds())),
	}
}

func (h holder) send(step, operation string, instance *wire.LockInstance) bool {
	return isGranted(h.Request(step, wire.LockOperationRequest{
		Request: wire.NewRequest("lock"), LockOperationEnum: new(wire.Text(operation)), LockInstance: instance,
	}))
}

func (h holder) acquire(step, key string, lease time.Duration) bool {
	return h.send(step, wire.LockAcquire, h.instance(key, lease))
}

func (h holder) release(step, key string) { h.send(step, wire.LockRelease, h.instance(key, lease)) }

func isGranted(a api.Answer) bool { return a.Acknowledged() && a.JSON()["result"] == true }

func granted(step string) types.GomegaMatcher {
	return match.HaveResponse(step).Satisfying("the result true", func(a match.Answer) bool { return isGranted(a.Answer) })
}

func denied(step string) types.GomegaMatcher {
	return match.HaveResponse(step).Satisfying("the result false", func(a match.Answer) bool { return a.Acknowledged() && !isGranted(a.Answer) })
}

// freed matches if one of the requests with a name gets the lock within the window after a step.
func freed(request, since string) types.GomegaMatcher {
	return match.ReceiveMessage(request).Since(since).Reporting("the lock was free").
		Where("with the result true", func(a match.Answer) bool { return isGranted(a.Answer) })
}

func exclusion() scenario {
	return scenario{
		ID:          "lock.exclusion",
		Description: "A client asks for a lock while another holds it, for another lock, and for the first after its release.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			a := connect(s, "a")
			b := connect(s, "b")
			a.acquire("free", "lock", lease)
			b.acquire("held", "lock", lease)
			b.acquire("other", "other", lease)
			a.release("release", "lock")
			b.acquire("released", "lock", lease)
			b.release("end", "lock")
			b.release("end", "other")
		},
		Checks: []suites.Check{
			expect("exclusive.grpc-held", granted("a.free"), denied("b.held")),
			expect("identity", granted("a.free"), granted("b.other")),
			expect("released", granted("a.free"), granted("a.release"), granted("b.released")),
		},
	}
}

func race() scenario {
	names := []string{"a", "b", "c", "d"}
	return scenario{
		ID:          "lock.race",
		Description: "Four clients ask for one lock at the same time.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			var attempts, releases []func()
			for _, name := range names {
				h := connect(s, name)
				attempts = append(attempts, func() { h.acquire("acquire", "lock", lease) })
				releases = append(releases, func() { h.release("end", "lock") })
			}
			s.Parallel(attempts...)
			s.Parallel(releases...)
		},
		Checks: []suites.Check{
			suites.NewCheck("exclusive.grpc-race", func(g gomega.Gomega, h engine.History) {
				winners := slices.DeleteFunc(slices.Clone(names), func(name string) bool {
					won, _ := granted(name + ".acquire").Match(h)
					return !won
				})
				g.Expect(h).To(match.HaveResponse("a.acquire").Satisfying("one client with the lock, found "+match.List(winners),
					func(match.Answer) bool { return len(winners) == 1 }))
			}),
		},
	}
}

// expiry asks for a lease, which the server should take as the effective one.
func expiry(requirement string, asked, effective time.Duration) scenario {
	const margin = 4 * time.Second
	return scenario{
		ID:          "lock." + requirement,
		Description: "A client never releases its lock, and another asks for it until it gets it.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			a := connect(s, "a")
			b := connect(s, "b")
			a.acquire("acquire", "lock", asked)
			s.WatchEvery(retryInterval, effective+margin, func() bool { return b.acquire("acquire", "lock", lease) })
			b.release("end", "lock")
		},
		Checks: []suites.Check{expect(requirement, freed("b.acquire", "a.acquire"))},
	}
}
