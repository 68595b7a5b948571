package baseline

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/inputfile/inputtest"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

var names = strings.NewReplacer("0badcafe", "{id}")

func attemptWith(status int, body string) Attempt {
	answer, _ := Reader{Route: "read.v1", Names: names, User: "admin"}.Read(api.Answer{Status: status, Body: body}, nil)
	return Attempt{Answer: answer}
}

func causes(changes []Change) (all []string) {
	for _, c := range changes {
		all = append(all, c.Cause)
	}
	return all
}

func TestWhichAnswersHaveChanged(t *testing.T) {
	now := time.Now().UnixMilli()
	times := func(created, modified int64) string {
		return fmt.Sprintf(`{"createTime":%d,"modifyTime":%d}`, now+created, now+modified)
	}

	for name, test := range map[string]struct{ old, now, cause string }{
		"the form of JSON":            {`{"a":1.0,"b":[]}`, `{ "b": [], "a": 1 }`, ""},
		"other times":                 {times(0, 2000), times(9000, 15000), ""},
		"other ids":                   {`{"id":"7"}`, `{"id":"991234567890123456"}`, ""},
		"other clients":               {`{"clientId":"1767141234567_10.0.0.1_5000"}`, `{"clientId":"1767149999999_127.0.0.1_61"}`, ""},
		"other tokens":                {`{"accessToken":"a"}`, `{"accessToken":"b"}`, ""},
		"other ports":                 {`{"clientPort":"44092"}`, `{"clientPort":"5000"}`, ""},
		"the usage of others":         {`{"namespace":"","configCount":35}`, `{"namespace":"","configCount":21}`, ""},
		"a renamed default namespace": {`{"namespace":"","namespaceShowName":"{id}","configCount":35}`, `{"namespace":"","namespaceShowName":"{id}","configCount":2}`, ""},
		"a port becomes a text":       {`{"clientPort":44092}`, `{"clientPort":"44092"}`, "The property clientPort has another value"},
		"other checksums":             {`{"checksum":"a1"}`, `{"checksum":"b2"}`, ""},
		"a checksum becomes null":     {`{"checksum":"a1"}`, `{"checksum":null}`, "The property checksum has another value"},
		"a checksum changes its type": {`{"checksum":[]}`, `{"checksum":{}}`, "The property checksum has another value"},
		"the own usage":               {`{"group":"{id}","usage":1}`, `{"group":"{id}","usage":2}`, "The property usage has another value"},
		"times become equal":          {times(0, 2000), times(2000, 2000), "The property modifyTime has another value"},
		"a time in seconds":           {fmt.Sprintf(`{"at":%d}`, now), fmt.Sprintf(`{"at":%d}`, now/1000), "The property at has another value"},
		"an id loses quotes":          {`{"id":"7"}`, `{"id":7}`, "The property id has another value"},
		"an id is zero":               {`{"id":7}`, `{"id":0}`, "The property id has another value"},
		"a restored switch":           {`{"overriddenServerStatus":null}`, `{"overriddenServerStatus":""}`, ""},
		"a switch that is set":        {`{"overriddenServerStatus":""}`, `{"overriddenServerStatus":"UP"}`, "The property overriddenServerStatus has another value"},
		"another class loader":        {`(of loader org.springframework.boot.loader.LaunchedURLClassLoader @1a2b3c4d)`, `(of loader 'app')`, ""},
		"null becomes empty":          {`{"a":null}`, `{"a":""}`, "The property a has another value"},
		"a property is gone":          {`{"a":{"b":1}}`, `{"a":{}}`, "The property b is gone"},
		"an object is gone":           {`{"a":{}}`, `{}`, "The property a is gone"},
		"a new list":                  {`{}`, `{"more":[{"name":"a"}]}`, "The property more is new"},
		"an entry twice":              {`["a"]`, `["a","a"]`, "read lists other entries"},
		"another order":               {`["a","b"]`, `["b","a"]`, "read lists its entries in another order"},
		"other plain content":         {`a`, `a `, "read shows other data"},
		"data of others":              {`[]`, `[{"dataId":"payroll"}]`, "read lists other entries"},
		"an error code":               {`{"code":0}`, `{"code":20004}`, "The code 0 became 20004 for read"},
	} {
		changes := New().Changes(Case{Attempts: []Attempt{attemptWith(200, test.old)}}, []Attempt{attemptWith(200, test.now)})
		if found := strings.Join(causes(changes), "; "); found != test.cause {
			t.Errorf("%s: expected %q, found %q", name, test.cause, found)
		}
	}
}

func TestOnlySentencesAboutTheServerLoseTheirNumbers(t *testing.T) {
	for _, test := range []struct {
		isAboutServer  bool
		text, expected string
	}{
		{true, "total services: 188, local port:20136", "total services: {number}, local port:{number}"},
		{true, "total services: raft 188, local port:20136", "total services: raft {number}, local port:{number}"},
		{true, "v2 of 2.5.1 at 10.0.0.1:8848", "v2 of {number} at {host}"},
		{true, "30", "30"},
		{false, "timeout: 30", "timeout: 30"},
	} {
		reader := Reader{Route: "read.v1", Names: names, IsAboutServer: test.isAboutServer}
		answer, _ := reader.Read(api.Answer{Status: 200, Body: fmt.Sprintf(`{"msg":%q}`, test.text)}, nil)
		NewWithT(t).Expect(string(answer.Body)).To(Equal(fmt.Sprintf(`{"msg":%q}`, test.expected)))
	}
}

func TestTheDatabaseChoosesOnlyTheOrderOfUnsortedLists(t *testing.T) {
	for _, test := range []struct {
		route, now string
		isChanged  bool
	}{
		{"list-namespaces.v3", `["b","a"]`, false},
		{"list-namespaces.v3", `["b"]`, true},
		{"search-configs.v3", `["b","a"]`, false},
		{"list-history.v3", `["b","a"]`, true},
	} {
		old, now := attemptWith(200, `["a","b"]`), attemptWith(200, test.now)
		old.Answer.Route = test.route
		now.Answer.Route = test.route
		NewWithT(t).Expect(New().Agree(old, now)).To(Equal(!test.isChanged), "%+v", test)
	}
}

func TestWhichEntriesCount(t *testing.T) {
	const body = `[{"namespace":"public","configCount":3},{"namespace":"payroll"},{"username":"admin"},{"username":"admin","role":"pay"},"a"]`
	for entries, expected := range map[Entries]string{
		OwnEntries:     `[]`,
		BuiltInEntries: `[{"namespace":"public","configCount":"{a number}"},{"username":"{user}"}]`,
		AllEntries:     body,
	} {
		reader := Reader{Route: "read.v1", Names: names, User: "admin", ShowsOthers: entries != AllEntries, Entries: entries}
		answer, _ := reader.Read(api.Answer{Status: 200, Body: body}, nil)
		NewWithT(t).Expect(string(answer.Body)).To(MatchJSON(expected))
	}
}

func TestAFurtherServerHasItsListsInTheOrderOfNames(t *testing.T) {
	const body = `[{"delay":1,"name":"b"},{"delay":2,"name":"a"}]`
	answer, _ := Reader{Names: names, HasOtherSettings: true}.Read(api.Answer{Status: 200, Body: body}, nil)
	NewWithT(t).Expect(string(answer.Body)).To(MatchJSON(`[{"delay":2,"name":"a"},{"delay":1,"name":"b"}]`))
}

func TestACachedTokenKeepsItsLifetime(t *testing.T) {
	answer, _ := Reader{Names: names, HasOtherSettings: true}.Read(api.Answer{Status: 200, Body: `{"tokenTtl":7181}`}, nil)
	NewWithT(t).Expect(string(answer.Body)).To(MatchJSON(`{"tokenTtl":7200}`))
}

func TestASearchKeepsOnlyTheNamespacesOfItsAttempt(t *testing.T) {
	reader := Reader{Route: "search-services.v1", Names: strings.NewReplacer("1f", "{id}"), ShowsOthers: true}
	answer, _ := reader.Read(api.Answer{Status: 200, Body: `{"services":{"payroll":["a"],"empty":[],"public":["a","tck-1f"]}}`}, nil)
	if expected := `{"services":{"public":["tck-{id}"]}}`; string(answer.Body) != expected {
		t.Errorf("expected %s, found %s", expected, answer.Body)
	}
}

func TestOnlyWhatRepeatsAndDoesNotVaryCounts(t *testing.T) {
	g := NewWithT(t)
	with := func(a, b int) Attempt { return attemptWith(200, fmt.Sprintf(`{"a":%d,"b":%d}`, a, b)) }
	steady, varying := Case{Attempts: []Attempt{with(1, 1)}}, Case{Attempts: []Attempt{with(1, 1), with(2, 1)}}

	g.Expect(causes(New().Changes(steady, []Attempt{with(2, 2), with(1, 2), with(2, 2)}))).To(ConsistOf("The property b has another value"))
	g.Expect(causes(New().Changes(steady, []Attempt{with(2, 1), with(3, 1), with(4, 1)}))).To(ConsistOf("The property a has another value"))
	g.Expect(causes(New().Changes(varying, []Attempt{with(3, 2), with(3, 2)}))).To(ConsistOf("The property b has another value"))

	status := New().Changes(Case{Attempts: []Attempt{attemptWith(400, "a")}}, []Attempt{attemptWith(500, `{"b":1}`)})
	g.Expect(causes(status)).To(ConsistOf("The status 400 became 500"))
}

func TestAVaryingOrderIsAChangeOnlyIfTheBaselineHasShownAFixedOne(t *testing.T) {
	g := NewWithT(t)
	old := Case{Attempts: []Attempt{attemptWith(200, `["a","b","c"]`)}}
	varying := []Attempt{attemptWith(200, `["b","a","c"]`), attemptWith(200, `["c","b","a"]`)}
	fixed := []Attempt{varying[0], varying[0]}

	f := New()
	f.NoteOrders(slices.Repeat(old.Attempts, 2))
	g.Expect(f.Changes(old, varying)).To(BeEmpty())
	g.Expect(f.Changes(old, fixed)).To(HaveLen(1))

	f.NoteOrders(slices.Repeat(old.Attempts, 1+OrderSamples))
	g.Expect(f.Changes(old, varying)).To(HaveLen(1))
}

func TestAListWithoutAnOrderHasNoneInTheNextBaseline(t *testing.T) {
	earlier := New()
	earlier.NoteOrders([]Attempt{attemptWith(200, `["a","b"]`), attemptWith(200, `["b","a"]`)})

	next := New()
	next.InheritOrders(earlier)
	NewWithT(t).Expect(next.Agree(attemptWith(200, `["x","y"]`), attemptWith(200, `["y","x"]`))).To(BeTrue())
}

func TestAListWithoutAnOrderHasNoneInAnyCase(t *testing.T) {
	f := New()
	f.NoteOrders([]Attempt{attemptWith(200, `["a","b"]`), attemptWith(200, `["b","a"]`)})

	changes := f.Changes(Case{Attempts: []Attempt{attemptWith(200, `["x","y"]`)}}, []Attempt{attemptWith(200, `["y","x"]`)})
	NewWithT(t).Expect(changes).To(BeEmpty())
}

// randomValue returns JSON with the names and the kinds of values that have rules of their own.
func randomValue(random *rand.Rand, depth int) string {
	keys := []string{"id", "data", "code", "name", "dataId", "metadata", "files", "a.b[", "password", "opType"}
	scalars := []string{`1`, `-1`, `1e999`, `null`, `true`, `""`, `"tck-0badcafe"`, `"{\"a\":1}"`, `"[x]"`, `"2026-01-01 00:00:00"`}

	var parts []string
	kind := random.IntN(3)
	for range random.IntN(4) * min(depth, 1) {
		part := randomValue(random, depth-1)
		if kind == 1 {
			part = fmt.Sprintf("%q:%s", keys[random.IntN(len(keys))], part)
		}
		parts = append(parts, part)
	}
	return []string{scalars[random.IntN(len(scalars))], "{" + strings.Join(parts, ",") + "}", "[" + strings.Join(parts, ",") + "]"}[kind]
}

func TestAnyAnswerEqualsItselfAfterAFileHasKeptIt(t *testing.T) {
	g, random := NewWithT(t), rand.New(rand.NewPCG(3, 4))
	f := New()
	f.Line = "2.5"
	for range 500 {
		body := randomValue(random, 4)
		f.Add(body, Case{Attempts: []Attempt{attemptWith(200, body)}})
	}

	dir := t.TempDir()
	g.Expect(f.Write(dir)).To(Succeed())
	read, err := Read(dir)
	g.Expect(err).To(Succeed())

	other := attemptWith(200, `{"data":[1]}`)
	for body, c := range read.Cases {
		g.Expect(read.Changes(c, []Attempt{attemptWith(200, body)})).To(BeEmpty(), body)
		for _, change := range read.Changes(c, []Attempt{other}) {
			g.Expect(change.Detail()).NotTo(BeEmpty())
		}
	}
}

func TestWhatIsNoBaselineIsRefusedWithTheRemedy(t *testing.T) {
	inputtest.RefusesJunk(t, FileName, func(path string) error {
		_, err := Read(path)
		return err
	})

	g := NewWithT(t)
	dir := t.TempDir()
	refusal := func() error {
		_, err := Read(dir)
		return err
	}
	g.Expect(refusal()).To(MatchError(ContainSubstring("--out DIRECTORY")))

	g.Expect(os.WriteFile(filepath.Join(dir, reports.LogFile), nil, 0o600)).To(Succeed())
	g.Expect(refusal()).To(MatchError(ContainSubstring("a run without such answers")))

	f := New()
	f.Line = "2.5"
	f.Verdicts["a"] = reports.Pass
	f.Format = format + 1
	g.Expect(f.Write(dir)).To(Succeed())
	g.Expect(refusal()).To(MatchError(ContainSubstring("found format 2")))

	f.Format = format
	g.Expect(f.Write(dir)).To(Succeed())
	g.Expect(refusal()).To(Succeed())

	_, err := Read(filepath.Dir(dir))
	g.Expect(err).To(MatchError(ContainSubstring("further down")))

	archive := filepath.Join(dir, "artifact")
	g.Expect(os.WriteFile(archive, []byte("PK\x03\x04 and so on"), 0o600)).To(Succeed())
	_, err = Read(archive)
	g.Expect(err).To(MatchError(ContainSubstring("unpack it")))

	info, err := os.Stat(Locate(dir))
	g.Expect(err).To(Succeed())
	g.Expect(os.Truncate(Locate(dir), info.Size()-1)).To(Succeed())
	g.Expect(refusal()).To(MatchError(ContainSubstring("damaged")))
}
