//go:build unix

package main

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/poll"
)

// The instances of a scenario, in the order of their addresses. The client registers the first one, the runner the neighbour.
const (
	instanceIP       = "10.1.2.3"
	instancePort     = 8080
	instanceAddress  = "10.1.2.3:8080"
	neighbourAddress = "10.4.5.6:9090"
)

// setting is what the scenario of an SDK or application runs with.
type setting struct {
	command         string // of the shell
	folder          string // for logs and the client's files
	service, config string // names
	deadline        time.Duration
	server          *server
}

// expectInstances waits until the server lists exactly these healthy instances, which spaces separate.
func (s setting) expectInstances(ctx context.Context, addresses string) error {
	return s.await(ctx, "the healthy instances", addresses, func(ctx context.Context) (string, error) {
		all, err := s.server.list(ctx, s.service)
		return strings.Join(all, " "), err
	})
}

// await looks until it sees the expected value, an error occurs, or the deadline passes.
func (s setting) await(ctx context.Context, what, expected string, look func(context.Context) (string, error)) error {
	var (
		seen string
		err  error
	)
	ended := poll.Until(ctx, s.deadline, 100*time.Millisecond, func() bool {
		seen, err = look(ctx)
		return err != nil || seen == expected
	})
	if ended {
		return err
	}
	if ctx.Err() != nil {
		return ctx.Err()
	}
	return fmt.Errorf("expected %s to be %q within %v, seen %q", what, plaintext.Cut(expected, 200), s.deadline, plaintext.Cut(seen, 200))
}
