// Command coverage runs nacos-tck on an unpacked distribution of Nacos under JaCoCo, and lists the methods and branches of its
// controllers and gRPC handlers that the run does not reach. It needs a JDK and Maven.
//
//	coverage -tck bin/nacos-tck -work DIR DISTRIBUTION [flags of nacos-tck conformance]
//
// Runs with the same folder add up. JaCoCo writes its data when the server shuts down, which it does only for a restart. So a run
// must include checks with a restart, as a default run does, and what it sends after the last restart is not counted.
package main

import (
	"archive/zip"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

const jacocoVersion = "0.8.12"

func main() {
	tck := flag.String("tck", "", "the program nacos-tck; without it, the earlier runs are reported")
	work := flag.String("work", "coverage", "the folder for JaCoCo and its data")
	flag.Parse()

	if err := measure(*tck, *work, flag.Args()); err != nil {
		fmt.Fprintln(os.Stderr, "coverage:", err)
		os.Exit(1)
	}
}

func measure(tck, work string, args []string) error {
	if len(args) == 0 {
		return errors.New("expected the folder of a distribution, found no argument")
	}
	dist := args[0]
	work, err := filepath.Abs(work)
	if err != nil {
		return err
	}

	agent, agentErr := fetch(work, "org.jacoco.agent", "runtime")
	cli, cliErr := fetch(work, "org.jacoco.cli", "nodeps")
	stem := filepath.Join(work, filepath.Base(dist))
	if err := errors.Join(agentErr, cliErr, extractModules(dist, stem)); err != nil {
		return err
	}

	// A run with failures has a coverage too.
	var runErr error
	if tck != "" {
		option := fmt.Sprintf("-javaagent:%s=destfile=%s.exec,includes=com.alibaba.nacos.*Controller*:com.alibaba.nacos.*Handler", agent, stem)
		flags := []string{"conformance", "--dist", dist, "--user", "nacos", "--password", "nacos", "--jvm-option", option}
		runErr = run(tck, slices.Concat(flags, args[1:])...)
	}

	if err := run("java", "-jar", cli, "report", stem+".exec", "--quiet", "--classfiles", stem, "--xml", stem+".xml"); err != nil {
		return errors.Join(runErr, err)
	}
	report, err := os.ReadFile(stem + ".xml")
	if err != nil {
		return err
	}
	version := strings.TrimPrefix(filepath.Base(dist), "nacos-server-")
	return errors.Join(runErr, summarize(os.Stdout, version, report))
}

func run(program string, args ...string) error {
	command := exec.Command(program, args...)
	command.Stdout = os.Stderr
	command.Stderr = os.Stderr
	if err := command.Run(); err != nil {
		return fmt.Errorf("run %s: %w", program, err)
	}
	return nil
}

// fetch returns the path of a jar of JaCoCo, which Maven downloads once.
func fetch(work, artifact, classifier string) (string, error) {
	jar := filepath.Join(work, fmt.Sprintf("%s-%s-%s.jar", artifact, jacocoVersion, classifier))
	if _, err := os.Stat(jar); err == nil {
		return jar, nil
	}

	coordinates := fmt.Sprintf("org.jacoco:%s:%s:jar:%s", artifact, jacocoVersion, classifier)
	return jar, run("mvn", "-B", "-q", "dependency:copy", "-Dartifact="+coordinates, "-DoutputDirectory="+work)
}

// module matches the files in the jar of the server that have request handlers.
var module = regexp.MustCompile(`^BOOT-INF/(classes/.*Controller\w*\.class|` +
	`lib/(nacos-(naming|config|core|console|lock|plugin-default-impl)|(nacos-)?default-auth-plugin)-\d.*\.jar)$`)

func extractModules(dist, folder string) error {
	server, err := zip.OpenReader(filepath.Join(dist, "target", "nacos-server.jar"))
	if err != nil {
		return fmt.Errorf("expected an unpacked distribution: %w", err)
	}
	defer server.Close()
	if err := os.MkdirAll(folder, 0o755); err != nil {
		return err
	}

	for _, file := range server.File {
		if !module.MatchString(file.Name) {
			continue
		}
		content, err := fs.ReadFile(server, file.Name)
		if err == nil {
			err = os.WriteFile(filepath.Join(folder, path.Base(file.Name)), content, 0o644)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
