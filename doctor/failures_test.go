//go:build !race

package doctor_test

import (
	"context"
	"net"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/doctor"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/test/failing"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/wire/api"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// throughProxy is a network on which a node has a proxy.
type throughProxy struct {
	*memnet.Network
	node *fixtures.Target
}

func (n throughProxy) Dial(ctx context.Context, address string) (net.Conn, error) {
	return n.node.Dial(ctx, address)
}

func TestNoFailureHidesAProblem(t *testing.T) {
	for name, c := range map[string]struct {
		line             behaviour.Line
		old, replacement string
		options          doctor.Options
		id               string
	}{
		"Raft has never started":   {line: "2.5", old: `"raftMetaData"`, replacement: `"other"`, id: "raft-leader"},
		"the same on Nacos 3":      {line: "3.2", old: `"raftMetaData"`, replacement: `"other"`, id: "raft-leader"},
		"no leader":                {line: "2.5", old: `"leader":"[^"]*"`, replacement: `"leader":""`, id: "raft-leader"},
		"a server that is down":    {line: "2.5", old: `"status":"UP"`, replacement: `"status":"DOWN"`, id: "server-status"},
		"a service that is absent": {line: "1.4", options: doctor.Options{Service: api.Service{Name: "orders"}}},
		"an absent configuration":  {line: "1.4", options: doctor.Options{Config: api.Config{DataID: "orders.yml"}}},
	} {
		failing.OnEach(t, 3, func(t *testing.T, p *failing.Proxy) {
			g := NewWithT(t)
			b, _ := behaviour.ForLine(c.line)
			if c.old != "" {
				b.Mutation.Rewrites = []behaviour.Rewrite{{When: "^GET", InResponse: true, Old: c.old, New: c.replacement}}
			}

			var network memnet.Network
			server := refserver.RunT(t, refserver.WithBehaviour(b), refserver.WithMemoryNetwork(&network), refserver.WithPort(8848))
			node := p.Before(t, string(c.line), &fixtures.Target{HTTP: server.Addr(), Dial: network.Dial})
			o := c.options
			o.Address = fixtures.Address{URL: server.Addr(), Network: throughProxy{Network: &network, node: node}}

			r := examine(t, o)

			// The account of a client may not read what administrators read, and its gateway may close those routes.
			isRefused := p.Failure.How == failing.Forbidden || p.Failure.How == failing.Closed
			switch {
			case p.IsHealthy():
				g.Expect(r.HasProblem()).To(BeTrue(), name)
				g.Expect(r.Findings[0].ID).To(HavePrefix(c.id), name)
			case r.HasProblem() || r.HasUnansweredRead():
			case p.Failure.How == failing.EmptyObject && strings.Contains(p.Failure.Request, "dataId=orders.yml"): // that is a content
			case isRefused:
				g.Expect(r.NotExamined).To(ContainElement(HaveSuffix("does not show to this account")), "%s\n%s", name, r.Text())
			default:
				t.Errorf("%s: expected a problem or an unanswered read, found\n%s", name, r.Text())
			}
		})
	}
}
