//go:build unix

package process

import (
	"context"
	"net"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/launch/process/supervisor"
)

func TestOnlyAFailedFastStartIsRepeated(t *testing.T) {
	const first, second = "exit status 3", "exit status 4"
	script := func(text string) supervisor.Command { return supervisor.Command{Args: []string{"sh", "-c", text}} }
	ends := script("exit 3")
	runs := script("exec sleep 600")

	for name, test := range map[string]struct {
		attempt         Attempt
		opens, isKilled bool
		outcome         Outcome
		status          string
	}{
		"ends":          {attempt: Attempt{Command: ends, CanFallBack: true}, outcome: Failed, status: second},
		"hangs":         {attempt: Attempt{Command: runs, CanFallBack: true, Hangs: func(time.Duration) bool { return true }}, outcome: Failed, status: second},
		"cannot run":    {attempt: Attempt{Command: supervisor.Command{Args: []string{"/none"}}, CanFallBack: true}, outcome: Failed, status: second},
		"is ordinary":   {attempt: Attempt{Command: ends}, outcome: Failed, status: first},
		"crashes later": {attempt: Attempt{Command: ends, CanFallBack: true}, opens: true, outcome: Started, status: first},
		"is killed":     {attempt: Attempt{Command: runs, CanFallBack: true}, isKilled: true, outcome: Interrupted, status: "signal: killed"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			g := NewWithT(t)

			outcomes := make(chan Outcome, 1)
			test.attempt.Finished = func(o Outcome) { outcomes <- o }
			program := &Program{
				Attempt: func(Place) (Attempt, error) { return test.attempt, nil },
				Command: func(Place) (supervisor.Command, error) { return script("exit 4"), nil },
			}
			dial := func(context.Context, string) (net.Conn, error) {
				if !test.opens {
					return nil, net.ErrClosed
				}
				conn, _ := net.Pipe()
				return conn, nil
			}

			s, err := New(Options{Place: Place{Home: t.TempDir()}, Program: program, Log: t.TempDir() + "/log", Dial: dial})
			g.Expect(err).To(Succeed())
			defer s.Close()

			g.Expect(s.Start()).To(Succeed())
			if test.isKilled {
				g.Expect(s.Kill()).To(Succeed())
			}

			g.Eventually(s.Status, time.Minute).ShouldNot(BeEmpty())
			g.Expect(s.Status()).To(Equal(test.status))
			g.Expect(<-outcomes).To(Equal(test.outcome))
		})
	}
}
