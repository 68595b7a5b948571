package supervisor

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"golang.org/x/sys/unix"
)

func mountAll(disks []string) error {
	if err := mount("", "/", unix.MS_REC|unix.MS_PRIVATE, ""); err != nil { // or the host would see the mounts
		return err
	}
	err := mount("proc", "/proc", unix.MS_NOSUID|unix.MS_NODEV|unix.MS_NOEXEC, "")
	for _, disk := range disks {
		err = errors.Join(err, mount("tmpfs", disk, 0, diskSize))
	}
	return err
}

func mount(kind, dir string, flags uintptr, options string) error {
	if err := unix.Mount(kind, dir, kind, flags, options); err != nil {
		return fmt.Errorf("mount %s: %w", dir, err)
	}
	return nil
}

const (
	diskSize = "size=25%" // of the memory, at most
	filler   = ".filler"
)

// fill shrinks the disk first, so that filling it takes little memory.
func fill(disk string) error {
	const margin = 16 << 20 // for what the server writes meanwhile
	var fs unix.Statfs_t
	if err := unix.Statfs(disk, &fs); err != nil {
		return err
	}
	if fs.Type != unix.TMPFS_MAGIC || os.Getpid() != 1 {
		return fmt.Errorf("expected a disk of the supervisor, found %s", disk)
	}
	if err := mount("", disk, unix.MS_REMOUNT, fmt.Sprintf("size=%d", (fs.Blocks-fs.Bfree)*uint64(fs.Bsize)+margin)); err != nil {
		return err
	}
	file, err := os.Create(filepath.Join(disk, filler))
	if err != nil {
		return err
	}
	defer file.Close()
	for block := make([]byte, 1<<16); err == nil; {
		_, err = file.Write(block)
	}
	if errors.Is(err, unix.ENOSPC) {
		return nil
	}
	return err
}

func free(disk string) error {
	return errors.Join(os.RemoveAll(filepath.Join(disk, filler)), mount("", disk, unix.MS_REMOUNT, diskSize))
}
