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
	"sync"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/atomicfile/journal"
	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/internal/launch/process"
	"github.com/nacos-tck/nacos-tck/internal/poll"
)

// build is an unpacked server with its plugins, and what this run has seen of its starts.
type build struct {
	java      java
	mainClass string
	cache     cache
	entry     *cacheEntry

	// ordinaryStart is the time of a successful start with "java -jar" in nanoseconds, or 0 if there was none.
	ordinaryStart atomic.Int64
	// pending counts the starts with "java -jar" that have no outcome yet.
	pending atomic.Int32
	// started and failed count the fast starts.
	started, failed atomic.Int32
}

// builds has each *build by its directory. All servers of a run share it, and its entry stays locked until this program ends.
var builds sync.Map

// changesLoading matches the options that change how classes are found, or that turn class data sharing off.
var changesLoading = regexp.MustCompile(`(?:^|[\s"'])(-Dloader[._]|-javaagent|-Xshare|-XX:(?:SharedArchive|ArchiveClasses|AOT|VMOptionsFile)|` +
	`-Djava\.(?:system\.class\.loader|security\.manager)|@|LOADER_)`)

// checkOptions returns an error if the user has chosen something that only "java -jar" follows.
func checkOptions(s Settings) error {
	chosen := slices.Clone(s.JVMOptions)
	for name := range s.Properties {
		chosen = append(chosen, "-D"+name)
	}
	for _, variable := range os.Environ() {
		name, value, _ := strings.Cut(variable, "=")
		chosen = append(chosen, name)
		if name == "JAVA_TOOL_OPTIONS" || strings.HasSuffix(name, "_JAVA_OPTIONS") {
			chosen = append(chosen, value)
		}
	}

	if found := changesLoading.FindStringSubmatch(strings.Join(chosen, " ")); found != nil {
		return fmt.Errorf("an option or a variable begins with %s", found[1])
	}
	return nil
}

// openBuild unpacks the server into the cache. Its error says why no fast start is possible.
func (d *Distribution) openBuild(ctx context.Context, j java, s Settings) (*build, error) {
	if err := checkOptions(s); err != nil {
		return nil, err
	}

	classes, err := d.classPath()
	if err != nil {
		return nil, err
	}
	key, err := classes.key(j)
	if err != nil {
		return nil, err
	}
	dir, err := journal.Dir("classes")
	if err != nil {
		return nil, err
	}

	b := &build{java: j, mainClass: classes.mainClass, cache: cache{dir: dir, limit: cacheLimit}}
	b.entry, err = b.cache.open(ctx, key, func(w *jarWriter) error {
		if err := classes.unpack(w); err != nil {
			return err
		}
		if now, _ := classes.key(j); now != key {
			return errors.New("the jars have changed while they were read")
		}
		return nil
	})
	if err != nil {
		return nil, err
	}

	if len(filepath.SplitList(b.joinedJars())) != len(b.entry.jars) {
		return nil, errors.Join(fmt.Errorf("the path of a jar has the character %q", os.PathListSeparator), b.entry.lock.Unlock())
	}

	known, isKnown := builds.LoadOrStore(b.entry.dir, b)
	if isKnown {
		err = b.entry.lock.Unlock()
	}
	return known.(*build), err
}

func (b *build) joinedJars() string { return strings.Join(b.entry.jars, string(os.PathListSeparator)) }

// awaitOrdinaryStart saves a further server its own start with "java -jar" if the first server has all but finished that start.
func (b *build) awaitOrdinaryStart(ctx context.Context) {
	poll.Until(ctx, 5*time.Second, 100*time.Millisecond, func() bool { return b.pending.Load() == 0 })
}

// canStartFast allows for some failures, because a server with wrong settings fails either start.
func (b *build) canStartFast() bool {
	const allowedFailures = 2
	return b.failed.Load() <= b.started.Load()+allowedFailures && b.entry.exists()
}

// starter chooses the kind of each start for the nodes of one program, which have the same settings.
type starter struct {
	build    *build
	launcher launcher

	firstNode atomic.Pointer[int]
	// usedHomes has the home of each node that has been started.
	usedHomes sync.Map
	// isProven says that a fast start has worked. The server is to blame for each later failure.
	isProven atomic.Bool
}

// attempt is Program.Attempt. Until the build has started with "java -jar", the first node always does so. A broken package thus fails
// in every cluster. No restart can fall back, because the second start would hide a crash on the stored data.
func (s *starter) attempt(p process.Place) (process.Attempt, error) {
	s.firstNode.CompareAndSwap(nil, &p.Node)
	_, isRestart := s.usedHomes.LoadOrStore(p.Home, true)

	testsPackage := s.build.ordinaryStart.Load() == 0 && p.Node == *s.firstNode.Load()
	if s.launcher.settings.OrdinaryStart {
		testsPackage = !isRestart
		s.isProven.Store(s.build.started.Load() > 0) // only other servers can have tried the fast start
	}

	if testsPackage || (isRestart && !s.isProven.Load()) || !s.build.canStartFast() {
		return s.build.ordinaryAttempt(s.launcher, p)
	}

	command, err := s.launcher.command(p, s.build.unpacked())
	return process.Attempt{
		Command: command, LastAddress: s.launcher.lastAddress(p), CanFallBack: !s.isProven.Load(), Hangs: s.build.hangs, Finished: s.count,
	}, err
}

func (s *starter) count(outcome process.Outcome) {
	switch outcome {
	case process.Started:
		s.build.started.Add(1)
		s.isProven.Store(true)
	case process.Failed:
		s.build.failed.Add(1)
	}
}

// ordinaryAttempt starts with "java -jar". The first such start shows which classes belong into the archive.
func (b *build) ordinaryAttempt(l launcher, p process.Place) (process.Attempt, error) {
	code := l.packed()
	needsArchive := b.java.version >= firstJavaWithArchive && b.java.isHotSpot() && b.ordinaryStart.Load() == 0 && !b.hasArchive()
	if needsArchive {
		code = append([]string{logClasses}, code...)
	}

	command, err := l.command(p, code)
	if err != nil {
		return process.Attempt{}, err
	}

	began := time.Now()
	b.pending.Add(1)
	return process.Attempt{Command: command, LastAddress: l.lastAddress(p), Finished: func(outcome process.Outcome) {
		defer b.pending.Add(-1)
		if outcome != process.Started {
			return
		}

		b.ordinaryStart.Store(int64(time.Since(began)))
		log, err := inputfile.Read(filepath.Join(p.Home, classLog), 4*LargestFile)
		if needsArchive && err == nil {
			go func() { _ = b.writeArchive(string(log)) }() // the unpacked server also starts without an archive
		}
	}}, nil
}

// unpacked returns the arguments of the fast start.
func (b *build) unpacked() []string {
	code := []string{"-cp", b.joinedJars(), b.mainClass}
	if b.hasArchive() { // Java ignores an archive that is damaged, or that does not fit its options
		code = append([]string{"-Xshare:auto", "-XX:+VerifySharedSpaces", "-XX:SharedArchiveFile=" + b.archive()}, code...)
	}
	return code
}

// hangs suspects the fast start only until it has worked once. After that, a second start would hide a defect of the server.
func (b *build) hangs(took time.Duration) bool {
	ordinary := time.Duration(b.ordinaryStart.Load())
	return b.started.Load() == 0 && ordinary > 0 && took > max(3*ordinary, time.Minute)
}
