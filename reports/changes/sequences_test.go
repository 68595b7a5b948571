package changes

import (
	"testing"

	. "github.com/onsi/gomega"
)

// inSequence returns a difference of a read in a case about a property of an item. variant can be empty.
func inSequence(relation, item, variant string, d Difference) Difference {
	d.Case = "Put.v1 (" + relation + ": " + item + ", " + variant + ")"
	d.Fails = true
	d.Answer.IsOrdinary = false
	d.Answer.Relation = relation
	d.Answer.Item = item
	if variant != "" {
		d.Answer.Inputs = []string{variant}
	}
	return d
}

func TestSequencesWithOneCauseShareAnEntryThatNamesTheirProperty(t *testing.T) {
	read := func(route, path string) Difference {
		d := changed(route, route, path, "1", "2")
		d.Fails = true
		return d
	}
	stale := func(item, route string) Difference {
		d := inSequence("at once", item, "", read(route, "the very next read"))
		d.Answer.Part = PartDelay
		return d
	}
	forTag := read("Get", "a")
	forTag.Answer.IsOrdinary = false
	forTag.Answer.Inputs = []string{"tag"}

	for name, row := range map[string]struct {
		differences []Difference
		titles      []string
	}{
		"a read that is always wrong": {
			[]Difference{inSequence("apart", "beta", "", read("Get", "a")), read("Get", "a")},
			[]string{"Get returns another value of a"},
		},
		"a read that is only wrong for an input that the sequence lacks": {
			[]Difference{inSequence("apart", "beta", "", read("Get", "a")), forTag},
			[]string{"Get returns another value of a in some cases"},
		},
		"two lists with remains": {
			[]Difference{inSequence("no remains", "beta", "", read("List", "[e]")), inSequence("no remains", "beta", "", read("Search", "[e]"))},
			[]string{`List lists additional entries in the case "no remains: beta"; also Search`},
		},
		"two properties of one variant": {
			[]Difference{inSequence("apart", "version", "type", read("Get", "[e]")), inSequence("life cycle", "server", "type", read("Get", "a"))},
			[]string{`Get lists additional entries in the case "apart: version" for some values of type`},
		},
		"two kinds of items": {
			[]Difference{inSequence("apart", "beta", "", read("Get", "a")), inSequence("apart", "role", "", read("Find", "b"))},
			[]string{`Get returns another value of a in the case "apart: beta"`, `Find returns another value of b in the case "apart: role"`},
		},
		"stale reads, and a wrong one": {
			[]Difference{stale("beta", "Get"), stale("beta", "List"), inSequence("apart", "beta", "", read("Get", "a"))},
			[]string{`Get no longer shows a write in the case "at once: beta"; also List`, `Get returns another value of a in the case "apart: beta"`},
		},
	} {
		var titles []string
		for _, e := range groupDifferences(row.differences) {
			titles = append(titles, e.Title)
		}
		NewWithT(t).Expect(titles).To(ConsistOf(row.titles), name)
	}
}
