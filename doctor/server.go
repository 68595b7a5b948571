package doctor

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/members"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// status reads what the server says about itself and the other members of its cluster.
func (x *examination) status(ctx context.Context) {
	x.examined("server status")
	for _, v := range []*api.Version{api.V3, api.V1} {
		a := x.get(ctx, v.GetMetrics().HTTPRequest)
		var metrics struct {
			Status string
			Data   struct{ Status string }
		}
		if a.Status != http.StatusOK || json.Unmarshal([]byte(a.Body), &metrics) != nil {
			continue
		}
		if status := metrics.Status + metrics.Data.Status; status != "" && status != "UP" {
			x.add(Problem, "server-status", "The server says that it is "+status+", so clients cannot register.", summary(a),
				"Wait until it has started. If that takes minutes, look for errors of the database or of Raft in naming-server.log and alipay-jraft.log.")
		}
		break
	}
	if x.target.Cluster != nil && x.target.Cluster.Node == "" {
		x.add(Note, "load-balancer", "Requests reach several nodes of a cluster.", "The nodes are "+strings.Join(x.target.Cluster.Members, ", ")+".",
			"Forward the gRPC port as TCP. Better give clients the addresses of all nodes.")
	}
	x.members(ctx)
}

// members reads the states of the nodes.
func (x *examination) members(ctx context.Context) {
	for _, member := range members.List(ctx, x.target.HTTPOptions()) {
		if member.State != "UP" && member.State != "" {
			x.add(Problem, "member-state", fmt.Sprintf("The node %s of the cluster is %s.", member.Address, member.State),
				"The member list of "+x.target.HTTP+" says so.",
				"Start the node, or let the other nodes reach its main port and the ports 1000 and 1001 above and 1000 below it.")
		}
	}
}

// clockDifference is what tokens, signatures and the times of instance lists tolerate.
const clockDifference = time.Minute

// clock compares the time of the server with that of this machine.
func (x *examination) clock(ctx context.Context) {
	a := x.get(ctx, wire.HTTPRequest{Method: http.MethodGet, Path: "/"})
	server, err := http.ParseTime(a.ResponseHeader["Date"])
	if err != nil {
		return
	}
	x.examined("clock")
	here := a.Sent.Add(a.Received.Sub(a.Sent) / 2)
	if difference := server.Sub(here); difference.Abs() > clockDifference {
		x.add(Problem, "clock", fmt.Sprintf("The clocks of the server and of this machine differ by %v.", difference.Abs().Round(time.Second)),
			fmt.Sprintf("It is %s there and %s here.", server.UTC().Format(time.DateTime), here.UTC().Format(time.DateTime)),
			"Synchronize both clocks. Clients ignore instance lists that are older than the one they have, and signatures expire.")
	}
}
