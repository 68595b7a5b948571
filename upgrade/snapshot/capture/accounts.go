package capture

import (
	"context"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

type accountJSON struct{ Username, Password, Role, Resource, Action string }

// listAccounts returns the rows that match a filter, which can be nil. Older servers ignore the filter.
func (r *reader) listAccounts(ctx context.Context, part string, kind api.AccountKind, filter url.Values) []accountJSON {
	rows, _ := client.List(ctx, r.Client, r.API.FindAccount(kind, filter), client.Itself[accountJSON]).Get(r.record(seed.Unread{Part: part}))
	slices.SortFunc(rows, func(a, b accountJSON) int {
		return slices.Compare([]string{a.Role, a.Username, a.Resource, a.Action}, []string{b.Role, b.Username, b.Resource, b.Action})
	})

	return slices.DeleteFunc(rows, func(a accountJSON) bool { return r.leavesOut(a.Username, a.Role) })
}

func (r *reader) readUsers(ctx context.Context, filter url.Values) {
	for _, a := range r.listAccounts(ctx, snapshot.PartUsers, api.User, filter) {
		user := seed.User{Name: a.Username}
		switch {
		case !strings.HasPrefix(a.Password, "$2"): // the server hides the hash
		case r.options.Contents:
			user.PasswordHash = a.Password
		default: // without the salt, which is part of the hash, nobody can try passwords on it
			user.PasswordFingerprint = snapshot.Hash(a.Password)
		}
		r.state.Users = append(r.state.Users, user)
	}
}

func (r *reader) readRoles(ctx context.Context, filter url.Values) {
	for _, a := range r.listAccounts(ctx, snapshot.PartRoles, api.Role, filter) {
		r.state.Roles = append(r.state.Roles, seed.Role{Role: a.Role, User: a.Username})
	}
}

func (r *reader) readPermissions(ctx context.Context, filter url.Values) {
	for _, a := range r.listAccounts(ctx, snapshot.PartPermissions, api.Permission, filter) {
		r.state.Permissions = append(r.state.Permissions, seed.Permission{Role: a.Role, Resource: a.Resource, Action: a.Action})
	}
}

// anonymousRead is a request that shows whether a part of the API needs a login. Writes are not tried.
type anonymousRead struct {
	name    string
	request func(*api.Version) api.Request
}

func anonymousReads() []anonymousRead {
	const unused = "nacos-tck-anonymous"
	return []anonymousRead{
		{name: seed.ReadConfigs, request: func(v *api.Version) api.Request { return v.GetConfig(api.Config{DataID: unused}) }},
		{name: seed.ReadInstances, request: func(v *api.Version) api.Request { return v.ListInstances(api.Service{Name: unused}) }},
		{name: seed.ListUsers, request: func(v *api.Version) api.Request { return v.FindAccount(api.User, nil).With("pageSize", "1") }},
		{name: seed.SearchConfigs, request: func(v *api.Version) api.Request {
			return (&client.Client{API: v}).Search("accurate", unused).With("pageNo", "1").With("pageSize", "1")
		}},
	}
}

// readAnonymous counts a read as allowed if any version of the API allows it.
func (r *reader) readAnonymous(ctx context.Context) {
	anonymous := client.NewAnonymous(r.node, r.options.Rate)
	defer anonymous.Close()
	versions := slices.Compact([]*api.Version{api.V1, r.API})
	r.about.Anonymous = map[string]string{}
	for _, read := range anonymousReads() {
		var readErr error
		for _, v := range versions {
			result, isFound := read.try(ctx, anonymous, v).Get(client.Into(&readErr))
			if isFound && r.about.Anonymous[read.name] != seed.Allowed {
				r.about.Anonymous[read.name] = result
			}
		}

		if r.about.Anonymous[read.name] != seed.Allowed {
			r.unread(seed.Unread{Part: snapshot.Access.Part(), Name: snapshot.AccessKey(read.name).Name}, readErr)
		}
	}
}

// try finds seed.Allowed or seed.Refused, unless the version of the API lacks the read.
func (read anonymousRead) try(ctx context.Context, anonymous *client.Client, v *api.Version) client.Result[string] {
	var a api.Answer
	isAnswered := poll.Until(ctx, client.RetryTime, client.RetryPause, func() bool {
		a = anonymous.Send(ctx, read.request(v))
		return !client.MayPass(a)
	})

	switch {
	case !isAnswered:
		return client.Unknown[string](client.AnswerError{Answer: a})
	case a.IsForbidden() || a.HasForbiddenCode():
		return client.Found(seed.Refused)
	case a.Status == http.StatusOK && a.JSON() == nil && a.Body != "": // a gateway can show its page for a login
	case a.Status == http.StatusOK || a.IsNotFound():
		return client.Found(seed.Allowed)
	}

	return client.Absent[string]()
}
