package conformance

import (
	"fmt"
	"maps"
	"regexp"
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/internal/explore"
	"github.com/nacos-tck/nacos-tck/conformance/internal/explore/view"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/release"
)

// The tables of this file have the differences between healthy servers and the reference server of their line. Each row ends with
// the patterns of explore.Known: for the ids of the differences, and for the steps up to the one that differs.

// defectRow is about a defect of the catalogue, which says which releases and deployments have it.
type defectRow struct{ defect, differences, steps string }

// releaseRow is about a range of releases.
type releaseRow struct{ releases, why, differences, steps string }

// inLastStep returns a pattern for the steps that matches if the last one has an argument.
func inLastStep(argument string) string { return argument + `[^)]*\)$` }

var byOtherUser = inLastStep(`caller=(writer|reader|stranger)`)

// unsimulatedDefects excuse the official releases that have them.
var unsimulatedDefects = []defectRow{
	// The publication that loses also adds a row to the history, and changes the tags.
	{"cas-conflict-acknowledged", `list-history\..*\.entries|.*\.configTags`, `publish\.grpc\([^)]*cas=`},
	{"cas-loser-served", `(get-config|notifications)\..*`, `publish\.\w+\([^)]*cas=`},
	{"mysql-schema-ignores-case", `.*`, `dataId=capitals`},
	{"gray-release-stops-nodes", `get-beta\..*\.outcome`, ``},
	{"v2-permission-of-default-namespace", `(publish|publish-beta|delete-config|get-config)\.v2\.outcome`, byOtherUser},
	// An import over v1 names its namespace in the same parameter as v2.
	{"v2-permission-of-default-namespace", `import-config\.v1\.outcome`, byOtherUser},
	{"v2-reader-refused", `(get-config|list-history)\.v2\.outcome`, byOtherUser},
	{"health-route-always-forbidden", `set-health\.v1\.outcome`, ``},
	{"authentication-swallows-errors", `.*\.v3\.outcome`, inLastStep(`metadata=malformed`)},
	{"beta-keeps-addresses", `get-beta\..*\.betaIps|(get-config|notifications)\..*`, `publish-beta.*publish-beta`},
	{"batch-publisher-unlisted", `list-publishers\.v2\.entries`, `register-batch`},
	{"cas-fails-on-stale-copy", `publish\.\w+\.outcome`, `(import-config|clone-config|delete-config-by-id).*` + inLastStep(`cas=`)},
}

// simulatedDefects are in the reference server. They excuse a server that does better: another implementation, or a release with
// other storage.
var simulatedDefects = []defectRow{
	{"cas-conflict-acknowledged", `publish\.grpc\.outcome`, inLastStep(`cas=`)},
	{"skipped-import-counted", `(import|clone)-config\..*`, `, (import|clone)-config`},
	{"public-is-another-namespace", `(.*-config.*|list-history|get-beta)\..*\.(outcome|entries|tenant)`, `namespace=public`},
	{"public-listener-loops", `(listen|notifications)\..*`, `namespace=public`},
	{"health-cannot-be-set", `set-health\..*\.outcome`, ``},
	{"beat-registers-without-weight", `.*\.weight`, `full-beat`},
	{"small-weight-raised", `.*\.weight`, `weight=0\.001`},
	{"first-partial-update-resets-weight", `.*\.(weight|enabled)`, `update-partly`},
	{"healthy-only-ignored", `list-instances\.v3\.entries`, inLastStep(`healthyOnly=`)},
	{"list-without-cluster-incomplete", `list-instances\.v3\.entries`, `cluster=a`},
	{"form-lost-in-distro-filter", `.*\.v3\.outcome`, inLastStep(`spelling=form`)},
	{"pushes-ignore-clusters", `pushes\..*`, `clusters=`},
	{"subscription-lists-disabled", `subscribe\.grpc\.entries`, `enabled=false`},
}

// divergences are faults of the reference server. They excuse any server.
var divergences = []releaseRow{
	{"1.4", "The reference server of line 1.4 never reads naming parameters from a form. Nacos 1.4 does if authentication is on.",
		`.*\.v1\.outcome`, inLastStep(`spelling=form`)},
	{"2.0", "Whether Nacos 2.0 shows a persistent instance as ephemeral depends on the last request for its service, " +
		"which the reference server does not simulate.", `.*\.ephemeral`, `persistent`},
	// Source: nacos 2.0.4 config/server/service/ConfigCacheService.java, removeBeta
	{"2.0..2.2", "Nacos notifies listeners over gRPC when a beta that does not exist is stopped, and the reference server does not.",
		`notifications\.grpc\.entries`, `delete-beta`},
	// Source: nacos 2.2.3 naming/core/v2/service/impl/PersistentClientOperationServiceImpl.java, onInstanceDeregister
	{"2.0..", "Nacos can push after the deregistration of a persistent instance that does not exist, and the reference server does not. " +
		"That push shows the effect of a new protect threshold.",
		`pushes\..*\.(healthy|reachProtectionThreshold)`, `-service.*deregister(-persistent|\.\w+\([^)]*type=persistent)`},
	// Source: nacos 3.0.3 config/server/remote/RpcConfigChangeNotifier.java:99
	{"3.0..", "Nacos 3 omits the namespace public from a notification if an earlier listener has not named it. The order is random.",
		`notifications\.grpc\.tenant`, `listen\.grpc\([^)]*namespace=public`},
}

// databaseRow is about an answer that depends on the database. The reference server answers as Nacos does with the embedded one.
type databaseRow struct {
	releaseRow
	// found is the answer with another database. expected is the answer of the reference server, or empty for any answer.
	found, expected string
	// equalWith are the databases with which Nacos answers as the reference server does.
	equalWith []requirements.Condition
}

var databaseDifferences = []databaseRow{
	// Source: nacos 2.5.1 EmbeddedConfigInfoGrayPersistServiceImpl.removeConfigInfoGray, and the same method for external storage
	{
		releaseRow: releaseRow{"2.5..", "With an external database, Nacos acknowledges the deletion of a beta that does not exist.",
			`delete-beta\..*\.outcome`, ``},
		found:     view.Accepted,
		expected:  view.Rejected,
		equalWith: []requirements.Condition{requirements.EmbeddedStorage},
	},
	// Source: nacos 3.2.2 ConfigInfoMapperByMySql selects the tags, and the mapper for PostgreSQL does not
	{
		releaseRow: releaseRow{"3.2..", "With PostgreSQL, a search of Nacos does not show tags.", `search-configs\..*\.configTags`, ``},
		found:      view.Nothing,
		equalWith:  []requirements.Condition{requirements.EmbeddedStorage, requirements.MySQL},
	},
}

// excuses reports whether the row applies to a target. Another implementation may give either answer, whichever database it reports.
func (row databaseRow) excuses(target *fixtures.Target, d requirements.Deployment) bool {
	tested, _ := release.Find(target.TestedAs())
	mustBeEqual := target.IsRelease && slices.ContainsFunc(row.equalWith, func(c requirements.Condition) bool { return d[c] })
	return release.MustRange(row.releases).Contains(tested) && !mustBeEqual
}

// shownSettings has the switches whose only effect on a sequence is a property that repeats them, with the pattern for that property.
// An empty pattern stands for no effect: sequences have no instance that a health check changes.
var shownSettings = map[string]string{
	"defaultPushCacheMillis": `cacheMillis`,
	"defaultCacheMillis":     `cacheMillis`,
	"clientBeatInterval":     `clientBeatInterval`,
	"lightBeatEnabled":       `lightBeatEnabled`,
	"checkTimes":             ``,
	"tcpHealthParams":        ``,
	"httpHealthParams":       ``,
	"mysqlHealthParams":      ``,
}

// knownDifferences returns the differences between a target and the reference server that are no findings.
func knownDifferences(target *fixtures.Target, d requirements.Deployment) (known []explore.Known, err error) {
	add := func(reason, differences, steps string) {
		known = append(known, explore.Known{
			Reason: reason, Differences: regexp.MustCompile("^(" + differences + ")$"), Steps: regexp.MustCompile(steps),
		})
	}
	ofTarget, err := requirements.DefectsOf(target, d)
	if err != nil {
		return nil, err
	}
	for _, row := range unsimulatedDefects {
		if defect, has := row.in(ofTarget); has {
			add(fmt.Sprintf("The server has the defect %s: %s", defect.ID, defect.Effect), row.differences, row.steps)
		}
	}
	ofLine, err := requirements.KnownDefects(target.Line)
	for _, row := range simulatedDefects {
		defect, has := row.in(ofLine)
		if mayBeFree := !target.IsRelease || len(defect.Only) > 0; has && mayBeFree && slices.Contains(defect.SimulatedIn, target.Line) {
			add(fmt.Sprintf("The reference server has the defect %s: %s", defect.ID, defect.Effect), row.differences, row.steps)
		}
	}
	for name, value := range target.Settings.Changed {
		if property := shownSettings[name]; property != "" {
			add(fmt.Sprintf("The server has the setting %s=%s.", name, value), `.*\.`+property, ``)
		}
	}
	tested, _ := release.Find(target.TestedAs())
	for _, row := range divergences {
		if release.MustRange(row.releases).Contains(tested) {
			add(row.why, row.differences, row.steps)
		}
	}

	for _, row := range databaseDifferences {
		if row.excuses(target, d) {
			add(row.why, row.differences, row.steps)
			known[len(known)-1].Found = row.found
			known[len(known)-1].Expected = row.expected
		}
	}
	return known, err
}

func (row defectRow) in(defects []requirements.KnownDefect) (_ requirements.KnownDefect, has bool) {
	for _, d := range defects {
		if d.ID == row.defect {
			return d, true
		}
	}
	return requirements.KnownDefect{}, false
}

// doubtAboutReference returns why the reference server may differ from a healthy target, "" if it must not.
func doubtAboutReference(target *fixtures.Target) string {
	for _, name := range slices.Sorted(maps.Keys(target.Settings.Changed)) {
		if _, isOnlyShown := shownSettings[name]; !isOnlyShown {
			return fmt.Sprintf("the server has the setting %s=%s, and the reference server has the default", name, target.Settings.Changed[name])
		}
	}
	simulated, _ := release.Find(target.Line)
	switch {
	case !target.IsRelease:
		return ""
	case !simulated.Is(target.Version):
		return fmt.Sprintf("the reference server simulates Nacos %s, and not %s; with --line %s, the differences count",
			simulated.Version, target.Version, target.Line)
	case target.Cluster != nil:
		return "the reference server simulates a single server, and not a cluster; with --line " + target.Line + ", the differences count"
	}
	return ""
}

// featuresAs returns the features of a reference server without those that the release of the target lacks: 3.1 belongs to line 3.0,
// but has no v1.
func featuresAs(target *fixtures.Target, reference fixtures.Source) func(string) fixtures.Support {
	tested, _ := release.Find(target.TestedAs())
	return func(feature string) fixtures.Support {
		if !tested.Has(feature) {
			return fixtures.Unanswered
		}
		return reference.Feature(feature)
	}
}
