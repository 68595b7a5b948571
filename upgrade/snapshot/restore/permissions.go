package restore

import (
	"fmt"
	"net/url"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/permission"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// permissions plans those that the server lacks. None grants more than it did on the server of the snapshot.
func (p *planner) permissions(wanted snapshot.Snapshot) {
	m := snapshot.MoveBetween(wanted, p.found)
	// stored returns the same for two permissions if the server needs only one of them.
	stored := snapshot.LiteralKey
	if m.To == permission.SpelledPublic {
		stored = snapshot.PermissionKey
	}
	present := map[snapshot.Key]bool{}
	for _, each := range p.found.Permissions {
		present[stored(each)] = true
	}
	disputed := disputedIn(p.found)
	for _, each := range wanted.Permissions {
		key := snapshot.PermissionKey(each)
		if !snapshot.WasRead(p.found.About(), key) || disputed[key] || p.conflicts[key] != "" {
			continue
		}
		resource, found := m.Translate(each.Resource)
		if !found {
			if !present[stored(each)] {
				p.leaveOut(each, m)
			}
			continue
		}
		written := seed.Permission{Role: each.Role, Resource: resource, Action: each.Action}
		if present[stored(written)] {
			continue
		}
		present[stored(written)] = true
		id := url.Values{"role": {each.Role}, "resource": {resource}, "action": {each.Action}}
		p.steps = append(p.steps, Step{
			Key: snapshot.LiteralKey(each), Remark: m.Remark(each.Resource, resource), write: p.API.CreateAccount(api.Permission, id, ""),
			guard: guard{key: snapshot.LiteralKey(written)},
		})
	}
}

// leaveOut records a permission that would grant more after a move.
func (p *planner) leaveOut(each seed.Permission, m permission.Move) {
	key := snapshot.LiteralKey(each)
	if len(m.From.Grants(each.Resource)) == 0 {
		p.omitted = append(p.omitted, fmt.Sprintf("%s: it granted nothing on %s, and would grant access on %s", key, m.OldName, m.NewName))
		return
	}
	obstacle := fmt.Sprintf("it can grant more in the default namespace on %s than on %s: ", m.NewName, m.OldName) +
		"give the role a permission for each namespace that it needs"
	p.steps = append(p.steps, Step{Key: key, Obstacle: obstacle})
}
