package inspect

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures"
)

// Errors of JVMs. Their texts can follow "not compared: …: ".
var (
	ErrNoJVM  = errors.New("it needs a JVM that nacos-tck has started on Linux, outside a container")
	ErrNoJcmd = errors.New("it needs jcmd, which is part of a JDK, beside java or on the PATH")
)

// ErrUnknownArgument means that a JVM is too old for a command.
var ErrUnknownArgument = errors.New("the JVM does not know an argument")

// commandTimeout is enough for a full collection of a large heap on a busy machine.
const commandTimeout = time.Minute

// JVM is a Java process that nacos-tck has started. There is no way to get this value for another process: commands pause the JVM, and
// the signal with which jcmd attaches ends most other programs.
type JVM struct {
	id   int
	jcmd string
}

// JVMs returns the Java processes of a source, of which a cluster has several. Its error is ErrNoJVM or ErrNoJcmd.
func JVMs(source fixtures.Source) (all []JVM, err error) {
	for _, id := range Processes(source) {
		if !IsJVM(id) {
			continue
		}

		jcmd, err := findJcmd(id)
		if err != nil {
			return nil, err
		}
		all = append(all, JVM{id: id, jcmd: jcmd})
	}

	if len(all) == 0 {
		return nil, ErrNoJVM
	}
	return all, nil
}

// IsJVM reports whether a process has loaded a JVM. It does not disturb the process.
func IsJVM(id int) bool {
	mapped, _ := os.ReadFile(fmt.Sprintf("/proc/%d/maps", id)) // the process may have ended
	return bytes.Contains(mapped, []byte("/libjvm.so"))
}

// findJcmd prefers the JDK of the process. Java 8 runs from the directory jre/bin of its JDK.
func findJcmd(id int) (string, error) {
	candidates := []string{"jcmd"}
	if java, err := os.Readlink(fmt.Sprintf("/proc/%d/exe", id)); err == nil {
		candidates = []string{filepath.Join(java, "../jcmd"), filepath.Join(java, "../../../bin/jcmd"), "jcmd"}
	}

	for _, candidate := range candidates {
		if path, err := exec.LookPath(candidate); err == nil {
			return path, nil
		}
	}
	return "", ErrNoJcmd
}

// Run returns the output of a diagnostic command, such as "Thread.print", "-e". A call takes about 0.2 s of CPU time and pauses the JVM,
// so it must not happen during a timed turn.
func (j JVM) Run(ctx context.Context, command ...string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, commandTimeout)
	defer cancel()

	quickStart := []string{"-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC", "-J-XX:-UsePerfData"}
	c := exec.CommandContext(ctx, j.jcmd, slices.Concat(quickStart, []string{strconv.Itoa(j.id)}, command)...)
	c.Env = slices.DeleteFunc(os.Environ(), hasJavaOptions)

	output, err := c.CombinedOutput()
	text := strings.TrimPrefix(string(output), fmt.Sprintf("%d:\n", j.id))
	if strings.HasPrefix(text, "java.lang.IllegalArgumentException: Unknown argument") {
		err = ErrUnknownArgument
	}
	if err != nil {
		reason, _, _ := strings.Cut(text, "\n")
		return "", fmt.Errorf("jcmd %s: %w: %.200s", strings.Join(command, " "), err, reason)
	}
	return text, nil
}

// hasJavaOptions reports whether a variable has options that are meant for the server, such as an agent with a port.
func hasJavaOptions(variable string) bool {
	name, _, _ := strings.Cut(variable, "=")
	return name == "JAVA_TOOL_OPTIONS" || name == "_JAVA_OPTIONS"
}
