// Package domains applies seeds to the domains of a server, which are naming, configurations and accounts, and collects the state
// as a seed.
//
// A new kind of item needs a field in package seed, a step in apply.go, the code that collects it, and an example in
// docs/seed/data.yaml.
package domains

import (
	"context"
	"errors"
	"fmt"

	"github.com/nacos-tck/nacos-tck/refserver/internal/accounts"
	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

// Domains are the domains of a server.
type Domains struct {
	Registry *naming.Registry
	Configs  *config.Store
	Accounts *accounts.Directory
	// Protected is the name of a user that seeds do not change. It can be empty.
	Protected string
}

// applyStep applies one item.
type applyStep struct {
	path string
	// isApplied reports whether the server has the item. put writes it, as a client does.
	isApplied func() bool
	put       func() error
}

// Apply adds or replaces the items of a seed. It does not write items again that the server has. The error has a line for each
// item that is rejected; the others are applied. If the context ends first, the error is that of the context.
func (d Domains) Apply(ctx context.Context, s seed.Seed) error {
	if err := s.Check(); err != nil {
		return err
	}
	steps := d.steps(s)
	var problems []error
	for _, step := range steps {
		if err := ctx.Err(); err != nil {
			return err
		}
		if step.isApplied() {
			continue
		}
		if err := step.put(); err != nil {
			problems = append(problems, fmt.Errorf("%s: this line rejects it with %q: correct it", s.Position(step.path), err.Error()))
		}
	}
	if len(problems) > 0 {
		return errors.Join(problems...)
	}
	for _, step := range steps {
		if !step.isApplied() {
			problems = append(problems, fmt.Errorf("%s: it differs after the seed was applied: "+
				"another item contradicts it, or this line does not store all of it", s.Position(step.path)))
		}
	}
	d.Configs.DumpWaiting()
	if len(s.Users)+len(s.Roles)+len(s.Permissions) > 0 {
		d.Accounts.Refresh()
	}
	return errors.Join(problems...)
}

func (d Domains) steps(s seed.Seed) (steps []applyStep) {
	for i, n := range s.Namespaces {
		steps = append(steps, d.namespace(fmt.Sprintf("namespaces[%d]", i), n))
	}
	for i, sv := range s.Services {
		steps = append(steps, d.service(fmt.Sprintf("services[%d]", i), sv)...)
	}
	for i, c := range s.Configs {
		steps = append(steps, d.config(fmt.Sprintf("configs[%d]", i), c))
	}
	for i, u := range s.Users {
		if u.Name == d.Protected {
			continue
		}
		steps = append(steps, d.user(fmt.Sprintf("users[%d]", i), u))
	}
	for i, r := range s.Roles {
		steps = append(steps, d.role(fmt.Sprintf("roles[%d]", i), r))
	}
	for i, p := range s.Permissions {
		steps = append(steps, d.permission(fmt.Sprintf("permissions[%d]", i), p))
	}
	for i, c := range s.Capacities {
		steps = append(steps, d.capacity(fmt.Sprintf("capacities[%d]", i), c))
	}
	for i, sw := range s.Switches {
		steps = append(steps, d.switched(fmt.Sprintf("switches[%d]", i), sw))
	}
	return steps
}

// sameText reports whether two strings are equal or both nil.
func sameText(a, b *string) bool { return (a == nil) == (b == nil) && (a == nil || *a == *b) }

// or returns *p, or the fallback if p is nil.
func or[T any](p *T, fallback T) T {
	if p == nil {
		return fallback
	}
	return *p
}
