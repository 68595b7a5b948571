package leak

import (
	"os/exec"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures"
)

func TestAProcessThatIsNoServerRulesOutNoLeak(t *testing.T) {
	g := NewWithT(t)
	launcher := exec.CommandContext(t.Context(), "sleep", "600")
	g.Expect(launcher.Start()).To(Succeed())
	t.Cleanup(func() { _ = launcher.Wait() })

	server := Server{Source: fixtures.NewRemote(&fixtures.Target{}), PID: launcher.Process.Pid}
	both := [2]Server{server, server}

	optional := Begin(t.Context(), both, false, nil).Finish(t.Context())
	g.Expect(optional.Notes).To(ConsistOf(HavePrefix("not compared: leaks")))
	g.Expect(optional.Doubts).To(BeEmpty())

	required := Begin(t.Context(), both, true, nil).Finish(t.Context())
	g.Expect(required.Doubts).To(ConsistOf(ContainSubstring("outside containers")))
}
