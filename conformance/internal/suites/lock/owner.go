package lock

import (
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire"
)

// owner uses one lock of Nacos 3.3. In the Java client each thread is an owner, so several share a connection.
type owner struct {
	holder
	name, lockType string
}

func (h holder) as(name, lockType string) owner {
	return owner{holder: h, name: name, lockType: lockType}
}

func (o owner) instance(lease time.Duration) *wire.LockInstance {
	instance := o.holder.instance("lock", lease)
	instance.Owner = new(wire.Text(o.name))
	instance.LockType = new(wire.Text(o.lockType))
	return instance
}

func (o owner) acquire(step string) bool { return o.send(step, wire.LockAcquire, o.instance(lease)) }

func (o owner) release(step string) { o.send(step, wire.LockRelease, o.instance(lease)) }

// wait joins the queue of the lock. A client in the queue sets retry when it asks again after a notification.
func (o owner) wait(step string, retry bool) bool {
	instance := o.instance(lease)
	instance.WaitTime = wire.Int(lease.Milliseconds())
	instance.WaiterRetry = wire.Bool(retry)
	return o.send(step, wire.LockAcquire, instance)
}

// ownership runs for each type of lock with owners. The variant names the type in ids.
func ownership(variant, lockType string) scenario {
	again := expect("non-reentrant", granted("a.acquire"), denied("a.again"))
	if lockType == wire.LockReentrant {
		again = expect("reentrant",
			granted("a.acquire"), granted("a.again"), granted("a.release-again"), denied("b.still-held"), granted("b.free"))
	}
	return scenario{
		ID:          "lock.ownership." + variant,
		Description: "Others release and acquire a lock while its owner holds it. Then the owner acquires it again, and releases it.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			shared := connect(s, "a")
			first := shared.as("first", lockType)
			thread := shared.as("thread", lockType)
			other := connect(s, "b").as("other", lockType)
			first.acquire("acquire")
			for _, o := range []owner{thread, other} {
				o.release("foreign-release")
				o.acquire("foreign-acquire")
			}
			if first.acquire("again") {
				first.release("release-again")
				other.acquire("still-held")
			}
			first.release("release")
			other.acquire("free")
			other.release("end")
		},
		Checks: []suites.Check{
			expect("owned.grpc-"+variant, granted("a.acquire"),
				denied("a.foreign-release"), denied("a.foreign-acquire"), denied("b.foreign-release"), denied("b.foreign-acquire"),
				granted("a.release"), granted("b.free")),
			again,
		},
	}
}

func renewal() scenario {
	const short = 4 * time.Second
	return scenario{
		ID:          "lock.renewal",
		Description: "The owner of a lock and another client renew it, and the other asks for it after the end of the first lease.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			a := connect(s, "a").as("first", wire.LockReentrant)
			b := connect(s, "b").as("other", wire.LockReentrant)
			start := s.Now()
			a.send("acquire", wire.LockAcquire, a.instance(short))
			acquired := s.Now()
			a.send("renew", wire.LockRenew, a.instance(lease))
			s.Require(s.Now().Sub(start) < short, "a renewal within the lease of %s is needed: the server has answered later", short)
			b.send("renew", wire.LockRenew, b.instance(time.Millisecond))
			s.SleepUntil(acquired, short+match.Grace)
			b.acquire("held")
			a.release("end")
		},
		Checks: []suites.Check{expect("renewed", granted("a.acquire"), granted("a.renew"), denied("b.renew"), denied("b.held"))},
	}
}

const notification = "LockNotificationRequest"

// notified matches if the client gets a notification that the lock is available for its owner after the step.
func notified(client, owner, since string) *match.MessageMatcher {
	return match.ReceiveMessage(client+"."+notification).Since(since).Where("with AVAILABLE for the owner "+owner, func(a match.Answer) bool {
		return a.JSON()["notificationType"] == wire.LockAvailable && a.JSON()["owner"] == owner
	})
}

func queue() scenario {
	return scenario{
		ID:          "lock.queue",
		Description: "Two clients wait for a lock. After its release, the former owner and the second of them ask before the first.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			a := connect(s, "a").as("first", wire.LockReentrant)
			b := connect(s, "b").as("second", wire.LockReentrant)
			c := connect(s, "c").as("third", wire.LockReentrant)
			a.acquire("acquire")
			b.wait("wait", false)
			c.wait("wait", false)
			a.release("release")
			b.Await(notification, patience)
			a.acquire("overtake")
			c.wait("overtake", true)
			b.wait("retry", true)
			b.release("release")
			c.Await(notification, patience)
			c.wait("retry", true)
			c.release("end")
		},
		Checks: []suites.Check{
			expect("waiter-notified", granted("a.acquire"), denied("b.wait"), notified("b", "second", "a.release")),
			expect("first-come", granted("a.release"), denied("a.overtake"), denied("c.overtake"), granted("b.retry"), granted("c.retry")),
		},
	}
}

func disconnection() scenario {
	return scenario{
		ID:          "lock.disconnection",
		Description: "A client closes its connection while it holds a lock, and another asks for the lock until it gets it.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			a := connect(s, "a").as("first", wire.LockReentrant)
			b := connect(s, "b").as("other", wire.LockReentrant)
			a.acquire("acquire")
			b.acquire("held")
			a.Close()
			s.WatchEvery(retryInterval, patience, func() bool { return b.acquire("acquire") })
			b.release("end")
		},
		Checks: []suites.Check{expect("ends-with-connection", granted("a.acquire"), denied("b.held"), freed("b.acquire", "a.closed"))},
	}
}
