package conformance

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/internal/explore"
	"github.com/nacos-tck/nacos-tck/conformance/internal/explore/view"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

func TestKnownDifferencesNameWhatExists(t *testing.T) {
	g := NewWithT(t)
	areas, err := requirements.Load()
	g.Expect(err).To(Succeed())
	tolerances, err := requirements.LoadTolerances()
	g.Expect(err).To(Succeed())

	var all []requirements.ExploreExemption
	for _, d := range requirements.Defects(areas) {
		all = append(all, d.Exemptions.Explore...)
	}
	for _, tolerance := range tolerances {
		all = append(all, tolerance.Exemptions.Explore...)
	}
	g.Expect(all).NotTo(BeEmpty())

	ids := explore.CheckIDs()
	for _, e := range all {
		g.Expect(slices.ContainsFunc(ids, regexp.MustCompile(`^explore\.(`+e.Differences+`)$`).MatchString)).To(BeTrue(), e.Differences)
	}
}

func TestWhomAKnownDifferenceExcuses(t *testing.T) {
	official := func(version string) *fixtures.Target {
		return &fixtures.Target{Version: version, Release: version, Line: fixtures.LineOf(version), IsRelease: true}
	}
	const betas, beat = "publish-beta.v1, publish-beta.v1, get-beta.v1", "full-beat.v1, list-instances.v1"
	for name, c := range map[string]struct {
		target    *fixtures.Target
		id, steps string
		isExcused bool
	}{
		"a release with the defect":        {official("2.0.4"), "get-beta.v1.betaIps", betas, true},
		"that release after other steps":   {official("2.0.4"), "get-beta.v1.betaIps", "publish-beta.v1, get-beta.v1", false},
		"a later release":                  {official("2.5.1"), "get-beta.v1.betaIps", betas, false},
		"an implementation that copies it": {&fixtures.Target{Line: "2.0"}, "get-beta.v1.betaIps", betas, false},
		"an implementation that is better": {&fixtures.Target{Line: "2.5"}, "list-instances.v1.weight", beat, true},
		"a release that must not differ":   {official("2.5.1"), "list-instances.v1.weight", beat, false},
	} {
		known, err := knownDifferences(c.target, requirements.Deployment{})
		NewWithT(t).Expect(err).To(Succeed())
		isExcused := slices.ContainsFunc(known, func(k explore.Known) bool {
			return k.Differences.MatchString(c.id) && k.Steps.MatchString(c.steps)
		})
		NewWithT(t).Expect(isExcused).To(Equal(c.isExcused), name)
	}
	NewWithT(t).Expect(doubtAboutReference(official("2.5.1"))).To(BeEmpty())
	NewWithT(t).Expect(doubtAboutReference(official("2.3.2"))).To(ContainSubstring("simulates Nacos 2.5.1, and not 2.3.2"))
}

func TestOnlySettingsThatChangeSequencesPutAllDifferencesInDoubt(t *testing.T) {
	with := func(name string) *fixtures.Target {
		return &fixtures.Target{Line: "2.5", Settings: fixtures.Settings{Changed: map[string]string{name: "7"}}}
	}
	for _, name := range fixtures.SettingNames() {
		_, isOnlyShown := shownSettings[name]
		if doubt, _ := doubtAboutReference(with(name)); strings.Contains(doubt, name+"=7") == isOnlyShown {
			t.Errorf("%s: expected a doubt that names it: %t, found %q", name, !isOnlyShown, doubt)
		}
	}
	known, err := knownDifferences(with("defaultPushCacheMillis"), nil)
	excuses := func(id string) bool {
		return slices.ContainsFunc(known, func(k explore.Known) bool { return k.Differences.MatchString(id) && k.Steps.MatchString("register.v1") })
	}
	if err != nil || !excuses("list-instances.v1.cacheMillis") || excuses("list-instances.v1.weight") {
		t.Errorf("expected only cacheMillis to be excused, found %v (%v)", known, err)
	}
}

func TestADefectOfClustersDoesNotExcuseASingleServer(t *testing.T) {
	g := NewWithT(t)
	target := &fixtures.Target{Version: "2.5.1", Release: "2.5.1", Line: "2.5", IsRelease: true}
	cluster := requirements.Deployment{requirements.Cluster: true, requirements.EmbeddedStorage: true}
	single := requirements.Deployment{requirements.Cluster: false, requirements.EmbeddedStorage: true}
	for _, id := range []string{"get-beta.v1.outcome", "get-config.grpc.content"} {
		excuse := ContainElement(Satisfy(func(k explore.Known) bool { return k.Differences.MatchString(id) }))
		g.Expect(knownDifferences(target, cluster)).To(excuse, id)
		g.Expect(knownDifferences(target, single)).NotTo(excuse, id)
	}
}

func TestAnotherDatabaseExcusesOnlyItsOwnAnswers(t *testing.T) {
	const beta, tags = "delete-beta.v3.outcome", "search-configs.v3.configTags"
	target := &fixtures.Target{Version: "3.2.2", Release: "3.2.2", Line: "3.2", IsRelease: true}
	databases := map[string]requirements.Deployment{
		"embedded":   {requirements.EmbeddedStorage: true, requirements.MySQL: false, requirements.OtherDatabase: false},
		"MySQL":      {requirements.EmbeddedStorage: false, requirements.MySQL: true, requirements.OtherDatabase: false},
		"PostgreSQL": {requirements.EmbeddedStorage: false, requirements.MySQL: false, requirements.OtherDatabase: true},
	}

	for _, c := range []struct {
		database, id, found, expected string
		isExcused                     bool
	}{
		{"MySQL", beta, view.Accepted, view.Rejected, true},
		{"MySQL", beta, view.Rejected, view.Accepted, false},
		{"MySQL", beta, view.Accepted, view.Forbidden, false},
		{"embedded", beta, view.Accepted, view.Rejected, false},
		{"PostgreSQL", tags, view.Nothing, "red", true},
		{"PostgreSQL", tags, "green", "red", false},
		{"MySQL", tags, view.Nothing, "red", false},
	} {
		known, err := knownDifferences(target, databases[c.database])
		difference := view.Difference{Found: c.found, Expected: c.expected}
		isExcused := slices.ContainsFunc(known, func(k explore.Known) bool { return k.Covers(c.id, "", difference) })

		if err != nil || isExcused != c.isExcused {
			t.Errorf("expected %+v, found %t (%v)", c, isExcused, err)
		}
	}
}
