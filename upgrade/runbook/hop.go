package runbook

import (
	"cmp"
	"fmt"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/upgrade/prepare"
)

// hop is a Hop at its place in a runbook.
type hop struct {
	Hop
	Deployment
	// number counts from 1.
	number int
	// oldVersion and newVersion are words of the shell.
	oldVersion, newVersion string
	// hasClosedDoubleWrite is true if an earlier hop has done that.
	hasClosedDoubleWrite bool
}

func (r Runbook) hops() (all []hop) {
	versions := r.versions()
	isClosed := false
	for i, each := range r.Hops {
		h := hop{
			Hop: each, Deployment: r.Deployment, number: i + 1, hasClosedDoubleWrite: isClosed,
			oldVersion: versionWord(versions, i), newVersion: versionWord(versions, i+1),
		}
		all = append(all, h)
		isClosed = isClosed || h.changesMode()
	}
	return all
}

// versions returns the version before the first hop and after each hop, "" where it is not known.
func (r Runbook) versions() []string {
	versions := []string{cmp.Or(r.Version, r.Hops[0].From)}
	for _, h := range r.Hops {
		versions = append(versions, h.To)
	}
	return versions
}

func versionWord(versions []string, index int) string {
	if versions[index] == "" {
		return fmt.Sprintf(`"$VERSION_%d"`, index)
	}
	return shellWord(versions[index])
}

// unknownVersions returns the lines that declare the variables of versionWord.
func (r Runbook) unknownVersions() (lines []string) {
	for i, version := range r.versions() {
		if version == "" && i == 0 {
			lines = append(lines, "VERSION_0=  # the version that the nodes run now")
		} else if version == "" {
			lines = append(lines, fmt.Sprintf("VERSION_%d=  # their version after step %[1]d", i))
		}
	}
	return lines
}

// crosses reports whether a hop is the first one to reach a release.
func (h hop) crosses(version string) bool {
	return h.From != "" && release.Compare(h.From, version) < 0 && release.Compare(h.To, version) >= 0
}

// leaves1x reports whether new nodes join nodes of 1.x.
func (h hop) leaves1x() bool { return h.IsCluster && h.crosses("2.0.0") }

// changesMode reports whether the nodes start in the mode of 1.x, with double write.
func (h hop) changesMode() bool { return h.leaves1x() && !upgradefacts.LacksDoubleWrite(h.To) }

// needsPreparation reports whether the cluster would lose the settings of its services without "upgrade prepare".
func (h hop) needsPreparation() bool { return h.IsCluster && prepare.IsNeeded(h.From, h.To) }

// dropsDoubleWrite reports whether the old nodes have double write, and the new nodes do not.
func (h hop) dropsDoubleWrite() bool {
	return h.IsCluster && h.crosses("2.2.0") && !release.Is1x(h.From)
}

func (h hop) mustCloseDoubleWrite() bool { return h.dropsDoubleWrite() && !h.hasClosedDoubleWrite }

// putBack returns the command that restores what a single server loses in this hop, or "": the naming data of 1.x, and the switches.
func (h hop) putBack() string {
	return when(!h.IsCluster && (h.crosses("2.0.0") || h.crosses("2.4.1")), "put_back "+h.snapshotFile()+" "+h.name("put-back"))
}

// function returns the name of a shell function for this hop.
func (h hop) function(name string) string { return fmt.Sprintf("%s_%d", name, h.number) }

// name returns the name under which a verified step of this hop is recorded.
func (h hop) name(step string) string { return fmt.Sprintf("%d-%s", h.number, step) }

func (h hop) snapshotFile() string { return fmt.Sprintf("before-%d.yaml", h.number) }
func (h hop) dumpFile() string     { return fmt.Sprintf("before-%d.sql", h.number) }

// checkFolders returns the first command of each block for a node.
func (h hop) checkFolders() string { return "check_folders " + h.oldVersion + " " + h.newVersion }

// checkHealth returns the command which demands that all nodes serve.
func (h hop) checkHealth() string {
	if h.IsCluster {
		return "at_all_nodes is_healthy_member"
	}
	return "at_all_nodes is_ready"
}

// checkPrograms returns the command which demands what a start of a release needs.
func checkPrograms(version string) string {
	if release.Compare(version, "3.0.0") >= 0 {
		return "has_programs 17"
	}
	return "has_programs 8"
}
