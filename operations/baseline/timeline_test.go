package baseline

import (
	"encoding/json"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/operations/compare"
)

func TestOnlyAChangeBeyondTheToleranceCounts(t *testing.T) {
	f := New()
	unhealthy := func(from, until int) Timeline {
		timeline := Timeline{Tolerance: 15 * time.Second}
		for second := 0; second <= 200; second += 5 {
			body, _ := json.Marshal(map[string]bool{"healthy": second < from || second > until})
			age := time.Duration(second) * time.Second
			f.Extend(&timeline, Span{Answer: Answer{Outcome: compare.Accepted, Status: 200, Body: body}, From: age, Until: age})
		}
		return timeline
	}
	usual := unhealthy(100, 200)
	never := unhealthy(-1, -1)

	for name, row := range map[string]struct {
		first, second, now Timeline
		isChange           bool
	}{
		"a little earlier":     {usual, usual, unhealthy(80, 200), false},
		"a little later":       {usual, usual, unhealthy(120, 200), false},
		"much earlier":         {usual, usual, unhealthy(70, 200), true},
		"much later":           {usual, usual, unhealthy(130, 200), true},
		"never":                {usual, usual, never, true},
		"in one answer":        {never, never, unhealthy(50, 50), false},
		"for a while":          {never, never, unhealthy(50, 60), true},
		"as in one of the two": {usual, never, never, false},
	} {
		changes := f.ChangesOverTime(Case{Timelines: []Timeline{row.first, row.second}}, row.now)
		if (len(changes) > 0) != row.isChange {
			t.Errorf("%s: found the changes %v", name, changes)
		}
	}
}

// timelineOf returns a timeline in which each body lasts for 100 s.
func timelineOf(bodies ...string) (timeline Timeline) {
	const length = 100 * time.Second

	for i, body := range bodies {
		from := time.Duration(i) * length
		New().Extend(&timeline, Span{Answer: withBody(body), From: from, Until: from + length})
	}
	return timeline
}

func caseWith(timelines ...Timeline) Case {
	c := Case{Timelines: timelines}
	for _, timeline := range timelines {
		c.Attempts = append(c.Attempts, timeline.End())
	}
	return c
}

func TestATimelineHasOneSpanForEachAnswer(t *testing.T) {
	g := NewWithT(t)
	timeline := timelineOf(`["a","b"]`, `["b","a"]`, `["a"]`)

	g.Expect(timeline.Spans).To(HaveLen(2), "an order is no other answer")
	g.Expect(timeline.End()).To(Equal(Attempt{Answer: withBody(`["a"]`)}))
	g.Expect(timeline.Reaches(300 * time.Second)).To(BeTrue())
	g.Expect(timeline.Reaches(301 * time.Second)).To(BeFalse())
	g.Expect(Timeline{}.Reaches(0)).To(BeFalse())

	g.Expect(timelineOf(`"{time, unchanged}"`, `"{time, later than before}"`).Spans).To(HaveLen(1))
	g.Expect(timelineOf(`"{time, unchanged}"`, `null`).Spans).To(HaveLen(2))
}

func TestHowTwoTimelinesMayEnd(t *testing.T) {
	const live, gone, wrong = `{"weight":2}`, `{"weight":0}`, `{"weight":1}`
	const tracedLive, tracedGone = `{"weight":2,"trace":1}`, `{"weight":0,"trace":1}`

	old := caseWith(timelineOf(live, gone))
	isNew := func(c Change) bool { return c.Kind == NewProperty }

	for name, row := range map[string]struct {
		now       Timeline
		isAlike   bool
		tolerated int
	}{
		"the same end":               {timelineOf(live, gone), true, 0},
		"an earlier end":             {timelineOf(live), true, 0},
		"a later end":                {timelineOf(live, gone, wrong), true, 0},
		"another end":                {timelineOf(live, wrong), false, 0},
		"a new property":             {timelineOf(tracedLive, tracedGone), true, 1},
		"a new property for a while": {timelineOf(tracedGone, gone), true, 0},
		"no answer":                  {Timeline{}, false, 0},
	} {
		g := NewWithT(t)
		tolerated, isAlike := New().EndsAlike(old, row.now, isNew)

		g.Expect(isAlike).To(Equal(row.isAlike), name)
		g.Expect(tolerated).To(HaveLen(row.tolerated), name)
		g.Expect(New().HasSameData(old, row.now, nil)).To(Equal(row.isAlike), name)
	}
}

func TestAChangeOverTimeMustDifferFromEachTimelineOfTheBaseline(t *testing.T) {
	const one, two, three = `{"weight":1}`, `{"weight":2}`, `{"weight":3}`
	now := timelineOf(one, three)

	for name, row := range map[string]struct {
		old     Case
		changes int
	}{
		"one timeline":             {caseWith(timelineOf(one, two)), 1},
		"two timelines that agree": {caseWith(timelineOf(one, two), timelineOf(one, two)), 1},
		"one has the new value":    {caseWith(timelineOf(one, two), now), 0},
		"two other values":         {caseWith(timelineOf(one, two), timelineOf(one, one)), 0},
	} {
		g := NewWithT(t)
		changes := New().ChangesOverTime(row.old, now)

		g.Expect(changes).To(HaveLen(row.changes), name)
		g.Expect(New().HasSameData(caseWith(now), now, changes)).To(Equal(row.changes == 0), name)
	}
}
