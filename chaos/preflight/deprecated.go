// Package preflight plans an upgrade.
//
// Deprecated: use the command "nacos-tck upgrade check --json".
package preflight

import (
	"context"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/upgrade/plan"
	"github.com/nacos-tck/nacos-tck/reports/finding"
)

// The types have moved, and are the same.
type (
	Home       = plan.Home
	Node       = plan.Node
	Member     = plan.Member
	Deployment = plan.Deployment
	Plan       = plan.Plan
	Step       = plan.Step
	Finding    = plan.Finding
	Version    = plan.Version
	Release    = plan.Release
)

// ReadHome reads the directory of a node.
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

// ParseRelease reads "v2.5.1", "2.2.0.1" or "2.3.2-OEM".
func ParseRelease(text string) (r Release, err error) {
	return plan.ParseRelease(text)
}
