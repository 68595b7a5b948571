package conformance

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/decision/suspect"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestAReplayHasTheEarlierChecksOfTheSameServer(t *testing.T) {
	on := func(server string, started time.Duration) scheduled {
		return scheduled{scenario: reports.PlannedTimeline{Server: server}, started: started, ended: started + 2}
	}
	main := schedule{"before": on("a", 0), "suspect": on("a", 2), "beside": on("a", 3), "after": on("a", 4), "first server": on("", 0)}

	g := NewWithT(t)
	replay, afterwards := main.replayFor(suspect.Round{Cases: map[string][]string{"suspect": {"case"}}})
	g.Expect(replay.Cases).To(Equal(map[string][]string{"before": nil, "suspect": {"case"}, "beside": nil}))
	g.Expect(afterwards.Cases).To(BeEmpty())
}
