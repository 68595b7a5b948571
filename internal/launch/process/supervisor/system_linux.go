package supervisor

import (
	"fmt"
	"os"
	"syscall"

	"golang.org/x/sys/unix"
)

// waysToStart returns this program, and the attributes to try in turn. Root needs no user namespace, and would lose its access to
// the files of other users in one.
func waysToStart(c Config) (string, []*syscall.SysProcAttr, error) {
	const program = "/proc/self/exe"
	plain := syscall.SysProcAttr{Setsid: true}
	if !c.Namespaces {
		return program, []*syscall.SysProcAttr{&plain}, nil
	}
	plain.Cloneflags = unix.CLONE_NEWPID | unix.CLONE_NEWNS
	if c.Address.IsValid() {
		plain.Cloneflags |= unix.CLONE_NEWNET | unix.CLONE_NEWUTS
	}
	rootless := plain
	rootless.Cloneflags |= unix.CLONE_NEWUSER
	rootless.UidMappings = []syscall.SysProcIDMap{{ContainerID: os.Geteuid(), HostID: os.Geteuid(), Size: 1}}
	rootless.GidMappings = []syscall.SysProcIDMap{{ContainerID: os.Getegid(), HostID: os.Getegid(), Size: 1}}
	rootless.AmbientCaps = []uintptr{unix.CAP_SYS_ADMIN, unix.CAP_NET_ADMIN, unix.CAP_NET_RAW}
	return program, []*syscall.SysProcAttr{&plain, &rootless}, nil
}

func handleForSystem(r request) (*os.File, error) {
	switch r.Op {
	case opSetUp:
		return setUp(r.Config)
	case opFill:
		return nil, fill(r.Dir)
	case opFree:
		return nil, free(r.Dir)
	case opSocket:
		return socket(unix.AF_INET, r.SocketType)
	case opSetAddress:
		return nil, setAddress(r.Config.Address)
	}
	return nil, fmt.Errorf("unknown operation %d", r.Op)
}

func setUp(c Config) (device *os.File, err error) {
	if !c.Namespaces {
		return nil, unix.Prctl(unix.PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
	}
	if err := mountAll(c.Disks); err != nil || !c.Address.IsValid() {
		return nil, err
	}
	if device, err = setUpNetwork(c.Address); err != nil {
		return nil, fmt.Errorf("make a network device: %w", err)
	}
	return device, nil
}
