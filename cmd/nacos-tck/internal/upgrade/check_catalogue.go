package upgrade

import (
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/upgrade/deployment"
	"github.com/nacos-tck/nacos-tck/upgrade/plan"
)

// addCatalogue adds the core requirements that a path changes, and the defects that its stops bring to such a deployment.
func addCatalogue(p *plan.Plan) error {
	from := p.Steps[0].From.Exact()
	to := p.Steps[len(p.Steps)-1].To.Exact()
	p.Changes = []plan.Entry{}
	p.Defects = []plan.Entry{}

	changes, err := requirements.Changes(from, to)
	if err != nil {
		return err
	}
	for _, c := range changes {
		r := c.Requirement
		applies := p.Setup.IsCluster || !strings.HasPrefix(r.ID, "naming.cluster.")
		if applies && r.Tier == requirements.Core {
			text := fmt.Sprintf("%s %s: %s; %s: %s.", r.Description, from, c.Before, to, c.After)
			p.Changes = append(p.Changes, plan.Entry{ID: r.ID, Text: text})
		}
	}

	// The defects of the last stop come first, because they stay.
	conditions := conditionsOf(p)
	for _, step := range slices.Backward(p.Steps) {
		defects, err := requirements.KnownDefects(step.To.Exact())
		if err != nil {
			return err
		}

		for _, d := range defects {
			isListed := slices.ContainsFunc(p.Defects, func(e plan.Entry) bool { return e.ID == d.ID })
			if !isListed && !d.Affects(from) && conditions.MayMeet(d.Only) {
				text := fmt.Sprintf("%s (%s) %s", d.Effect, d.Releases(), d.Workaround)
				p.Defects = append(p.Defects, plan.Entry{ID: d.ID, Text: strings.TrimSpace(text)})
			}
		}
	}
	return nil
}

// conditionsOf leaves out the login, because Nacos 3 has logins that the plan does not know of.
func conditionsOf(p *plan.Plan) requirements.Deployment {
	known := requirements.Deployment{requirements.Cluster: p.Setup.IsCluster, requirements.Single: !p.Setup.IsCluster}
	if p.Setup.HasDatabase && !p.Setup.IsDatabaseAssumed {
		known[requirements.EmbeddedStorage] = false
	}

	if facts := p.Steps[0].Old; facts != nil && (facts.Storage.Is(deployment.Embedded) || facts.Storage.Is(deployment.MySQL)) {
		known[requirements.MySQL] = facts.Storage.Is(deployment.MySQL)
		known[requirements.ExternalStorage] = facts.Storage.Is(deployment.MySQL)
		known[requirements.OtherDatabase] = false
	}
	return known
}
