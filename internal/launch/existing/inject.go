package existing

import (
	"context"
	"fmt"
	"maps"
	"net"
	"strconv"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/launch/faults"
	"github.com/nacos-tck/nacos-tck/internal/launch/shell"
	"github.com/nacos-tck/nacos-tck/internal/launch/teardown"
)

// HasCommand reports whether the user has given one for a kind of fault.
func (c *Cluster) HasCommand(kind cluster.Kind) bool {
	_, given := c.commands[kind]
	return given
}

// CanInject implements cluster.Cluster.
func (c *Cluster) CanInject(f cluster.Fault) error {
	if err := faults.Check(f, len(c.nodes)); err != nil || f.Kind.OfClients() {
		return err
	}
	command, given := c.commands[f.Kind]
	switch {
	case !Supported().Has(f.Kind):
		return fmt.Errorf("no command can cause the fault %s", f.Kind)
	case !given:
		return fmt.Errorf("the fault needs a command: --disposable --fault '%s=COMMAND'", f.Kind)
	case !f.Kind.OfNetwork():
		return nil
	case f.Port != "" && !command.perPort():
		return fmt.Errorf("a fault of one port needs {peer-port} in --fault %s", f.Kind)
	case (f.OneWay || len(f.Nodes) > 1 || len(f.Peers) > 0) && !command.perLink():
		return fmt.Errorf("a fault of one link, of one direction or of several nodes needs {peer} or {peer-host} in --fault %s", f.Kind)
	}
	return nil
}

// Inject implements cluster.Cluster. The effect is empty: that a command succeeds does not show that it did anything.
func (c *Cluster) Inject(ctx context.Context, f cluster.Fault) (cluster.Undo, error) {
	if f.Kind.OfClients() {
		return nil, faults.ErrOfClients
	}
	if err := c.CanInject(f); err != nil {
		return nil, err
	}
	command := c.commands[f.Kind]
	return faults.OnEach(ctx, c.calls(f), func(values map[string]string) (undo cluster.Undo, err error) {
		if command.undo != "" {
			line := shell.Expand(command.undo, values)
			take, err := c.journal.Add(teardown.Command(fmt.Sprintf("undo %s of node %s (%s)", f.Kind, values["{node}"], line), line))
			if err != nil {
				return nil, err
			}
			undo = func(ctx context.Context) (cluster.Effect, error) { return "", take(ctx) }
		}
		return undo, shell.Run(ctx, shell.Expand(command.inject, values), "", nil) // a command that fails may have done a part
	})
}

// calls returns the values of the placeholders for each time that the command of a fault runs.
func (c *Cluster) calls(f cluster.Fault) (calls []map[string]string) {
	command := c.commands[f.Kind]
	if f.Kind.OfDatabase() {
		f.Nodes = f.Nodes[:1] // there is one for all
	}
	if !command.perLink() {
		for _, node := range f.Nodes {
			calls = append(calls, c.values(f, node))
		}
		return calls
	}
	for _, link := range f.Links(len(c.nodes)) {
		values := c.values(f, link.From)
		host, port := c.address(link.To)
		values["{peer}"] = strconv.Itoa(link.To)
		values["{peer-host}"] = host
		if !command.perPort() {
			calls = append(calls, values)
			continue
		}
		for name, offset := range faults.PortOffsets {
			if f.Port == "" || f.Port == name {
				values["{peer-port}"] = strconv.Itoa(port + offset)
				calls = append(calls, maps.Clone(values))
			}
		}
	}
	return calls
}

func (c *Cluster) values(f cluster.Fault, node int) map[string]string {
	host, port := c.address(node)
	return map[string]string{
		"{node}": strconv.Itoa(node), "{host}": host, "{port}": strconv.Itoa(port),
		"{ms}": strconv.FormatInt(f.By.Milliseconds(), 10), "{percent}": fmt.Sprintf("%.4g", 100*f.Share), "{rate}": strconv.Itoa(f.Rate),
	}
}

func (c *Cluster) address(node int) (host string, port int) {
	target, _ := c.options.Nodes[node].Target() // Connect has checked it
	host, number, _ := net.SplitHostPort(target.HTTP)
	port, _ = strconv.Atoi(number)
	return host, port
}
