package refserver

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/nacos-tck/nacos-tck/refserver/internal/accounts"
	"github.com/nacos-tck/nacos-tck/refserver/internal/domains"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

// Seed is a state, or part of one: namespaces, services, configurations, users, roles, permissions, capacities and switches.
// Package seed has the types of its items.
type Seed = seed.Seed

// ReadSeed reads a seed from a YAML file. Contents of configurations can be in other files in its directory or below. The error
// has a line for each mistake.
func ReadSeed(file string) (Seed, error) { return seed.Read(file) }

// SeedError has a line for each item of a seed that the server rejects. Start, Restart and Apply return it.
type SeedError struct{ Err error }

func (e *SeedError) Error() string { return e.Err.Error() }
func (e *SeedError) Unwrap() error { return e.Err }

// Apply changes a running server as WithSeed does at the start: items in the seed are added or replaced, others stay. Clients
// read them at once, and subscribers and listeners are notified. The error is a SeedError with the items that the server
// rejects; the others are applied.
//
//	server.Apply(refserver.Seed{Configs: []seed.Config{{DataID: "app.yaml", Content: "port: 8081"}}})
//
// Without a data directory, Restart loses them. To add an instance whose beats the server sends, use Register.
func (s *Server) Apply(state Seed) error {
	return s.applySeed(context.Background(), s.current().state, state)
}

func (s *Server) applySeed(ctx context.Context, st state, items Seed) error {
	items, _ = items.Applicable()
	err := s.domains(st).Apply(ctx, items)
	if err == nil || errors.Is(err, ctx.Err()) {
		return err
	}
	return &SeedError{err}
}

// domains returns the state for seeds, which do not change the administrator of WithAuthentication.
func (s *Server) domains(st state) domains.Domains {
	d := domains.Domains{Registry: st.registry, Configs: st.configs, Accounts: st.accounts}
	if a := s.options.authentication; a.Password != "" {
		d.Protected = cmp.Or(a.Administrator, accounts.Administrator)
	}
	return d
}

// Dump writes the state as YAML that ReadSeed reads, with passwords as bcrypt hashes. Ephemeral instances, which belong to
// clients, are left out, and so are generated ids, times, authors and history. A closed server writes its last state.
func (s *Server) Dump(out io.Writer) error {
	p := s.current()
	if _, err := fmt.Fprintf(out, "# State of a Nacos %s server, for nacos-tck serve --snapshot and refserver.WithSeed.\n", s.b.Server.Version); err != nil {
		return err
	}
	return s.domains(p.state).Collect().Write(out)
}
