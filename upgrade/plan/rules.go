package plan

import (
	"cmp"
	_ "embed"
	"slices"
	"strings"
	"sync"

	"go.yaml.in/yaml/v4"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/reports/finding"
	"github.com/nacos-tck/nacos-tck/upgrade/deployment"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

//go:embed rules.yaml
var rulesYAML []byte

// knowledge is the content of rules.yaml, which explains the fields.
type knowledge struct {
	Newest                              Release
	Stops, Rules, Before, During, After []rule
}

type rule struct {
	ID, Defect, Probe   string
	From, To            versionRange
	New                 *versionRange
	If, Names           []string
	Via                 Release
	Level               finding.Level
	Runbook             bool
	Title, Next, Source string
	Summary, About      string
	Consequence         Consequence
}

var known = sync.OnceValue(func() (k knowledge) {
	if err := yaml.Load(rulesYAML, &k, yaml.WithKnownFields()); err != nil {
		panic(err) // the file is part of the program
	}
	return k
})

// truth is ordered so that min is "and" and max is "or".
type truth int

const (
	no truth = iota
	maybe
	yes
)

func (t truth) not() truth { return yes - t }

func truthOf(b bool) truth {
	if b {
		return yes
	}
	return no
}

func (r rule) applies(u transition) truth {
	if !r.From.has(u.from) || !r.To.has(u.to) || (r.New != nil && !r.New.has(u.to)) {
		return no
	}
	if r.Defect != "" && !u.hasDefect(r.Defect) {
		return no
	}
	return u.meets(r.If)
}

// hasDefect reports whether the old or the new version has a defect of the catalogue.
func (u transition) hasDefect(id string) bool {
	affected := release.WithDefect(id)
	return affected.Contain(u.from.String()) || affected.Contain(u.to.String())
}

const holdsForOldVersion = "; the same rule holds for the old version, which may get its settings elsewhere"

// examine makes a note of whatever is not certain. There is no finding without causes.
func (r rule) examine(u transition) (f finding.Finding, causes []cause) {
	applies := r.applies(u)
	if applies == no {
		return f, nil
	}
	causes = r.causes(u)

	// Whether the new version starts with some files does not depend on the old version.
	isEndState := r.Consequence == DoesNotStart && slices.Contains(settingsProbes, r.Probe) && u.Home != nil && !u.isSeenRunning()
	isOld := r.New != nil && r.New.has(u.from) && !isEndState
	if isOld {
		causes = slices.DeleteFunc(causes, func(c cause) bool { return r.Probe == "" || c.holds != yes })
		applies = maybe
	}

	f = finding.Finding{ID: r.ID, Level: finding.Note, Title: r.Title, Next: r.Next}
	var evidence []string
	for i, c := range causes {
		causes[i].holds = min(applies, c.holds)
		if causes[i].holds == yes {
			f.Level = cmp.Or(r.Level, finding.Problem)
		}
		evidence = withNew(evidence, []string{c.evidence})
	}

	f.Evidence = plaintext.List(evidence, "; ", 20)
	if isOld {
		f.Evidence += holdsForOldVersion
	}
	for _, name := range r.If {
		if conditions[name](u) == maybe {
			f.Evidence += "; not known whether this applies: " + name
		}
	}

	if r.Defect != "" {
		f.Title = strings.ReplaceAll(f.Title, "{releases}", release.WithDefect(r.Defect).String())
	}
	if r.isUnconfirmed() {
		f.Title += " Documents say so; no run has confirmed it."
	}
	return f, causes
}

// isUnconfirmed reports whether the rule begins with a release that no run has examined.
func (r rule) isUnconfirmed() bool {
	return slices.ContainsFunc([]*versionRange{&r.From, &r.To, r.New}, func(v *versionRange) bool {
		if v == nil || v.Since == nil {
			return false
		}
		first, _ := release.Find(v.Since.String())
		return !first.Recorded
	})
}

var conditions = map[string]func(transition) truth{
	"first step":           func(u transition) truth { return truthOf(u.first) },
	"first step with gRPC": func(u transition) truth { return truthOf(u.first || release.Is1x(u.from.String())) },
	"downgrade":            func(u transition) truth { return truthOf(u.to.before(u.from)) },
	"single server":        transition.single,
	"no data":              func(u transition) truth { return truthOf(u.Data == nil) },
	"another line":         func(u transition) truth { return truthOf(u.from.line() != u.to.line()) },
	"cluster":              transition.cluster,
	"no cluster":           func(u transition) truth { return u.cluster().not() },
	"embedded storage":     transition.embedded,
	"external database":    func(u transition) truth { return max(u.embedded().not(), truthOf(u.Schema != nil)) },
	"PostgreSQL":           func(u transition) truth { return u.platform().is("postgresql") },
	"PostgreSQL or Oracle": func(u transition) truth { return truthOf(u.platform().is("postgresql", "oracle") == yes) },
	"no MySQL":             func(u transition) truth { return u.platform().is("mysql").not() },
	"search of AI resources": func(u transition) truth {
		return truthOf(u.property("nacos.ai.resource.search.enabled").isOn(true) != no)
	},
	"support for 1.x": func(u transition) truth { return u.property(upgradefacts.From1xProperty).isOn(false) },
	"authentication":  transition.authentication,
	"login of clients or console": func(u transition) truth {
		return max(u.authentication(), u.property("nacos.core.auth.console.enabled").isOn(true))
	},
	"no authentication": func(u transition) truth { return u.authentication().not() },
	"old Raft files":    transition.keepsRaftFiles,
	"old database":      transition.keepsDatabase,
	"usable Derby":      func(u transition) truth { return truthOf(!u.needsNewDerby()) },
	"unusable Derby":    func(u transition) truth { return truthOf(u.needsNewDerby()) },
	"own console":       func(u transition) truth { return truthOf(u.hasConsole()) },
	"own Java":          func(u transition) truth { return truthOf(u.Home == nil || !u.after.Node.IsContainer) },
	"unknown ports":     func(u transition) truth { return truthOf(!u.isDefined() || u.single() != yes) },
	"checks of names": func(u transition) truth {
		return truthOf(u.property("nacos.core.param.check.enabled").isOn(true) != no)
	},
	"default encoding": func(u transition) truth { return truthOf(u.property("file.encoding").is("utf-8", "utf8") != yes) },
	"closed routes": func(u transition) truth {
		const prefix = "nacos.core.api.compatibility."
		return truthOf(min(u.property(prefix+"admin.enabled").isOn(false), u.property(prefix+"console.enabled").isOn(false)) != yes)
	},
	"cluster or login": func(u transition) truth {
		return max(u.cluster(), u.authentication(), u.property("nacos.core.auth.admin.enabled").isOn(true))
	},
}

func (u transition) meets(names []string) truth {
	all := yes
	for _, name := range names {
		all = min(all, conditions[name](u))
	}
	return all
}

// members returns the length of the longest member list.
func (u transition) members() (count int) {
	for _, n := range u.Nodes {
		count = max(count, len(n.Members))
	}
	return count
}

// single prefers what the running servers show to their files.
func (u transition) single() truth {
	if seen := u.seenSingle(); seen != maybe || u.Home == nil {
		return seen
	}
	return holds(u.before.Facts.Mode, deployment.Standalone)
}

func (u transition) seenSingle() truth {
	switch {
	case len(u.Nodes) > 1 || u.members() > 1:
		return no
	case len(u.Nodes) == 1 && u.Nodes[0].mode != "":
		return truthOf(u.Nodes[0].mode == "standalone")
	case u.members() == 1:
		return yes
	case u.Data != nil && len(u.Data.About().Nodes) > 1:
		return no
	case u.Data != nil && u.Data.About().Mode != "":
		return truthOf(u.Data.About().Mode == deployment.Standalone)
	}
	return maybe
}

// cluster is assumed in case of doubt.
func (u transition) cluster() truth { return truthOf(u.single() != yes) }

func isExternal(platform string) bool {
	return !slices.Contains([]string{"", `""`, "derby"}, strings.ToLower(platform)) // old images have the quotes
}

// embedded prefers what the running servers show to their files.
func (u transition) embedded() truth {
	isEmbedded := u.seenEmbedded()
	if isEmbedded == maybe && u.Home != nil {
		isEmbedded = holds(u.before.Facts.Storage, deployment.Embedded)
	}

	if isEmbedded == maybe && u.Schema != nil {
		return no
	}
	return isEmbedded
}

func (u transition) seenEmbedded() truth {
	for _, n := range u.Nodes {
		for _, m := range n.Members {
			if groups := m.RaftGroups; len(groups) > 0 && len(n.Members) > 1 {
				_, replicated := groups["nacos_config"]
				return truthOf(replicated)
			}
		}
	}
	if u.Data != nil && u.Data.About().Storage != "" {
		return truthOf(u.Data.About().Storage == snapshot.EmbeddedStorage)
	}
	return maybe
}

func (u transition) authentication() truth {
	const defaultSince Version = 303
	if u.Home == nil && u.isSeenAskingForLogin() {
		return yes
	}
	return u.property("nacos.core.auth.enabled").isOn(u.isSeenAskingForLogin() || u.to.line() >= defaultSince)
}

// isSeenAskingForLogin also looks at the reads without a login, because Nacos 1.x does not report that setting.
func (u transition) isSeenAskingForLogin() bool {
	if slices.ContainsFunc(u.Nodes, func(n Node) bool { return n.authentication }) {
		return true
	}
	if u.Data == nil {
		return false
	}

	ofClients, _, _ := u.Data.Logins()
	return ofClients
}

// needsNewDerby reports whether the step brings the column encrypted_data_key, which Nacos does not add to an old Derby.
func (u transition) needsNewDerby() bool {
	const columnSince Version = 201
	return u.from.line() < columnSince && u.to.line() >= columnSince
}
