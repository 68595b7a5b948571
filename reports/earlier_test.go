package reports_test

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/reports"
)

func TestALogOfAnEarlierReleaseGetsItsFieldsFromItsSentences(t *testing.T) {
	const stored = `{"record":"header","schema":1,"target":{"name":"embedded reference cluster"}}
{"record":"statement","topic":"sweep","text":"It has tested 1 route. It has left out:","details":["2 of them: no login (GET /a, GET /b)"]}
{"record":"statement","topic":"runbook","text":"Runbook: runbook.md has these steps."}
{"record":"result","verdict":"inapplicable","reason":"the server has the setting a=b"}
{"record":"result","verdict":"inapplicable","reason":"the server has the setting a=b","obstacle":"release"}
{"record":"result","verdict":"fail","reason":"the server has the setting a=b"}
{"record":"end"}
`
	g := NewWithT(t)
	log, err := reports.Read(strings.NewReader(stored), "log")
	g.Expect(err).To(Succeed())

	g.Expect(log.Header.Target.IsReference).To(BeTrue())
	g.Expect(log.Statements[0].ShortText).To(Equal("It has tested 1 route."))
	g.Expect(log.Statements[0].ShortDetails).To(ConsistOf("2 of them: no login"))
	g.Expect(log.Statements[1].Files).To(ConsistOf(reports.RunbookFile))
	g.Expect(log.Results).To(HaveExactElements(
		HaveField("Obstacle", reports.ObstacleSetting), HaveField("Obstacle", reports.ObstacleRelease), HaveField("Obstacle", BeEmpty())))
}
