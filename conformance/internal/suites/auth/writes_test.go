package auth

import (
	"net/http"
	"reflect"
	"slices"
	"testing"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

// notInTables has the writes of package api that the tables do not send, with the reason.
var notInTables = map[string]string{
	"CloneConfig":         "the scenario auth.clone sends it",
	"CreateAccount":       "the scenario auth.accounts sends it",
	"CreateNamespace":     "the scenario auth.accounts sends it",
	"RenameNamespace":     "the scenario auth.accounts sends it",
	"DeleteNamespace":     "the scenario auth.accounts sends it",
	"SetPassword":         "the scenario auth.accounts sends it",
	"DeleteAccount":       "the scenario auth.accounts sends it",
	"Login":               "anybody may send it",
	"CreateAdministrator": "a server that accepts it gets a new password",
	"ReduceConnections":   "a server that accepts it disconnects the clients of others",
	"WriteRaftSnapshot":   "a server that accepts it changes its storage",
	"WriteRaftSnapshotOf": "a server that accepts it changes its storage",
	"ResetClient":         "it changes no data",
}

func TestTheTablesHaveEveryWritingRoute(t *testing.T) {
	route := func(r api.Request) string { return r.Method + " " + r.Path }
	for _, v := range []*api.Version{api.V1, api.V3} {
		sent := map[string]bool{}
		for _, o := range slices.Concat(operations(v, data{}), otherWrites(v, data{})) {
			sent[route(o.request)] = true
		}
		for name, r := range requestsOf(v) {
			if r.Method != http.MethodGet && !sent[route(r)] && notInTables[name] == "" {
				t.Errorf("%s of %s: expected a row for %s, or a reason against it, found neither", name, v.Name, route(r))
			}
		}
	}
}

// requestsOf calls each method and each field of a version that returns a request, with zero values.
func requestsOf(v *api.Version) map[string]api.Request {
	requests := map[string]api.Request{}
	call := func(name string, f reflect.Value) {
		if f.Kind() != reflect.Func || f.IsNil() || f.Type().NumOut() != 1 || f.Type().Out(0) != reflect.TypeFor[api.Request]() {
			return
		}
		var arguments []reflect.Value
		for parameter := range f.Type().Ins() {
			arguments = append(arguments, reflect.Zero(parameter))
		}
		if f.Type().IsVariadic() {
			arguments = arguments[:len(arguments)-1]
		}
		requests[name], _ = reflect.TypeAssert[api.Request](f.Call(arguments)[0])
	}
	for method, f := range reflect.ValueOf(v).Methods() {
		call(method.Name, f)
	}
	for field, f := range reflect.ValueOf(*v).Fields() {
		if field.IsExported() {
			call(field.Name, f)
		}
	}
	return requests
}
