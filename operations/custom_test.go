package operations

import (
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func documentedExample(t *testing.T) string {
	page, err := os.ReadFile("../docs/reference/operations.md")
	NewWithT(t).Expect(err).To(Succeed())

	_, rest, _ := strings.Cut(strings.ReplaceAll(string(page), "\r", ""), "```yaml\n")
	example, _, _ := strings.Cut(rest, "```")
	return example
}

func TestEachMistakeHasItsLine(t *testing.T) {
	example := documentedExample(t)
	for _, test := range []struct{ old, edited, says string }{
		{"given: saved", "given: stored", `:18: expected a key of "states" that has steps, found "stored"`},
		{"given: saved", "undo: [a]", ":18: operations[1]: expected one of the keys"},
		{"{id}", "{di}", ":2: expected {id}"},
		{"{id}", "{note}", ":2: expected a parameter whose own values"},
		{"acme-save-note content=old", `"acme-save-note content={content}"`, ":6: expected a parameter whose own values"},
		{"content=old", "content=two words", ":6: expected KEY=VALUE"},
		{"  note:", "  id:", ":2: expected a key that is not reserved"},
		{"all: dataId", "v9: dataId", ":2: expected all, http"},
		{"all: dataId", `all: "cookie:a"`, ":2: expected a name"},
		{"all: dataId", "all: content", ":13: expected one parameter for each name"},
		{"<5000>", "<5000000000>", ":3: expected a length"},
		{"[saved, deleted]", "[saved, gone]", `:8: expected a key of "states"`},
		{"name: acme-save-note", "name: publish", ":11: expected a name that nacos-tck does not use"},
		{"name: acme-save-note", "name: a.b", ":11: expected a name such as"},
		{"name: acme-delete-note", "name: acme-save-note", ":15: expected a name that no earlier"},
		{"[note, content]", "[note, text]", `:13: expected a key of "parameters"`},
		{"reads: [acme-get-note]", "", `:12: expected "reads"`},
		{"reads: [acme-get-note]", "access: all", ":14: expected anybody"},
		{"[acme-get-note]", "[acme-get-note.console]", ":14: expected an operation of this file"},
		{"[acme-get-note]", "[acme-delete-note]", ":14: expected an operation that only reads"},
		{"GET /v3", "GET http://127.0.0.1/v3", ":22: expected a method and a path"},
		{"grpc: Config", "grpc: GET /Config", ":23: expected the type of a payload"},
		{"grpc:", "udp:", ":23: expected http, console or grpc"},
		{example, "operations: []", ":1: expected an operation"},
	} {
		text := strings.Replace(example, test.old, test.edited, 1)
		for _, saved := range []string{text, "\ufeff" + strings.ReplaceAll(text, "\n", "\r\n")} {
			_, err := ParseCustom("a.yaml", []byte(saved))
			NewWithT(t).Expect(err).To(MatchError(ContainSubstring("a.yaml"+test.says)), test.edited)
		}
	}
}

func TestAFileIsRefusedWithALineOrGivesRequests(t *testing.T) {
	g := NewWithT(t)
	words := regexp.MustCompile(`[\w-]+|\W`).FindAllString(documentedExample(t), -1)
	replacements := append([]string{"", "{note}", "{content}", "module.a", "1", "$"}, words...)
	random := rand.New(rand.NewPCG(1, 2))

	accepted := 0
	for range 1000 {
		edited := slices.Clone(words)
		edited[random.IntN(len(words))] = replacements[random.IntN(len(replacements))]

		a, err := ParseCustom("a.yaml", []byte(strings.Join(edited, "")))
		if err != nil {
			g.Expect(err).To(MatchError(MatchRegexp(`^a.yaml:\d+: `)))
			continue
		}

		accepted++
		for _, r := range a.Routes() {
			request := r.Request(Variables{"content": "<1>"})
			g.Expect(request.Command()).To(Or(ContainSubstring(`"$NACOS"`), HavePrefix("gRPC ")))
		}
	}
	g.Expect(accepted).To(BeNumerically(">", 50))
}

// TestUnrecordedAreasNameWhatExists matters because a line leaves out the steps that it does not know.
func TestUnrecordedAreasNameWhatExists(t *testing.T) {
	g := NewWithT(t)
	isTaken := map[string]bool{}

	for _, a := range LoadUnrecorded() {
		r := &review{area: a, isComposed: map[string]bool{}}
		steps := []string{a.Probe}
		states := slices.Clone(a.LifeCycle)
		for _, ofState := range a.States {
			steps = append(steps, ofState...)
		}
		for key, p := range a.Parameters {
			r.parameter(nil, key, p)
		}

		for _, op := range a.Operations {
			g.Expect(isTaken[op.Name] || Load().Operations[op.Name] != nil).To(BeFalse(), op.Name)
			isTaken[op.Name] = true

			r.operation(nil, op)
			steps = append(steps, op.Undo...)
			for _, s := range op.Cases {
				steps = append(steps, op.Name+" "+s.With)
				states = append(states, strings.Fields(s.Given)...)
			}
		}

		for _, step := range steps {
			r.step(nil, step)
		}
		for _, state := range states {
			r.state(nil, state)
		}
		g.Expect(r.mistakes).To(BeEmpty(), a.Probe)
	}
}

func TestNoDescribedRouteContactsAnotherHost(t *testing.T) {
	for _, a := range LoadUnrecorded() {
		for _, r := range a.Routes() {
			NewWithT(t).Expect(strings.TrimSuffix(r.String(), "/import/sources")).NotTo(MatchRegexp(`import|copilot|oidc`))
		}
	}
}

func TestTypesOfItemsFollowFromTheOperations(t *testing.T) {
	g := NewWithT(t)
	a, err := ParseCustom("notes.yaml", []byte(`
parameters:
  note: {ordinary: "tck-note-{id}"}
  version: {ordinary: "1", valid: [<absent>, "2"]}
  format: {ordinary: text, valid: [html]}
  content: {ordinary: new}
states:
  saved: [acme-save content=old note=$]
  shared: [acme-save, acme-share]
operations:
  - {name: acme-save, routes: {http: POST /notes, grpc: SaveRequest}, parameters: [note, version, format, content], reads: [acme-get]}
  - {name: acme-share, routes: {http: "PUT /notes/{note}/share"}, given: saved, reads: [acme-get]}
  - {name: acme-drop, routes: {http: DELETE /notes}, parameters: [note], given: saved, reads: [acme-get]}
  - {name: acme-revoke, routes: {http: POST /notes/revoke}, parameters: [note], given: shared, reads: [acme-get], effect: deletes}
  - {name: acme-set-format, routes: {http: PUT /format}, parameters: [format], reads: [acme-list]}
  - {name: acme-get, routes: {http: "GET /notes/{note}"}, parameters: [version], given: saved}
  - {name: acme-list, routes: {http: "GET /notes?like={id}"}, given: saved}
`))
	g.Expect(err).NotTo(HaveOccurred())

	g.Expect(a.ItemTypes).To(Equal([]*ItemType{{
		Name: "acme-save", Key: []string{"note", "version"}, Update: "acme-share", Other: "content=old",
		Creations: map[string][]string{"http": {"acme-save.http"}, "grpc": {"acme-save.grpc"}},
		Changes:   map[string][]string{"acme-share": {"acme-share"}},
		Deletions: map[string][]string{"acme-drop": {"acme-drop"}, "acme-revoke": {"acme-share", "acme-revoke"}},
	}}))
	g.Expect(a.Lists).To(Equal([]string{"acme-list"}))
	g.Expect(a.TwinValue("version")).To(Equal("2"))
	g.Expect(a.Parameters["format"].Variants).To(Equal([]string{"html"}))
}

func TestTwinsHaveNoHostThatTheFileLacks(t *testing.T) {
	g := NewWithT(t)
	a, err := ParseCustom("hooks.yaml", []byte(`
parameters:
  hook: {ordinary: "tck-{id}.example.com"}
  ip: {ordinary: 10.0.0.5}
  text: {ordinary: "text-{id}", valid: [changed, changed]}
  body: {as: {all: "body:"}, ordinary: '{"name":"{hook}"}'}
states: {saved: [acme-add]}
operations:
  - {name: acme-add, routes: {http: "POST /hooks/{hook}"}, parameters: [ip, text, body], reads: [acme-get]}
  - {name: acme-get, routes: {http: "GET /hooks/{hook}"}, parameters: [ip], given: saved}
`))
	g.Expect(err).NotTo(HaveOccurred())

	g.Expect(a.ItemTypes[0].Key).To(ConsistOf("hook", "ip"))
	g.Expect(a.TwinValue("hook")).To(Equal("tck-{id}1.example.com"))
	g.Expect(a.TwinValue("ip")).To(BeEmpty())
	g.Expect(a.Parameters["text"].Variants).To(Equal([]string{"changed"}))
}
