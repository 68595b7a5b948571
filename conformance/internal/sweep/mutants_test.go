package sweep

import (
	"encoding/json"
	"maps"
	"math/rand/v2"
	"net/http"
	"regexp"
	"slices"
	"testing"
	"testing/synctest"

	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/internal/test/protected"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// mutant breaks one route of the reference server, between the sweep and the network.
type mutant struct {
	name string
	// cases are the cases of the check that must notice it.
	cases []*testCase
	serve func(r description.Request, next transport) api.Answer
}

func success(r description.Request) api.Answer {
	if r.Route.API == description.GRPC {
		return api.Answer{Type: "Response", Body: `{"resultCode":200}`}
	}
	return api.Answer{Status: http.StatusOK, Body: "ok"}
}

// mutantsOf derives the mutants of a route from its description, and from the properties that its recorded answer has.
func (l *confirmed) mutantsOf(ordinary *testCase) (all []mutant) {
	route := ordinary.route
	cases := l.byCheck[ordinary.check()]
	add := func(name string, serve func(description.Request, transport) api.Answer) {
		all = append(all, mutant{route.ID() + " " + name, cases, serve})
	}

	add("is missing", func(description.Request, transport) api.Answer { return api.Answer{Status: http.StatusNotFound} })
	if route.IsWrite() {
		add("does nothing", func(r description.Request, _ transport) api.Answer { return success(r) })
	}

	for _, key := range route.Parameters {
		if route.NameOf(key) != "" {
			add("ignores "+key, func(r description.Request, next transport) api.Answer {
				delete(r.Fields, route.NameOf(key))
				return next(r)
			})
		}
	}

	properties := map[string]bool{}
	for path, value := range l.recorded[ordinary.id()][0].Answer.Facts {
		if name := propertyOf(path); value != "" && !isEntry(path) && name != wholeBody && name != "value" {
			properties[name] = true
		}
	}
	for _, name := range slices.Sorted(maps.Keys(properties)) {
		add("lacks "+name, func(r description.Request, next transport) api.Answer {
			a := next(r)
			body := decode(a.Body)
			removeProperty(body, name)
			return api.Answer{Status: a.Status, Type: a.Type, Body: string(must(json.Marshal(body)))}
		})
	}

	for _, c := range l.byCheck[(&testCase{route: route, class: byCaller}).check()] {
		if l.recorded[c.id()][0].Answer.Outcome == forbidden && !slices.Contains(c.caller.permitted, route.Access) {
			all = append(all, mutant{route.ID() + " is open " + c.name, []*testCase{c}, ignoreRefusal})
		}
	}
	return all
}

func ignoreRefusal(r description.Request, next transport) api.Answer {
	a := next(r)
	if a.IsRefused() {
		return success(r)
	}
	return a
}

func removeProperty(value any, name string) {
	inner, _ := value.([]any)
	if object, isObject := value.(map[string]any); isObject {
		delete(object, name)
		inner = slices.Collect(maps.Values(object))
	}
	for _, part := range inner {
		removeProperty(part, name)
	}
}

// isNoticed sends the ordinary case first, because it notices most mutants.
func (m mutant) isNoticed(t *testing.T, line string) (isNoticed bool) {
	s := fullSweep(line)
	s.intercept = func(next transport) transport {
		return func(r description.Request) api.Answer {
			if r.Route != m.cases[0].route {
				return next(r)
			}
			return m.serve(r, next)
		}
	}

	synctest.Test(t, func(t *testing.T) {
		r := s.newRun(protected.Start(t, line))
		defer r.closeClients()
		differ := func(cases []*testCase) bool {
			return len(r.round(t.Context(), cases, false, func(*testCase, *attempt) {})) > 0
		}
		isNoticed = differ(m.cases[:1]) || differ(m.cases[1:])
	})
	return isNoticed
}

func TestGeneratedMutantsAreNoticed(t *testing.T) {
	testenv.Repetitive(t)
	for _, line := range []string{"2.5", "3.2"} {
		var all []mutant
		for _, c := range confirmedOn(line).ordinary {
			all = append(all, confirmedOn(line).mutantsOf(c)...)
		}
		if testing.Short() {
			rand.New(rand.NewPCG(1, 1)).Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
			all = all[:40]
		}

		noticed := 0
		for _, m := range all {
			switch {
			case m.isNoticed(t, line):
				noticed++
			case !m.hasReason():
				t.Errorf("line %s: no case notices that %s", line, m.name)
			}
		}
		t.Logf("line %s: %d of %d mutants are noticed", line, noticed, len(all))
	}
}

func (m mutant) hasReason() bool {
	for _, pattern := range unnoticed {
		if regexp.MustCompile(pattern).MatchString(m.name) {
			return true
		}
	}
	return false
}

// unnoticed has patterns for the mutants that no case notices, by the reason.
var unnoticed = map[string]string{
	"Nacos finds the instance without it": `^(deregister|beat|renew)\S+ ignores cluster|^deregister-own\S+ ignores (ip|port)|` +
		`^(register\.grpc|deregister-own|update\.|renew)\S* ignores ephemeral|ignores consistencyType`,
	"the route has the same value under another name": `^update-partly\.v2 ignores (group|cluster)|^rename-namespace\.v1 ignores namespace`,
	"it matters only in a cluster":                    `ignores aggregation|^list-(members|addresses)\S+ ignores`,
	"Nacos has a defect there":                        `^filter-instances\S+ ignores \w*[oO]nly|^list-instances\.v3-client ignores healthyOnly|ignores serviceSelector`,
	"scenarios test it":                               `^renew\S+ does nothing|^publish\.grpc ignores casMd5`,
	"since Nacos 2 it has no effect":                  `ignores (isCheck|patchedHealth)|^update\S+ ignores agent`,
	"it matters only for the scenarios of UDP pushes": `^list-instances\.v1-client ignores (agent|readerIP)`,
	"Nacos 3.2 with embedded storage never shows it":  `^publish\.grpc ignores schema|^publish-gray\S+ ignores encryptedDataKey`,
	"with authentication, Nacos 2 shows no copies":    `^get-client-copies\.v1-cluster ignores namespace`,
}
