package process

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/launch/process/supervisor"
)

func TestOnlyAJVMThatCatchesTheSignalIsAskedForItsThreads(t *testing.T) {
	for name, row := range map[string]struct {
		program, setUp string
		isDeadlocked   bool
	}{
		"a deadlock":            {"java", "trap 'echo deadlock' QUIT", true},
		"an earlier deadlock":   {"java", "echo deadlock; trap 'echo running' QUIT", false},
		"a JVM without signals": {"java", "true", false},
		"another program":       {"wrapper", "trap 'exit 1' QUIT", false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			g := NewWithT(t)

			// A process has the name of the link through which it was started.
			dir := t.TempDir()
			link := filepath.Join(dir, row.program)
			g.Expect(os.Symlink("/bin/sh", link)).To(Succeed())

			command := supervisor.Command{Args: []string{link, "-c", row.setUp + "; echo ready; while true; do sleep 600 & wait; done"}}
			program := &Program{
				Command:       func(Place) (supervisor.Command, error) { return command, nil },
				ShowsDeadlock: func(dump string) bool { return strings.Contains(dump, "deadlock") },
			}
			server, err := New(Options{Place: Place{Home: dir}, Program: program, Log: filepath.Join(dir, "log")})
			g.Expect(err).To(Succeed())
			defer server.Close()

			g.Expect(server.Start()).To(Succeed())
			g.Eventually(server.Tail, "1m").Should(ContainSubstring("ready"))

			g.Eventually(server.IsDeadlocked, "1m").WithContext(t.Context()).Should(Equal(row.isDeadlocked))
			g.Expect(server.Status()).To(BeEmpty(), "the server must keep running")
		})
	}
}
