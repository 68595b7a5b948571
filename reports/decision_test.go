package reports_test

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestMain(m *testing.M) {
	reports.Assemble = decision.Assemble
	reports.Complete = decision.Complete
	reports.Apply = decision.Apply
	reports.Expecting = decision.Expecting
	reports.Unexcused = decision.Unexcused

	m.Run()
}
