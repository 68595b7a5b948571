package lifecycle

import (
	"fmt"
	"maps"
	"net/http"
	"strconv"
	"strings"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// invalidRequest is a registration that must be refused: one parameter is changed, or left out when the value is empty.
type invalidRequest struct {
	step, param, value string
	status             int
	// text is the whole body, or the text of the error if the API has codes and the code is not 0.
	text string
	// byLine is true if the catalogue has the status for each line, and the text for APIs without codes. Otherwise it has the code.
	byLine bool
	code   int
}

// The invalid requests by requirement.
var (
	missing = []invalidRequest{
		{byLine: true, step: "no-service", param: "serviceName", code: 10000, text: "Required parameter 'serviceName' type String is not present"},
		{byLine: true, step: "no-ip", param: "ip", code: 10000, text: "Required parameter 'ip' type String is not present"},
		{byLine: true, step: "no-port", param: "port", code: 10000, text: "Required parameter 'port' type Integer is not present"},
	}
	badWeights = []invalidRequest{
		{byLine: true, step: "weight-negative", param: "weight", value: "-0.1", code: 21001, text: weightText},
		{byLine: true, step: "weight-too-large", param: "weight", value: "10000.1", code: 21001, text: weightText},
	}
	badPorts = []invalidRequest{
		{step: "port-no-number", param: "port", value: "abc", status: 400, text: portText},
		{step: "port-negative", param: "port", value: "-1", status: 400, text: portText},
		{step: "port-too-large", param: "port", value: "65536", status: 400, text: portText},
	}
	badClusters = []invalidRequest{
		{byLine: true, step: "cluster-underscore", param: "clusterName", value: "a_b", code: 21004, text: clusterText},
	}
	badCharacters = []invalidRequest{
		{step: "service-blank", param: "serviceName", value: "a b", status: 400, text: illegal("serviceName")},
		{step: "service-cjk", param: "serviceName", value: "a服务", status: 400, text: illegal("serviceName")},
		{step: "group-blank", param: "groupName", value: "a b", status: 400, text: illegal("group")},
		{step: "namespace-dot", param: "namespaceId", value: "a.b", status: 400, text: illegal("namespaceId/tenant")},
		{step: "ip-blank", param: "ip", value: "not an ip", status: 400, text: illegal("ip")},
		{step: "cluster-blank", param: "clusterName", value: "a b", status: 400, text: illegal("cluster")},
	}
	badLengths = []invalidRequest{
		{step: "service-long", param: "serviceName", value: strings.Repeat("s", 513), status: 400, text: tooLong("serviceName", 512)},
		{step: "group-long", param: "groupName", value: strings.Repeat("g", 129), status: 400, text: tooLong("group", 128)},
		{step: "namespace-long", param: "namespaceId", value: strings.Repeat("n", 65), status: 400, text: tooLong("namespaceId/tenant", 64)},
		{step: "cluster-long", param: "clusterName", value: strings.Repeat("c", 65), status: 400, text: tooLong("cluster", 64)},
	}
	longMetadata = []invalidRequest{
		{step: "metadata-long", param: "metadata", value: "k=" + strings.Repeat("v", 1024), status: 400, text: tooLong("Metadata", 1024)},
	}
	badMetadata = []invalidRequest{
		{step: "metadata-no-value", param: "metadata", value: "abc", status: 500, text: "metadata format incorrect:abc"},
		{step: "metadata-nested", param: "metadata", value: `{"a":{"b":1}}`, status: 500, text: `metadata format incorrect:{"a":{"b":1}}`},
	}
)

const (
	weightText  = "instance format invalid: The weights range from 0.0 to 10000.0"
	portText    = "Param 'port' is illegal, the value should be between 0 and 65535."
	clusterText = "Instance 'clusterName' should be characters with only 0-9a-zA-Z-. (current: a_b)"
)

func illegal(param string) string {
	return fmt.Sprintf("Param '%s' is illegal, illegal characters should not appear in the param.", param)
}

func tooLong(param string, most int) string {
	return fmt.Sprintf("Param '%s' is illegal, the param length should not exceed %d.", param, most)
}

// invalid lists the invalid requests by requirement.
var invalid = []struct {
	requirement string
	list        []invalidRequest
}{
	{"missing-parameter", missing}, {"weight-bounds", badWeights}, {"port-bounds", badPorts}, {"cluster-characters", badClusters},
	{"name-characters", badCharacters}, {"name-lengths", badLengths}, {"metadata-length", longMetadata}, {"metadata-syntax", badMetadata},
}

// refusals sends registrations with one invalid parameter each, and a valid one.
func refusals() scenario {
	var checks []suites.Check
	for _, r := range invalid {
		checks = append(checks,
			check(r.requirement+"-refused", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("after").Showing(h, "instance", "it", func(match.Host) bool { return true }))
				for _, b := range r.list {
					g.Expect(h).To(match.HaveResponse(b.step).Satisfying("a refusal", func(a match.Answer) bool {
						return a.Status >= 400 || isHidden(h, a)
					}))
					g.Expect(h).To(match.HaveResponse("after").Satisfying("nothing at the address of "+b.step, func(a match.Answer) bool {
						return !a.Mentions(match.Fact(h, "address of "+b.step))
					}))
				}
			}),
			check(r.requirement+"-text", func(g gomega.Gomega, h engine.History) {
				for _, b := range r.list {
					g.Expect(h).To(b.refused(h))
				}
			}))
	}
	return scenario{
		ID:          "lifecycle.refusals",
		Description: "Registrations with one invalid parameter each are sent beside a valid one.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			if s.HasAuthentication() {
				s.RecordValue("login", "yes")
			}
			i := s.NewInstance(s.NewService("refusals"))
			s.Register("register", i)
			for _, r := range invalid {
				for _, b := range r.list {
					wrong := api.Instance{Service: i.Service, IP: s.IP(8080), Port: 8080}
					s.RecordValue("address of "+b.step, wrong.IP)
					request := s.API.Register(wrong).Without(b.param)
					if b.value != "" {
						request = request.With(b.param, b.value)
					}
					s.RegisterAs(b.step, request)
				}
			}
			s.WaitOutVisibilityLimit() // the refused instances must not appear
			s.List("after", i.Service)
		},
		Checks: checks,
	}
}

// isHidden reports whether the answer is the empty success that replaces some errors over v3 when authentication is on.
func isHidden(h engine.History, a match.Answer) bool {
	return a.API == api.V3 && match.Fact(h, "login") != "" && a.Status == http.StatusOK && a.Body == ""
}

// refused matches the exact error.
func (b invalidRequest) refused(h engine.History) *match.ResponseMatcher {
	answer := match.HaveResponse(b.step)
	switch {
	case b.byLine:
		plain := suites.Text(h, "{param}", b.param, "{value}", b.value)
		return answer.RefusedAs(match.Refusal{Code: b.code, Text: b.text, PlainText: plain}).WithStatus(suites.Status(h))
	case b.status == http.StatusInternalServerError && match.Fact(h, "login") != "":
		return answer.Satisfying(fmt.Sprintf("status %d and %s", b.status, b.text), func(a match.Answer) bool {
			return a.Status == b.status && a.Mentions(b.text) || isHidden(h, a)
		})
	case b.status == http.StatusInternalServerError:
		return answer.Containing(b.text).WithStatus(b.status)
	}
	return answer.RefusedAs(match.Refusal{Code: suites.Number(h, "code"), Text: b.text}).WithStatus(b.status)
}

// bounds registers instances whose parameters are just valid.
func bounds() scenario {
	shown := func(requirement, fact, text string, test func(match.Host) bool) suites.Check {
		return check(requirement, func(g gomega.Gomega, h engine.History) {
			g.Expect(h).To(match.HaveResponse("after").Showing(h, fact, text, test))
		})
	}
	return scenario{
		ID:          "lifecycle.bounds",
		Description: "Instances are registered with the least and the greatest weight, the last port, metadata in both notations and in other scripts, as disabled, in another cluster, with a number as id, and in a form.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			service := s.NewService("bounds")
			add := func(fact string, port int, param, value string) {
				i := api.Instance{Service: service, IP: s.IP(port), Port: port}
				s.RecordValue(fact, i.Address())
				s.Register("register", i.With(param, value))
			}
			add("lightest", 8080, "weight", "0")
			add("heaviest", 8080, "weight", "10000")
			add("tiny", 8080, "weight", "0.001")
			add("last-port", 65535, "weight", "1")
			add("json", 8080, "metadata", `{"a":1,"b":true}`)
			add("pairs", 8080, "metadata", "a=1,b=true")
			add("longest", 8080, "metadata", `{"k":"`+strings.Repeat("v", 1023)+`"}`)
			add("words", 8080, "metadata", specialCharactersJSON)
			add("disabled", 8080, "enabled", "false")
			add("elsewhere", 8080, "clusterName", "c2")
			add("numbered", 8080, "metadata", `{"preserved.instance.id.generator":"snowflake"}`)
			s.RegisterAs("register-formed", s.API.Register(s.NewInstanceAs("formed", service).With("weight", "2")).InForm())
			s.WaitOutVisibilityLimit() // the disabled instance must not appear
			s.List("after", service)
			s.Send("statuses", s.API.ListAllInstances(service))
		},
		Checks: []suites.Check{
			shown("metadata-text-kept", "words", "its metadata", func(x match.Host) bool { return maps.Equal(x.Metadata, specialCharacters) }),
			shown("registration-in-form", "formed", "weight 2", func(x match.Host) bool { return x.Weight == 2 }),
			check("disabled-not-listed", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(inStatuses(h, "disabled"))
				g.Expect(h).To(match.HaveResponse("after").WithStatus(http.StatusOK).Satisfying("a view without it", without(h, "disabled")))
			}),
			check("list-without-cluster.v3", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("after").ShowingAs(h, "elsewhere", api.Healthy))
			}),
			check("weight-bounds-inclusive", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("after").
					Showing(h, "lightest", "weight 0", func(x match.Host) bool { return x.Raw["weight"] == 0.0 }).
					Showing(h, "heaviest", "weight 10000", func(x match.Host) bool { return x.Weight == 10000 }))
			}),
			shown("instance-id-generator.v1", "numbered", "an id that begins with a number", func(x match.Host) bool {
				number, _, _ := strings.Cut(x.InstanceID, "#")
				_, err := strconv.Atoi(number)
				return err == nil
			}),
			shown("weight-kept", "tiny", "weight 0.001", func(x match.Host) bool { return x.Weight == 0.001 }),
			shown("port-bounds-inclusive", "last-port", "it", func(match.Host) bool { return true }),
			check("metadata-notations", func(g gomega.Gomega, h engine.History) {
				both := func(x match.Host) bool {
					return len(x.Metadata) == 2 && x.Metadata["a"] == "1" && x.Metadata["b"] == "true"
				}
				g.Expect(h).To(match.HaveResponse("after").
					Showing(h, "json", "a = 1 and b = true", both).Showing(h, "pairs", "a = 1 and b = true", both))
			}),
			shown("metadata-length-inclusive", "longest", "all 1024 characters", func(x match.Host) bool { return len(x.Metadata["k"]) == 1023 }),
		},
	}
}

// refusalOverGRPC sends invalid requests on a connection that is set up.
func refusalOverGRPC() scenario {
	typed := func(name, step, text string) suites.Check {
		return expect(name, match.HaveResponse("a."+step).WithProperty("message", "Param check invalid:"+text).
			WithProperty("resultCode", 500).WithProperty("errorCode", 400).WithType("InstanceResponse"))
	}
	thrown := func(name, step string, code int, text string) suites.Check {
		return expect(name, match.HaveResponse("a."+step).WithProperty("message", text).
			WithProperty("resultCode", code).WithProperty("errorCode", code).WithType("ErrorResponse"))
	}
	return scenario{
		ID:          "lifecycle.refusals.grpc",
		Description: "Instance requests with one invalid property each are sent on one gRPC connection beside a valid one.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewServiceIn("public", "refusals"))
			c := s.Connect("a")
			c.Register("register", i)
			send := func(step string, change func(r *wire.InstanceRequest)) {
				p := api.Instance{IP: s.IP(8080), Port: 8080}.Payload()
				r := wire.InstanceRequest{
					Request: wire.NewRequest(wire.ModuleNaming), ServiceRef: i.Service.Ref(),
					Type: new(wire.Text(wire.VerbRegister)), Instance: &p,
				}
				change(&r)
				c.Request(step, r)
			}
			send("unknown-verb", func(r *wire.InstanceRequest) { r.Type = new(wire.Text("publishInstance")) })
			batch := api.RegisterBatch(i.Service).Payload.(wire.BatchInstanceRequest)
			batch.Type = new(wire.Text(wire.VerbDeregister))
			c.Request("batch-deregistration", batch)
			send("no-instance", func(r *wire.InstanceRequest) { r.Instance = nil })
			send("group-blank", func(r *wire.InstanceRequest) { r.GroupName = new(wire.Text("a b")) })
			send("port-too-large", func(r *wire.InstanceRequest) { r.Instance.Port = 65536 })
			send("cluster-underscore", func(r *wire.InstanceRequest) { r.Instance.ClusterName = new(wire.Text("a_b")) })
			send("metadata-long", func(r *wire.InstanceRequest) {
				r.Instance.Metadata = map[string]wire.Text{"k": wire.Text(strings.Repeat("v", 1024))}
			})
			s.WaitOutVisibilityLimit() // the requests must have no effect
			c.Query("after", i.Service)
		},
		Checks: []suites.Check{
			check("refused-without-effect", func(g gomega.Gomega, h engine.History) {
				for _, step := range []string{"unknown-verb", "no-instance", "group-blank", "port-too-large", "cluster-underscore", "metadata-long"} {
					g.Expect(h).To(match.HaveResponse("a."+step).Satisfying("a refusal", func(a match.Answer) bool {
						code, found := a.JSON()["resultCode"].(float64)
						return found && code != 200
					}))
				}
				g.Expect(h).To(match.HaveResponse("a.after").ShowingOnly(h, "instance"))
			}),
			check("unknown-verb", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("a.unknown-verb").WithType("ErrorResponse").WithProperty("errorCode", 400).
					WithProperty("resultCode", suites.Number(h, "result")).WithProperty("message", "Unsupported request type publishInstance"))
			}),
			thrown("unknown-verb.grpc-batch", "batch-deregistration", 400, "Unsupported request type deregisterInstance"),
			expect("missing-instance", match.HaveResponse("a.no-instance").WithType("ErrorResponse").WithProperty("errorCode", 400)),
			typed("name-characters-text", "group-blank", illegal("group")),
			typed("port-bounds-text", "port-too-large", portText),
			thrown("cluster-characters-text", "cluster-underscore", 400, clusterText),
			typed("metadata-length-text", "metadata-long", tooLong("Metadata", 1024)),
		},
	}
}

// routes sends requests with paths and methods that v1 does not have.
func routes() scenario {
	send := func(s *client.Session, name, method, path string) {
		s.Send(name, api.Request{HTTPRequest: wire.HTTPRequest{Method: method, Path: path}, Feature: s.API.Client})
	}
	return scenario{
		ID:          "lifecycle.routes.v1",
		Description: "Requests are sent to a path and with a method that v1 does not have.",
		Run: func(s *client.Session) {
			send(s, "unknown-path", http.MethodGet, "/v1/ns/instances")
			send(s, "unknown-method", http.MethodPost, "/v1/ns/service/names")
		},
		Checks: []suites.Check{
			expect("unknown-route",
				match.HaveResponse("unknown-path").WithStatus(http.StatusNotImplemented).Containing("no such api:GET:"),
				match.HaveResponse("unknown-method").WithStatus(http.StatusNotImplemented).Containing("no such api:POST:")),
		},
	}
}
