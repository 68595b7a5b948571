package location

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures"
)

// program is a process of this machine that accepts the connections to the server. Only Linux shows it.
type program struct {
	name string
	// serves is true if the process opens no second socket for a connection, as a relay would.
	serves bool
}

// tunnels carry many connections in one, so that their sockets look like those of a server. The same holds for httpProxies.
var (
	tunnels     = []string{"ssh", "sshd", "sshd-session", "kubectl", "oc"}
	httpProxies = []string{"nginx", "haproxy", "envoy", "caddy", "traefik", "httpd", "apache2"}
)

func (p program) isTunnel() bool { return slices.Contains(tunnels, p.name) }

// findProgram returns the process that has the other end of a connection, or zero.
func findProgram(ctx context.Context, t *fixtures.Target, table sockets, near ends) program {
	far, found := table.find(func(s socket) bool { return s.local == near.remote && s.remote == near.local })
	if !found {
		return program{}
	}
	processes, _ := filepath.Glob("/proc/[0-9]*") // the pattern is valid
	at := slices.IndexFunc(processes, func(process string) bool { return slices.Contains(inodesOf(process), far.inode) })
	if at < 0 {
		return program{}
	}
	name, _ := os.ReadFile(filepath.Join(processes[at], "comm")) // a process that has ended has no name
	p := program{name: strings.TrimSpace(string(name))}
	p.serves = !p.isTunnel() && !slices.Contains(httpProxies, p.name) && hasOneSocketEach(ctx, t, processes[at])
	return p
}

// hasOneSocketEach opens some connections, and counts the new sockets of the process. Other clients may add a few.
func hasOneSocketEach(ctx context.Context, t *fixtures.Target, process string) bool {
	const connections = 8
	before := inodesOf(process)
	for range connections {
		conn, err := openConnection(ctx, t)
		if err != nil {
			return false
		}
		defer conn.Close()
	}
	added := slices.DeleteFunc(inodesOf(process), func(inode string) bool { return slices.Contains(before, inode) })
	return len(added) >= connections && len(added) < connections*3/2
}

// inodesOf returns the sockets of a process, given as its directory in /proc.
func inodesOf(process string) []string {
	var inodes []string
	files, _ := os.ReadDir(filepath.Join(process, "fd")) // those of other users cannot be read
	for _, file := range files {
		link, _ := os.Readlink(filepath.Join(process, "fd", file.Name())) // the file may have been closed
		if inode, isSocket := strings.CutPrefix(link, "socket:["); isSocket {
			inodes = append(inodes, strings.TrimSuffix(inode, "]"))
		}
	}
	return inodes
}
