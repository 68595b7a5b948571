package conformance

import (
	"slices"
	"testing"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
)

// storingSource is a server that the test only plans for.
type storingSource struct {
	fixtures.Source
	isStarted, hasDirectory, hasUsersDatabase, hasOwnSchema bool
}

func (s storingSource) IsDisposable() bool                 { return s.isStarted }
func (s storingSource) Database() (isOfUser, isOfRun bool) { return s.hasUsersDatabase, s.hasOwnSchema }

func TestUnrecordedAreasNeedStorageOfTheRun(t *testing.T) {
	testenv.Repetitive(t)
	external := harm.Deployment{EmbeddedStorage: harm.No}
	for name, test := range map[string]struct {
		source  storingSource
		shown   harm.Deployment
		applies bool
	}{
		"embedded storage":      {source: storingSource{isStarted: true, hasDirectory: true}, applies: true},
		"a schema of the run":   {source: storingSource{isStarted: true, hasDirectory: true, hasOwnSchema: true}, shown: external, applies: true},
		"a running server":      {source: storingSource{hasDirectory: true}},
		"no data directory":     {source: storingSource{isStarted: true}},
		"a named database":      {source: storingSource{isStarted: true, hasDirectory: true, hasUsersDatabase: true}},
		"a database that shows": {source: storingSource{isStarted: true, hasDirectory: true}, shown: external},
		"a cluster":             {source: storingSource{isStarted: true, hasDirectory: true}, shown: harm.Deployment{Cluster: harm.Yes}},
	} {
		test.source.Source = fixtures.NewRemote(&fixtures.Target{Line: "3.2", StoresData: test.source.hasDirectory})
		o := Options{Options: engine.Options{Destructive: true}, Source: test.source, Sweep: true, Keep: NewBaseline()}

		checks := sweepFor(o, deployment{shown: test.shown}).Suite().Checks
		at := slices.IndexFunc(checks, func(c engine.Check) bool { return c.ID == "ai.sweep.upload-skill.v3" })
		gomega.NewWithT(t).Expect(checks[at].Rule.Applies).To(gomega.Equal(test.applies), name)
	}
}
