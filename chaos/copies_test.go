package chaos_test

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestAFindingComesWithAScenarioThatRepeatsIt(t *testing.T) {
	testenv.Long(t)
	testenv.Repetitive(t)
	t.Parallel()
	g := NewWithT(t)

	broken := threeNodes
	broken.Defect = omitting(behaviour.StoredPersistentInstances)
	restart := shipped(t, "restart")
	run := simulate(t, broken, restart, withReadBack, asRelease("2.5.1"), func(o *chaos.Options) {
		o.Again = &chaos.Again{Run: buildWith(broken.Defect)}
	})

	g.Expect(run.Exit).To(Equal(reports.ExitFailed))
	g.Expect(run.Findings).To(HaveExactElements(HaveField("Title", "After a restart from a Raft snapshot, a node lacks persistent instances")), console(run))
	g.Expect(run.Findings[0].Checks).To(ContainElements("chaos.persistent-instances.restart", "chaos.read-back.restart"))
	g.Expect(run.Copies[0].New).To(Equal(reports.Frequency{Shown: 24, Of: 24}), console(run))

	file, err := scenario.File(chaos.Reproductions(run, []scenario.Scenario{restart})[0].Scenarios...)
	g.Expect(err).To(Succeed())
	saved, err := scenario.Parse("1.yaml", file)
	g.Expect(err).To(Succeed())
	g.Expect(saved).To(HaveExactElements(HaveField("Copies", Not(BeNil()))))

	g.Expect(simulate(t, broken, saved[0], withReadBack).Findings).To(HaveExactElements(HaveField("Title", run.Findings[0].Title)))
	g.Expect(simulate(t, threeNodes, saved[0], withReadBack).Exit).To(Equal(reports.ExitExpected))
}

// TestALostUpdateIsNoKnownDefect loses what the defect update-hidden-after-restart only hides.
func TestALostUpdateIsNoKnownDefect(t *testing.T) {
	testenv.Long(t)
	testenv.Repetitive(t)
	t.Parallel()
	g := NewWithT(t)

	updates, err := scenario.Parse("updates.yaml", []byte(`scenarios:
  - name: updates
    copies: {count: 2, item: {write: update.v1 (persistent), when: before}}
    steps: [{fault: raft-snapshot}, {fault: stop, nodes: 2, for: 5s}]`))
	g.Expect(err).To(Succeed())

	servers := threeNodes
	servers.Defect = omitting(behaviour.StoredInstanceMetadata)
	run := simulate(t, servers, updates[0], withReadBack, asRelease("2.5.1"))

	g.Expect(run.Exit).To(Equal(reports.ExitFailed), console(run))
	g.Expect(run.Problems()[0].Sightings).To(HaveEach(HaveField("Violation.Signature.Lasts", reports.ForGood)))
}

// oneService is a short scenario in which a node that omits services from its snapshots loses one item.
func oneService(t *testing.T) scenario.Scenario {
	found, err := scenario.Parse("services.yaml", []byte(`scenarios:
  - name: services
    copies: {count: 1, item: {state: naming persistent, read: get-service.v1, when: before}}
    steps: [{fault: raft-snapshot}, {fault: stop, nodes: 2, for: 5s}]`))
	NewWithT(t).Expect(err).To(Succeed())

	return found[0]
}

func TestTheOldBuildGetsTheSameCopies(t *testing.T) {
	testenv.Long(t)
	testenv.Repetitive(t)

	losing := omitting(behaviour.StoredServices)
	for name, c := range testenv.SomeNamed(t, map[string]struct {
		// inCopies is the defect of the old build. Its whole scenarios show none, as with a rare race.
		inCopies func(*behaviour.Behaviour)
		says     string
		exit     int
	}{
		"it has the race too": {losing, "24 of 24 copies; old build 24 of 24", reports.ExitExpected},
		"it has not":          {nil, "24 of 24 copies; old build 0 of 24", reports.ExitFailed},
	}, 1) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			g := NewWithT(t)

			old := func(ctx context.Context, number int, o chaos.Options) (*reports.Run, error) {
				if number == chaos.RunOfCopies {
					return buildWith(c.inCopies)(ctx, number, o)
				}
				return &reports.Run{}, nil
			}

			servers := threeNodes
			servers.Defect = losing
			run := simulate(t, servers, oneService(t), withReadBack, func(o *chaos.Options) {
				o.Base = &chaos.Base{Name: "main", Run: old}
				o.Again = &chaos.Again{Run: buildWith(losing)}
			})

			g.Expect(detailsOfTopic(run, "copies")).To(HaveExactElements(HaveSuffix(c.says)))
			g.Expect(run.Exit).To(Equal(c.exit), console(run))
		})
	}
}

func TestALossIsRareOnlyIfItIsOfAKnownKindAndDoesNotComeAgain(t *testing.T) {
	testenv.Long(t)
	testenv.Repetitive(t)

	// The file knows that the server loses services, but only by another read.
	const file = `known:
  - checks: [chaos.read-back]
    mayPass: true
    reason: a race
    symptoms:
      - {code: not-kept, cases: ["durable data of the area naming: describe-service"], where: {wrong: [missing, values], lasts: to-the-end}}
`
	path := filepath.Join(t.TempDir(), "known.yaml")
	NewWithT(t).Expect(os.WriteFile(path, []byte(file), 0o600)).To(Succeed())
	known, err := fixtures.LoadExpectations(path)
	NewWithT(t).Expect(err).To(Succeed())

	losing := omitting(behaviour.StoredServices)
	for name, c := range testenv.SomeNamed(t, map[string]struct {
		expectations []reports.Expectation
		again        func(*behaviour.Behaviour)
		decided      string
		exit         int
	}{
		"once, of a known kind": {known.Reports(), nil, "rare: 0 of 2 times", reports.ExitExpected},
		"once, of a new kind":   {nil, nil, "failed: 1 of 1 times", reports.ExitFailed},
		"again in its copies":   {known.Reports(), losing, "failed: 24 of 24 times", reports.ExitFailed},
	}, 1) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			g := NewWithT(t)

			servers := threeNodes
			servers.Defect = losing
			run := simulate(t, servers, oneService(t), withReadBack, func(o *chaos.Options) {
				o.Expectations = c.expectations
				o.Again = &chaos.Again{Run: buildWith(c.again), HasExpectations: true}
			})

			g.Expect(run.Suspects).To(HaveLen(1), console(run))
			g.Expect(run.Suspects[0].Evidence()).To(HavePrefix(c.decided), console(run))
			g.Expect(run.Exit).To(Equal(c.exit))
			g.Expect(detailsOfTopic(run, "rare-losses") != nil).To(Equal(c.exit == reports.ExitExpected))
		})
	}
}

func TestAGapAfterThreeMinutesIsSavedWithAScenarioThatLastsSoLong(t *testing.T) {
	scenarios := []scenario.Scenario{shipped(t, "restart"), shipped(t, "long-outage")}

	// saved returns the names of the saved scenarios, and then the flags. A failed check is an invariant and a scenario.
	saved := func(given reports.Words, failed ...string) (words []string) {
		run := &reports.Run{Kind: reports.ChaosRun}
		for _, check := range failed {
			invariant, name, _ := strings.Cut(check, ".")

			gap := reports.Violation{Signature: reports.Signature{
				Data: "ephemeral-instances", Fault: "any", Given: given, Wrong: reports.WrongMissing, Nodes: reports.OneNode, Lasts: reports.AWhile,
			}}
			if invariant == "read-back" {
				gap.Recipe = reports.Recipe{Write: "register.grpc", When: "before"}
			}
			symptoms := []reports.Symptom{{Code: "missing", Details: &reports.SymptomDetails{Violations: []reports.Violation{gap}}}}

			run.Checks = append(run.Checks, reports.CheckResult{
				ID: "chaos." + check, Requirement: "chaos." + invariant, Area: name, Verdict: reports.Fail,
				Symptoms: symptoms, UnexcusedSymptoms: symptoms, Expectation: reports.Standing{Status: reports.Unexpected},
			})
		}

		first := chaos.Reproductions(run, scenarios)[0]
		for _, s := range first.Scenarios {
			words = append(words, s.Name)
		}
		return append(words, first.Flags...)
	}

	const late = "at-copy-expiry,was-right"
	g := NewWithT(t)
	g.Expect(saved(late, "live-instances.restart", "live-instances.long-outage")).To(HaveExactElements("long-outage"))
	g.Expect(saved(late, "read-back.restart", "read-back.long-outage")).To(HaveExactElements("long-outage-copies-1", "long-outage"))
	g.Expect(saved(late, "live-instances.restart", "no-gaps.long-outage")).To(HaveExactElements("long-outage", "--select", "chaos.no-gaps.long-outage"))
	g.Expect(saved(late, "live-instances.restart")).To(HaveExactElements("restart"))
	g.Expect(saved("was-right", "live-instances.restart", "live-instances.long-outage")).To(HaveExactElements("restart"))
}
