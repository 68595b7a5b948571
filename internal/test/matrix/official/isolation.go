//go:build linux

package official

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"syscall"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"

	"github.com/nacos-tck/nacos-tck/internal/test/matrix"
)

// Isolation returns the attributes of the process that runs a cell. The process gets a network, mounts and process ids of its own.
// So cells can run at the same time on the same ports, reach nothing outside, and leave no process when they end or lose their parent.
func Isolation() *syscall.SysProcAttr {
	attributes := &syscall.SysProcAttr{
		Cloneflags: unix.CLONE_NEWNET | unix.CLONE_NEWNS | unix.CLONE_NEWPID, Pdeathsig: syscall.SIGKILL, Setsid: true,
	}
	if os.Geteuid() != 0 { // root would lose its access to the files of other users
		becomeUser(attributes, 0)
	}
	return attributes
}

// becomeUser gives a process another user id, in a user namespace. The process keeps the files of the present user.
func becomeUser(attributes *syscall.SysProcAttr, id int) {
	attributes.Cloneflags |= unix.CLONE_NEWUSER
	attributes.UidMappings = []syscall.SysProcIDMap{{ContainerID: id, HostID: os.Geteuid(), Size: 1}}
	attributes.GidMappings = []syscall.SysProcIDMap{{ContainerID: id, HostID: os.Getegid(), Size: 1}}
}

// SetUpNamespaces prepares the namespaces of Isolation, and gives the nodes their names there.
func SetUpNamespaces(dir string, nodes int) error {
	if os.Getpid() != 1 { // the mounts would change the machine
		return fmt.Errorf("expected to be the first process of new namespaces, found the id %d", os.Getpid())
	}
	machine, err := os.Hostname()
	if err != nil {
		return err
	}
	hosts := "127.0.0.1 localhost " + machine + "\n" // Java looks the machine up
	for node := range nodes {
		hosts += "127.0.0.1 " + matrix.MemberName(node) + "\n"
	}
	file := filepath.Join(dir, "hosts")
	if err := unix.Mount("", "/", "", unix.MS_REC|unix.MS_PRIVATE, ""); err != nil {
		return err
	}
	return cmp.Or(
		os.WriteFile(file, []byte(hosts), 0o644),
		unix.Mount(file, "/etc/hosts", "", unix.MS_BIND, ""),
		unix.Mount("proc", "/proc", "proc", unix.MS_NOSUID|unix.MS_NODEV|unix.MS_NOEXEC, ""),
		startLoopback(),
	)
}

func startLoopback() error {
	return netlink.LinkSetUp(&netlink.Device{LinkAttrs: netlink.LinkAttrs{Name: "lo"}})
}

// network is a thread in a network namespace. The sockets that it opens, and the processes that it starts, belong to that network.
type network struct{ jobs chan func() }

// newNetwork returns the network of the nodes, or a separate one that has nothing but its own loopback addresses.
func newNetwork(isSeparate bool) (*network, error) {
	n := &network{jobs: make(chan func())}
	go func() {
		runtime.LockOSThread() // for good, so that the thread ends with this goroutine
		for job := range n.jobs {
			job()
		}
	}()
	if !isSeparate {
		return n, nil
	}
	if err := n.do(enterNewNetwork); err != nil {
		n.close()
		return nil, fmt.Errorf("make a network namespace: %w", err)
	}
	return n, nil
}

func enterNewNetwork() error {
	if err := unix.Unshare(unix.CLONE_NEWNET); err != nil {
		return err
	}
	return startLoopback()
}

func (n *network) do(job func() error) error {
	result := make(chan error)
	n.jobs <- func() { result <- job() }
	return <-result
}

func (n *network) close() { close(n.jobs) }
