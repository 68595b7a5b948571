package selftest

import (
	"context"
	"errors"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
)

// This file tests how a confirmation treats its servers.

// gateWith makes a run in virtual time. prepare must set Fresh, which also starts the first server.
func gateWith(t *testing.T, checks string, old *conformance.Baseline, prepare func(*testing.T, *conformance.Options)) (*reports.Run, *conformance.Baseline) {
	var run *reports.Run
	o := conformance.Options{Sweep: true, Header: reports.Header{Line: line}, Keep: conformance.NewBaseline(), Baseline: old}
	o.Select = []string{checks}
	o.Tiers = usualTiers

	synctest.Test(t, func(t *testing.T) {
		prepare(t, &o)
		o.Source, _ = o.Fresh(t.Context())
		o.Source.Close() // it only frees the port of onOnePort, as the command does before the next start
		run = decision.Assemble(record(t, o))
	})
	return run, o.Keep
}

func TestARestartOfTheFirstServerClearsNoDamage(t *testing.T) {
	checks := scenarioCheck + ",naming.sweep.update-cluster.v1," + slices.Min(checksOfRestarts(t))

	build := func(hasFault bool) func(*testing.T, *conformance.Options) {
		return func(t *testing.T, o *conformance.Options) {
			o.Destructive = true
			o.Fresh = func(context.Context) (fixtures.Source, error) {
				var isDamaged atomic.Bool
				target := behindFilter(t, *startInMemory(t, line).Target(), func(w http.ResponseWriter, r *http.Request) bool {
					if hasFault && isRoute(r, "PUT /v1/ns/cluster") {
						isDamaged.Store(true)
					}
					return isDamaged.Load() && wrongPage.isMet(nil, r) && wrongPage.serve(nil, w, r)
				})

				target.StoresData = true
				target.Restart = func(context.Context) error {
					isDamaged.Store(false)
					return nil
				}
				return fixtures.NewRemote(&target), nil
			}
		}
	}

	_, good := gateWith(t, checks, nil, build(false))
	run, _ := gateWith(t, checks, good, build(true))
	NewWithT(t).Expect(run.Suspects).To(ConsistOf(HaveField("Decision", reports.DecisionFailed)))
}

// gateWithLostWay tests a build that cannot register over v2, with a check that does not need that.
func gateWithLostWay(t *testing.T, addBase func(*testing.T, *conformance.Options)) *reports.Run {
	const check = "naming.lifecycle.weight-kept.v1"
	_, good := new(faultyBuild).gate(t, check, nil, nil)

	refusal := refusedRead
	refusal.isMet = func(_ *fixtures.Target, r *http.Request) bool { return isRoute(r, "POST /v2/ns/instance") }

	run, _ := gateWith(t, check, good, func(t *testing.T, o *conformance.Options) {
		o.Fresh = (&faultyBuild{fault: refusal, every: 1}).starter(t, check)
		addBase(t, o)
	})
	return run
}

type holdingPort struct {
	fixtures.Source
	isTaken *bool
}

func (h holdingPort) Close() error {
	*h.isTaken = false
	return nil
}

func onOnePort(start conformance.Build, isTaken *bool) conformance.Build {
	return func(ctx context.Context) (fixtures.Source, error) {
		if *isTaken {
			return nil, errors.New("the port is in use")
		}

		*isTaken = true
		source, err := start(ctx)
		return holdingPort{source, isTaken}, err
	}
}

func TestALostWayIsConfirmedOnOneBuildAtATime(t *testing.T) {
	run := gateWithLostWay(t, func(t *testing.T, o *conformance.Options) {
		var isTaken bool
		o.OneBuildAtATime = true
		o.Fresh = onOnePort(o.Fresh, &isTaken)
		o.Base = onOnePort(new(faultyBuild).starter(t, ""), &isTaken)
	})
	expectExit(t, run, reports.ExitFailed)
}

func TestAWayThatNeitherBuildAnswersStaysUnknown(t *testing.T) {
	const check = "naming.lifecycle.weight-kept.v1"
	_, good := new(faultyBuild).gate(t, check, nil, nil)

	run, _ := gateWith(t, check, good, func(t *testing.T, o *conformance.Options) {
		o.Fresh = func(context.Context) (fixtures.Source, error) {
			target := behindFilter(t, *startInMemory(t, line).Target(), func(_ http.ResponseWriter, r *http.Request) bool {
				if isRoute(r, "POST /v2/ns/instance") {
					panic(http.ErrAbortHandler)
				}
				return false
			})
			return fixtures.NewRemote(&target), nil
		}
		o.Base = o.Fresh
	})
	expectExit(t, run, reports.ExitInconclusive)
}

func TestALostWayIsNotTriedOnAnOldServerThatItWouldHarm(t *testing.T) {
	const halfUpgraded = `{"code":200,"data":[{"address":"a:1","state":"UP","extendInfo":{"version":"1.4.8"}},
		{"address":"b:1","state":"UP","extendInfo":{"version":"2.0.4"}}]}`
	var writes atomic.Int64

	run := gateWithLostWay(t, func(t *testing.T, o *conformance.Options) {
		target := behindFilter(t, *startInMemory(t, line).Target(), func(w http.ResponseWriter, r *http.Request) bool {
			if r.Method == http.MethodPost {
				writes.Add(1)
			}

			listsNodes := strings.Contains(r.URL.Path, "/core/cluster/node")
			if listsNodes {
				io.WriteString(w, halfUpgraded)
			}
			return listsNodes
		})
		o.Base = func(context.Context) (fixtures.Source, error) { return fixtures.NewRemote(&target), nil }
	})

	NewWithT(t).Expect(writes.Load()).To(BeZero())
	expectExit(t, run, reports.ExitInconclusive)
}
