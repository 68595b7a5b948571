//go:build linux

package main

import (
	"context"
	"crypto/rand"
	"fmt"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/members"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const answerLimit = 2 * time.Minute

// awaitWrites gives each node a configuration and a persistent instance, reads them at all nodes, and removes them again.
func (r *round) awaitWrites(ctx context.Context) error {
	var nodes []wire.HTTPOptions
	var v *api.Version
	for _, url := range addresses() {
		address := administrator
		address.URL = url
		remote, err := fixtures.Await(ctx, answerLimit, address, nil)
		if err != nil {
			return err
		}
		nodes = append(nodes, remote.Target().HTTPOptions())
		v = fixtures.HTTPAPI(remote)
	}

	for i, node := range nodes {
		config := api.Config{Namespace: "dev", DataID: "written-" + strings.ToLower(rand.Text())}
		// The service is part of the seed, so that no empty service stays.
		service := api.Service{Namespace: "dev", Group: api.DefaultGroup, Name: "orders"}
		instance := api.Instance{Service: service, IP: fmt.Sprint("127.63.9.", i+1), Port: 9}.With("ephemeral", "false")
		for _, w := range []struct {
			write, read api.Request
			text        string
			isShown     bool
		}{
			{v.PublishConfig(config, "new-content"), v.GetConfig(config), "new-content", true},
			{v.DeleteConfig(config), v.GetConfig(config), "new-content", false},
			{v.Register(instance), v.ListInstances(service), instance.IP, true},
			{v.Deregister(instance), v.ListInstances(service), instance.IP, false},
		} {
			if err := awaitAnswer(ctx, node, w.write, api.Answer.Acknowledged); err != nil {
				return fmt.Errorf("node %d takes no write: %w", i, err)
			}
			for reader, other := range nodes {
				showsWrite := func(a api.Answer) bool { return !a.IsMissing() && strings.Contains(a.Body, w.text) == w.isShown }
				if err := awaitAnswer(ctx, other, w.read, showsWrite); err != nil {
					return fmt.Errorf("node %d does not show a write of node %d: %w", reader, i, err)
				}
			}
		}
	}
	return nil
}

// awaitAnswer repeats a request until its answer is right.
func awaitAnswer(ctx context.Context, node wire.HTTPOptions, request api.Request, isRight func(api.Answer) bool) error {
	var a api.Answer
	ask := func() bool {
		a = members.Ask(ctx, node, request)
		return isRight(a)
	}
	if !poll.Until(ctx, answerLimit, time.Second, ask) {
		return fmt.Errorf("%s %s is answered with %d %.200s%s", request.Method, request.Path, a.Status, a.Body, a.Err)
	}
	return nil
}
