// Package upgrade knows how Nacos is upgraded: what a cluster needs to leave 1.x, and how far it has come.
//
// Below it, package plan lists what breaks between two releases, and package runbook writes the instructions. The run that watches an
// upgrade is a chaos scenario, so its runner and its checks are in chaos/internal/upgrade. The command is in
// cmd/nacos-tck/internal/upgrade.
package upgrade

import "github.com/nacos-tck/nacos-tck/internal/release"

// From1xProperty must be true for Nacos 2.1 to take over the naming data of 1.x. Other releases ignore it.
const From1xProperty = "nacos.core.support.upgrade.from.1x"

// OptionsToLeave1x are the Java options that nodes of 2.x need to join nodes of 1.x. The official images lack them. With the warm-up
// on, the first new node waits for data that only 2.x can send. Without UTF-8, it turns non-ASCII text into question marks.
const OptionsToLeave1x = "-Dnacos.naming.data.warmup=false -Dfile.encoding=UTF-8"

// withoutDoubleWrite is the first release that no longer has the data model of 1.x.
const withoutDoubleWrite = "2.2.0"

// NeedsFrom1xProperty reports whether a release ignores the naming data of 1.x unless From1xProperty is true.
func NeedsFrom1xProperty(version string) bool {
	return release.Between(version, "2.1.0", withoutDoubleWrite)
}

// LacksDoubleWrite reports whether a release has dropped the data model of 1.x. Double write must be closed before its first node starts.
func LacksDoubleWrite(version string) bool { return release.Compare(version, withoutDoubleWrite) >= 0 }
