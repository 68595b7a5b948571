package restore

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
)

// LeftOut names each item and field of the snapshot that the server lacks after Apply, unless the error of Apply has named it. Before
// Apply, it names what the plan would not write. An item of which the server has another value is kept on purpose, and is not among them.
func (r *Plan) LeftOut() []string {
	latest := cmp.Or(r.left, r)
	lines := unwritable(r.wanted)

	hasStep := map[snapshot.Key]bool{}
	for _, s := range latest.Steps {
		hasStep[s.Key] = true
		if s.Obstacle != "" && !r.attempted[s.Key] {
			lines = append(lines, s.String()+": "+s.Obstacle)
		}
	}

	for _, s := range r.Steps {
		if s.Without != "" && r.written[s.Key] {
			lines = append(lines, s.String()+" was created without "+s.Without)
		}

		// An item of a missing namespace is known to be missing. The server may hide such items once the namespace exists.
		wasBlocked := s.Obstacle != "" && !r.attempted[s.Key]
		if wasBlocked && !hasStep[s.Key] && latest.hasUnreadDataIn(s.Namespace) {
			lines = append(lines, s.String()+": "+s.Obstacle)
		}
	}

	for _, key := range slices.SortedFunc(maps.Keys(latest.droppedFields), snapshot.CompareKeys) {
		if hasStep[key] || r.attempted[key] {
			continue
		}

		line := key.String() + ": the server has it without its " + strings.Join(latest.droppedFields[key], ", ")
		if latest.updatable[key] {
			line += "; add --update"
		}
		lines = append(lines, line)
	}

	for _, d := range latest.Diff.DisagreedAfter {
		if latest.isWanted(d) {
			lines = append(lines, snapshot.DescribeDisagreement(d))
		}
	}

	return lines
}

func (r *Plan) hasUnreadDataIn(namespace string) bool {
	return slices.ContainsFunc(r.Diff.UnreadAfter, func(u seed.Unread) bool { return u.Namespace == namespace })
}

// isWanted reports whether the nodes disagree on a durable item of the snapshot.
func (r *Plan) isWanted(d seed.Disagreement) bool {
	key := snapshot.KeyOfDisagreement(d)
	return r.items[key].Count > 0 && key.Kind != snapshot.Ephemeral && key.Kind != snapshot.Service && key.Kind != snapshot.Access
}

// unwritable names what a seed has, or had on its server, and no restore writes.
func unwritable(s snapshot.Snapshot) (lines []string) {
	for _, c := range s.Configs {
		if c.Tag != "" {
			lines = append(lines, fmt.Sprintf("the variant with the tag %s of %s: no API lists it, so publish it yourself", c.Tag, snapshot.KeyOf(c)))
		}
	}
	if len(s.Capacities) > 0 {
		lines = append(lines, fmt.Sprintf("capacities (%d): no API lists them, so set them yourself", len(s.Capacities)))
	}
	if count := s.WithoutAIRegistry(nil).About().AIRegistry; count > 0 {
		lines = append(lines, fmt.Sprintf("%s (items: %d): snapshots leave it out, so copy the database", snapshot.AIRegistry, count))
	}

	return lines
}

// droppedFields returns the attributes that had a value in the snapshot, and have their default on the server.
func (p *planner) droppedFields(changes []compare.Change) map[snapshot.Key][]string {
	dropped := map[snapshot.Key][]string{}
	for _, c := range changes {
		present, exists := p.present[c.Key]
		_, wasCopied := p.copied[c.Key] // then somebody has removed the value on the server
		if !exists || !p.changed[c.Key] || wasCopied || p.conflicts[c.Key] != "" {
			continue
		}

		for _, name := range slices.Sorted(maps.Keys(p.wanted[c.Key].Attributes)) {
			if present.Attributes[name] == "" && p.hidden[name] == "" {
				dropped[c.Key] = append(dropped[c.Key], name)
			}
		}
	}

	return dropped
}
