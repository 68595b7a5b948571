package namespace

import (
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// spelling is a way in which clients name the default namespace.
type spelling struct {
	name string
	// namespace is what the client has in its settings. isOmitted says that it then leaves the parameter out.
	namespace string
	isOmitted bool
	// configs and naming are the versions of the API over which clients use the spelling.
	configs, naming []*api.Version
}

// Over gRPC, official clients never omit the namespace, and for naming the empty one is another; see naming.lifecycle.namespace-literal.
var spellings = []spelling{
	{name: "absent", isOmitted: true, configs: suites.HTTP, naming: suites.HTTP},
	{name: "empty", configs: api.Versions(), naming: suites.HTTP},
	{name: "named", namespace: api.DefaultNamespace, configs: api.Versions(), naming: suites.HTTP},
}

func defaultNamespace() (scenarios []scenario) {
	for _, sp := range spellings {
		scenarios = slices.Concat(scenarios, suites.Over(sp.configs, sp.ofConfigs), suites.Over(sp.naming, sp.ofInstances))
	}
	return scenarios
}

// in returns a request over HTTP with the spelling in a parameter of its query or its form.
func (sp spelling) in(r api.Request, parameter string) api.Request {
	values := &r.Query
	if r.Form != nil {
		values = &r.Form
	}
	*values = maps.Clone(*values)
	values.Set(parameter, sp.namespace)
	if sp.isOmitted {
		values.Del(parameter)
	}
	return r
}

// forConfigs is in for the parameter of a version. Requests over gRPC have the namespace of the configuration already.
func (sp spelling) forConfigs(v *api.Version, r api.Request) api.Request {
	switch v {
	case api.GRPC:
		return r
	case api.V1:
		return sp.in(r, "tenant")
	}
	return sp.in(r, "namespaceId")
}

// longPoll has the namespace as a fourth field, which the Python client also sends if it is empty.
func (sp spelling) longPoll(known api.KnownConfig) api.Request {
	const hold, parameter = 30 * time.Second, "Listening-Configs"
	r := api.LongPoll(hold, known)
	if sp.namespace == "" && !sp.isOmitted {
		r.Form = url.Values{parameter: {strings.Replace(r.Form.Get(parameter), "\x01", "\x02\x01", 1)}}
	}
	return r
}

// ofConfigs lets a client with the spelling and one without a namespace work on the same configuration.
func (sp spelling) ofConfigs(v *api.Version) scenario {
	const first, second, third = "step=1", "step=2", "step=3"
	const arrivalTime = 500 * time.Millisecond // of a long poll at the server
	notification := map[*api.Version]string{api.V1: client.PollAnswer, api.GRPC: client.ConfigChange}[v]
	return scenario{
		ID:          "namespace.default-configs-" + sp.name,
		Description: "A client reads, listens to, publishes and removes a configuration of the default namespace, which is " + sp.name + ".",
		Run: func(s *client.Session) {
			plain := s.SetUp().Configs("plain", v)
			spelled := s.Configs("client", v)
			config := s.NewConfig("config")
			config.Namespace = ""
			asSpelled := config
			asSpelled.Namespace = sp.namespace
			plain.Put("publish", config, first)
			spelled.Send("read", sp.forConfigs(v, v.GetConfig(asSpelled)))
			if notification != "" {
				known := api.KnownConfig{Config: asSpelled, MD5: api.MD5(first)}
				if v == api.GRPC {
					spelled.Listen("listen", known)
				} else {
					spelled.Poll("listen", sp.longPoll(known))
				}
				s.Sleep(arrivalTime)
				spelled.AwaitChange(func() { plain.Publish("change", config, second) })
			}
			s.DeleteConfigAtEnd(asSpelled) // a wrong server takes it for another one
			spelled.Write("replace", sp.forConfigs(v, v.PublishConfig(asSpelled, third)))
			plain.Await("replaced", config, third)
			spelled.Write("remove", sp.forConfigs(v, v.DeleteConfig(asSpelled)))
			plain.Await("removed", config, "")
		},
		Checks: []suites.Check{
			expect(sp.requirement("configs")+"-*", match.ServeConfig("plain.publish-read", first), match.ServeConfig("client.read", first),
				match.Acknowledge("client.replace"), match.ServeConfig("plain.replaced", third),
				match.Acknowledge("client.remove"), match.ReportNoConfig("plain.removed")),
			check(sp.requirement("listeners")+"-*", func(g gomega.Gomega, h engine.History) {
				want := api.Config{Namespace: sp.namespace, Group: client.ConfigGroup, DataID: match.Fact(h, "config")}
				g.Expect(h).To(match.ReceiveMessage("client."+notification).Since("plain.change").
					Where("with "+want.DataID+" as the client has named it", func(a match.Answer) bool {
						return slices.Equal(a.ChangedConfigs(), []api.Config{want})
					}))
			}).Over([]*api.Version{api.V1, api.GRPC}),
		},
	}
}

// requirement returns the name of a check. The name public has separate requirements, because only Nacos 3 fulfils them.
func (sp spelling) requirement(subject string) string {
	if sp.namespace != "" {
		return "named-" + subject + "." + sp.name
	}
	return "default-" + subject + "." + sp.name
}

// ofInstances sends each operation with the spelling, and reads its effect as the Java client does.
func (sp spelling) ofInstances(v *api.Version) scenario {
	return scenario{
		ID:          "namespace.default-instances-" + sp.name,
		Description: "An instance of the default namespace, which is " + sp.name + ", is registered, read, renewed, updated and deregistered.",
		Run: func(s *client.Session) {
			service := s.ServiceBeside(api.Service{Namespace: api.DefaultNamespace, Group: api.DefaultGroup}, "default")
			i := s.NewInstance(s.CleanUpAfter(service)).With("ephemeral", "true")
			spelled := s.OnlyPlaced()
			send := func(step string, r api.Request) { spelled.Send(step, sp.in(r, "namespaceId")) }
			spelled.RegisterAs("register", sp.in(v.Register(i), "namespaceId"))
			s.AwaitVisible(until.Listed(s.List, i))
			s.List("registered", i.Service)
			send("list", v.ListInstances(i.Service))
			send("beat", v.Beat(i))
			send("get-instance", v.GetInstance(i))
			send("get-service", v.GetService(i.Service))
			send("update", v.Update(i.With("weight", "2")))
			send("deregister", v.Deregister(i))
			s.AwaitVisible(until.Gone(s.List, i))
			s.List("deregistered", i.Service)
		},
		Checks: []suites.Check{
			check("default-instances."+sp.name+"-*", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("registered").ShowingOnly(h, "instance"))
				g.Expect(h).To(match.HaveResponse("list").ShowingOnly(h, "instance"))
				g.Expect(h).To(match.HaveResponse("beat").ForKnownInstance())
				g.Expect(h).To(match.HaveResponse("deregistered").ShowingOnly(h))
			}),
			check("default-administration."+sp.name+"-*", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("registered").ShowingOnly(h, "instance"))
				ip, _, _ := strings.Cut(match.Fact(h, "instance"), ":")
				g.Expect(h).To(match.HaveResponse("get-instance").WithContent("ip", ip))
				g.Expect(h).To(match.HaveResponse("get-service").Containing(match.Fact(h, "service")).WithStatus(http.StatusOK))
				g.Expect(h).To(match.Acknowledge("update"))
			}),
		},
	}
}
