package bench

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/operation"
	"github.com/nacos-tck/nacos-tck/bench/plan"
	benchresult "github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/bench/scenario"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/shell"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Load has the values of the flags that change a scenario. Zero values change nothing.
type Load struct {
	Rate, RampTo, Workers, InFlight int
	FindLimit, OneNode              bool
	Duration, Timeout               time.Duration
	Seed                            uint64
	Part, API                       string
	Start                           time.Time
	Thresholds                      []string
}

// Scenario returns the scenario with these changes, for a target.
func (l *Load) Scenario(name string, t target.Spec) (*scenario.Scenario, error) {
	s, err := scenario.Load(name)
	if err != nil {
		return nil, exit.With(reports.ExitUsage, err)
	}
	if err := l.check(t); err != nil {
		return nil, err
	}
	switch {
	case l.Workers > 0:
		s.Workers = l.Workers
		s.Rate = 0
		s.RampTo = 0
	case l.Rate > 0:
		s.Rate = l.Rate
		s.RampTo = l.RampTo
		s.Workers = 0
	case l.RampTo > 0:
		s.Rate = max(1, l.RampTo/10)
		s.RampTo = l.RampTo
		s.Workers = 0
	case l.FindLimit && !t.IsOwned():
		s.Rate = min(max(s.Rate, 1), cautiousRate)
	case l.FindLimit && s.Rate == 0:
		return nil, exit.Usage("--find-limit: expected a rate to begin with, which %s does not have: add --rate", s.Name)
	}
	s.Length = cmp.Or(l.Duration, s.Length)
	s.InFlight = cmp.Or(l.InFlight, s.InFlight)
	s.API = cmp.Or(l.API, s.API)
	s.Nodes = cmp.Or(t.Nodes, s.Nodes)
	s.OneNode = l.OneNode || s.OneNode
	if err := operation.CheckAPI(s.API); err != nil {
		return nil, exit.Usage("--api: %w", err)
	}
	s.Thresholds = append(s.Thresholds, l.Thresholds...)
	if err := s.CheckThresholds(); err != nil {
		return nil, exit.Usage("--threshold: %w", err)
	}
	if err := s.CheckSize(); err != nil {
		return nil, exit.With(reports.ExitUsage, err)
	}
	return s, nil
}

// PlanPart returns the part of the plan that --part names.
func (l *Load) PlanPart() (p plan.Part, err error) {
	if l.Part == "" {
		return p, nil
	}
	index, of, _ := strings.Cut(l.Part, "/")
	p.Index, err = strconv.Atoi(index)
	if err == nil {
		p.Of, err = strconv.Atoi(of)
	}
	if err != nil || p.Index < 0 || p.Index >= p.Of {
		of := 4
		if p.Of > 0 {
			of = p.Of
		}
		return p, exit.Usage("--part: expected a part such as 0/%d, with an index from 0 to %d, found %q", of, of-1, l.Part)
	}
	if p.Of > maxParts {
		return p, exit.Usage("--part: expected at most %d parts, found %d", maxParts, p.Of)
	}
	return p, nil
}

const (
	maxParts = 1000
	// lateStart is how long after --start a part may still begin; bench merge judges whether that was too late.
	lateStart = 5 * time.Minute
	// cautiousRate is where --find-limit begins on a server that may have other users.
	cautiousRate = 100
)

func (l *Load) check(t target.Spec) error {
	switch {
	case l.Rate < 0:
		return exit.Usage("--rate: expected at least one request per second, found %d", l.Rate)
	case max(l.Rate, l.RampTo) > scenario.MaxRate:
		return exit.Usage("--rate: expected at most %d requests per second, which is more than one machine can send, found %d",
			scenario.MaxRate, max(l.Rate, l.RampTo))
	case l.RampTo < 0:
		return exit.Usage("--ramp: expected at least one request per second, found %d", l.RampTo)
	case l.Workers < 0:
		return exit.Usage("--workers: expected at least one, found %d", l.Workers)
	case l.Duration < 0:
		return exit.Usage("--duration: expected a time such as 30s, found %s", l.Duration)
	case l.Rate > 0 && l.Workers > 0:
		return exit.Usage("expected one of --rate and --workers, found both")
	case l.FindLimit && (l.Workers > 0 || l.RampTo > 0 || l.Part != ""):
		return exit.Usage("--find-limit: it chooses the rate itself: leave out --workers, --ramp and --part")
	case l.RampTo > 0 && l.Workers > 0:
		return exit.Usage("expected one of --ramp and --workers, found both")
	case !l.Start.IsZero() && time.Since(l.Start) > lateStart:
		return exit.Usage("--start: expected a time after %s, found %s", time.Now().UTC().Format(time.RFC3339), l.Start.Format(time.RFC3339))
	case l.Rate == 0 && l.Workers == 0 && l.RampTo == 0 && !l.FindLimit && !t.IsOwned():
		return exit.Usage("--rate: expected the number of requests per second with --target, " +
			"because they slow the server down for its other users: begin with few, such as --rate 100")
	}
	return nil
}

// Command returns the words that repeat the test, without those of the target.
func (l *Load) Command(s *scenario.Scenario, seed uint64) []string {
	words := []string{"nacos-tck", "bench", "run", plaintext.ShellWord(s.Name), "--duration", s.Length.String(), "--seed", strconv.FormatUint(seed, 10)}
	for _, flag := range []struct {
		name  string
		value int
	}{{"rate", s.Rate}, {"ramp", s.RampTo}, {"workers", s.Workers}, {"in-flight", l.InFlight}} {
		if flag.value > 0 {
			words = append(words, "--"+flag.name, strconv.Itoa(flag.value))
		}
	}
	if l.API != "" {
		words = append(words, "--api", l.API)
	}
	if l.Timeout > 0 {
		words = append(words, "--timeout", l.Timeout.String())
	}
	if l.OneNode {
		words = append(words, "--one-node")
	}
	if l.FindLimit {
		words = append(words, "--find-limit")
	}
	if l.Part != "" {
		words = append(words, "--part", l.Part)
	}
	for _, t := range l.Thresholds {
		words = append(words, "--threshold", plaintext.ShellWord(t))
	}
	return words
}

// Repeat sets the values that give a load again.
func (l *Load) Repeat(old benchresult.Load) {
	l.Seed = old.Seed
	l.API = old.API
	l.Duration = time.Duration(old.Duration * float64(time.Second))
	l.OneNode = old.OneNode
	if old.Rate == 0 {
		l.Workers = old.Workers
	} else {
		l.Rate = int(old.Rate)
		l.RampTo = int(old.RampTo)
		l.InFlight = old.Workers
	}
}

// CheckKind returns an error if a test of the target would not be comparable with the baseline.
func CheckKind(t target.Spec, baseline benchresult.Target) error {
	next := benchresult.Target{Own: t.IsOwned(), Reference: t.IsReference()}
	if next.Kind() == baseline.Kind() {
		return nil
	}
	return exit.With(reports.ExitInconclusive,
		fmt.Errorf("expected %s as in the baseline, found %s: name the server in the same way", baseline.Kind(), next.Kind()))
}

// Fit returns the target with the nodes that a scenario needs, or an error if it cannot be the server of that scenario.
func Fit(t target.Spec, s *scenario.Scenario) (target.Spec, error) {
	if t.IsOwned() {
		t.Nodes = s.Nodes
	}
	switch {
	case s.Authentication && !t.IsReference() && t.User == "" && t.AccessKey == "":
		return t, exit.Usage("%s: expected a server with authentication: add --user and --password", s.Name)
	case s.Nodes == 0 && shell.Uses(t.Process, "{members}"):
		return t, exit.Usage("--nodes: expected the number of nodes for a command with {members}")
	case !s.KillsNode():
	case t.Nodes < 3:
		return t, exit.Usage("%s: %w: use --nodes with --dist or --process", s.Name, operation.ErrNoCluster)
	case t.Kind() == target.Command && !shell.Uses(t.Process, "{data}"):
		return t, exit.Usage("--process: expected {data} where the data directory belongs, because %s empties it", s.Name)
	}
	return t, exit.Default(reports.ExitUsage, t.Check())
}

// ExitCode returns the exit code for a result.
func ExitCode(run *benchresult.Run) int {
	switch {
	case run.Stop != nil && run.Stop.Cause == benchresult.TargetLost:
		return reports.ExitTarget
	case run.Stop != nil:
		return reports.ExitInterrupted
	case run.Verdict.Value == benchresult.NotExercised || run.Cleanup.Failed(),
		slices.ContainsFunc(run.Thresholds, benchresult.Threshold.Failed):
		return reports.ExitFailed
	case slices.ContainsFunc(run.Thresholds, func(t benchresult.Threshold) bool { return !t.Met }):
		return reports.ExitInconclusive
	case len(run.Thresholds) > 0 || run.Verdict.Value == benchresult.Valid || run.Verdict.Value == benchresult.TargetLimit:
		return reports.ExitExpected
	}
	return reports.ExitInconclusive
}
