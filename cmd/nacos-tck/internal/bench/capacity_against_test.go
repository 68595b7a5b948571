// The race detector can crash when many timers fire in virtual time: https://go.dev/issue/78156.

//go:build !race

package bench

import (
	"strings"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"
	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
)

func TestTheOldServerIsClosedBetweenBothSearchesAndItsAPIsCount(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		start := func(line string) bench.CapacityOptions {
			source, err := embedded.StartInMemory(embedded.Options{Line: line})
			g.Expect(err).To(Succeed())
			t.Cleanup(func() { source.Close() })
			return bench.CapacityOptions{Source: source, Shape: result.TypicalShape(), UpTo: bench.SmallestFleet}
		}

		var output strings.Builder
		c := &cobra.Command{}
		c.SetContext(t.Context())
		c.SetOut(&output)

		verdict := new(capacityFlags).searchBoth(c, start("2.5"), start("2.0"), func() error {
			_, err := output.WriteString("closed\n")
			return err
		})

		g.Expect(output.String()).To(MatchRegexp(`(?s)^Holds at least 10 .*\nclosed\nHolds at least 10 `))
		g.Expect(output.String()).To(ContainSubstring("no batch registration"))
		g.Expect(exit.Code(verdict)).To(Equal(1))
	})
}
