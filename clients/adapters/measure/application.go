package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// others are the providers, the publishers and the observers of a trial. Changes of messages do not reach them.
type others interface {
	register(port int) error
	deregister(port int) error
	// disconnect ends a provider without a deregistration.
	disconnect(port int) error
	publish(content string) error
	// provider reports whether the first instance is listed and healthy. The id differs after the provider has connected again.
	provider() (id string, isListed bool)
	// subscribed and listened return when the server has had the request, because some SDKs send it in the background.
	subscribed() error
	listened() error
}

// application has one client of an SDK. Most of its methods return a step of a task.
type application struct {
	ctx     context.Context
	process *process
	// name is also that of its client, its listener, its service and its configuration.
	name   string
	others others
	// patience is the time for a callback to come.
	patience time.Duration
}

const (
	loopback = "127.0.0.1"
	// callTime is longer than all the retries of an SDK.
	callTime = 30 * time.Second
	// pollTime is how often the SDKs over HTTP ask for instances, with a margin.
	pollTime = 12 * time.Second
)

func instanceAt(port int) adapter.Instance {
	return adapter.Instance{
		IP: loopback, Port: port, Cluster: api.DefaultCluster, Weight: 1, Healthy: true, Enabled: true, Ephemeral: true,
		Metadata: map[string]string{"a": "b c"},
	}
}

// call sends a command to the client of the application, unless it names another client.
func (a *application) call(c adapter.Command) (adapter.Message, error) {
	if c.Client == "" {
		c.Client = a.name
	}
	c.Listener = a.name
	c.Service = a.name
	c.DataID = a.name
	c.Group = api.DefaultGroup

	ctx, cancel := context.WithTimeout(a.ctx, callTime)
	defer cancel()

	answer, err := a.process.conn.Call(ctx, c)
	switch {
	case err != nil:
		return answer, fmt.Errorf("%s: %w", c.Op, err)
	case answer.Unsupported:
		return answer, fmt.Errorf("%s: %w", c.Op, errors.ErrUnsupported)
	case answer.Error != "":
		return answer, fmt.Errorf("%s: %.300s", c.Op, answer.Error)
	}
	return answer, nil
}

// creation returns the command that creates a client with the default settings. It does not load the lists of all other trials from disk.
func (a *application) creation(kind adapter.Capability, server string) adapter.Command {
	return adapter.Command{Op: adapter.OpCreate, Kind: kind, Servers: []string{server}, CacheDir: a.process.home, LoadCacheAtStart: new(false)}
}

// await reports whether the condition has become true in time.
func (a *application) await(limit time.Duration, isMet func() bool) bool {
	ctx, cancel := context.WithTimeout(a.ctx, limit)
	defer cancel()

	for !isMet() {
		select {
		case <-time.After(100 * time.Millisecond):
		case <-a.process.conn.Done():
			return false
		case <-ctx.Done():
			return isMet()
		}
	}
	return true
}

func (a *application) calls(op adapter.Op) func() error {
	return func() error {
		_, err := a.call(adapter.Command{Op: op})
		return err
	}
}

func (a *application) registers(op adapter.Op) func() error {
	return func() error {
		_, err := a.call(adapter.Command{Op: op, Instance: new(instanceAt(firstPort))})
		return err
	}
}

func (a *application) comes(port int) func() error {
	return func() error { return a.others.register(port) }
}

func (a *application) goes(port int) func() error {
	return func() error { return a.others.deregister(port) }
}

func (a *application) changesTo(content string) func() error {
	return func() error { return a.others.publish(content) }
}

func (a *application) isListed(want bool) func() error {
	return func() error {
		isRight := a.await(a.patience, func() bool {
			_, isListed := a.others.provider()
			return isListed == want
		})
		if !isRight {
			return fmt.Errorf("expected that the instance is listed: %t", want)
		}
		return nil
	}
}

func (a *application) finds(c adapter.Command) func() error {
	return func() error {
		answer, err := a.call(c)
		if err == nil && !areUsable(answer.Instances, []int{firstPort}) {
			return fmt.Errorf("expected the instance, found %v", answer.Instances)
		}
		return err
	}
}

// areUsable reports whether the application has exactly the instances with these ports, and would send requests to them.
func areUsable(found []adapter.Instance, ports []int) bool {
	for _, port := range ports {
		isRight := func(i adapter.Instance) bool {
			return i.IP == loopback && i.Port == port && i.Healthy && i.Enabled && i.Weight > 0 && i.Metadata["a"] == "b c"
		}
		if !slices.ContainsFunc(found, isRight) {
			return false
		}
	}
	return len(found) == len(ports)
}

func (a *application) learnsOf(ports ...int) func() error {
	limit := a.patience
	if a.process.conn.Hello.Has(adapter.HTTP) {
		limit += pollTime
	}
	return a.isCalledWith(limit, ports, func(event adapter.Message) bool { return areUsable(event.Instances, ports) })
}

func (a *application) isToldOf(content string) func() error {
	return a.isCalledWith(a.patience, content, func(event adapter.Message) bool { return event.Content == content })
}

func (a *application) isCalledWith(limit time.Duration, want any, isRight func(event adapter.Message) bool) func() error {
	return func() error {
		var latest adapter.Message
		hasCome := a.await(limit, func() bool {
			latest = a.process.latestEvent(a.name)
			return latest.Listener != "" && isRight(latest)
		})
		if !hasCome {
			return fmt.Errorf("expected a callback with %v, found %v %q", want, latest.Instances, latest.Content)
		}
		return nil
	}
}

func (a *application) gets(content string) func() error {
	return func() error {
		answer, err := a.call(adapter.Command{Op: adapter.OpGet})
		if err == nil && answer.Content != content {
			return fmt.Errorf("expected the content %q, found %q", content, answer.Content)
		}
		return err
	}
}
