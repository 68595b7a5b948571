package bench

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/bench/scenario"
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
