package ways

import (
	"context"
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

// findServices returns the ways to create a service.
func (f *finder) findServices(ctx context.Context) []api.Way {
	if !f.Services {
		return nil
	}

	tried := f.findCreations(ctx, api.CreateService, "service", func(v *api.Version, name string) (creation, deletion api.Request) {
		service := api.Service{Name: name}
		return v.CreateService(service, nil), v.DeleteService(service)
	})
	return append(tried, api.Way{Task: api.CreateService, Name: api.Implicit})
}

// findNamespaces returns the ways to create a namespace.
func (f *finder) findNamespaces(ctx context.Context) (tried []api.Way) {
	refusal := f.refusalOfUnknownNamespace(ctx)
	if f.Namespaces || refusal != "" {
		tried = f.findCreations(ctx, api.CreateNamespace, "namespace", func(v *api.Version, name string) (creation, deletion api.Request) {
			return v.CreateNamespace(name), v.DeleteNamespace(name)
		})
	}

	if !f.Namespaces && !f.UnknownNamespace {
		return nil
	}
	return append(tried, api.Way{Task: api.CreateNamespace, Name: api.Implicit, Problem: refusal})
}

// refusalOfUnknownNamespace returns "" unless the server refuses an instance only because its namespace does not exist.
func (f *finder) refusalOfUnknownNamespace(ctx context.Context) string {
	v := f.usual()
	if !f.UnknownNamespace || !f.instances.Works(api.Register, v.Name) {
		return ""
	}

	i := f.newInstance(v, f.form)
	i.Service.Namespace = "tck-ways-" + f.id
	s := f.newSender(ctx, v, f.form, "")
	noteRefusal := s.prepareCleanup(i)

	answer := s.write(ctx, v.Register(i))
	if !s.isRefusal(answer) {
		return ""
	}

	noteRefusal(answer)
	return refusal(v.Register(i), answer)
}

// requestsFor returns the requests for an item with a name.
type requestsFor func(v *api.Version, name string) (creation, deletion api.Request)

// findCreations tries each version of the API for administrators.
func (f *finder) findCreations(ctx context.Context, task api.Task, item string, requests requestsFor) []api.Way {
	tried := sideBySide(f.versions(forAdministrators), func(v *api.Version) []api.Way {
		name := fmt.Sprintf("tck-ways-%s-%s", v.Name, f.id)
		creation, _ := requests(v, name)
		entry := f.undoAtEnd(fmt.Sprintf("delete a %s of a test", item), f.form, v, func(v *api.Version) api.Request {
			_, deletion := requests(v, name)
			return deletion
		})

		s := f.newSender(ctx, v, f.form, "")
		answer := s.write(ctx, creation)
		switch {
		case answer.IsMissing():
			return nil
		case answer.IsForbidden(): // the run lacks a login, and the server may well have the way
			entry.Forget()
			return nil
		case s.isRefusal(answer):
			noteRefusal(entry, answer)
			return []api.Way{{Task: task, Name: v.Name, Problem: refusal(creation, answer)}}
		}

		return []api.Way{{Task: task, Name: v.Name}}
	})
	return slices.Concat(tried...)
}
