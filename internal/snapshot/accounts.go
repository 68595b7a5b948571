package snapshot

import (
	"context"
	"net/http"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// The administrator that servers create by themselves before 2.4, and on request since then.
const administrator, administratorRole = "nacos", "ROLE_ADMIN"

type accountJSON struct{ Username, Password, Role, Resource, Action string }

func (r *reader) readAccounts(ctx context.Context) {
	read := func(part string, kind api.AccountKind) []accountJSON {
		rows, err := list(ctx, r.client, r.version.FindAccount(kind, nil), itself[accountJSON])
		r.unread(seed.Unread{Part: part}, err)
		slices.SortFunc(rows, func(a, b accountJSON) int {
			return slices.Compare([]string{a.Role, a.Username, a.Resource, a.Action}, []string{b.Role, b.Username, b.Resource, b.Action})
		})
		return slices.DeleteFunc(rows, func(a accountJSON) bool { return r.leavesOut(a.Username, a.Role) })
	}
	for _, a := range read(partUsers, api.User) {
		user := seed.User{Name: a.Username}
		switch {
		case !strings.HasPrefix(a.Password, "$2"): // the server hides the hash
		case r.options.Contents:
			user.PasswordHash = a.Password
		default: // without the salt, which is part of the hash, nobody can try passwords on it
			user.PasswordFingerprint = Hash(a.Password)
		}
		r.state.Users = append(r.state.Users, user)
	}
	for _, a := range read(partRoles, api.Role) {
		r.state.Roles = append(r.state.Roles, seed.Role{Role: a.Role, User: a.Username})
	}
	for _, a := range read(partPermissions, api.Permission) {
		r.state.Permissions = append(r.state.Permissions, seed.Permission{Role: a.Role, Resource: a.Resource, Action: a.Action})
	}
}

// What a request without a login gets.
const allowed, refused = "allowed", "refused"

// anonymousRead is a request that shows whether a part of the API needs a login. Writes are not tried.
type anonymousRead struct {
	name string
	// ofClients is false for requests of administrators.
	ofClients bool
	request   func(*api.Version) api.Request
}

func anonymousReads() []anonymousRead {
	const unused = "nacos-tck-anonymous"
	return []anonymousRead{
		{name: "read configurations", ofClients: true, request: func(v *api.Version) api.Request { return v.GetConfig(api.Config{DataID: unused}) }},
		{name: "read instances", ofClients: true, request: func(v *api.Version) api.Request { return v.ListInstances(api.Service{Name: unused}) }},
		{name: "list users", request: func(v *api.Version) api.Request { return v.FindAccount(api.User, nil).With("pageSize", "1") }},
		{name: "search configurations", request: func(v *api.Version) api.Request {
			return (&client{version: v}).search("accurate", unused).With("pageNo", "1").With("pageSize", "1")
		}},
	}
}

// readAnonymous counts a read as allowed if any version of the API allows it.
func (r *reader) readAnonymous(ctx context.Context) {
	options := r.node.HTTPOptions()
	options.Credentials = nil
	anonymous := &client{http: wire.NewHTTPClient(options), interval: r.interval}
	defer anonymous.close()
	versions := slices.Compact([]*api.Version{api.V1, r.version})
	r.about.Anonymous = map[string]string{}
	for _, read := range anonymousReads() {
		for _, v := range versions {
			switch a := anonymous.send(ctx, read.request(v)); {
			case a.Status == http.StatusOK || a.IsNotFound():
				r.about.Anonymous[read.name] = allowed
			case a.IsForbidden() && r.about.Anonymous[read.name] == "":
				r.about.Anonymous[read.name] = refused
			}
		}
	}
}
