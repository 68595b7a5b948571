package baseline

import (
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

var formsOfTimes = map[string]func(time.Time) any{
	"time":                      func(t time.Time) any { return t.UnixMilli() },
	"time in seconds":           func(t time.Time) any { return float64(t.Unix()) + 0.5 },
	"time in microseconds":      func(t time.Time) any { return t.UnixMicro() },
	"time in nanoseconds":       func(t time.Time) any { return t.UnixNano() },
	"time in quotes":            func(t time.Time) any { return fmt.Sprint(t.UnixMilli()) },
	"time in quotes in seconds": func(t time.Time) any { return fmt.Sprint(t.Unix()) },
	"date":                      func(t time.Time) any { return t.Format(time.RFC3339Nano) },
}

var beijing = time.FixedZone("", 8*60*60)

func TestWhichTimesAreShifted(t *testing.T) {
	for name, test := range map[string]struct {
		item, property string
		clock, time    time.Duration
		shift          string
	}{
		"ahead":                   {"{id}", "createTime", 0, 8 * time.Hour, "+8 h"},
		"behind":                  {"{id}", "lastModified", 0, -330 * time.Minute, "-5.5 h"},
		"summer time in old data": {"{id}", "lastRefTime", 0, 54 * time.Minute, "+1 h"},
		"ahead of a wrong clock":  {"{id}", "createTime", -8 * time.Hour, 0, "+8 h"},
		"a wrong clock":           {"{id}", "createTime", 3 * time.Hour, 3 * time.Hour, ""},
		"the clock of a gateway":  {"{id}", "createTime", 0, -40 * time.Minute, ""},
		"the start of the server": {"{id}", "lastRefTime", 0, -72 * time.Hour, ""},
		"a built-in item":         {"public", "createTime", 0, -72 * time.Hour, ""},
	} {
		for form, write := range formsOfTimes {
			g := NewWithT(t)
			body := func(at time.Time) string {
				return string(encode(map[string]any{"name": test.item, test.property: write(at)}))
			}

			f := New()
			old := f.attempt(Reader{}, body(time.Now().UTC()), dated(0))
			g.Expect(string(old.Answer.Body)).To(ContainSubstring("{" + form + "}"))

			// The second answer has no date, as over gRPC.
			f.attempt(Reader{}, "", dated(test.clock))
			now := []Attempt{f.attempt(Reader{}, body(time.Now().Add(test.time).In(beijing)), nil)}

			changes := f.Changes(Case{Attempts: []Attempt{old}}, now)
			if test.shift == "" {
				g.Expect(changes).To(BeEmpty(), "%s, %s", name, form)
				continue
			}
			g.Expect(causes(changes)).To(ConsistOf("The time "+test.property+" is shifted"), "%s, %s", name, form)
			g.Expect(f.Value(changes, now)).To(ContainSubstring(test.shift))
		}
	}
}

func TestAnOffsetNeedsAZoneAndTheClockOfTheServer(t *testing.T) {
	g := NewWithT(t)
	offsets := func(layout string, header map[string]string) map[string]float64 {
		body := fmt.Sprintf(`{"content":"a","lastModified":%q}`, time.Now().In(beijing).Format(layout))
		return New().attempt(Reader{}, body, header).Answer.Offsets
	}

	g.Expect(offsets(time.RFC3339, dated(0))).To(HaveKeyWithValue("lastModified", 0.0))
	g.Expect(offsets(time.RFC3339, nil)).To(BeEmpty())
	g.Expect(offsets(time.DateTime, dated(0))).To(BeEmpty())
}

func TestACounterOfNanosecondsGrowsAndALargeIDIsNoTime(t *testing.T) {
	start := time.Now().Truncate(time.Second).UnixNano()
	read := func(value int64, before Marks) (Answer, Marks) {
		return Reader{Names: names, Before: before}.Read(api.Answer{Status: 200, Body: fmt.Sprintf(`{"id":%d,"t":%d}`, start, value)}, nil)
	}

	_, marks := read(start+1, nil)
	answer, _ := read(start+2, marks)
	NewWithT(t).Expect(string(answer.Body)).To(Equal(`{"id":"{row, unchanged}","t":"{time in nanoseconds, later than before}"}`))
}
