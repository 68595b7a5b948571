package existing

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/launch/faults"
	"github.com/nacos-tck/nacos-tck/internal/launch/shell"
	"github.com/nacos-tck/nacos-tck/internal/redact"
)

// command has the shell commands of one kind of fault. Without undo, the nodes come back by themselves.
type command struct{ inject, undo string }

// restart is a stop that needs no undo command.
const restart cluster.Kind = "restart"

// undoNames has the name of the undo command of each fault. Where faults share one, "undo-" and the fault overrides it.
var undoNames = map[cluster.Kind]string{
	cluster.Kill: "start", cluster.Stop: "start", cluster.Erase: "start", restart: "", cluster.Upgrade: "",
	cluster.Pause: "resume", cluster.FullDisk: "free-disk", cluster.ClockJump: "reset-clock",
	cluster.FileLimit: "reset-file-limit", cluster.DatabaseOutage: "start-database",
	cluster.SlowDatabase: "reset-database", cluster.ReadOnlyDatabase: "reset-database",
	cluster.Remove: "add", cluster.NewAddress: "start",
	cluster.Partition: "heal", cluster.Loss: "heal", cluster.Delay: "heal", cluster.Throttle: "heal",
}

// Supported returns the faults for which the user can give a command.
func Supported() faults.Support {
	return slices.DeleteFunc(cluster.Kinds(), func(kind cluster.Kind) bool {
		_, hasName := undoNames[kind]
		return !hasName
	})
}

// parseCommands reads the values of --fault for a cluster of the given size.
func parseCommands(values []string, size int) (map[cluster.Kind]command, error) {
	given, err := byName(values)
	if err != nil {
		return nil, err
	}
	commands := map[cluster.Kind]command{}
	unused := maps.Clone(given)
	for _, kind := range slices.Sorted(maps.Keys(undoNames)) {
		name := string(kind)
		c := command{inject: given[name]}
		if c.inject == "" {
			continue
		}
		delete(unused, name)
		if undo := undoNames[kind]; undo != "" {
			c.undo = cmp.Or(given["undo-"+name], given[undo])
			delete(unused, "undo-"+name)
			delete(unused, undo)
		}
		if kind == restart {
			kind = cluster.Stop
		}
		if err := c.check(kind, size); err != nil {
			return nil, fmt.Errorf("--fault %s: %w", name, err)
		}
		commands[kind] = c
	}
	if len(unused) > 0 {
		return nil, fmt.Errorf("--fault: expected one of the faults %v, or the undo command of a fault that is given; found %q",
			slices.Sorted(maps.Keys(undoNames)), slices.Sorted(maps.Keys(unused))[0])
	}
	return commands, nil
}

func byName(values []string) (map[string]string, error) {
	given := map[string]string{}
	for _, value := range values {
		name, text, _ := strings.Cut(value, "=")
		if strings.TrimSpace(text) == "" {
			return nil, fmt.Errorf("--fault: expected NAME=COMMAND such as 'restart=ssh {host} systemctl restart nacos', found %q", redact.Command(value))
		}
		if given[name] != "" {
			return nil, fmt.Errorf("--fault: expected one command for %q, found two", name)
		}
		given[name] = text
	}
	if given[string(restart)] != "" && given[string(cluster.Stop)] != "" {
		return nil, fmt.Errorf("--fault: expected one of %s and %s, which are the same fault; found both", cluster.Stop, restart)
	}
	return given, nil
}

var peerPlaceholders = []string{"{peer}", "{peer-host}", "{peer-port}"}

// perLink reports whether the command affects what one node sends to another, and not all links of a node.
func (c command) perLink() bool { return shell.Uses(c.inject, peerPlaceholders...) }

func (c command) perPort() bool { return shell.Uses(c.inject, "{peer-port}") }

func (c command) check(kind cluster.Kind, size int) error {
	switch {
	case c.undo == "" && !kind.EndsNodes():
		return fmt.Errorf("expected a command that undoes it, found none: add --fault '%s=COMMAND'", undoNames[kind])
	case size > 1 && !kind.OfDatabase() && !shell.Uses(c.inject, "{node}", "{host}", "{port}"):
		return fmt.Errorf("expected {node}, {host} or {port} to select one of the %d nodes, found %q", size, redact.Command(c.inject))
	case c.perLink() && !kind.OfNetwork():
		return fmt.Errorf("expected a peer only in faults of the network, found %q", redact.Command(c.inject))
	case !c.perLink() && shell.Uses(c.undo, peerPlaceholders...), !c.perPort() && shell.Uses(c.undo, "{peer-port}"):
		return fmt.Errorf("expected a peer or its port in the undo command only if the fault has it, found %q", redact.Command(c.undo))
	}
	return nil
}
