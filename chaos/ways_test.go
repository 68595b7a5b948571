package chaos_test

import (
	"context"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/inprocess"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

// needingNamespace returns a server that refuses an operation without the parameter namespaceId. It counts the writes of instances
// by the workload that have this parameter.
func needingNamespace(operation string, adjusted *atomic.Int32) inprocess.Options {
	filter := func(r refserver.IncomingRequest) *refserver.Failure {
		hasNamespace := strings.Contains(r.Query, "namespaceId=")
		if hasNamespace && strings.HasSuffix(r.Operation, "/ns/instance") && strings.Contains(r.Query, "tck-chaos") {
			adjusted.Add(1)
		}

		method, route, _ := strings.Cut(operation, " ")
		if !hasNamespace && strings.HasPrefix(r.Operation, method+" ") && strings.HasSuffix(r.Operation, route) && operation != "" {
			return &refserver.Failure{Status: http.StatusBadRequest, Message: "namespaceId is missing"}
		}
		return nil
	}
	return inprocess.Options{Nodes: 1, Line: "1.4", Servers: func() []refserver.Option { return []refserver.Option{refserver.WithRequestFilter(filter)} }}
}

func TestBothBuildsGetTheRequestsOfTheOldBuild(t *testing.T) {
	testenv.Long(t)
	testenv.Repetitive(t)

	const register, update = "POST /ns/instance", "PUT /ns/instance"
	for name, c := range testenv.SomeNamed(t, map[string]struct {
		onOld, onNew string
		exit         int
	}{
		"only the new build refuses a registration": {onNew: register, exit: reports.ExitFailed},
		"only the new build refuses an update":      {onNew: update, exit: reports.ExitFailed},
		"both builds refuse it":                     {onOld: update, onNew: update},
		"only the old build refuses it":             {onOld: update},
	}, 2) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			g := NewWithT(t)

			var adjusted atomic.Int32
			run := simulate(t, needingNamespace(c.onNew, &adjusted), shipped(t, "steady"), func(o *chaos.Options) {
				ctx := context.WithoutCancel(t.Context())
				old, err := inprocess.Start(ctx, needingNamespace(c.onOld, &adjusted))
				g.Expect(err).To(Succeed())
				defer old.Close()

				o.WaysOfBase = chaos.FindWaysOfBase(ctx, chaos.Options{Cluster: old})
				o.Base = &chaos.Base{Name: "main", Run: buildWith(nil)}
			})

			g.Expect(run.Exit).To(Equal(c.exit), "%s", console(run))
			g.Expect(adjusted.Load() > 0).To(Equal(c.onOld != ""))
			if c.exit == reports.ExitFailed {
				g.Expect(run.Problems()).To(ContainElement(HaveField("Title", HavePrefix("Requests without namespaceId are refused"))), "%s", console(run))
			}
		})
	}
}
