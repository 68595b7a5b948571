package dist

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/launch/shell"
)

// java is a Java runtime.
type java struct {
	path string
	// version is the feature release: 8 or 17.
	version int
	// build is the output of -version.
	build string
}

// isHotSpot is false for OpenJ9, which has other options.
func (j java) isHotSpot() bool { return strings.Contains(j.build, "Server VM") }

var javaVersion = regexp.MustCompile(`version "(?:1\.)?(\d+)`)

// findJava returns the named Java, or else the first of JAVA_HOME and the PATH that can run the distribution.
func (d *Distribution) findJava(ctx context.Context, named string) (java, error) {
	candidates := []string{"java"}
	if home := os.Getenv("JAVA_HOME"); named != "" {
		candidates = []string{named}
	} else if home != "" {
		candidates = []string{home, "java"}
	}
	oldest := 8
	if d.Since(3) {
		oldest = 17
	}
	var found []string
	for _, candidate := range candidates {
		switch j, err := openJava(ctx, candidate); {
		case err != nil:
			found = append(found, fmt.Sprintf("none at %q (%v)", candidate, err))
		case j.version < oldest:
			found = append(found, fmt.Sprintf("Java %d at %s", j.version, j.path))
		default:
			return j, nil
		}
	}
	return java{}, fmt.Errorf("expected Java %d or later for Nacos %s, found %s: name its program or folder with --java",
		oldest, d.Version, strings.Join(found, " and "))
}

// openJava takes a program, or the folder of a runtime.
func openJava(ctx context.Context, name string) (j java, err error) {
	if j.path, err = exec.LookPath(name); err != nil {
		inFolder, folderErr := exec.LookPath(filepath.Join(name, "bin", "java"))
		if folderErr != nil {
			return j, errors.Unwrap(err)
		}
		j.path = inFolder
	}
	if j.path, err = filepath.Abs(j.path); err != nil {
		return j, err
	}
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	output, err := exec.CommandContext(ctx, j.path, "-version").CombinedOutput()
	found := javaVersion.FindSubmatch(output)
	if err != nil || found == nil {
		return j, fmt.Errorf("-version prints: %s", shell.LastLines(string(output)))
	}
	j.build = string(output)
	j.version, err = strconv.Atoi(string(found[1]))
	return j, err
}

// QuickCompiler returns the options with which Java uses only C1, the first of its two compilers. The code is slower than that of C2,
// but it is ready within seconds, and the same in each process.
func QuickCompiler() []string {
	// With only C1, Java reserves 48 MB for compiled code. Nacos fills that, and then runs in the interpreter.
	return []string{"-XX:TieredStopAtLevel=1", "-XX:ReservedCodeCacheSize=240m"}
}

// conflicts has the default options with which Java may refuse an option of the user: -Xms512m with -Xmx256m, or two garbage collectors.
var conflicts = []struct{ ofUser, ofDefaults *regexp.Regexp }{
	{regexp.MustCompile(`^-Xmx|^-XX:MaxHeapSize`), regexp.MustCompile(`^-Xms`)},
	{regexp.MustCompile(`^-XX:\+Use\w+GC$`), regexp.MustCompile(`^-XX:\+UseSerialGC$`)},
}

// hasHugePages reports whether Linux gives large pages only to programs that ask for them. They save page faults, which are costly in
// virtual machines.
func hasHugePages() bool {
	mode, _ := os.ReadFile("/sys/kernel/mm/transparent_hugepage/enabled") // other systems have no such file
	return strings.Contains(string(mode), "[madvise]")
}

// options returns the default options of the JVM, without those that conflict with the options of the user.
func (j java) options(s Settings) []string {
	// Without load, a quick start matters more than the speed of compiled code.
	options := append(QuickCompiler(), "-Xms256m", "-Xmx1g", "-XX:+UseSerialGC")
	options = append(options, "-XX:MetaspaceSize=256m") // otherwise loading the classes causes several full collections
	if j.isHotSpot() && hasHugePages() {
		options = append(options, "-XX:+UseTransparentHugePages")
	}
	if s.UnderLoad {
		options = []string{"-Xms512m", "-Xmx2g"}
	}

	for _, c := range conflicts {
		if slices.ContainsFunc(s.JVMOptions, c.ofUser.MatchString) {
			options = slices.DeleteFunc(options, c.ofDefaults.MatchString)
		}
	}

	if j.version > 8 { // Hessian, JRaft and Tomcat use reflection on these
		for _, name := range []string{"java.lang", "java.lang.reflect", "java.util", "java.io", "java.nio", "java.math", "sun.nio.ch"} {
			options = append(options, "--add-opens=java.base/"+name+"=ALL-UNNAMED")
		}
	}
	return append(options, "-XX:-UsePerfData", "-Dfile.encoding=UTF-8")
}
