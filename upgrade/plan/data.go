package plan

import (
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/reports/finding"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

// These probes are for what the migration or the database of a release does to rows. A reference server has neither; package trial
// finds all that the release itself does.

const noData = "not examined: --target or --snapshot names the data"

// ListItems returns the names of items as evidence.
func ListItems(items []string) string {
	const most = 20
	var shown []string
	for _, item := range items[:min(len(items), most)] {
		shown = append(shown, plaintext.Cut(item, 300))
	}
	if len(items) > most {
		shown = append(shown, fmt.Sprintf("and %d more", len(items)-most))
	}
	return strings.Join(shown, "; ")
}

// inConfigs returns a probe that names configurations. Without the data, it has the result "otherwise".
func inConfigs(otherwise truth, find func([]seed.Config) []string) probe {
	return func(u transition, _ []string) (truth, string) {
		if u.Data == nil {
			return otherwise, "the configurations were " + noData
		}
		if found := find(u.Data.Configs); len(found) > 0 {
			return yes, ListItems(found)
		}
		if !u.Data.HasAllConfigs() {
			return otherwise, "the snapshot may lack some configurations"
		}
		return no, ""
	}
}

// conflictingTenants finds the rows that are in the default namespace and in the tenant "public" with different contents.
func conflictingTenants(configs []seed.Config) (names []string) {
	inDefault := map[snapshot.Key]string{}
	for _, c := range configs {
		inDefault[snapshot.KeyOf(c)] = snapshot.ContentHash(c)
	}
	for _, c := range configs {
		if !c.TenantPublic {
			continue
		}
		c.TenantPublic = false
		if content, exists := inDefault[snapshot.KeyOf(c)]; exists && content != snapshot.ContentHash(c) {
			names = append(names, snapshot.KeyOf(c).String())
		}
	}
	return names
}

func configsWith(isChosen func(seed.Config) bool) func([]seed.Config) []string {
	return func(configs []seed.Config) (names []string) {
		for _, c := range configs {
			if isChosen(c) {
				names = append(names, snapshot.KeyOf(c).String())
			}
		}
		return names
	}
}

func hasTenantPublic(c seed.Config) bool { return c.TenantPublic }

func hasTagsInDefaultNamespace(c seed.Config) bool { return c.Namespace == "" && len(c.Tags) > 0 }

// differingInCase finds the configurations whose names differ only in the case of their letters.
func differingInCase(configs []seed.Config) (names []string) {
	first := map[string]string{}
	for _, c := range configs {
		if c.Beta+c.Tag != "" {
			continue
		}
		name := snapshot.KeyOf(c).String()
		if other, exists := first[strings.ToLower(name)]; exists {
			names = append(names, name+" and "+other)
		} else {
			first[strings.ToLower(name)] = name
		}
	}
	return names
}

// nodeInData returns what ReadNode would have counted on the server of a snapshot.
func nodeInData(data *snapshot.Snapshot) Node {
	n := Node{counted: data.IsComplete()}
	for _, s := range data.Services {
		if !s.Ephemeral {
			n.persistent += len(s.Instances)
		}
		if s.ProtectThreshold > 0 || len(s.Metadata) > 0 {
			n.customized++
		}
		if len(s.Instances) == 0 {
			n.EmptyServices = append(n.EmptyServices, s.Name)
		}
	}
	return n
}

func emptyServices(u transition, names []string) (truth, string) {
	if len(u.Nodes) == 0 && u.Data != nil {
		empty := nodeInData(u.Data).EmptyServices
		return truthOf(len(empty) > 0), ListItems(empty)
	}
	return atNodes(func(n Node) (bool, string) { return len(n.EmptyServices) > 0, some(n.EmptyServices, ", ") })(u, names)
}

// changedSwitches relies on the snapshot, which has only the switches that differ from their defaults.
func changedSwitches(u transition, _ []string) (truth, string) {
	if u.Data == nil {
		return maybe, "the switches were " + noData
	}
	var changed []string
	for _, s := range u.Data.Switches {
		if snapshot.DefaultOfSwitch(snapshot.SwitchKey(s)) == "" { // its value is free text, such as a URL with a token
			changed = append(changed, s.Entry)
			continue
		}
		changed = append(changed, s.Entry+"="+s.Value)
	}
	if len(changed) == 0 && !u.Data.IsComplete() {
		return maybe, "the snapshot may lack the switches"
	}
	return truthOf(len(changed) > 0), ListItems(changed)
}

// ChecksNames reports whether the new version may check names and metadata as releases since 2.3 do by default.
func (d Deployment) ChecksNames() bool {
	r, _ := ParseRelease(upgradefacts.UsualVersion) // a constant
	return d.firstSteps(r, r)[0].property("nacos.core.param.check.enabled").isOn(true) != no
}

// MetadataLimit returns the length of metadata that all servers of a deployment allow with a release, or 0 for the default.
func MetadataLimit(d Deployment, r Release) int {
	if d.Home == nil {
		return 0
	}

	var limits []int
	for _, n := range NodesOf(d.Home) {
		limits = append(limits, n.At(r.inTable()).MetadataLimit())
	}
	return slices.Min(limits)
}

// AddFinding adds a finding at its step.
func (p *Plan) AddFinding(f Finding) {
	f.isProven = f.Level == finding.Problem

	last := slices.IndexFunc(p.Findings, func(other Finding) bool { return other.Step > f.Step })
	if last < 0 {
		last = len(p.Findings)
	}
	p.Findings = slices.Insert(p.Findings, last, f)
}

// ReadData reads a snapshot of all data of a deployment.
func ReadData(file string) (snapshot.Snapshot, error) {
	data, err := snapshot.Read(file)
	if err == nil && len(data.About().Replaced) > 0 {
		err = fmt.Errorf("%s: expected a snapshot of a server, found only the items that a restore has replaced: run nacos-tck snapshot", file)
	}
	return data, err
}
