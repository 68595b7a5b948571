package operation

import (
	"context"
	"errors"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/plan"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/poll"
)

// answerError means that the server has answered, and has refused a request or given a wrong answer. A missing login is no such error.
type answerError struct{ error }

func (e answerError) Unwrap() error { return e.error }

// wrongAnswer returns nil for nil.
func wrongAnswer(err error) error {
	if err == nil || errors.Is(err, errForbidden) {
		return err
	}
	return answerError{err}
}

// trialTime outlasts an election of Raft, and the moment in which a healthy server is too busy for a write.
const trialTime = 30 * time.Second

// Try sends an operation without any load, until it succeeds. If the server has refused it or answered it wrongly for all of trialTime,
// refusal is the last error. Other errors, such as a timeout, say nothing about what the server can do, and are returned as err.
func Try(ctx context.Context, source fixtures.Source, name string, p Population, timeout time.Duration) (refusal, err error) {
	p.Services = 1
	p.Instances = min(p.Instances, 2)
	p.Connections = min(p.Connections, 2)
	p.Subscriptions = min(p.Subscriptions, 1)

	poll.Until(ctx, trialTime, trialTime/10, func() bool {
		err = tryOnce(ctx, source, name, p, timeout)
		_, isRefused := errors.AsType[answerError](err)
		return !isRefused
	})

	if _, isRefused := errors.AsType[answerError](err); isRefused && ctx.Err() == nil {
		return err, nil
	}
	return nil, err
}

func tryOnce(ctx context.Context, source fixtures.Source, name string, p Population, timeout time.Duration) error {
	s, operations, err := Open(ctx, source, []string{name}, p, 1, timeout)
	if err != nil {
		s.Close() // it removes what was prepared
		return err
	}
	defer s.Close()

	_, err = operations[0].Send(ctx, 0, plan.Arrival{})
	return err
}

// Needs returns the features and parts without which a server cannot do an operation, the narrowest name last. version is the
// feature of the HTTP API that the load uses.
func Needs(name, version string) []string {
	kind, protocol, _ := strings.Cut(name, "/")

	needs := []string{fixtures.GRPC}
	if protocol == "http" {
		needs = []string{version}
	}

	switch {
	case name == publishGray:
		return append(needs, fixtures.Configurations, fixtures.BetaConfigurations)
	case strings.HasSuffix(kind, "-config"):
		return append(needs, fixtures.Configurations)
	case name == "beat/http":
		return append(needs, fixtures.Heartbeats)
	case kind == "churn-persistent":
		return append(needs, fixtures.PersistentInstances)
	case kind == "register-batch":
		return append(needs, fixtures.GRPCBatch)
	case kind == "login":
		return append(needs, fixtures.Accounts)
	}
	return needs
}
