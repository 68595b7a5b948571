package ways

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"

	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// progress says how far the life of an instance has come in one form. A higher value is a better form.
type progress int

const (
	unanswered progress = iota
	refused
	registered
	listed
	deregistered
	// keptInGroup is the whole life. A server that ignores the parameter groupName lists the instance in the default group too.
	keptInGroup
)

// instanceTrial is the result of one version in one form.
type instanceTrial struct {
	version  *api.Version
	form     api.Form
	progress progress
	// problem says what has ended the trial before the deregistration was done.
	problem string
}

// findInstances returns the form that the server needs, and the ways to register and to list.
func (f *finder) findInstances(ctx context.Context) (form api.Form, tried []api.Way) {
	forms := []api.Form{api.ClientForm, api.FullForm, api.BareForm}
	if f.Form != nil {
		forms = []api.Form{*f.Form}
	}
	if !f.Instances {
		return forms[0], nil
	}

	served := f.versions(forClients)
	tried = f.unserved(served, api.Register, api.ListInstances)
	trials := sideBySide(served, func(v *api.Version) instanceTrial { return f.bestTrial(ctx, v, forms) })

	form = forms[0]
	if at := slices.IndexFunc(trials, func(t instanceTrial) bool { return t.form != forms[0] }); at >= 0 {
		form = trials[at].form
	}

	for _, t := range trials {
		tried = append(tried, t.ways()...)
	}
	return form, tried
}

// bestTrial prefers an earlier form unless a later one lists the instance, and gets further.
func (f *finder) bestTrial(ctx context.Context, v *api.Version, forms []api.Form) instanceTrial {
	best := f.tryInstance(ctx, v, forms[0])

	for _, form := range forms[1:] {
		if v == api.GRPC || best.progress == unanswered || best.progress == keptInGroup {
			break
		}

		next := f.tryInstance(ctx, v, form)
		if next.progress >= listed && next.progress > best.progress {
			best = next
		}
	}
	return best
}

func (t instanceTrial) ways() []api.Way {
	register := api.Way{Task: api.Register, Name: t.version.Name, Problem: t.problem}
	list := api.Way{Task: api.ListInstances, Name: t.version.Name}

	switch t.progress {
	case unanswered:
		return nil
	case refused:
		return []api.Way{register}
	case registered: // either request can be at fault
		list.Problem = t.problem
	}
	return []api.Way{register, list}
}

// tryInstance registers, lists and deregisters an instance.
func (f *finder) tryInstance(ctx context.Context, v *api.Version, form api.Form) instanceTrial {
	trial := instanceTrial{version: v, form: form}
	s := f.newSender(ctx, v, form, wire.ModuleNaming)
	if s == nil {
		return trial
	}
	defer s.close()

	i := f.newInstance(v, form)
	trial.progress, trial.problem = s.live(ctx, i)
	return trial
}

// newInstance returns an instance for which the tested node of a cluster is responsible, so that its lists show it at once.
func (f *finder) newInstance(v *api.Version, form api.Form) api.Instance {
	const port = 9999

	i := api.Instance{Port: port}
	for n := 0; i.IP == "" || !f.target.Owns(i.IP, port) || !f.target.OwnsService(i.Service.Grouped()); n++ {
		i.Service = api.Service{Group: "tck-ways-" + f.id, Name: fmt.Sprintf("tck-%s%s-%d-%s", v.Name, form, n, f.id)}
		i.IP = fmt.Sprintf("127.%d.%d.%d", 64+rand.UintN(64), rand.UintN(256), 1+rand.UintN(254))
	}
	return i
}

func (s *sender) live(ctx context.Context, i api.Instance) (_ progress, problem string) {
	forget := s.prepareCleanup(i)
	isListed := func(a api.Answer) bool { return a.State(i.Address()).IsPresent() }

	registration := s.version.Register(i)
	answer := s.write(ctx, registration)
	switch {
	case answer.IsMissing():
		return unanswered, ""
	case s.isRefusal(answer):
		forget(answer)
		return refused, refusal(registration, answer)
	}

	list := s.version.ListInstances(i.Service)
	answer, isShown := s.await(ctx, list, isListed)
	isInDefaultGroup := isShown && s.version == api.V1 && isListed(s.send(ctx, s.version.ListInstances(api.Service{Name: i.Service.Name})))

	deregistration := s.version.Deregister(i)
	removal := s.write(ctx, deregistration)

	switch {
	case answer.IsMissing() || removal.IsMissing():
		return unanswered, ""
	case !isShown && s.isRefusal(answer) && !answer.IsNotFound():
		return registered, refusal(list, answer)
	case !isShown:
		return registered, fmt.Sprintf("%s does not show the instance of %s", routeOf(list), routeOf(registration))
	case s.isRefusal(removal):
		return listed, refusal(deregistration, removal)
	case isInDefaultGroup:
		return deregistered, ""
	}
	return keptInGroup, ""
}

// prepareCleanup records the deletions of the instance and of its service. The returned function takes a refusal of the registration.
func (s *sender) prepareCleanup(i api.Instance) (refused func(api.Answer)) {
	f := s.finder
	if f.target.HTTP == "" {
		return func(api.Answer) {}
	}

	// A server may have the version of the trial only for clients.
	administration := s.version
	if f.target.API == api.V3 {
		administration = api.V3
	} else if s.version == api.GRPC {
		administration = api.V1
	}
	service := f.undoAtEnd("delete a service of a test", s.form, administration, func(v *api.Version) api.Request { return v.DeleteService(i.Service) })

	if s.version == api.GRPC { // the instance ends with its connection
		return func(api.Answer) { service.Refused() }
	}

	instance := f.undoAtEnd("deregister an instance of a test", s.form, s.version, func(v *api.Version) api.Request { return v.Deregister(i) })
	return func(answer api.Answer) {
		noteRefusal(service, answer)
		noteRefusal(instance, answer)
	}
}
