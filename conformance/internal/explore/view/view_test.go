package view

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

func ok(body string) api.Answer { return api.Answer{Status: 200, Body: body} }

func TestWhichAnswersDiffer(t *testing.T) {
	const a, b = `{"ip":"127.64.0.1","port":1,"weight":1}`, `{"ip":"127.64.0.1","port":2,"weight":2}`
	hosts := func(list ...string) api.Answer { return ok(`{"hosts":[` + strings.Join(list, ",") + `]}`) }
	namespaces := func(ids string) api.Answer { return ok(`{"code":200,"data":[` + ids + `]}`) }
	for name, c := range map[string]struct {
		format          Format
		found, expected api.Answer
		// differs is the property that differs, ifStrict the first that does in the tier strict.
		differs, ifStrict string
	}{
		"order":                    {found: hosts(a, b), expected: hosts(b, a)},
		"times and ids":            {found: ok(`{"lastRefTime":1,"checksum":"a","id":3}`), expected: ok(`{"lastRefTime":2,"checksum":"b","id":4}`)},
		"null and absent":          {found: ok(`{"desc":null,"appName":""}`), expected: ok(`{}`)},
		"further property":         {found: ok(`{"enabled":true}`), expected: ok(`{}`)},
		"missing property":         {found: ok(`{}`), expected: ok(`{"enabled":true}`), differs: "enabled"},
		"value that must be empty": {found: ok(`{"desc":"old"}`), expected: ok(`{"desc":null}`), differs: "desc"},
		"same kind of author":      {found: ok(`{"srcUser":"tck-writer-0000aaaa"}`), expected: ok(`{"srcUser":"tck-writer-0000bbbb"}`)},
		"no author":                {found: ok(`{"srcUser":null}`), expected: ok(`{"srcUser":"tck-writer-0000bbbb"}`), differs: "srcUser"},
		"missing entry":            {found: hosts(a), expected: hosts(a, b), differs: Entries},
		"entry twice":              {found: hosts(a, a), expected: hosts(a), differs: Entries},
		"missing list":             {found: ok(`{}`), expected: hosts(), differs: Entries},
		"swapped values": {
			found:    hosts(strings.Replace(a, `"weight":1`, `"weight":2`, 1), strings.Replace(b, `"weight":2`, `"weight":1`, 1)),
			expected: hosts(a, b), differs: "weight",
		},
		"text of a success":  {found: ok("true"), expected: ok("ok"), ifStrict: Text},
		"status of an error": {found: api.Answer{Status: 500}, expected: api.Answer{Status: 400}, ifStrict: Status},
		"error with 200":     {found: ok("caused: Raft put failed"), expected: ok("ok"), differs: Outcome},
		"error in the body":  {found: ok(`{"code":500}`), expected: ok(`{"code":0}`), differs: Outcome},
		"forbidden":          {found: api.Answer{Status: 403}, expected: api.Answer{Status: 400}, differs: Outcome},
		"no answer":          {found: api.Answer{Err: "EOF"}, expected: api.Answer{Status: 500}, differs: Outcome},
		"unknown beat":       {found: ok(`{"code":20404}`), expected: api.Answer{Status: 400}, differs: Outcome},
		"others in a list":   {format: SharedList, found: namespaces(`{"namespace":"dev"}`), expected: namespaces(``)},
		"own entry in a list": {
			format: SharedList, found: namespaces(`{"namespace":"tck-0badcafe"}`), expected: namespaces(``), differs: Entries,
		},
		"content":              {format: Content, found: ok("a "), expected: ok("a"), differs: "content"},
		"error for an absence": {format: Content, found: api.Answer{Status: 500}, expected: api.Answer{Status: 404}, differs: Outcome},
		"any of several":       {format: Ambiguous, found: ok(a), expected: ok(b)},
	} {
		t.Run(name, func(t *testing.T) {
			first := func(isStrict bool) string {
				r := Reader{Names: strings.NewReplacer("0badcafe", OwnName, "127.64.0.1", OwnIP), IsStrict: isStrict}
				return append(differing(r.View(api.V1, c.format, c.found, nil), r.View(api.V1, c.format, c.expected, nil)), Difference{})[0].Property
			}
			NewWithT(t).Expect(first(false)).To(Equal(c.differs))
			NewWithT(t).Expect(first(true)).To(Equal(c.differs + c.ifStrict))
		})
	}
}

func TestOnlyADifferentWriteEndsTheComparison(t *testing.T) {
	yes, no := View{Outcome: Accepted}, View{Outcome: Rejected}
	differences, steps := Sequences([]View{no, no, no}, []View{yes, yes, yes}, func(step int) bool { return step == 1 })
	NewWithT(t).Expect(steps).To(Equal(2))
	NewWithT(t).Expect(differences).To(Equal([]Difference{{0, Outcome, Rejected, Accepted}, {1, Outcome, Rejected, Accepted}}))
}
