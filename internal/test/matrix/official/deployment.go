//go:build linux

// Package official runs a cell of the matrix with an official distribution and the binary of nacos-tck. It needs Linux, and root or
// user namespaces.
package official

import (
	"context"
	"fmt"
	"net"
	"net/netip"
	"os"
	"runtime"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/dist"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/process"
	"github.com/nacos-tck/nacos-tck/internal/test/matrix"
	"github.com/nacos-tck/nacos-tck/internal/test/matrix/plan"
)

// Options describe one run of a cell.
type Options struct {
	Cell         plan.Cell
	Distribution Distribution
	// Program is nacos-tck.
	Program string
	// Destructive adds that flag to conformance, to show that the proofs fail for a harmful run.
	Destructive bool
	// Out keeps the output of the commands and the nodes. Work is an empty directory for all else.
	Out, Work string
	// Notify receives lines of progress.
	Notify func(string) `json:"-"`
}

// deployment implements matrix.Deployment.
type deployment struct {
	Options
	// database is nil for embedded storage.
	database     database
	nodes        []node
	targets      []*fixtures.Target
	clientsLogIn bool
	// clients is the network of nacos-tck.
	clients *network
	gateway *matrix.Gateway
}

// database is a database with the tables of Nacos.
type database interface {
	// place and properties give the database to the nodes.
	place() process.Database
	properties() map[string]string
	rows(context.Context) ([]matrix.Row, error)
}

// Run runs a cell in a process that was started with Isolation. The servers run until that process ends.
func Run(ctx context.Context, o Options) matrix.Result {
	d := &deployment{Options: o}
	defer runtime.KeepAlive(d) // a server ends when the garbage collector closes the connection to its supervisor

	if err := d.start(ctx); err != nil {
		return matrix.Result{Error: err.Error()}
	}
	return matrix.Run(ctx, o.Cell, d, o.Notify)
}

func (d *deployment) start(ctx context.Context) error {
	if err := SetUpNamespaces(d.Work, d.Cell.Nodes()); err != nil {
		return fmt.Errorf("set up the namespaces: %w", err)
	}
	release, err := dist.Open(ctx, d.Distribution.Dir, "")
	if err != nil {
		return err
	}
	d.Notify("starting the servers")
	switch d.Cell.Storage {
	case plan.MySQL:
		d.database, err = startMySQL(ctx, release, d.Work)
	case plan.PostgreSQL:
		d.database, err = startPostgreSQL(ctx, d.Distribution, d.Work)
	case plan.Embedded:
	}
	if err != nil {
		return err
	}
	if err := d.startNodes(ctx, release); err != nil {
		return err
	}
	if d.clients, err = newNetwork(d.Cell.Access == plan.Tunnel); err != nil {
		return err
	}
	d.gateway, err = matrix.OpenGateway(certificateDir(d.Work), d.Cell.Access, d.targets, d.listenForClients)
	return err
}

func (d *deployment) listenForClients(address netip.AddrPort) (l net.Listener, err error) {
	err = d.clients.do(func() error {
		l, err = net.Listen("tcp", address.String())
		return err
	})
	return l, err
}

// Nodes implements matrix.Deployment.
func (d *deployment) Nodes() []*fixtures.Target { return d.targets }

// LogsIn implements matrix.Deployment.
func (d *deployment) LogsIn() bool { return d.clientsLogIn }

// Rows implements matrix.Deployment.
func (d *deployment) Rows(ctx context.Context) ([]matrix.Row, error) {
	if d.database == nil {
		return nil, nil
	}
	return d.database.rows(ctx)
}

// certificateDir implements testcert.T. Its errors end the process of the cell.
type certificateDir string

func (certificateDir) Helper()                           {}
func (certificateDir) Fatalf(format string, args ...any) { panic(fmt.Sprintf(format, args...)) }

func (c certificateDir) TempDir() string {
	dir, err := os.MkdirTemp(string(c), "certificate-")
	if err != nil {
		c.Fatalf("%v", err)
	}
	return dir
}
