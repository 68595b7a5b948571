package sequence

import (
	"encoding/json"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

// notGenerated has the operations of wire/api that no sequence has, by the reason.
var notGenerated = map[string]string{
	"it changes the whole server": "SetSwitch ResetClient ReduceConnections WriteRaftSnapshot WriteRaftSnapshotOf CreateAdministrator",
	"it reads the state of the whole server, which differs between any two": "GetSwitches ListMembers GetSelf GetState GetLiveness " +
		"ListConnections GetReadiness GetMetrics GetResponsible InspectClients GetPushState GetConsoleState GetUpgradeMetrics CountConnections " +
		"ListServicesByNamespace GetCapacity QueryDatabase",
	"it needs an id that the server has chosen":          "GetClient GetHistory",
	"some releases cannot delete a release for a tag":    "GetTaggedConfig",
	"it names listeners by their IP address, all alike":  "ListListeners ListListened",
	"another operation of sequences has the same effect": "PublishConfig Logins",
}

func TestEachOperationOfTheAPIIsGeneratedOrExcluded(t *testing.T) {
	var source strings.Builder
	files, _ := filepath.Glob("*.go")
	for _, file := range files {
		if text, _ := os.ReadFile(file); !strings.HasSuffix(file, "_test.go") {
			source.Write(text)
		}
	}
	var excluded []string
	for _, names := range notGenerated {
		excluded = append(excluded, strings.Fields(names)...)
	}
	all := operationsOfAPI(t)
	NewWithT(t).Expect(all).To(ContainElements(excluded))
	for _, name := range all {
		isGenerated := regexp.MustCompile(`\b(v|api)\.` + name + `\(`).MatchString(source.String())
		if isGenerated == slices.Contains(excluded, name) {
			t.Errorf("%s: expected either an operation that sends it or a reason in notGenerated, found both or neither", name)
		}
	}
}

// operationsOfAPI returns the functions of wire/api, and the methods and fields of a version, that build requests.
func operationsOfAPI(t *testing.T) (names []string) {
	add := func(name *ast.Ident, signature ast.Expr) {
		f, isFunction := signature.(*ast.FuncType)
		if !isFunction || !name.IsExported() || f.Results == nil {
			return
		}
		if result := types.ExprString(f.Results.List[0].Type); result == "Request" || result == "[]Request" {
			names = append(names, name.Name)
		}
	}
	files, _ := filepath.Glob("../../../../wire/api/*.go")
	for _, file := range files {
		source, err := parser.ParseFile(token.NewFileSet(), file, nil, parser.SkipObjectResolution)
		NewWithT(t).Expect(err).NotTo(HaveOccurred())
		ast.Inspect(source, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.FuncDecl:
				if n.Recv == nil || types.ExprString(n.Recv.List[0].Type) == "*Version" {
					add(n.Name, n.Type)
				}
			case *ast.Field:
				for _, name := range n.Names {
					add(name, n.Type)
				}
			}
			return true
		})
	}
	return names
}

func anything(Step) bool { return true }

func sample(count uint64, permits func(Step) bool) (all []Sequence) {
	g := NewGenerator(7, permits)
	for number := range count {
		all = append(all, g.Sequence(number))
	}
	return all
}

func TestTheSeedDecidesTheSequences(t *testing.T) {
	g := NewWithT(t)
	g.Expect(sample(20, anything)).To(Equal(sample(20, anything)))
	g.Expect(NewGenerator(8, anything).Sequence(0)).NotTo(Equal(NewGenerator(7, anything).Sequence(0)))
}

func TestSequencesHaveEachOperationOverEachAPI(t *testing.T) {
	seen := map[string]bool{}
	for _, q := range sample(5000, anything) {
		for _, s := range q.WithReads(anything) {
			seen[s.ID()] = true
			if err := s.check(); err != nil {
				t.Fatalf("%s: %v", s, err)
			}
		}
	}
	for _, op := range Operations() {
		for _, v := range op.APIs {
			NewWithT(t).Expect(seen).To(HaveKey(op.Name + "." + v.Name))
		}
	}
}

func TestSequencesHaveEachValueOfEachPool(t *testing.T) {
	seen := map[[2]string]bool{}
	for _, q := range sample(2000, anything) {
		for _, s := range q {
			for name, value := range s.With {
				seen[[2]string{name, value}] = true
			}
		}
	}
	for name, p := range pools() {
		for _, value := range p.all() {
			if value != "" && !seen[[2]string{name, value}] {
				t.Errorf("expected a step with %s=%s, found none", name, value)
			}
		}
	}
}

func TestOnlyWritesFromAShortTimeoutOnAreDelayed(t *testing.T) {
	expiring := Step{"register", "v1", map[string]string{timeout: "removed"}}
	q := Sequence{{Do: Subscribe, API: "grpc"}, expiring, {Do: "get-instance", API: "v1"}, {Do: "beat", API: "v1"}}
	NewWithT(t).Expect(q.TotalDelay()).To(Equal(2 * beatCheckTime))
}

func TestOnlyPermittedStepsAreGenerated(t *testing.T) {
	permits := func(s Step) bool { return s.API != "v2" && s.With[Caller] == "" && !s.IsPersistent() }
	for _, q := range sample(200, permits) {
		NewWithT(t).Expect(q.WithReads(permits)).To(HaveEach(Satisfy(permits)))
	}
	NewWithT(t).Expect(NewGenerator(7, func(s Step) bool { return !s.Operation().IsWrite })).To(BeNil())
}

func TestWritesNameOnlyTheDataOfTheAttempt(t *testing.T) {
	names := Names{Unique: "0badcafe", IPs: [2]string{"127.64.0.1", "127.64.0.2"}, HighestPortIP: "127.64.0.3", Password: "secret"}
	for _, q := range sample(1000, anything) {
		for _, s := range q {
			c := Call{Step: s, Names: names, ConfigID: names.Unique} // the id is read from a configuration of the attempt
			r, hasRequest := c.Request()
			if !hasRequest || !s.Operation().IsWrite {
				continue
			}
			for _, write := range append(c.Undo(api.V3), r) {
				if text, _ := json.Marshal(write); !strings.Contains(string(text), names.Unique) {
					t.Fatalf("%s: expected a name of the attempt, found %s", s, text)
				}
			}
		}
	}
}

func TestShortenKeepsWhatTheDifferenceNeeds(t *testing.T) {
	with := func(pairs ...string) map[string]string {
		m := map[string]string{}
		for pair := range slices.Chunk(pairs, 2) {
			m[pair[0]] = pair[1]
		}
		return m
	}
	long := Sequence{
		{"register", "v1", with(group, "named", weight, "2")},
		{"beat", "v1", with(group, "named")},
		{"register", "v2", with(group, "named", metadata, "first")},
		{"update", "v1", with(group, "named", weight, "0", enabled, "false")},
		{"delete-service", "v1", with(group, "named")},
	}
	// Either registration is enough, if it is in the group of the update.
	holds := func(q Sequence) bool {
		update := slices.IndexFunc(q, func(s Step) bool { return s.With[weight] == "0" })
		registers := func(s Step) bool { return s.Do == "register" && s.With[group] == q[update].With[group] }
		return update > 0 && slices.ContainsFunc(q[:update], registers)
	}
	NewWithT(t).Expect(Shorten(long, holds).String()).To(Equal("register.v2, update.v1(weight=0)"))
}

func TestFilesKeepSequences(t *testing.T) {
	file := filepath.Join(t.TempDir(), "sequence.yaml")
	for _, q := range sample(50, anything) {
		g := NewWithT(t)
		g.Expect(os.WriteFile(file, q.Marshal("After a: b"), 0o600)).To(Succeed())
		g.Expect(Load(file)).To(WithTransform(Sequence.String, Equal(q.String())))
	}
}

func TestFilesCannotNameOtherData(t *testing.T) {
	for text, mistake := range map[string]string{
		"steps: []":                                                        "expected 1 to 12 steps",
		"steps: [{do: set-switch, api: v1}]":                               "expected an operation",
		"steps: [{do: subscribe, api: v1}]":                                "expected an API of subscribe (grpc)",
		"steps: [{do: beat, api: v1, ip: 1}]":                              "ip",
		"steps: [{do: beat, api: v1, with: {dataId: second}}]":             "expected an argument of beat.v1",
		"steps:\n- {do: delete-service, api: v1, with: {service: orders}}": `:2: steps[0]: expected a value of service (capitals, second, signs), found "orders"`,
	} {
		file := filepath.Join(t.TempDir(), "sequence.yaml")
		NewWithT(t).Expect(os.WriteFile(file, []byte(text), 0o600)).To(Succeed())
		NewWithT(t).Expect(Load(file)).Error().To(MatchError(ContainSubstring(mistake)))
	}
}
