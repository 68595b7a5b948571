package chaos

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/reports"
)

func TestAnUpgradeReportsWhatItsConformanceChecksLeave(t *testing.T) {
	g := NewWithT(t)
	rows := func(count int) []reports.Leftover { return []reports.Leftover{{Description: "rows", Count: count}} }
	user := []reports.Leftover{{Description: "delete a user", Count: 1}}

	g.Expect(joinCleanups(nil, []*reports.Cleanup{nil, nil})).To(BeNil())
	g.Expect(joinCleanups(nil, []*reports.Cleanup{{Left: user}}).Failed()).To(BeTrue())
	joined := joinCleanups(&reports.Cleanup{Expiring: rows(1)}, []*reports.Cleanup{{Expiring: rows(2)}, nil, {Expiring: rows(4), Left: user}})
	g.Expect(joined).To(Equal(&reports.Cleanup{Left: user, Expiring: rows(7)}))
}
