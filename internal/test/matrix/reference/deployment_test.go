package reference

import (
	"context"
	"fmt"
	"io/fs"
	"net/netip"
	"os"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"golang.org/x/sync/errgroup"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/launch"
	"github.com/nacos-tck/nacos-tck/internal/test/matrix"
	"github.com/nacos-tck/nacos-tck/internal/test/matrix/plan"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// deployment implements matrix.Deployment.
type deployment struct {
	cell    plan.Cell
	network *memnet.Network
	nodes   []*node
	targets []*fixtures.Target
	// address is the one that the commands get.
	address fixtures.Address
	// dir is for the files of the commands.
	dir string
}

// node implements launch.Node. Each start makes a new server, which has only the data directory of the one before.
type node struct {
	host, dataDir string
	options       []refserver.Option
	server        *refserver.Server
}

func (n *node) Address() string                 { return n.host + ":8848" }
func (*node) Ended(context.Context) string      { return "" }
func (*node) LastOutput(context.Context) string { return "" }

func (n *node) Restart(ctx context.Context) error {
	if err := n.stop(); err != nil {
		return err
	}
	return n.start(ctx)
}

func (n *node) start(ctx context.Context) error {
	server, err := refserver.New(n.options...)
	if err != nil {
		return err
	}
	if err := server.Start(ctx); err != nil {
		return fmt.Errorf("%s does not start: %w", n.Address(), err)
	}
	n.server = server
	return nil
}

func (n *node) stop() error {
	if n.server == nil {
		return nil
	}
	defer func() { n.server = nil }()
	return n.server.Close()
}

// deploy starts a cell, which ends with the test.
func deploy(t *testing.T, cell plan.Cell) *deployment {
	g := NewWithT(t)
	d := &deployment{cell: cell, network: &memnet.Network{}, dir: t.TempDir()}
	d.addNodes(t)
	t.Cleanup(func() { g.Expect(d.stop()).To(Succeed()) })
	g.Expect(d.start(t.Context())).To(Succeed())
	// A member that has started before the others loads their instances only after this delay, which renews the heartbeats of its own.
	time.Sleep(d.nodes[0].server.Behaviour().Cluster.LoadRetryDelay)

	clients := d.network
	if cell.Access == plan.Tunnel {
		clients = &memnet.Network{}
	}
	gateway, err := matrix.OpenGateway(t, cell.Access, d.targets, clients.Listen)
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(gateway.Close)
	d.address = gateway.Address
	d.address.Network = clients
	if cell.Authentication == plan.On || cell.Authentication == plan.Shipped && d.nodes[0].server.Behaviour().Server.GuardsClients {
		d.address.User = launch.Administrator
		d.address.Password = launch.InitialPassword
	}
	return d
}

func (d *deployment) addNodes(t *testing.T) {
	var members []string
	for i := range d.cell.Nodes() {
		n := &node{host: fmt.Sprint("127.0.0.", i+1), dataDir: t.TempDir()}
		d.nodes = append(d.nodes, n)
		member := n.Address()
		if d.cell.Members == plan.ByName {
			d.network.AddHost(matrix.MemberName(i), netip.MustParseAddr(n.host))
			member = matrix.MemberName(i) + ":8848"
		}
		members = append(members, member)
	}
	line := behaviour.Line(fixtures.LineOf(d.cell.Release))
	for i, n := range d.nodes {
		n.options = []refserver.Option{
			refserver.WithLine(line), refserver.WithMemoryNetwork(d.network), refserver.WithHost(n.host), refserver.WithDataDir(n.dataDir),
		}
		if d.cell.Size == plan.Cluster {
			n.options = append(n.options, refserver.WithMembers(members[i], members...), refserver.WithElectionTimeout(electionTimeout))
		}
		if d.cell.Authentication != plan.Off {
			authentication := refserver.PasswordAuthentication(launch.InitialPassword)
			authentication.Shipped = d.cell.Authentication == plan.Shipped
			n.options = append(n.options, refserver.WithAuthentication(authentication))
		}
	}
}

// electionTimeout is that of real servers.
const electionTimeout = 5 * time.Second

func (d *deployment) start(ctx context.Context) (err error) {
	starting, together := errgroup.WithContext(ctx)
	for _, n := range d.nodes {
		starting.Go(func() error { return n.start(together) }) // each waits for a majority
	}
	if err := starting.Wait(); err != nil {
		return err
	}
	options := launch.Options{Nodes: len(d.nodes), Official: true, Dial: d.network.Dial}
	if d.cell.Authentication != plan.Off {
		options.Address = fixtures.Address{User: launch.Administrator, Password: launch.InitialPassword}
	}
	d.targets, err = launch.Await(ctx, d.nodes, options)
	return err
}

func (d *deployment) stop() error {
	var stopping errgroup.Group
	for _, n := range d.nodes {
		stopping.Go(n.stop)
	}
	return stopping.Wait()
}

func (d *deployment) Nodes() []*fixtures.Target { return d.targets }

func (d *deployment) LogsIn() bool { return d.address.User != "" }

func (d *deployment) Restart(ctx context.Context) error {
	if err := d.stop(); err != nil {
		return err
	}
	return d.start(ctx)
}

func (d *deployment) RaftSnapshots() (newest []string) {
	for _, n := range d.nodes {
		folders, _ := fs.Glob(os.DirFS(n.dataDir), "snapshots/*") // the pattern is valid
		newest = append(newest, strings.Join(folders, " "))
	}
	return newest
}

// Rows returns the configurations in the tables of Nacos. No API lists the gray releases for a tag.
func (d *deployment) Rows(context.Context) (rows []matrix.Row, _ error) {
	server := d.nodes[0].server
	for _, c := range server.Configs() {
		columns := map[string]string{"data_id": c.DataID, "group_id": c.Group, "tenant_id": c.Namespace, "content": c.Content}
		rows = append(rows, matrix.Row{Table: "config_info", Columns: columns})
	}
	for _, c := range server.GrayConfigs() {
		columns := map[string]string{"data_id": c.DataID, "group_id": c.Group, "tenant_id": c.Namespace, "gray_name": c.Name}
		rows = append(rows, matrix.Row{Table: "config_info_gray", Columns: columns})
	}
	return rows, nil
}
