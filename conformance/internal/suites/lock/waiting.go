package lock

import (
	"fmt"
	"time"

	"github.com/onsi/gomega/types"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire"
)

// briefTime is a lease or a wait time that ends during its scenario.
const briefTime = 4 * time.Second

func queuedAt(step string, position float64) types.GomegaMatcher {
	return match.HaveResponse(step).Satisfying(fmt.Sprintf("the waitPosition %g", position), func(a match.Answer) bool {
		result, _ := a.JSON()["lockResult"].(map[string]any)
		return result["waitPosition"] == position
	})
}

func cancellation() scenario {
	return scenario{
		ID:          "lock.cancellation",
		Description: "Two clients wait for a lock. The first of them cancels its wait, and then the owner releases the lock.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			a := connect(s, "a").as("first", wire.LockReentrant)
			b := connect(s, "b").as("second", wire.LockReentrant)
			c := connect(s, "c").as("third", wire.LockReentrant)
			a.acquire("acquire")
			b.wait("wait", false)
			c.wait("wait", false)

			b.send("cancel", wire.LockCancelWait, b.instance(lease))
			a.release("release")

			c.Await(notification, patience)
			c.wait("retry", true)
			c.release("end")
		},
		Checks: []suites.Check{
			expect("wait-position", granted("a.acquire"), queuedAt("b.wait", 0), queuedAt("c.wait", 1)),
			expect("wait-cancelled", denied("b.wait"), granted("a.release"), granted("c.retry")),
		},
	}
}

func endOfLease() scenario {
	return scenario{
		ID:          "lock.end-of-lease",
		Description: "A client waits for a lock that its owner never releases.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			a := connect(s, "a").as("first", wire.LockReentrant)
			b := connect(s, "b").as("second", wire.LockReentrant)

			start := s.Now()
			a.send("acquire", wire.LockAcquire, a.instance(briefTime))
			b.wait("wait", false)
			s.Require(s.Now().Sub(start) < briefTime, "a wait within the lease of %s is needed: the server has answered later", briefTime)

			// Nacos also notifies the first waiter whenever any other client of locks disconnects. So, like the Java client, this one
			// asks again after each notification, and only then.
			deadline := start.Add(briefTime + patience)
			for count := 1; b.AwaitCount(notification, count, deadline.Sub(s.Now())); count++ {
				if b.wait("retry", true) || s.Now().After(deadline) {
					break
				}
			}
			b.release("end")
		},
		Checks: []suites.Check{
			expect("waiter-follows-lease", denied("b.wait"),
				notified("b", "second", "a.acquire").Within(engine.Window{Until: briefTime + patience}), freed("b.retry", "a.acquire")),
		},
	}
}

func endOfWait() scenario {
	return scenario{
		ID:          "lock.end-of-wait",
		Description: "The wait time of a client ends while the lock is held. Then the owner releases the lock, and acquires it again.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			a := connect(s, "a").as("first", wire.LockReentrant)
			b := connect(s, "b").as("second", wire.LockReentrant)
			a.acquire("acquire")

			waiting := b.instance(lease)
			waiting.WaitTime = wire.Int(briefTime.Milliseconds())
			b.send("wait", wire.LockAcquire, waiting)
			s.Sleep(briefTime + patience) // Nacos sends nothing when a wait ends, and any request of the client would renew it

			a.release("release")
			a.acquire("again")
			a.release("end")
		},
		Checks: []suites.Check{
			expect("wait-ends", denied("b.wait"), granted("a.release"), granted("a.again")),
		},
	}
}
