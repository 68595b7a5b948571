package doctor

import (
	"context"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// serviceSummary is an entry in the list of services for administrators.
type serviceSummary struct {
	Namespace          string `json:"-"`
	Name               string
	GroupName          string
	IPCount            int
	HealthyCount       int `json:"healthyInstanceCount"`
	ProtectionReported any `json:"triggerFlag"` // true, or the text "true"
}

func (s serviceSummary) service() api.Service {
	return api.Service{Namespace: s.Namespace, Group: s.GroupName, Name: s.Name}
}

func (s serviceSummary) String() string { return model.DescribeService(s.service()) }

func (s serviceSummary) isOfTests() bool {
	return slices.ContainsFunc([]string{s.Namespace, s.GroupName, s.Name}, redact.IsOfTests)
}

func (s serviceSummary) isProtected() bool { return fmt.Sprint(s.ProtectionReported) == "true" }

// summarize reads the first 500 services of a namespace whose names contain a text. It returns false if the account may not.
func (x *examination) summarize(ctx context.Context, namespace, text string) ([]serviceSummary, bool) {
	r, succeeded := x.administer(ctx, func(v *api.Version) api.Request {
		return v.SummarizeServices(api.Service{Namespace: namespace}).With("groupNameParam", "").With("serviceNameParam", text)
	})
	var list struct {
		ServiceList []serviceSummary
		Data        struct{ PageItems []serviceSummary }
	}
	if !succeeded || json.Unmarshal([]byte(r.Body), &list) != nil {
		return nil, false
	}
	all := slices.Concat(list.ServiceList, list.Data.PageItems)
	for i := range all {
		all[i].Namespace = namespace
	}
	return all, true
}

// summary returns what administrators see of a service.
func (x *examination) summary(ctx context.Context, s api.Service) (serviceSummary, bool) {
	all, _ := x.summarize(ctx, s.Namespace, s.Name)
	for _, found := range all {
		if found.service() == s {
			return found, true
		}
	}
	return serviceSummary{}, false
}

const overrideAdvice = "If that is this application, something overrides its files: the command line, a variable, or the system property " +
	"namespace, which libraries set too. Otherwise it does not run, or fails to register. " + model.WatchAdvice

func registrationAdvice(s model.WantedService) string {
	if s.MayLack != "" {
		return "If it runs: it needs " + s.MayLack + ". " + model.WatchAdvice
	}
	return "If it runs and no other finding explains that, look for a failed registration in its log, or for code that disturbs the " +
		"auto-configuration, such as a @ComponentScan that includes com.alibaba. " + model.WatchAdvice
}

// missingService explains why the client gets no instances.
func (x *examination) missingService(ctx context.Context, wanted model.WantedService) {
	level := wanted.Level()
	evidence := "Clients look for " + model.DescribeService(wanted.Service) + ", and get no instances."
	x.Incomplete = x.Incomplete || wanted.IsOptional // only the user knows whether the service should run
	if registered, _ := x.summary(ctx, wanted.Service); registered.IPCount > 0 {
		if x.api != api.V3 { // which may leave out their cluster
			x.noUsableInstance(level, fmt.Sprintf("%s %d are registered, but disabled.", evidence, registered.IPCount))
		}
		return
	}
	others, searched := x.otherServices(ctx, wanted.Service)
	if !searched {
		x.skipped("services in other namespaces and groups, which only an administrator may list")
	}
	elsewhere := lists.Filter(others, func(s serviceSummary) bool {
		return s.Name == wanted.Name || strings.HasSuffix(s.Name, "@@"+wanted.Name)
	})
	similar := lists.Filter(others, func(s serviceSummary) bool { return isSimilar(s.Name, wanted.Name) })
	containing := lists.Filter(others, func(s serviceSummary) bool { return containsName(s.Name, wanted.Name) })
	_, isInterface := model.ParseDubboService(wanted.Name)
	switch {
	case wanted.IsAsked && len(elsewhere) > 0:
		x.add(level, "other-place", "The service is registered in another place.", evidence+" It is registered as "+lists.Enumerate(elsewhere)+".",
			overrideAdvice)
	case wanted.Own && len(elsewhere) > 0: // often the same application in another environment
		x.add(Note, "no-instances", "The application is not registered where its files say, but its name is registered elsewhere.",
			evidence+" Registered: "+lists.Enumerate(elsewhere)+".", overrideAdvice)
	case wanted.Own && (!wanted.IsAsked || len(similar)+len(containing) == 0):
		x.add(level, "no-instances", "The application is not registered now.", evidence, registrationAdvice(wanted))
	case len(elsewhere) > 0:
		x.add(level, "other-place", "The service is registered in another place.", evidence+" It is registered as "+lists.Enumerate(elsewhere)+".",
			"Use the same namespace id, group and name in the application that registers and in the one that reads. "+
				"The group is not part of the name.")
	case len(containing) > 0 && isInterface:
		x.add(level, "no-instances", "The service has no instances, but Dubbo has registered the interface under another name.",
			evidence+" Registered: "+lists.Enumerate(containing)+".",
			"Dubbo registers providers:INTERFACE:VERSION:GROUP. Give the consumer that version and that group, and the same namespace.")
	case len(similar) > 0:
		x.add(level, "no-instances", "The service has no instances, but one with a similar name has.",
			evidence+" Similar: "+lists.Enumerate(similar)+".", wanted.NameAdvice+"Use exactly the name that is registered: upper and lower case differ.")
	case len(containing) > 0:
		x.add(level, "no-instances", "The service has no instances, but others have its name as a part of theirs.",
			evidence+" Registered: "+lists.Enumerate(containing)+".", wanted.NameAdvice+"Use exactly the name that is registered.")
	case wanted.IsOptional:
		x.withoutInstances = append(x.withoutInstances, wanted)
	default:
		x.add(level, "no-instances", "The service has no instances.", evidence+x.existingServices(ctx, wanted.Service),
			wanted.NameAdvice+"Look at the log of the application that should register, or examine it with --app. "+
				"Instances that are registered over HTTP disappear after 30 s without heartbeats.")
	}
}

// otherServices returns services with instances that the user may have meant. searched is false if it could only guess.
func (x *examination) otherServices(ctx context.Context, wanted api.Service) (others []serviceSummary, searched bool) {
	others, searched = x.summarize(ctx, wanted.Namespace, "")
	for _, namespace := range lists.AppendNew(x.namespaceIDs(wanted.Namespace), x.namespacesWith(ctx, searchText(wanted.Name))...) {
		found, readable := x.summarize(ctx, namespace, searchText(wanted.Name))
		others = append(others, found...)
		searched = searched && readable
	}
	if !searched {
		others = append(others, x.guessServices(ctx, wanted)...)
	}
	var distinct []serviceSummary
	for _, s := range others {
		isNew := !slices.ContainsFunc(distinct, func(other serviceSummary) bool { return other.service() == s.service() })
		if s.IPCount > 0 && s.service() != wanted && isNew && !s.isOfTests() {
			distinct = append(distinct, s)
		}
	}
	return distinct, searched && len(x.namespaces) > 0
}

// namespacesWith returns the namespaces that have services with a text in their names, also those that were never created. Only the
// v1 API for administrators says that.
func (x *examination) namespacesWith(ctx context.Context, text string) []string {
	var ids []string
	for id, services := range x.send(ctx, api.ListServicesByNamespace().With("expr", regexp.QuoteMeta(text))).ServicesByNamespace() {
		if len(services) > 0 && !redact.IsOfTests(id) {
			ids = append(ids, id)
		}
	}
	slices.Sort(ids)
	return ids[:min(len(ids), mostNamespaces)]
}

// guessServices reads as a client where the service is most often found: with the default group or namespace, or a similar name.
func (x *examination) guessServices(ctx context.Context, wanted api.Service) []serviceSummary {
	var guesses []api.Service
	for _, namespace := range x.namespaceIDs(wanted.Namespace) {
		for _, group := range []string{wanted.Group, api.DefaultGroup} {
			guesses = lists.AppendNew(guesses, api.Service{Namespace: namespace, Group: group, Name: wanted.Name})
		}
	}
	names, _ := x.send(ctx, x.api.ListServices(wanted)).ServiceNames()
	similar := lists.Filter(names, func(name string) bool { return isSimilar(name, wanted.Name) || containsName(name, wanted.Name) })
	for _, name := range similar[:min(len(similar), lists.MostNamed)] {
		guesses = lists.AppendNew(guesses, api.Service{Namespace: wanted.Namespace, Group: wanted.Group, Name: name})
	}
	var found []serviceSummary
	for _, s := range guesses {
		_, hosts, _ := x.readService(ctx, s)
		found = append(found, serviceSummary{Namespace: s.Namespace, GroupName: s.Group, Name: s.Name, IPCount: len(hosts)})
	}
	return found
}

// allServices looks for services with unhealthy instances, in the first 500 of each namespace.
func (x *examination) allServices(ctx context.Context) {
	var all []serviceSummary
	for _, namespace := range x.namespaceIDs(x.Namespace) {
		found, readable := x.summarize(ctx, namespace, "")
		if readable {
			x.examined("list of services")
		}
		all = append(all, found...)
	}
	var protected, unhealthy []serviceSummary
	for _, s := range lists.Filter(all, func(s serviceSummary) bool { return s.IPCount > s.HealthyCount && !s.isOfTests() }) {
		if s.isProtected() && len(protected) <= lists.MostNamed && x.getsUnhealthyAsHealthy(ctx, s) {
			protected = append(protected, s)
		} else {
			unhealthy = append(unhealthy, s)
		}
	}
	if len(protected) > 0 {
		x.protection(Problem, "The protection threshold is reached by "+lists.Enumerate(protected)+".")
	}
	if len(unhealthy) > 0 {
		x.add(Note, "unhealthy-instances", "Some instances are unhealthy.", "These services have some: "+lists.Enumerate(unhealthy)+".",
			"Ephemeral instances without heartbeats disappear after 30 seconds. Persistent ones (ephemeral=false) stay until they are deregistered.")
	}
}

func (x *examination) getsUnhealthyAsHealthy(ctx context.Context, s serviceSummary) bool {
	_, hosts, _ := x.readService(ctx, s.service())
	return len(lists.Filter(hosts, func(h api.Host) bool { return h.Healthy })) > s.HealthyCount
}
