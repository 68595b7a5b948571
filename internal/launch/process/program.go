// Package process runs one server as a process of this machine, which ends however this program ends.
package process

import (
	"errors"
	"fmt"
	"net/netip"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/launch/process/supervisor"
	"github.com/nacos-tck/nacos-tck/internal/launch/shell"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/wire"
)

// Place holds the addresses, the directory and the database of a server.
type Place struct {
	Node int
	// Address is that of the main port. Members are those of all nodes.
	Address netip.AddrPort
	Members []string
	// Home is an empty directory of the node.
	Home string
	// Database is empty for servers with their own storage.
	Database Database
}

// Data returns the data directory. With namespaces, only the node sees its content.
func (p Place) Data() string { return filepath.Join(p.Home, "data") }

// Database is a MySQL schema as a node reaches it.
type Database struct {
	// Address is host:port.
	Address, Name, User, Password string
	// Parameters are those of the JDBC URL.
	Parameters string
}

// URL returns the JDBC URL, which has no password.
func (d Database) URL() string {
	return "jdbc:mysql://" + d.Address + "/" + d.Name + "?" + d.Parameters
}

// Program says how to run a server.
type Program struct {
	// Command is called before each start.
	Command func(Place) (supervisor.Command, error)
	// Attempt, if not nil, is called in place of Command by a server that has Options.Dial.
	Attempt func(Place) (Attempt, error)
	// Notice is a message for the user about the starts, or empty.
	Notice string
	// Failure, if not nil, returns why a start has failed, or "". Some servers do not end then.
	Failure func(Place) string
	// LoadedSnapshots, if not nil, reads from the logs of a server which Raft snapshots it has loaded.
	LoadedSnapshots func(Place) (_ []LoadedSnapshot, isKnown bool)
	// ShowsDeadlock, if not nil, reports whether the thread dump of a JVM shows a known deadlock of its start.
	ShowsDeadlock func(dump string) bool
	// SetMembers, if not nil, changes the member list of a server that runs.
	SetMembers func(p Place, members []string) error
	// UsesHost and UsesData say whether the server listens at Place.Address, and keeps its data in Place.Data.
	UsesHost, UsesData bool
	// Unreadable matches the files below Place.Data that this program must not get from the program that it replaces.
	// It is a pattern of fs.Glob, or empty.
	Unreadable string
	// Secrets are removed from its output.
	Secrets redact.Secrets
}

// LoadedSnapshot has the fields of cluster.LoadedSnapshot, whose package imports this package.
type LoadedSnapshot struct {
	Group        string
	IsFromLeader bool
}

// Shell returns the program for a shell command with placeholders. known are secrets that it may have or print.
func Shell(command string, known ...string) *Program {
	return &Program{
		UsesHost: shell.Uses(command, "{host}"), UsesData: shell.Uses(command, "{data}"), Secrets: redact.In(command, known...),
		Command: func(p Place) (supervisor.Command, error) {
			args, err := shell.Args(shell.Expand(command, p.placeholders()))
			return supervisor.Command{Args: args}, err
		},
	}
}

func (p Place) placeholders() map[string]string {
	port := int(p.Address.Port())
	return map[string]string{
		"{node}": strconv.Itoa(p.Node), "{members}": strings.Join(p.Members, ","), "{data}": p.Data(),
		"{host}": p.Address.Addr().String(), "{port}": strconv.Itoa(port), "{grpc-port}": strconv.Itoa(port + wire.GRPCOffset),
		"{db-url}": p.Database.URL(), "{db-user}": p.Database.User, "{db-password}": p.Database.Password,
	}
}

// CheckCommands returns an error if a command, or that of the new version, lacks a placeholder that so many nodes need.
func CheckCommands(nodes int, command, upgrade string) error {
	if err := checkCommand(nodes, command); err != nil {
		return fmt.Errorf("--process: %w", err)
	}
	if upgrade == "" {
		return nil
	}
	if err := checkCommand(nodes, upgrade); err != nil {
		return fmt.Errorf("the new version: %w", err)
	}
	if shell.Uses(command, "{host}") != shell.Uses(upgrade, "{host}") {
		return errors.New("expected {host} in the commands of both versions or of neither, found it in one")
	}
	return nil
}

func checkCommand(nodes int, command string) error {
	switch shown := redact.Command(command); {
	case !shell.Uses(command, "{port}"):
		return fmt.Errorf("expected a command with {port} where the port belongs, found %q", shown)
	case nodes > 1 && !shell.Uses(command, "{members}"):
		return fmt.Errorf("expected a command with {members} where the addresses of all %d nodes belong, found %q", nodes, shown)
	}
	return nil
}
