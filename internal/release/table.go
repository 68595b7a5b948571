// Package release knows the releases of Nacos, their lines and their features. No other package compares versions.
//
// A line is a group of releases that the reference server simulates with one behaviour. It is named after one of them, so line
// 2.5 begins with release 2.3.0.
package release

import "slices"

// Release is an official release of Nacos.
type Release struct {
	Version string
	Line    string
	// StandsForLine is true for the one release of a line that the reference server simulates, and that the name of the line
	// selects.
	StandsForLine bool
	// Recorded is true if the catalogue was confirmed by a run against this release.
	Recorded bool
	// FromFork is true if the server of that run was built from the last commit with this version in a public fork of Nacos. It can
	// differ slightly from the release.
	FromFork bool
	// Preview is true for a build that precedes a release, and that was recorded in its place.
	Preview bool
	// Reports is the version that the server reports, if that is not Version.
	Reports string
	// Compacts is true if the matrix of deployments has shown that a cluster writes a Raft snapshot on request, and takes no harm.
	Compacts bool
	// ClustersAreSwept is true if the matrix has shown a part of the sweep to be harmless on a running cluster. It holds for the line.
	ClustersAreSwept bool
}

// table has the releases, oldest first. Repairs such as 2.4.0.1 are left out: they report the version that they repair.
var table = []Release{
	{Version: "1.4.1", Line: "1.4", Recorded: true},
	{Version: "1.4.2", Line: "1.4", Recorded: true},
	{Version: "1.4.3", Line: "1.4", Recorded: true},
	{Version: "1.4.4", Line: "1.4", Recorded: true},
	{Version: "1.4.5", Line: "1.4", Recorded: true},
	{Version: "1.4.6", Line: "1.4", Recorded: true},
	{Version: "1.4.7", Line: "1.4", Recorded: true},
	{Version: "1.4.8", Line: "1.4", StandsForLine: true, Recorded: true},
	{Version: "2.0.0", Line: "2.0", Recorded: true},
	{Version: "2.0.1", Line: "2.0", Recorded: true},
	{Version: "2.0.2", Line: "2.0", Recorded: true},
	{Version: "2.0.3", Line: "2.0", Recorded: true},
	{Version: "2.0.4", Line: "2.0", StandsForLine: true, Recorded: true, Reports: "2.1.0-SNAPSHOT", Compacts: true},
	{Version: "2.1.0", Line: "2.0", Recorded: true},
	{Version: "2.1.1", Line: "2.0", Recorded: true},
	{Version: "2.1.2", Line: "2.0", Recorded: true},
	{Version: "2.2.0", Line: "2.2", Recorded: true},
	{Version: "2.2.1", Line: "2.2", Recorded: true},
	{Version: "2.2.2", Line: "2.2", Recorded: true},
	{Version: "2.2.3", Line: "2.2", StandsForLine: true, Recorded: true},
	{Version: "2.2.4", Line: "2.2", Recorded: true},
	{Version: "2.3.0", Line: "2.5", Recorded: true},
	{Version: "2.3.1", Line: "2.5", Recorded: true},
	{Version: "2.3.2", Line: "2.5", Recorded: true},
	{Version: "2.4.0", Line: "2.5", Recorded: true},
	{Version: "2.4.1", Line: "2.5", Recorded: true},
	{Version: "2.4.2", Line: "2.5", Recorded: true},
	{Version: "2.4.3", Line: "2.5", Recorded: true},
	{Version: "2.5.0", Line: "2.5", Recorded: true},
	{Version: "2.5.1", Line: "2.5", StandsForLine: true, Recorded: true, Compacts: true, ClustersAreSwept: true},
	{Version: "2.5.2", Line: "2.5", Recorded: true, FromFork: true},
	{Version: "2.5.3", Line: "2.5"},
	{Version: "2.5.4", Line: "2.5"},
	{Version: "2.5.5", Line: "2.5", Recorded: true},
	{Version: "3.0.0", Line: "3.0", Recorded: true},
	{Version: "3.0.1", Line: "3.0", Recorded: true},
	{Version: "3.0.2", Line: "3.0", Recorded: true},
	{Version: "3.0.3", Line: "3.0", StandsForLine: true, Recorded: true, Compacts: true},
	{Version: "3.1.0", Line: "3.0", Recorded: true},
	{Version: "3.1.1", Line: "3.0", Recorded: true, FromFork: true},
	{Version: "3.1.2", Line: "3.0"},
	{Version: "3.2.0", Line: "3.2", Recorded: true, FromFork: true},
	{Version: "3.2.1", Line: "3.2", Recorded: true, FromFork: true},
	{Version: "3.2.2", Line: "3.2", StandsForLine: true, Recorded: true, FromFork: true, Compacts: true},
	{Version: "3.2.3", Line: "3.2"},
	{Version: "3.2.4", Line: "3.2", Recorded: true},
	// This build is three months older than 3.3.0. It is also older than 3.2.4, and lacks the fixes of that release.
	{Version: "3.3.0-SNAPSHOT", Line: "3.3", Recorded: true, FromFork: true, Preview: true},
	{Version: "3.3.0", Line: "3.3", StandsForLine: true},
	{Version: "3.3.1", Line: "3.3"},
	{Version: "3.3.2", Line: "3.3", Recorded: true},
}

// All returns the known releases, oldest first.
func All() []Release { return slices.Clone(table) }

// Lines returns the names of the lines, oldest first.
func Lines() []string {
	var lines []string
	for _, r := range table {
		if r.StandsForLine {
			lines = append(lines, r.Line)
		}
	}
	return lines
}

// Versions returns the versions of the chosen releases, oldest first.
func Versions(isChosen func(Release) bool) (chosen []string) {
	for _, r := range table {
		if isChosen(r) {
			chosen = append(chosen, r.Version)
		}
	}
	return chosen
}

// Simulated returns for each line the recorded release that the reference server follows, oldest first.
func Simulated() (all []Release) {
	for _, r := range table {
		if r.StandsForLine && r.LastRecorded().Line == r.Line {
			all = append(all, r.LastRecorded())
		}
	}
	return all
}

// BeginsLine reports whether the release is the first of its line.
func (r Release) BeginsLine() bool {
	at := r.position()
	return at == 0 || (at > 0 && table[at-1].Line != r.Line)
}

// positions has the index of each version in the table. Loading the catalogue asks for it in nested loops.
var positions = func() map[string]int {
	all := map[string]int{}
	for i, r := range table {
		all[r.Version] = i
	}
	return all
}()

// position returns the index of the release in the table, or -1.
func (r Release) position() int {
	at, isKnown := positions[r.Version]
	if !isKnown || table[at] != r {
		return -1
	}
	return at
}

// LastRecorded returns the release itself if it was recorded, and otherwise the last recorded one before it. No run has confirmed
// anything in which the two differ.
func (r Release) LastRecorded() Release {
	for _, earlier := range slices.Backward(table[:r.position()+1]) {
		if earlier.Recorded {
			return earlier
		}
	}
	return r
}
