package operation

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"net"
	"slices"
	"sync/atomic"
	"syscall"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/nacos-tck/nacos-tck/bench/internal/client"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/neterror"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// FleetVersion grows with each change that makes a fleet heavier or lighter for a server, or that changes what a capacity means.
const FleetVersion = 3

// Fleet is a changing number of applications that behave as the official Java clients do. Call one method at a time.
//
// Unlike real applications, they share one token, one source address and the default namespace. They have no persistent instances,
// and a crash always closes their connections.
type Fleet struct {
	session *Session
	shape   result.Shape
	port    int // of all instances
	random  *rand.Rand

	layout
	applications []*application
	published    int          // the number of configurations that the server has
	recorded     int          // the number of services that the clean-up knows
	addresses    atomic.Int64 // the number of addresses that applications have had

	dialers     []wire.Dialer // of the applications, for each node
	login       *fleetLogin   // nil without authentication
	observers   []*observer   // of each node
	receivers   receivers
	healthCheck request

	tally    atomic.Pointer[tally]
	shortage atomic.Pointer[string]
}

const (
	// fleetKind is the kind of the services and configurations of a fleet.
	fleetKind = "fleet"
	// startInterval lets 200 applications start in a second.
	startInterval = 5 * time.Millisecond
	// startLimit is how long an application may need to connect, register, subscribe and read its configurations.
	startLimit = 15 * time.Second
)

// startingAtOnce returns how many applications of a fleet start or stop at the same time. With a fixed number, a small server would
// be busy with its backlog long after a growth, and a large fleet would grow for many minutes on a server that is nearly full.
func (f *Fleet) startingAtOnce(size int) int {
	const fewest, mostLoggingIn = 4, 8

	atOnce := max(fewest, size/40)
	if f.login != nil { // a login takes a tenth of a second of a processor, so many at once would not end within startLimit
		return min(atOnce, mostLoggingIn)
	}
	return atOnce
}

// CheckFleet returns an error if the server lacks an API that the clients of a shape need.
func CheckFleet(source fixtures.Source, shape result.Shape) error {
	t := source.Target()
	switch {
	case shape.Share1x > 0 && source.Feature(api.V1.Client) != fixtures.Answered:
		return fmt.Errorf("expected the HTTP API v1 for clients of 1.x, found Nacos %s without it: add --old-clients 0%%", t.Version)
	case shape.Share1x < 1 && t.GRPC == "":
		return fmt.Errorf("expected a gRPC port for clients of 2.x, found Nacos %s without it: add --old-clients 100%%", t.Version)
	case shape.Share1x < 1 && t.GRPCError != nil:
		return t.GRPCError
	}
	return shape.Check()
}

// OpenFleet returns a fleet without applications. Fleets on the same server need different numbers as their part.
func OpenFleet(ctx context.Context, source fixtures.Source, shape result.Shape, part int) (*Fleet, error) {
	if err := CheckFleet(source, shape); err != nil {
		return nil, err
	}

	s, _, err := Open(ctx, source, nil, Population{}, 1, startLimit)
	f := &Fleet{session: s, shape: shape, port: 8080 + part, random: rand.New(rand.NewPCG(1, uint64(part)))}
	if err == nil {
		err = f.prepare(ctx)
	}
	if err != nil {
		f.Close()
		return nil, err
	}
	return f, nil
}

func (f *Fleet) prepare(ctx context.Context) error {
	s := f.session
	if risk := s.riskOfFleet(ctx); risk != nil {
		return risk
	}
	if err := s.checkDeletion(ctx, s.config(fleetKind, 0)); err != nil {
		return err
	}

	s.api = api.V1 // the only HTTP API that applications use
	f.beginTally()
	f.extendLayout(1)
	f.healthCheck = s.lazyRequest(func() ([]byte, error) { // Java sends no token with it
		return client.EncodeGRPC(wire.GRPCOptions{}, wire.HealthCheckRequest{Request: wire.NewRequest(wire.ModuleInternal)})
	})

	for node := range s.nodes {
		f.dialers = append(f.dialers, f.dialer(node))
	}
	if err := f.prepareLogin(ctx); err != nil {
		return err
	}
	if err := f.openObservers(ctx); err != nil {
		return err
	}

	// A server that refuses the first write is not overloaded. It may need a login.
	return f.createData(ctx, 1)
}

// Close ends the applications, and removes their data.
func (f *Fleet) Close() { f.session.Close() }

// LargestWith returns the number of applications for which a number of open files is enough.
func (f *Fleet) LargestWith(files int) int {
	const otherFiles = 100
	files = max(0, files-otherFiles-mostReading*len(f.observers))

	of1x := float64(len(f.dialers) + 1) // one for each node, and the long poll
	of2x := float64(clientsPerApplication)
	if f.login != nil {
		of2x++ // the connection of the logins stays for a minute
	}
	each := f.shape.Share1x*of1x + (1-f.shape.Share1x)*of2x

	if f.shape.Share1x > 0 {
		files -= min(mostReceivers, int(float64(files)/(each+1))+1)
	}
	return int(float64(files) / each)
}

// Resize starts or stops applications. The step has a broken promise if the server did not let them all start.
func (f *Fleet) Resize(ctx context.Context, size int) result.FleetStep {
	f.shortage.Store(nil)
	f.shrink(ctx, min(size, len(f.applications)))
	f.extendLayout(size)
	if size == 0 { // a restart may follow, in which a server without a disk loses the configurations
		f.published = 0
	}

	t := f.beginTally()
	err := f.createData(ctx, size)
	if err == nil {
		err = f.grow(ctx, size)
	}

	if err != nil {
		t.breakPromise(result.Calls, err)
	}

	// So many starts are no usual load, so nothing else counts against the server.
	step := f.stepOf(t, size)
	maps.DeleteFunc(step.Promises, func(p result.Promise, _ result.Checks) bool { return err == nil || p != result.Calls })
	return step
}

func (f *Fleet) shrink(ctx context.Context, size int) {
	leaving := slices.Clone(f.applications[size:])
	f.applications = slices.Delete(f.applications, size, len(f.applications))
	for _, a := range leaving {
		a.crash() // takes the load off the server before it gets the deregistrations
	}

	ctx, cancel := context.WithTimeout(ctx, 30*time.Second) // by then, the other instances expire
	defer cancel()
	_ = inParallel(ctx, len(leaving), f.startingAtOnce(size+len(leaving)), func(ctx context.Context, number int) error {
		_ = leaving[number].deregister(ctx)
		return nil
	})
}

func (f *Fleet) grow(ctx context.Context, size int) error {
	starting, ctx := errgroup.WithContext(ctx)
	starting.SetLimit(f.startingAtOnce(size))
	for len(f.applications) < size && ctx.Err() == nil {
		a := f.newApplication(len(f.applications))
		f.applications = append(f.applications, a)
		starting.Go(func() error { return a.start(ctx) })
		poll.Sleep(ctx, startInterval)
	}
	return starting.Wait()
}

// createData records the new services of the layout for the clean-up, and publishes the configurations that a size adds.
func (f *Fleet) createData(ctx context.Context, size int) error {
	if size == 0 {
		return nil
	}

	for ; f.recorded < len(f.services); f.recorded++ {
		if err := f.session.deleteServiceLater(f.services[f.recorded].Service); err != nil {
			return f.ownFailure(err)
		}
	}

	const mostPublishing = 4 // embedded storage refuses many concurrent writes
	needed := max(f.published, f.programs[size-1].configsSoFar)
	fresh := f.configs[f.published:needed]
	err := inParallel(ctx, len(fresh), mostPublishing, func(ctx context.Context, number int) error {
		c := fresh[number]
		if err := f.session.deleteConfigLater(c.Config); err != nil {
			return f.ownFailure(err)
		}
		return f.publish(ctx, c, c.nextContent())
	})
	if err == nil {
		f.published = needed
	}
	return err
}

func (f *Fleet) stepOf(t *tally, size int) result.FleetStep {
	step := result.FleetStep{Applications: size, Promises: t.judge(1)}
	for _, p := range f.programs[:size] {
		step.Instances += len(p.provides)
	}
	if shortage := f.shortage.Load(); shortage != nil {
		step.Disturbance = *shortage
	}
	return step
}

// ownFailure notes an error that is no fault of the server, and returns it.
func (f *Fleet) ownFailure(err error) error {
	f.shortage.Store(new("the load generator failed: " + err.Error()))
	return err
}

// dialer returns the dialer for a node, which notices when this machine has no more files or ports.
func (f *Fleet) dialer(node int) wire.Dialer {
	dial := wire.HTTPOptions{Dial: f.session.node(node).Dial}.Dialer()
	return func(ctx context.Context, address string) (net.Conn, error) {
		conn, err := dial(ctx, address)
		switch {
		case neterror.Is(err, syscall.EMFILE), neterror.Is(err, syscall.ENFILE):
			err = f.ownFailure(errors.New("it has reached the limit of open files (ulimit -n)"))
		case neterror.Is(err, syscall.EADDRNOTAVAIL), neterror.Is(err, syscall.EADDRINUSE), neterror.Is(err, syscall.ENOBUFS):
			err = f.ownFailure(errors.New("its machine has no more local ports"))
		}
		return conn, err
	}
}

// inParallel calls do for the numbers below count, until the first error.
func inParallel(ctx context.Context, count, atOnce int, do func(ctx context.Context, number int) error) error {
	group, running := errgroup.WithContext(ctx)
	group.SetLimit(atOnce)
	for number := 0; number < count && running.Err() == nil; number++ {
		group.Go(func() error { return do(running, number) })
	}
	return cmp.Or(group.Wait(), ctx.Err())
}
