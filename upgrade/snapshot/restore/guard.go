package restore

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/generic"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Nearly every write of Nacos replaces what it finds. So each write follows a read of its item, and is sent only if that read has
// succeeded and shows the item as the plan saw it. A write of somebody else between the two can still be overwritten. Only the
// server can prevent that: it does so for new namespaces and accounts, and since Nacos 2.3 for the contents of plain configurations.

// errWrittenMeanwhile says that a step was not taken, because somebody else has written its item.
var errWrittenMeanwhile = errors.New("somebody has written it meanwhile")

// guard is what must be true right before the write of a step.
type guard struct {
	// key is the item that the write changes on the server. It is the key of the step, unless the restore converts that key.
	key snapshot.Key
	// seen is that item as the plan saw it, or the zero value for an item that was absent.
	seen snapshot.Item
	// probe, if it has a path, is a cheap request whose answer "not found" shows that the item is absent.
	probe api.Request
	// sparesHealthy keeps an instance that has become healthy since the plan.
	sparesHealthy bool
}

// noChecksum is the checksum of no content. A compare-and-set with it creates a configuration, and replaces none.
var noChecksum = strings.Repeat("0", 32)

// connection has the client of a restore, and reads items through it.
type connection struct {
	client *client.Client
	items  *capture.ItemReader
}

func (r *Plan) connect(node *fixtures.Target) connection {
	c := client.New(node, r.options.Rate)
	c.API = r.api
	c.Version = r.found.Version()

	return connection{client: c, items: capture.NewItemReader(c, node, r.found.Version(), r.wanted.Services)}
}

func (c connection) close() {
	c.items.Close()
	c.client.Close()
}

// take makes the writes of a step. wanted is its item in the snapshot.
func (c connection) take(ctx context.Context, s Step, wanted snapshot.Item, patience time.Duration) error {
	isAsSeen := func(now snapshot.Item) bool {
		isSpared := s.guard.sparesHealthy && isHealthyInstance(s.Key, now)
		return isSame(now, s.guard.seen) && !isSpared
	}
	if err := c.write(ctx, s.write, s.guard, isAsSeen, patience); err != nil || s.then.Path == "" {
		return err
	}

	// Some attributes may show the first write already.
	isAsSeenOrWritten := func(now snapshot.Item) bool { return isBetween(now, s.guard.seen, wanted) }

	return c.write(ctx, s.then, s.guard, isAsSeenOrWritten, patience)
}

// write repeats a request that the server cannot carry out yet: in 1.x, a new service takes a moment to appear.
func (c connection) write(ctx context.Context, r api.Request, g guard, allows func(snapshot.Item) bool, patience time.Duration) (err error) {
	poll.Until(ctx, patience, client.RetryPause, func() bool {
		var readErr error
		now, _ := c.read(ctx, g).Get(client.Into(&readErr))
		switch {
		case readErr != nil && isRefusal(client.AnswerIn(readErr).Answer): // the server refuses the name of the item, or the user
			err = readErr
			return true
		case readErr != nil:
			err = fmt.Errorf("it could not be read first: %w", readErr)
			return false
		case !allows(now):
			err = errWrittenMeanwhile
			return true
		}

		a := c.client.Send(ctx, r)
		if a.Acknowledged() {
			err = nil
			return true
		}

		a.Body = secretsIn(r).Hide(a.Body)
		err = client.AnswerError{Answer: a}
		return isRefusal(a)
	})

	return err
}

// secretsIn returns the values of a write that no output may have. The error of a server or a gateway can repeat them.
func secretsIn(r api.Request) redact.Secrets {
	var values []string
	for _, name := range []string{"content", snapshot.DataKeyAttribute, "password", "metadata", "healthChecker"} {
		values = slices.Concat(values, r.Form[name], r.Query[name])
	}
	if publication, is := r.Payload.(wire.ConfigPublishRequest); is {
		values = append(values, string(generic.Deref(publication.Content, "")))
	}

	return redact.In("", values...)
}

func (c connection) read(ctx context.Context, g guard) client.Result[snapshot.Item] {
	if g.probe.Path != "" && c.client.SaysAbsent(ctx, g.probe) {
		return client.Absent[snapshot.Item]()
	}

	return c.items.Read(ctx, g.key)
}

func isSame(a, b snapshot.Item) bool {
	return a.Count == b.Count && maps.Equal(a.Attributes, b.Attributes)
}

// isBetween reports whether an item exists, and each of its attributes is as in one of two other states.
func isBetween(now, a, b snapshot.Item) bool {
	for _, attributes := range []snapshot.Attributes{now.Attributes, a.Attributes, b.Attributes} {
		for name := range attributes {
			if value := now.Attributes[name]; value != a.Attributes[name] && value != b.Attributes[name] {
				return false
			}
		}
	}

	return now.Count > 0
}

func isSameButForHealth(a, b snapshot.Item) bool { return isSame(withoutHealth(a), withoutHealth(b)) }

func withoutHealth(it snapshot.Item) snapshot.Item {
	it.Attributes = maps.Clone(it.Attributes)
	delete(it.Attributes, snapshot.HealthyAttribute)

	return it
}
