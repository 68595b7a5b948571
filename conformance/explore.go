package conformance

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/explore"
	"github.com/nacos-tck/nacos-tck/conformance/internal/explore/sequence"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/reports"
)

// ExploreOptions say which servers get the same generated sequences of requests; see docs/testing-a-server.md.
type ExploreOptions struct {
	// Source provides the target, and Against the server to compare it with. The caller closes both.
	Source, Against fixtures.Source
	// AgainstReference is true if that is the reference server of the line of the target. The known defects of the release and the
	// declared divergences are then no findings.
	AgainstReference bool
	Seed             uint64
	// Budget is how long the search takes. The differences are repeated and shortened after it.
	Budget time.Duration
	// Areas are some of naming, config, namespace, auth and lock, none for all.
	Areas []string
	// Strict also compares statuses, codes and texts. FailFast ends the run with the first finding.
	Strict, FailFast bool
	// HistoryRows limits the rows that the run leaves in the history of configurations of a server that is not disposable. With 0,
	// it writes no configuration.
	HistoryRows int
	// Files have sequences to run in place of generated ones.
	Files []string
	// Dir gets the files of findings. It is created for the first one.
	Dir          string
	Header       reports.Header
	Expectations []reports.Expectation
	// Sink gets the log at the end of the run, and Notify lines about the progress. Both may be nil.
	Sink   engine.Sink
	Notify func(string)
}

// Check returns an error for wrong options or files, without a server. Otherwise it returns the ids that expectations can name.
func (o ExploreOptions) Check() (ids []string, err error) {
	_, err = o.parse()
	return explore.CheckIDs(), err
}

func (o ExploreOptions) parse() (explore.Options, error) {
	parsed := explore.Options{
		Seed: o.Seed, Budget: o.Budget, IsStrict: o.Strict, FailFast: o.FailFast, HistoryRows: o.HistoryRows, Dir: o.Dir,
		Expectations: o.Expectations, Notify: o.Notify, Lanes: exploreLanes,
	}
	if o.Notify == nil {
		parsed.Notify = func(string) {}
	}
	var mistakes []error
	if o.Budget <= 0 {
		mistakes = append(mistakes, fmt.Errorf("--budget: expected a time such as 60s, found %s", o.Budget))
	}
	if o.HistoryRows < 0 {
		mistakes = append(mistakes, fmt.Errorf("--history-rows: expected 0 or more, found %d", o.HistoryRows))
	}
	for _, area := range o.Areas {
		parsed.Areas = append(parsed.Areas, sequence.Area(area))
		if !slices.Contains(sequence.Areas(), sequence.Area(area)) {
			mistakes = append(mistakes, fmt.Errorf("--select: expected some of the areas naming, config, namespace, auth and lock, found %q", area))
		}
	}
	for _, file := range o.Files {
		steps, err := sequence.Load(file)
		parsed.Replay = append(parsed.Replay, steps)
		mistakes = append(mistakes, err)
	}
	return parsed, errors.Join(mistakes...)
}

// How many sequences run at once: as a rule, and on a cluster that many new services can damage.
const (
	exploreLanes        = 128
	carefulExploreLanes = 8
)

// Explore sends the same sequences to two servers, and returns a log with the differences that repeat. Errors come from the options
// and the sink, or say that the run would harm a server.
func Explore(ctx context.Context, o ExploreOptions) (*reports.Log, error) {
	parsed, err := o.parse()
	if err != nil {
		return nil, err
	}
	target := newEnvironment(o.Source, nil)
	against, stop, err := protectedLike(ctx, target, o.Against)
	if err != nil {
		return nil, err
	}
	defer stop()
	pair := explorePair{target, newEnvironment(against, nil)}
	shown := [2]deployment{deploymentOf(ctx, o.Source), deploymentOf(ctx, against)}
	parsed.Target = target.explored(shown[0])
	parsed.Other = pair.other.explored(shown[1])
	parsed.OtherName = strings.TrimSpace(against.Target().Name + " " + against.Target().Version)
	if o.AgainstReference {
		parsed.OtherName = "the reference server"
		parsed.Other.Feature = featuresAs(target.Target(), against)
		parsed.Doubt, parsed.Obstacle = doubtAboutReference(target.Target())
		if parsed.Known, err = knownDifferences(target.Target(), shown[0].conditions); err != nil {
			return nil, err
		}
	}
	for _, d := range shown {
		// The clean-up of each sequence deletes services, which is a persistent write.
		if risk := cmp.Or(d.risks[harm.EphemeralNaming], d.risks[harm.PersistentNaming]); risk != nil {
			return nil, risk
		}
		if d.overload != nil {
			parsed.Lanes = carefulExploreLanes
		}
	}
	cleanUp := pair.newCleanUp(ctx)
	for i, side := range []environment{target, pair.other} {
		warm := side.warmUp(ctx, side.withAPI(side.Target()))
		if err := shown[i].refusalAfter(warm, Options{Source: side.Source}); err != nil && ctx.Err() == nil {
			cleanUp()
			return nil, err
		}
	}
	return explore.Run(ctx, engine.Session[*fixtures.Target]{Environment: pair, Header: o.header(), Sink: o.Sink, CleanUp: cleanUp}, parsed)
}

// protectedLike returns the other server, or one with authentication in its place if the target has that and the source can start one.
func protectedLike(ctx context.Context, target environment, other fixtures.Source) (_ fixtures.Source, stop func(), err error) {
	source, starts := other.(fixtures.AuthenticationSource)
	if !starts || !explore.ChecksLogins(ctx, target.withAPI(target.Target())) {
		return other, func() {}, nil
	}
	protected, stop, err := source.StartWithAuthentication(ctx, 0)
	if err != nil {
		return nil, nil, fmt.Errorf("start the server to compare with: %w", err)
	}
	return disposable{fixtures.NewRemote(protected)}, stop, nil
}

func (e environment) explored(d deployment) explore.Server {
	return explore.Server{
		Target: e.withAPI(e.Target()), Feature: e.Source.Feature, IsDisposable: e.IsDisposable(), Forbidden: d.risks.reasons(),
	}
}

func (o ExploreOptions) header() reports.Header {
	h := o.Header
	h.Kind = reports.ExploreRun
	h.Selection = reports.Selection{Select: o.Areas, Budget: o.Budget.String()}
	h.Statements = slices.Concat(h.Statements, loginStatements(o.Source.Target()))
	return h
}

// JudgeExploration evaluates the recording of Explore again.
func JudgeExploration(recording *reports.Recording) (*reports.Run, error) {
	log := *recording.Log
	var err error
	if log.Events, err = recording.Events(explore.Scenario); err != nil {
		return nil, err
	}
	return decision.Assemble(explore.Evaluate(&log)), nil
}

// explorePair is the environment of the target. It ends the run if either server stops responding.
type explorePair struct {
	environment
	other environment
}

func (p explorePair) Alive(ctx context.Context) error {
	return cmp.Or(p.environment.Alive(ctx), p.other.Alive(ctx))
}

// newCleanUp must be called before the first write. Its function returns what is left on both servers.
func (p explorePair) newCleanUp(ctx context.Context) func() *reports.Cleanup {
	first := fixtures.NewCleaner(ctx, 0, p.Target().All()...)
	second := fixtures.NewCleaner(ctx, 0, p.other.Target().All()...)
	return func() *reports.Cleanup { return first.Finish().Join(second.Finish()) }
}

// disposable is a server that ends with the run.
type disposable struct{ *fixtures.Remote }

func (disposable) IsDisposable() bool { return true }
