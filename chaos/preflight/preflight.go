// Package preflight lists what is known to break when a deployment is upgraded from one version of Nacos to another. It only reads.
package preflight

import (
	"fmt"
	"regexp"
	"strconv"

	"github.com/nacos-tck/nacos-tck/doctor"
)

// Deployment is what is known about the servers. Rules whose facts are missing ask the operator to look.
type Deployment struct {
	Nodes []Node
	// Home is nil unless the files of a node were read.
	Home *Home
	// Schema has the definition of each table of the database. It is nil unless it was read.
	Schema map[string]string
}

// Version is the major and minor number of a version as major*100 + minor. No rule depends on the patch number.
type Version int

const (
	v12, v20, v21, v22, v24, v25 Version = 102, 200, 201, 202, 204, 205
	v30, v32, v33                Version = 300, 302, 303
)

var versionPattern = regexp.MustCompile(`^[vV]?(\d)\.(\d\d?)([.-].*)?$`)

// ParseVersion reads "2.5", "v2.5.1" or "2.3.2-OEM".
func ParseVersion(text string) (Version, error) {
	if text == "2.1.0-SNAPSHOT" { // what 2.0.4 reports
		return v20, nil
	}
	parts := versionPattern.FindStringSubmatch(text)
	if parts == nil || parts[1] > "3" {
		return 0, fmt.Errorf("expected a version of Nacos up to 3.x, such as 3.0.3, found %q", text)
	}
	major, _ := strconv.Atoi(parts[1]) // both are digits
	minor, _ := strconv.Atoi(parts[2])
	return Version(100*major + minor), nil
}

func (v Version) String() string { return fmt.Sprintf("%d.%d", v/100, v%100) }

// upgrade is an examination in progress.
type upgrade struct {
	Deployment
	from, to Version
	findings []doctor.Finding
}

// Check returns the findings for an upgrade. Problems will break this deployment; notes are to be checked by hand.
func Check(d Deployment, from, to Version) []doctor.Finding {
	u := &upgrade{Deployment: d, from: from, to: to, findings: []doctor.Finding{}}
	for _, rule := range []func(){u.path, u.health, u.doubleWrite, u.raftLog, u.database, u.identity, u.settings, u.routes, u.clients} {
		rule()
	}
	return u.findings
}

// reaches reports whether the upgrade brings the changes of a version.
func (u *upgrade) reaches(v Version) bool { return u.from < v && v <= u.to }

// isSingle reports whether the deployment is known to be one server.
func (u *upgrade) isSingle() bool { return len(u.Nodes) == 1 && len(u.Nodes[0].Members) == 1 }

func (u *upgrade) problem(id, title, evidence, next string) {
	u.findings = append(u.findings, doctor.Finding{ID: id, Level: doctor.Problem, Title: title, Evidence: evidence, Next: next})
}

func (u *upgrade) note(id, title, evidence, next string) {
	u.findings = append(u.findings, doctor.Finding{ID: id, Level: doctor.Note, Title: title, Evidence: evidence, Next: next})
}
