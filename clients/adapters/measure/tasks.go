package main

import (
	"errors"
	"fmt"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
)

// task is something that an application does. It judges only what the application sees.
type task struct {
	name string
	// column is the task of the table of clients that it belongs to.
	column string
	kind   adapter.Capability
	// isOptional is true for a task that some SDKs cannot do on Nacos either.
	isOptional bool
	run        func(a *application) error
}

var (
	registering      = &task{name: "register", column: "register", kind: adapter.Naming, run: register}
	stayingAlive     = &task{name: "stay alive", column: "stay-alive", kind: adapter.Naming, run: stayAlive}
	discovering      = &task{name: "discover", column: "discover", kind: adapter.Naming, run: discover}
	querying         = &task{name: "query", column: "discover", kind: adapter.Naming, run: query}
	subscribing      = &task{name: "subscribe", column: "subscribe", kind: adapter.Naming, run: subscribe}
	subscribingEarly = &task{name: "subscribe early", column: "subscribe", kind: adapter.Naming, run: subscribeEarly}
	losingLast       = &task{name: "lose the last instance", column: "subscribe", kind: adapter.Naming, run: loseLast, isOptional: true}
	losingClosed     = &task{name: "lose a closed provider", column: "subscribe", kind: adapter.Naming, run: loseClosed}
	publishing       = &task{name: "publish", kind: adapter.Config, run: publish}
	reading          = &task{name: "read", column: "read-config", kind: adapter.Config, run: read}
	readingEarly     = &task{name: "read early", column: "read-config", kind: adapter.Config, run: readEarly}
	listening        = &task{name: "listen", column: "listen", kind: adapter.Config, run: listen}
	listeningEarly   = &task{name: "listen early", column: "listen", kind: adapter.Config, run: listenEarly}
	// In listeningLate the configuration changes between the read and the request to listen, so only the answer reports the change.
	listeningLate = &task{name: "listen late", kind: adapter.Config, run: listenLate}
	loggingIn     = &task{name: "log in", kind: adapter.Config, run: read}
)

const (
	firstPort  = 8080
	secondPort = 8081

	firstContent  = "first"
	secondContent = "second"
	thirdContent  = "third"
)

// inOrder stops at the first step that fails.
func inOrder(steps ...func() error) error {
	for _, step := range steps {
		if err := step(); err != nil {
			return err
		}
	}
	return nil
}

func register(a *application) error {
	return inOrder(a.registers(adapter.OpRegister), a.isListed(true), a.registers(adapter.OpDeregister), a.isListed(false))
}

// lifeTime has four health checks. Over HTTP, an instance without heartbeats turns unhealthy within it.
const lifeTime = 22 * time.Second

// stayAlive also fails if the SDK replaces its connection, because the instance is then gone for a moment.
func stayAlive(a *application) error {
	if err := inOrder(a.registers(adapter.OpRegister), a.isListed(true)); err != nil {
		return err
	}

	first, _ := a.others.provider()
	hasChanged := a.await(lifeTime, func() bool {
		now, isListed := a.others.provider()
		return !isListed || now != first
	})
	if hasChanged {
		return errors.New("the instance has not stayed listed and healthy")
	}
	return nil
}

func discover(a *application) error {
	return inOrder(a.comes(firstPort), a.isListed(true), a.finds(adapter.Command{Op: adapter.OpSelect}))
}

func query(a *application) error {
	return inOrder(a.comes(firstPort), a.isListed(true), a.finds(adapter.Command{Op: adapter.OpInstances, Subscribe: new(false)}))
}

// subscribe has two changes, because an SDK may pass the first one on and then stop reading.
func subscribe(a *application) error {
	return inOrder(
		a.comes(firstPort), a.calls(adapter.OpSubscribe), a.others.subscribed,
		a.comes(secondPort), a.learnsOf(firstPort, secondPort),
		a.goes(secondPort), a.learnsOf(firstPort))
}

func subscribeEarly(a *application) error {
	return inOrder(a.calls(adapter.OpSubscribe), a.others.subscribed, a.comes(firstPort), a.learnsOf(firstPort))
}

func loseLast(a *application) error {
	return inOrder(subscribedTo(a), a.goes(secondPort), a.learnsOf(firstPort), a.goes(firstPort), a.learnsOf())
}

func loseClosed(a *application) error {
	return inOrder(subscribedTo(a), func() error { return a.others.disconnect(secondPort) }, a.learnsOf(firstPort))
}

// subscribedTo returns the steps after which the application knows two instances.
func subscribedTo(a *application) func() error {
	return func() error {
		return inOrder(a.comes(firstPort), a.calls(adapter.OpSubscribe), a.comes(secondPort), a.learnsOf(firstPort, secondPort))
	}
}

func publish(a *application) error {
	_, err := a.call(adapter.Command{Op: adapter.OpPublish, Content: firstContent})
	return err
}

func read(a *application) error { return inOrder(a.changesTo(firstContent), a.gets(firstContent)) }

func readEarly(a *application) error {
	return inOrder(a.gets(""), a.changesTo(firstContent), a.gets(firstContent))
}

func listen(a *application) error {
	return inOrder(
		a.changesTo(firstContent), a.gets(firstContent), a.calls(adapter.OpListen), a.others.listened,
		a.changesTo(secondContent), a.isToldOf(secondContent),
		a.changesTo(thirdContent), a.isToldOf(thirdContent))
}

func listenEarly(a *application) error {
	return inOrder(a.calls(adapter.OpListen), a.others.listened, a.changesTo(firstContent), a.isToldOf(firstContent))
}

func listenLate(a *application) error {
	if a.process.language == "rust" { // it ignores the first answer, and asks again each minute
		a.patience += time.Minute
	}
	return inOrder(a.changesTo(firstContent), a.gets(firstContent), a.calls(adapter.OpListen), a.others.listened, a.isToldOf(secondContent))
}

func (t *task) failure(err error) error { return fmt.Errorf("%s: %w", t.name, err) }
