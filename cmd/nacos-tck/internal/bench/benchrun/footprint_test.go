package benchrun

import (
	"io"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/bench/scenario"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
)

func TestFootprint(t *testing.T) {
	g := NewWithT(t)
	of := func(name string, l Load) Footprint {
		s, err := l.Scenario(name, target.Spec{})
		g.Expect(err).To(Succeed())
		return FootprintOf(s, l.FindLimit)
	}
	g.Expect(of(scenario.Default, Load{}).IsLarge()).To(BeFalse())
	g.Expect(of("million-instances", Load{Rate: 1}).String()).To(HavePrefix("1,000,000 instances"))
	g.Expect(of("publish-config", Load{Rate: 100, Duration: 10 * time.Second}).IsLarge()).To(BeFalse())
	g.Expect(of("publish-config", Load{Rate: 100, Duration: time.Hour}).IsLarge()).To(BeTrue())
	g.Expect(of("publish-config", Load{Workers: 1}).IsLarge()).To(BeTrue())
}

func TestOnlyYesConfirms(t *testing.T) {
	for answer, code := range map[string]int{"y\n": 0, "Yes\r\n": 0, "\n": 130, "no\n": 130, "": 130} {
		NewWithT(t).Expect(exit.Code(Confirm(t.Context(), strings.NewReader(answer), io.Discard))).To(Equal(code), answer)
	}
}
