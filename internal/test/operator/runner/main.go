//go:build linux

// Command runner follows a generated runbook on a cluster of official distributions. See "make runbook".
package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/launch"
	"github.com/nacos-tck/nacos-tck/internal/test/matrix/official"
)

// roundArgument makes this program run one round. The next argument has its options as JSON.
const roundArgument = "-isolated-round"

// options describe a round, which takes one cluster through all versions.
type options struct {
	Path []official.Distribution
	// Back has the numbers of the steps that are also taken back.
	Back []int
	// Program is nacos-tck, and Database the program of the database server.
	Program, Database string
	// Java17 is the JAVA_HOME for Nacos 3, if that differs.
	Java17 string
	// Out keeps the runbook, the backups and the logs. Work is an empty directory for all else.
	Out, Work string
}

// flags are as the user gives them.
type flags struct{ dists, versions, databases, back, program, java17, out string }

func main() {
	if len(os.Args) == 3 && os.Args[1] == roundArgument {
		exitAfter(runEncodedRound(os.Args[2]))
	}

	var f flags
	flag.StringVar(&f.dists, "dists", "", "`folder` with distributions: folders, .zip or .tar.gz")
	flag.StringVar(&f.versions, "versions", "1.4.8 2.0.4 2.5.1", "`versions` of the path")
	flag.StringVar(&f.databases, "databases", "mariadbd mysqld", "`programs` of database servers, one for each round")
	flag.StringVar(&f.back, "back", "all", "`numbers` of the steps that are also taken back, or all")
	flag.StringVar(&f.program, "program", "bin/nacos-tck", "`path` of nacos-tck")
	flag.StringVar(&f.java17, "java17", "", "`folder` of the Java for Nacos 3, by default JAVA_HOME")
	flag.StringVar(&f.out, "out", "results/runbook", "`folder` for the results")
	flag.Parse()

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	err := run(ctx, f)
	stop()
	exitAfter(err)
}

func exitAfter(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, "runbook:", err)
		os.Exit(1)
	}
	os.Exit(0)
}

func say(text string) { fmt.Println(time.Now().Format(time.TimeOnly), text) }

func run(ctx context.Context, f flags) error {
	temp, err := launch.NewTempDir(ctx)
	if err != nil {
		return err
	}
	defer temp.Close()

	o, err := f.options(ctx, temp.Path)
	if err != nil {
		return err
	}
	var databases []string
	for name := range strings.FieldsSeq(f.databases) {
		program, err := exec.LookPath(name)
		if err != nil {
			return fmt.Errorf("expected the program of a database server: %w; name it in DATABASES", err)
		}
		databases = append(databases, program)
	}

	for _, o.Database = range databases {
		if err := runIsolated(ctx, o, f.out, temp.Path); err != nil {
			return err
		}
	}
	return nil
}

// options returns what all rounds have in common.
func (f flags) options(ctx context.Context, temp string) (o options, err error) {
	versions := strings.Fields(f.versions)
	if f.dists == "" || len(versions) < 2 || strings.TrimSpace(f.databases) == "" {
		return o, errors.New("expected distributions, two versions and a database, as in: make runbook DISTS=folder VERSIONS='2.5.1 3.2.2'")
	}
	found, err := official.Find(ctx, f.dists, filepath.Join(temp, "dists"), say)
	if err != nil {
		return o, err
	}
	for _, version := range versions {
		d, isFound := found[version]
		if !isFound {
			return o, fmt.Errorf("expected Nacos %s in %s: put it there, or change VERSIONS", version, f.dists)
		}
		o.Path = append(o.Path, d)
	}

	if o.Back, err = parseSteps(f.back, len(versions)-1); err != nil {
		return o, err
	}
	if filepath.Base(f.program) != "nacos-tck" {
		return o, fmt.Errorf("-program: expected a file named nacos-tck, as the runbook calls it, found %s", f.program)
	}

	o.Java17 = f.java17
	o.Program, err = filepath.Abs(f.program)
	return o, err
}

func parseSteps(text string, count int) (steps []int, err error) {
	if text == "all" {
		for step := range count {
			steps = append(steps, step+1)
		}
		return steps, nil
	}
	for word := range strings.FieldsSeq(text) {
		step, err := strconv.Atoi(word)
		if err != nil || step < 1 || step > count {
			return nil, fmt.Errorf("BACK: expected all, or numbers from 1 to %d, found %q", count, word)
		}
		steps = append(steps, step)
	}
	return steps, nil
}

// runIsolated runs a round in a second process of this program, whose namespaces end with all that it has started.
func runIsolated(ctx context.Context, o options, out, temp string) (err error) {
	if o.Out, err = filepath.Abs(filepath.Join(out, time.Now().Format("20060102-150405-")+filepath.Base(o.Database))); err != nil {
		return err
	}
	o.Work = filepath.Join(temp, filepath.Base(o.Out))
	if err := errors.Join(os.MkdirAll(o.Out, 0o755), os.Mkdir(o.Work, 0o700)); err != nil {
		return err
	}
	defer os.RemoveAll(o.Work)
	encoded, err := json.Marshal(o)
	if err != nil {
		return err
	}

	command := exec.CommandContext(ctx, "/proc/self/exe", roundArgument, string(encoded))
	command.SysProcAttr = official.Isolation()
	command.Stdout = os.Stdout
	command.Stderr = os.Stderr
	if err := command.Run(); err != nil {
		_ = exec.Command("cp", "-a", filepath.Join(o.Work, nodesFolder), o.Out).Run() // as far as they exist
		return fmt.Errorf("the round in new namespaces has failed (%w); %s has its log and the folders of the nodes", err, o.Out)
	}
	return nil
}

func runEncodedRound(encoded string) error {
	var o options
	if err := json.Unmarshal([]byte(encoded), &o); err != nil {
		return err
	}
	return (&round{options: o}).run(context.Background())
}
