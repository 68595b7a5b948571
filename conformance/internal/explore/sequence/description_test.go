package sequence

import (
	"slices"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// TestStepsSendTheirDescribedRoutes keeps the requests of package api equal to the description.
func TestStepsSendTheirDescribedRoutes(t *testing.T) {
	for _, op := range Operations() {
		if op.described == nil {
			continue
		}

		for _, v := range op.APIs {
			step := Step{Do: op.Name, API: v.Name}
			request, _ := Call{Step: step}.Request()
			routes := op.routesIn(v)
			if !slices.ContainsFunc(routes, func(r *operations.Route) bool { return goesTo(request, r) }) {
				t.Errorf("%s: expected one of %v, found %+v", step, routes, request)
			}
		}
	}
}

func goesTo(request api.Request, r *operations.Route) bool {
	if request.Payload != nil {
		return wire.TypeOf(request.Payload) == r.String()
	}

	sent := request.Method + " " + request.Path
	stem, hasVariable := strings.CutSuffix(r.String(), "*")
	return sent == stem || (hasVariable && strings.HasPrefix(sent, stem))
}

// onlySwept has the described operations that no sequence has, by the reason.
var onlySwept = map[string]string{
	"it needs an id that the server has chosen":             "get-client list-published list-subscribed get-history get-previous",
	"some releases cannot delete its gray release":          "get-tagged delete-tagged get-gray delete-gray",
	"it names clients by their IP address":                  "list-listeners list-listened list-subscribing-clients get-client-copies",
	"it shows the data of other attempts":                   "list-clients list-configs query-database get-response-times",
	"it changes the whole server":                           "set-switch reload-cache create-administrator",
	"its result comes as pushes, which scenarios test":      "watch-services watch-configs",
	"sequences have locks of their own, with longer leases": "lock unlock",
	"another operation reads or writes the same data": "filter-instances describe-service search-services describe-config search-contents " +
		"check-namespace search-users search-roles has-permission",
}

// TestEachDescribedOperationIsGeneratedOrExcluded makes the author of a new row of the description decide about explore.
func TestEachDescribedOperationIsGeneratedOrExcluded(t *testing.T) {
	isGenerated := map[string]bool{}
	for _, op := range Operations() {
		for _, name := range op.described {
			routes := operations.Find(name)
			if len(routes) == 0 {
				t.Fatalf("%s: the description has no %s", op.Name, name)
			}
			isGenerated[routes[0].Name] = true
		}
	}

	var excluded []string
	for _, names := range onlySwept {
		excluded = append(excluded, strings.Fields(names)...)
	}

	for name, op := range operations.Load().Operations {
		isUnsuitable := op.Lasts || op.Shows != nil // no request undoes the operation, or its answer differs between any two servers
		if !isUnsuitable && isGenerated[name] == slices.Contains(excluded, name) {
			t.Errorf("%s: expected either an operation that sends it or a reason in onlySwept, found both or neither", name)
		}
	}
}

func TestPoolsHaveTheValuesOfTheDescription(t *testing.T) {
	described := operations.Load().Operations["register"].Area.Parameters["weight"].Values
	for _, value := range slices.Concat(described.Valid, described.Invalid) {
		if slices.Contains(pools()[weight].all(), value) == (value == operations.Absent) {
			t.Errorf("expected each described weight that a request can have, found %q for %q", pools()[weight].all(), value)
		}
	}
}
