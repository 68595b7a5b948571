//go:build unix

package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
)

// javaMain uses the class of the guide. Java runs the first class of a file.
const javaMain = `class Main {
    public static void main(String[] args) throws Exception {
        try (var server = new NacosServer("--line", "2.5")) {
            java.net.URI.create("http://" + server.address() + "/nacos/v1/ns/operator/metrics").toURL().openStream().close();
        }
    }
}
`

// TestGuidesOfOtherLanguages runs the helpers that docs/serve.md offers.
func TestGuidesOfOtherLanguages(t *testing.T) {
	t.Parallel()
	directory := t.TempDir()
	env := append(commandEnv(t), "JDK_JAVA_OPTIONS=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC") // for a cheaper start of Java
	for _, c := range []struct{ language, needs, command, file string }{
		{"python", "python3", "python3", "nacos_test.py"}, {"js", "node", "node", "nacos.test.mjs"}, {"java", "javac", "java", "NacosServer.java"},
	} {
		t.Run(c.language, func(t *testing.T) {
			example, err := os.ReadFile(filepath.Join("../../docs/examples", c.file))
			if err != nil {
				t.Fatal(err)
			}
			testenv.Program(t, c.needs)
			code, file := string(example), filepath.Join(directory, c.file)
			if c.language == "java" {
				code = strings.Replace(code, "/**", javaMain+"/**", 1)
			}
			if err := os.WriteFile(file, []byte(code), 0o600); err != nil {
				t.Fatal(err)
			}
			guide := exec.CommandContext(t.Context(), c.command, file)
			guide.Env = env
			if output, err := guide.CombinedOutput(); err != nil {
				t.Errorf("%s: %v: %s", c.language, err, output)
			}
		})
	}
}

// commandEnv returns an environment in which the code of a guide finds this test program as the command nacos-tck.
func commandEnv(t *testing.T) []string {
	t.Helper()
	program, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	directory := t.TempDir()
	if err := os.Symlink(program, filepath.Join(directory, "nacos-tck")); err != nil {
		t.Fatal(err)
	}
	return append(os.Environ(), asCommand+"=1", "PATH="+directory+":"+os.Getenv("PATH"), "no_proxy=127.0.0.1")
}
