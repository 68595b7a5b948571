package sequence

import (
	"time"

	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

var namespaceOperations = []*Operation{
	write("create-namespace", 6, func(v *api.Version, c Call) api.Request {
		return v.CreateNamespace(c.name("namespace"))
	}).creating().with(spelling),
	write("rename-namespace", 4, func(v *api.Version, c Call) api.Request {
		return v.RenameNamespace(c.name("namespace"), c.name("renamed"), "a description")
	}).with(spelling),
	write("delete-namespace", 4, func(v *api.Version, c Call) api.Request {
		return v.DeleteNamespace(c.name("namespace"))
	}),
	read("get-namespace", func(v *api.Version, c Call) api.Request {
		return v.GetNamespace(c.name("namespace"))
	}),
	read("list-namespaces", func(v *api.Version, _ Call) api.Request {
		return v.ListNamespaces()
	}),
}

var accountOperations = []*Operation{
	write("create-account", 8, func(v *api.Version, c Call) api.Request {
		kind, id := c.account()
		if kind != api.User {
			return v.CreateAccount(kind, id, "")
		}
		return v.CreateAccount(kind, id, c.password())
	}).sending("create-user", "create-role", "create-permission").creating().with(account, password),
	write("delete-account", 3, func(v *api.Version, c Call) api.Request {
		return v.DeleteAccount(c.account())
	}).sending("delete-user", "delete-role", "delete-permission").with(account),
	write("set-password", 3, func(v *api.Version, c Call) api.Request {
		return v.SetPassword(c.name("user"), c.password())
	}).with(password),
	read("find-account", func(v *api.Version, c Call) api.Request {
		return v.FindAccount(c.account())
	}).sending("list-users", "list-roles", "list-permissions").with(account),
	read(Login, func(v *api.Version, c Call) api.Request {
		return v.Login(c.name("user"), c.password())
	}).with(password),
}

var lockOperations = []*Operation{
	write("acquire-lock", 2, func(_ *api.Version, c Call) api.Request {
		return c.lock(wire.LockAcquire)
	}).undescribed(api.GRPC).creating().with(key, Connection),
	write("release-lock", 1, func(_ *api.Version, c Call) api.Request {
		return c.lock(wire.LockRelease)
	}).undescribed(api.GRPC).with(key, Connection),
}

// lock has a lease that outlasts the sequence, and then frees the lock.
func (c Call) lock(operation string) api.Request {
	return api.Lock(operation, c.name("lock")+c.With[key], time.Minute)
}
