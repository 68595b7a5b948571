// Package preflight plans an upgrade.
//
// Deprecated: use the command "nacos-tck upgrade check --json".
package preflight

import (
	"context"

	"github.com/nacos-tck/nacos-tck/internal/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/upgrade/plan"
	"github.com/nacos-tck/nacos-tck/reports/finding"
)

// Home is what the directory of a node says.
type Home = plan.Home

// Node is what a running server says.
type Node = plan.Node

// Deployment is what is known about the servers.
type Deployment = plan.Deployment

// Plan is the way from one release to another.
type Plan = plan.Plan

// Step takes all nodes to the next release.
type Step = plan.Step

// Finding is a problem, which will break this deployment, or a note, which is to be checked by hand.
type Finding = plan.Finding

// Version is the major and minor number of a version as major*100 + minor.
type Version = plan.Version

// Release is a version of Nacos with up to four numbers: 2.2.0.1.
type Release = plan.Release

// ReadHome reads the directory of a node. It needs only conf/application.properties.
func ReadHome(dir string) (*Home, error) {
	return plan.ReadHome(dir)
}

// ReadNode asks a server.
func ReadNode(ctx context.Context, t *fixtures.Target) Node {
	return plan.ReadNode(ctx, t)
}

// Check returns the findings of the plan between the newest releases of two lines.
func Check(d Deployment, from, to Version) []finding.Finding {
	return plan.Check(d, from, to)
}

// NewPlan examines an upgrade or a downgrade.
func NewPlan(d Deployment, from, to Release) Plan {
	return plan.NewPlan(d, from, to)
}

// ReadSchema reads the CREATE TABLE statements of a file, in small letters and without quotes and comments.
func ReadSchema(path string) (map[string]string, error) {
	return plan.ReadSchema(path)
}

// ParseVersion is ParseRelease without the patch number.
func ParseVersion(text string) (Version, error) {
	return plan.ParseVersion(text)
}

// ParseRelease reads "v2.5.1", "2.2.0.1" or "2.3.2-OEM". "2.5" stands for the newest release of that line.
func ParseRelease(text string) (Release, error) {
	return plan.ParseRelease(text)
}
