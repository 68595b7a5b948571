package dist

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/gofrs/flock"

	"github.com/nacos-tck/nacos-tck/internal/launch/process/supervisor"
)

const (
	// firstJavaWithArchive is the first release whose class data sharing includes the classes of applications by default.
	firstJavaWithArchive = 11

	// classLog is in the home of a node. -XX:DumpLoadedClassList would leave out the classes that the launcher loads.
	classLog   = "classes.log"
	logClasses = "-Xlog:class+load:file=" + classLog + ":none:filecount=0"
)

// loadedClass matches the classes that come from files. The others are generated while the server runs.
var loadedClass = regexp.MustCompile(`^([\w.$]+) source: (?:jar:|file:|jrt:|shared )`)

// classList turns a classLog into the input of -Xshare:dump.
func classList(log string) (list []byte) {
	for line := range strings.Lines(log) {
		if found := loadedClass.FindStringSubmatch(line); found != nil {
			list = fmt.Appendln(list, strings.ReplaceAll(found[1], ".", "/"))
		}
	}
	return list
}

// archive returns the file with the parsed and verified classes.
func (b *build) archive() string { return filepath.Join(b.entry.dir, "classes.jsa") }

func (b *build) hasArchive() bool {
	_, err := os.Stat(b.archive())
	return err == nil
}

// writeArchive archives the classes of a classLog, unless another run does so.
func (b *build) writeArchive(log string) error {
	lock := flock.New(b.archive() + ".lock")
	defer lock.Close()

	isLocked, err := lock.TryLock()
	if !isLocked || b.hasArchive() {
		return err
	}

	list := b.archive() + ".list"
	if err := os.WriteFile(list, classList(log), 0o600); err != nil {
		return err
	}

	unfinished := b.archive() + ".new"
	defer os.Remove(unfinished)

	args := slices.Concat([]string{b.java.path}, b.java.options(Settings{}), []string{
		"-Xshare:dump", "-XX:SharedClassListFile=" + list, "-XX:SharedArchiveFile=" + unfinished, "-cp", b.joinedJars(),
	})
	if err := runToEnd(supervisor.Command{Args: args, Dir: b.entry.dir}); err != nil {
		return err
	}

	unlock, err := b.cache.lock(context.Background())
	if err != nil {
		return err
	}

	b.cache.trim()
	return errors.Join(os.Rename(unfinished, b.archive()), unlock())
}

// runToEnd runs a command that cannot outlast this program.
func runToEnd(command supervisor.Command) error {
	s, err := supervisor.Start(supervisor.Config{})
	if err != nil {
		return err
	}
	defer s.Close()

	job, err := s.Run(command)
	if err != nil {
		return err
	}

	<-job.Done
	if !job.Succeeded() {
		return errors.New(job.Status())
	}
	return nil
}
