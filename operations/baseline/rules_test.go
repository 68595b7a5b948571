package baseline

import (
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

func (f *File) attempt(r Reader, body string, header map[string]string) Attempt {
	r.For = f
	r.Names = names
	answer, _ := r.Read(api.Answer{Status: 200, Body: body}, header)
	return Attempt{Answer: answer}
}

func (f *File) changesOf(r Reader, old, now string) []Change {
	return f.Changes(Case{Attempts: []Attempt{f.attempt(r, old, nil)}}, []Attempt{f.attempt(r, now, nil)})
}

func stored(t *testing.T, rules Rules, errors []Error) (*File, error) {
	f := New()
	f.Line = "3.2"
	f.Rules = rules
	f.Errors = errors
	f.Add("a", Case{Attempts: []Attempt{{}}})

	dir := t.TempDir()
	NewWithT(t).Expect(f.Write(dir)).To(Succeed())
	return Read(dir)
}

func TestASearchKeepsItsOrderIfBothServersSort(t *testing.T) {
	sorting := CurrentRules("3.2", true)
	for _, test := range []struct {
		old, now Rules
		changes  int
	}{
		{sorting, sorting, 1},
		{CurrentRules("3.2.1", true), sorting, 1},
		{CurrentRules("3.9.0", true), sorting, 1},
		{CurrentRules("3.2.0", true), sorting, 0},
		{CurrentRules("3.2", false), sorting, 0},
		{sorting, CurrentRules("3.2", false), 0},
		{Rules{}, sorting, 0},
	} {
		f, _ := stored(t, test.old, []Error{})
		byTags := Reader{Route: "search-configs.v3", HasTagFilter: true}
		f.NoteOrders([]Attempt{f.attempt(byTags, `[1,2]`, nil), f.attempt(byTags, `[2,1]`, nil)})

		changes := f.ForRun(test.now, nil).changesOf(Reader{Route: byTags.Route}, `[1,2]`, `[2,1]`)
		NewWithT(t).Expect(changes).To(HaveLen(test.changes), "%+v", test)
	}
}

func TestABaselineIsComparedByItsOwnRules(t *testing.T) {
	g := NewWithT(t)
	of060, _ := stored(t, Rules{}, nil)
	of070, _ := stored(t, Rules{}, []Error{})
	g.Expect(of070.Statements(nil)).To(ConsistOf(HaveField("Topic", "earlier-rules")))
	g.Expect(New().Statements(nil)).To(BeEmpty())

	body := fmt.Sprintf(`{"a":%d,"b":1272988800000}`, time.Now().UnixNano())
	g.Expect(string(of070.attempt(Reader{}, body, nil).Answer.Body)).To(Equal(body))
	g.Expect(string(New().attempt(Reader{}, body, nil).Answer.Body)).To(Equal(`{"a":"{time in nanoseconds}","b":1273017600000}`))

	page := Reader{Route: "list-users.v1", IsPage: true}
	const old, now = `{"a":1,"totalCount":1,"pageItems":[{"b":1}]}`, `{"a":2,"totalCount":1,"pageItems":[{"b":2}]}`
	g.Expect(of060.changesOf(page, old, now)).To(ConsistOf(HaveField("Path", "a")))
	g.Expect(of070.changesOf(page, old, now)).To(HaveLen(2))
	g.Expect(of060.changesOf(Reader{Route: "search-configs.v1"}, `[1,2]`, `[2,1]`)).To(BeEmpty())

	for accepted, changes := range map[reports.Acceptance]int{{}: 1, {Value: "of 0.7.0"}: 2, {Value: "renewed", HasFirstRules: true}: 1} {
		g.Expect(of060.ForRun(Rules{}, nil, accepted).changesOf(page, old, now)).To(HaveLen(changes))
	}

	g.Expect(stored(t, Rules{Edition: currentEdition + 1}, nil)).Error().To(MatchError(ContainSubstring("or later")))
}
