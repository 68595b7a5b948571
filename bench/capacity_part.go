package bench

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/meter"
	"github.com/nacos-tck/nacos-tck/bench/operation"
	"github.com/nacos-tck/nacos-tck/bench/plan"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
)

// fleetPart is the part of a fleet that one load generator carries. Its services and configurations are its own.
type fleetPart interface {
	do(context.Context, order) (reply, error)
}

// action names a method of operation.Fleet.
type action string

const (
	openFleet      action = "open"
	resizeFleet    action = "resize"
	settleFleet    action = "settle"
	observeFleet   action = "observe"
	observeShortly action = "observe-shortly"
	observeLoss    action = "observe-loss"
	rebalanceFleet action = "rebalance"
	closeFleet     action = "close"
)

// order is an action with its arguments.
type order struct {
	Action     action
	Part       plan.Part
	Shape      result.Shape `json:",omitzero"`
	FitClients bool
	Size       int // of the whole fleet
	Limit      time.Duration
}

// reply has the results of an action.
type reply struct {
	Action  action
	Error   string
	Setup   fleetSetup       `json:",omitzero"`
	Step    result.FleetStep `json:",omitzero"`
	Cleanup *reports.Cleanup
}

// fleetSetup describes a load generator and its server.
type fleetSetup struct {
	FleetVersion int
	Target       result.Target
	Nodes        int
	Assumptions  []string
	Shape        result.Shape
	Environment  result.Environment
	// Files is its limit of open files, which is enough for Largest applications.
	Files, Largest int
}

// localPart runs in this process.
type localPart struct {
	source  fixtures.Source
	meter   *meter.Meter // may be nil
	fleet   *operation.Fleet
	cleaner *fixtures.Cleaner

	isInMemory bool
}

func (p *localPart) do(ctx context.Context, o order) (r reply, err error) {
	if p.fleet == nil && o.Action != openFleet && o.Action != closeFleet {
		return r, fmt.Errorf("expected an order to open a fleet, found %q", o.Action)
	}

	switch o.Action {
	case openFleet:
		r.Setup, err = p.open(ctx, o)
	case resizeFleet:
		r.Step = p.audited(ctx, func(ctx context.Context) result.FleetStep { return p.fleet.Resize(ctx, o.Part.Share(o.Size)) })
	case settleFleet:
		err = p.fleet.Settle(ctx, o.Limit)
	case observeFleet:
		r.Step = p.audited(ctx, p.fleet.Observe)
	case observeShortly:
		r.Step = p.audited(ctx, p.fleet.ObserveShortly)
	case observeLoss:
		r.Step = p.audited(ctx, p.fleet.ObserveLoss)
	case rebalanceFleet:
		err = p.fleet.Rebalance(ctx, o.Limit)
	case closeFleet:
		r.Cleanup = p.close()
	default:
		err = fmt.Errorf("expected a known order, found %q: use the same version of nacos-tck on all machines", o.Action)
	}
	return r, err
}

func (p *localPart) open(ctx context.Context, o order) (s fleetSetup, err error) {
	t := p.source.Target()
	if o.FitClients && t.GRPC == "" {
		o.Shape.Share1x = 1
	}

	p.isInMemory = isInMemory(ctx, t)
	p.cleaner = fixtures.NewCleaner(ctx, 0, t.All()...)
	findWays(ctx, httpLoad{exists: o.Shape.Share1x > 0}, p.source)
	p.fleet, err = operation.OpenFleet(ctx, p.source, o.Shape, o.Part.Index)
	if err != nil {
		return s, err
	}

	files := meter.FileLimit()
	return fleetSetup{
		Target: describeTarget(p.source), Nodes: len(t.Nodes), Assumptions: t.Assumptions, Shape: o.Shape,
		Environment: result.ThisEnvironment(), Files: files, Largest: p.fleet.LargestWith(files), FleetVersion: operation.FleetVersion,
	}, nil
}

func (p *localPart) close() *reports.Cleanup {
	if p.fleet == nil {
		return nil
	}

	p.fleet.Close()
	p.fleet = nil
	return p.cleaner.Finish()
}

// ServeFleet carries a part of the fleet for a call of Capacity in another process. Orders and replies are lines of JSON. It cleans up
// and returns when the search, the orders or ctx end.
func ServeFleet(ctx context.Context, source fixtures.Source, orders io.Reader, replies io.Writer) error {
	part := &localPart{source: source}
	defer part.close()

	ctx, interrupt := context.WithCancel(ctx)
	defer interrupt()
	pending := make(chan order, 1)
	go func() {
		defer interrupt()
		readOrders(ctx, orders, pending)
	}()

	out := json.NewEncoder(replies)
	for {
		select {
		case <-ctx.Done():
			return out.Encode(reply{Action: closeFleet, Cleanup: part.close()})
		case o := <-pending:
			r, err := part.do(ctx, o)
			if ctx.Err() != nil {
				continue // a write to a closed pipe would end the process before its clean-up
			}

			r.Action = o.Action
			if err != nil {
				r.Error = err.Error()
			}
			if err := out.Encode(r); err != nil {
				return err
			}
		}
	}
}

// readOrders returns at the order to close the fleet, which must also end an action that is under way.
func readOrders(ctx context.Context, from io.Reader, to chan<- order) {
	in := json.NewDecoder(from)
	for {
		var o order
		if err := in.Decode(&o); err != nil || o.Action == closeFleet {
			return
		}

		select {
		case to <- o:
		case <-ctx.Done():
			return
		}
	}
}

// remotePart is the other end of ServeFleet.
type remotePart struct {
	orders  *json.Encoder
	replies chan reply
}

var errWorkerLost = errors.New("a load generator has ended early")

func newRemotePart(worker io.ReadWriter) *remotePart {
	p := &remotePart{orders: json.NewEncoder(worker), replies: make(chan reply, 1)}
	go func() {
		defer close(p.replies)
		lines := bufio.NewScanner(worker)
		lines.Buffer(nil, 64<<20)
		for lines.Scan() {
			var r reply
			if err := json.Unmarshal(lines.Bytes(), &r); err != nil {
				continue // such as the greeting of a remote shell
			}

			p.replies <- r
			if r.Action == closeFleet {
				return
			}
		}
	}()
	return p
}

func (p *remotePart) do(ctx context.Context, o order) (reply, error) {
	_ = p.orders.Encode(o) // the replies of a worker that has ended show that

	for {
		select {
		case <-ctx.Done():
			return reply{}, ctx.Err()
		case r, isOpen := <-p.replies:
			switch {
			case !isOpen:
				return r, errWorkerLost
			case r.Action != o.Action: // the reply to an order that was interrupted
			case r.Error != "":
				return r, errors.New(r.Error)
			default:
				return r, nil
			}
		}
	}
}
