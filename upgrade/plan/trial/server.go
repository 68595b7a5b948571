package trial

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/inprocess"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/plan"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/restore"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// try writes the data to one server of a release, as clients will after the upgrade. It reads the data from another one that has it in
// its storage, as an upgraded server does.
func try(ctx context.Context, data snapshot.Snapshot, r plan.Release, d plan.Deployment) (observed []observation, err error) {
	b, err := behaviourOf(r.String())
	if err != nil {
		return nil, err
	}
	b.HealthChecks.Probes = false
	b.HTTP.ChecksParameters = b.HTTP.ChecksParameters && d.ChecksNames()
	b.Metadata.MaxLength = cmp.Or(plan.MetadataLimit(d, r), b.Metadata.MaxLength)
	var written, read []observation
	for _, experiment := range []func(context.Context, server) error{
		func(ctx context.Context, s server) (err error) {
			written, err = s.write(ctx, data)
			return err
		},
		func(ctx context.Context, s server) (err error) {
			read, err = s.read(ctx, data)
			return err
		},
	} {
		err = errors.Join(err, onServer(ctx, b, experiment))
	}
	return onePerItem(slices.Concat(written, read)), err
}

// behaviourOf returns the behaviour that is nearest to a release. A version such as 2.3 stands for the last release of that name.
func behaviourOf(version string) (behaviour.Behaviour, error) {
	if len(release.Numbers(version)) == 2 {
		version += ".99"
	}
	nearest, _ := release.Find(version) // otherwise its line is empty, which is an error below
	if b, err := behaviour.ForRelease(nearest.Version); err == nil {
		return b, nil
	}
	return behaviour.ForLine(behaviour.Line(nearest.Line))
}

// onePerItem keeps the worst observation of each item, and leaves out those of the parts of a service that is refused as a whole.
func onePerItem(all []observation) (kept []observation) {
	slices.SortStableFunc(all, func(a, b observation) int { return int(a.outcome - b.outcome) })
	seen := map[snapshot.Key]bool{}
	for _, o := range all {
		if o.outcome <= unreadable {
			o.item = o.item.Whole()
		}
		if !seen[o.item] && !seen[o.item.Whole()] {
			seen[o.item] = true
			kept = append(kept, o)
		}
	}
	return kept
}

type server struct {
	*refserver.Server
	nodes []*fixtures.Target
}

// onServer runs an experiment in virtual time, in which it cannot wait for ctx. So it looks at ctx with each request.
func onServer(outside context.Context, b behaviour.Behaviour, experiment func(context.Context, server) error) (err error) {
	interrupted := new(atomic.Bool)
	stop := context.AfterFunc(outside, func() { interrupted.Store(true) })
	defer stop()
	inprocess.InVirtualTime(func() {
		ctx, cancel := context.WithCancel(context.Background())
		defer cancel()
		watch := refserver.WithRequestFilter(func(refserver.IncomingRequest) *refserver.Failure {
			if interrupted.Load() {
				cancel()
			}
			return nil
		})
		network := &memnet.Network{}
		var s *refserver.Server
		if s, err = refserver.New(refserver.WithBehaviour(b), refserver.WithMemoryNetwork(network), watch); err != nil {
			return
		}
		defer s.Close()
		if err = s.Start(ctx); err != nil {
			return
		}
		node := &fixtures.Target{HTTP: s.Addr(), GRPC: s.GRPCAddr(), ContextPath: "/nacos", Dial: network.Dial}
		err = experiment(ctx, server{Server: s, nodes: []*fixtures.Target{node}})
	})
	return err
}

func (s server) write(ctx context.Context, data snapshot.Snapshot) (observed []observation, err error) {
	// No release has rules for these names, and each new user would cost the time of a hash.
	data.Users = nil
	data.Roles = nil
	data.Permissions = nil
	// Rules of the plan say what becomes of these rows.
	data.Configs = slices.DeleteFunc(slices.Clone(data.Configs), func(c seed.Config) bool { return c.TenantPublic })
	restoration, err := restore.NewPlan(ctx, data, s.nodes, restore.Options{IsSimulated: true})
	if err != nil {
		return nil, err
	}
	for _, step := range restoration.Steps {
		if step.Obstacle != "" {
			observed = append(observed, observation{item: step.Key, outcome: refused, reason: step.Obstacle})
		}
	}
	// Nothing is written where nothing can be read, because the write might replace an item.
	observed = append(observed, unreadIn(restoration.Diff)...)
	err = restoration.Apply(ctx)
	unfinished, isUnfinished := errors.AsType[*restore.Unfinished](err)
	if !isUnfinished {
		return observed, err
	}
	for _, p := range unfinished.Problems {
		if p.Refusal != "" {
			observed = append(observed, observeAnswer(p.Key, refused, p.Refusal))
		} else {
			observed = append(observed, observation{item: p.Key, outcome: storedDifferently, reason: p.Detail})
		}
	}
	return observed, nil
}

func (s server) read(ctx context.Context, data snapshot.Snapshot) (observed []observation, err error) {
	// What the storage rejects is missing below, and the other experiment says why.
	applicable, _ := data.Applicable()
	_ = s.Apply(seed.Seed{Namespaces: applicable.Namespaces, Users: applicable.Users, Roles: applicable.Roles})
	for _, p := range applicable.Permissions {
		_ = s.Apply(seed.Seed{Permissions: []seed.Permission{p}})
	}
	for _, service := range applicable.Services {
		_ = s.Apply(seed.Seed{Services: []seed.Service{service}})
	}
	for _, c := range applicable.Configs {
		if !c.TenantPublic {
			_ = s.Apply(seed.Seed{Configs: []seed.Config{c}})
		}
	}
	time.Sleep(time.Second) // until the first push, which some lines need to list the right kind of instances
	after, err := capture.Take(ctx, s.nodes, capture.Options{Also: data.NamespaceIDs()})
	if err != nil {
		return nil, err
	}
	d := compare.Snapshots(data, after)
	for _, c := range d.Changes {
		if c.How == snapshot.Changed && c.IsLoss() && c.Kind != snapshot.Switch && c.Namespace != snapshot.TenantPublic {
			observed = append(observed, observation{item: c.Key, outcome: readDifferently, reason: c.Detail, areas: c.Areas})
		}
	}
	return append(observed, unreadIn(d)...), nil
}

// unreadIn returns the items, or whole namespaces, that the server has not shown.
func unreadIn(d compare.Diff) (observed []observation) {
	for _, u := range d.UnreadAfter {
		if u.Part == snapshot.PartUnlistedConfigs || u.Part == snapshot.PartUnlistedServices { // a trial names all its namespaces
			continue
		}

		key := snapshot.Key{Kind: snapshot.Config, Namespace: u.Namespace, Name: u.Name}
		if u.Name == "" {
			key = snapshot.Key{Kind: snapshot.Namespace, Name: u.Namespace}
		} else if u.Part == "services" {
			key.Kind = snapshot.Service
		}
		observed = append(observed, observeAnswer(key, unreadable, u.Answer))
	}
	return observed
}

// observeAnswer returns the observation of an error that the server has sent.
func observeAnswer(item snapshot.Key, o outcome, answer string) observation {
	const ofParamChecker = "Param '" // all messages of that class of Nacos begin like this

	body := reasonIn(answer)

	return observation{item: item, outcome: o, reason: body, failsParamCheck: strings.Contains(body, ofParamChecker)}
}

// reasonIn returns the message in an answer, without its status and its envelope.
func reasonIn(answer string) string {
	var envelope struct{ Data string }
	if start := strings.Index(answer, "{"); start >= 0 && json.Unmarshal([]byte(answer[start:]), &envelope) == nil && envelope.Data != "" {
		return envelope.Data
	}
	return decoration.ReplaceAllString(answer, "")
}

var decoration = regexp.MustCompile(`^status \d+ (caused: )?|(;|\\r|\\n)+$`)
