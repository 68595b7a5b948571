package work

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"

	"github.com/prometheus/procfs"

	"github.com/nacos-tck/nacos-tck/bench/result"
)

var errOtherLogs = errors.New("the server has opened, closed or rotated a log meanwhile")

var dateOrNumber = regexp.MustCompile(`\d+(-\d+)*`)

// nameOfLog needs a letter, because the files of RocksDB and LevelDB with names such as 000004.log have data.
// A date or a number may follow the extension.
var nameOfLog = regexp.MustCompile(`\pL.*\.(log|out)([._-]\d[\d._-]*)?$`)

// logs are files by their path.
type logs map[string]log

type log struct {
	os.FileInfo
	// isByName is true if only its name shows that the file is a log.
	isByName bool
}

// openLogs returns the regular files to which processes append or write their output, and the other files with the name of a log that
// they write. Linux has no exact count of the bytes that go to files: wchar includes sockets, and write_bytes counts whole pages, in which a
// line more is lost.
// It returns nil if there is no such file, and a process may write its log to a pipe or a terminal.
func openLogs(ids []int) logs {
	found := logs{}
	for _, id := range ids {
		directory := fmt.Sprintf("/proc/%d/fd/", id)
		entries, _ := os.ReadDir(directory) // the process may have ended, or belong to another user

		for _, entry := range entries {
			info, err := os.Stat(directory + entry.Name())
			if err != nil || !info.Mode().IsRegular() {
				continue
			}
			path, err := os.Readlink(directory + entry.Name())
			if err != nil {
				continue
			}

			flags := flagsOf(id, entry.Name())
			_, isKnown := found[path]
			switch {
			case entry.Name() == "1" || entry.Name() == "2" || flags&os.O_APPEND != 0:
				found[path] = log{FileInfo: info}
			case !isKnown && flags&(os.O_WRONLY|os.O_RDWR) != 0 && nameOfLog.MatchString(filepath.Base(path)):
				found[path] = log{FileInfo: info, isByName: true}
			}
		}
	}

	if len(found) == 0 && (len(ids) == 0 || slices.ContainsFunc(ids, mayHaveOutput)) {
		return nil
	}
	return found
}

func mayHaveOutput(id int) bool {
	output, _ := os.Readlink(fmt.Sprintf("/proc/%d/fd/1", id)) // the process may belong to another user
	errorOutput, _ := os.Readlink(fmt.Sprintf("/proc/%d/fd/2", id))
	return output != os.DevNull || errorOutput != os.DevNull
}

// flagsOf returns 0 for a file that has been closed.
func flagsOf(id int, descriptor string) int {
	process, err := procfs.NewProc(id)
	if err != nil {
		return 0
	}
	info, err := process.FDInfo(descriptor)
	if err != nil {
		return 0
	}

	flags, _ := strconv.ParseInt(info.Flags, 8, 32) // Linux writes only octal digits
	return int(flags)
}

// growthSince needs the same files in both readings. Otherwise an unknown number of bytes would be missing.
func (l logs) growthSince(before logs) (amount result.Amount, err error) {
	if len(l) != len(before) {
		return result.Amount{}, errOtherLogs
	}

	amount.Files = map[string]float64{}
	for path, now := range l {
		old, wasOpen := before[path]
		if !wasOpen || !os.SameFile(old.FileInfo, now.FileInfo) || now.Size() < old.Size() {
			return result.Amount{}, errOtherLogs
		}

		growth := float64(now.Size() - old.Size())
		if growth == 0 {
			continue
		}

		amount.Total += growth
		amount.Files[dateOrNumber.ReplaceAllString(filepath.Base(path), "*")] += growth
		if now.isByName {
			amount.NotAppended += growth
		}
	}
	return amount, nil
}

// writtenBytes returns the size of the pages that processes have changed in any file. A page counts again once it has reached the disk.
// Linux counts nothing for a file system in memory, so 0 is known only for processes that use no such file system.
func writtenBytes(ids []int) (bytes int64, isKnown bool) {
	isReadable := false
	for _, id := range ids {
		process, err := procfs.NewProc(id)
		if err != nil {
			continue
		}
		if counts, err := process.IO(); err == nil {
			bytes += int64(counts.WriteBytes)
			isReadable = true
		}
	}
	return bytes, bytes > 0 || (isReadable && !slices.ContainsFunc(ids, usesFilesInMemory))
}

// usesFilesInMemory looks at the working directory and the open files of a process.
func usesFilesInMemory(id int) bool {
	paths, _ := filepath.Glob(fmt.Sprintf("/proc/%d/fd/*", id)) // the pattern is valid
	paths = append(paths, fmt.Sprintf("/proc/%d/cwd", id))

	return slices.ContainsFunc(paths, func(path string) bool {
		info, err := os.Stat(path)
		return err == nil && (info.Mode().IsRegular() || info.IsDir()) && isInMemory(path)
	})
}
