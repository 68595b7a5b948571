package bench

import (
	"slices"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/release"
)

// fakeBuild reports a version, and has the APIs of a release. It lacks the toggled feature if that release has it, and the reverse.
type fakeBuild struct {
	fixtures.Source
	version, apisOf, toggled string
}

func buildOf(version, toggled string) fakeBuild {
	return fakeBuild{version: version, apisOf: version, toggled: toggled}
}

func (b fakeBuild) Target() *fixtures.Target { return &fixtures.Target{Version: b.version} }

func (b fakeBuild) Feature(name string) fixtures.Support {
	r, _ := release.Find(b.apisOf)
	if r.Has(name) == (name == b.toggled) {
		return fixtures.Unanswered
	}
	return fixtures.Answered
}

func TestLostAPIsBetweenReleases(t *testing.T) {
	g := NewWithT(t)
	features := slices.DeleteFunc(fixtures.Features(), func(f string) bool { return f == fixtures.HTTP || f == fixtures.HTTPAdmin })
	releases := release.Simulated()

	for i, old := range releases {
		for _, next := range releases[i:] {
			for _, feature := range features {
				if !old.Has(feature) || !next.Has(feature) {
					continue
				}

				name := old.Version + " to " + next.Version + ", " + feature
				g.Expect(LostAPIs(buildOf(old.Version, ""), buildOf(next.Version, feature))).To(HaveLen(1), name)
				g.Expect(LostAPIs(buildOf(old.Version, feature), buildOf(next.Version, ""))).To(BeEmpty(), name)
				g.Expect(LostAPIs(buildOf(old.Version, feature), buildOf(next.Version, feature))).To(BeEmpty(), name)
			}
			g.Expect(LostAPIs(buildOf(old.Version, ""), buildOf(next.Version, ""))).To(BeEmpty(), "%s to %s", old.Version, next.Version)
		}
	}
}

func TestLostAPIsOfUnusualBuilds(t *testing.T) {
	withOnlyV3 := func(version string) fakeBuild { return fakeBuild{version: version, apisOf: "3.2.2"} }
	withV1 := buildOf("3.0.3", "")

	for name, c := range map[string]struct {
		old, next fakeBuild
		lost      string
	}{
		"an earlier release":           {buildOf("2.1.2", ""), buildOf("1.4.8", ""), "no gRPC port on"},
		"a release before the API":     {buildOf("1.4.8", fixtures.HTTPv2), buildOf("2.0.4", ""), "no HTTP API v2 on"},
		"a plugin is gone":             {buildOf("3.2.1", fixtures.HTTPv1), buildOf("3.2.2", ""), "no HTTP API v1 on"},
		"no version":                   {withV1, withOnlyV3(""), "no HTTP API v1 on"},
		"a version of another product": {withV1, withOnlyV3("9.9.9"), "no HTTP API v1 on"},
		"a snapshot":                   {withV1, withOnlyV3("3.2.0-SNAPSHOT"), ""},
		"a fork":                       {withV1, withOnlyV3("3.2.2-OEM"), ""},
		"a future release":             {withV1, withOnlyV3("3.9.0"), ""},
		"a switch is gone":             {buildOf("3.0.3", fixtures.HTTPv2), buildOf("3.2.2", ""), ""},
	} {
		expected := BeEmpty()
		if c.lost != "" {
			expected = ConsistOf(ContainSubstring(c.lost))
		}
		NewWithT(t).Expect(LostAPIs(c.old, c.next)).To(expected, name)
	}
}
