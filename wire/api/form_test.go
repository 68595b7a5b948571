package api_test

import (
	"encoding/json"
	"slices"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

func TestWhatEachFormAdds(t *testing.T) {
	i := api.Instance{Service: api.Service{Name: "orders"}, IP: "10.0.0.1", Port: 80}
	const address = "ip=10.0.0.1&"
	full := api.Form{Base: "full"}

	for name, c := range map[string]struct {
		form    api.Form
		request api.Request
		query   string
	}{
		"bare":             {api.BareForm, api.V1.Register(i), address + "port=80&serviceName=orders"},
		"client":           {api.ClientForm, api.V1.Register(i), address + "metadata=%7B%7D&port=80&serviceName=orders"},
		"given metadata":   {api.ClientForm, api.V1.Register(i.With("metadata", "")), address + "metadata=&port=80&serviceName=orders"},
		"a beat over v3":   {api.ClientForm, api.V3.Beat(i), "heartBeat=true&" + address + "port=80&serviceName=orders"},
		"a partial update": {api.ClientForm, api.V1.PartialUpdate(i), address + "port=80&serviceName=orders"},
		"full over v1": {
			full, api.V1.Deregister(i),
			"ephemeral=true&groupName=DEFAULT_GROUP&" + address + "namespaceId=public&port=80&serviceName=DEFAULT_GROUP%40%40orders",
		},
		"full over v3":    {full, api.V3.GetService(i.Service), "groupName=DEFAULT_GROUP&namespaceId=public&serviceName=orders"},
		"a blank name":    {full, api.V1.GetService(api.Service{}), "groupName=DEFAULT_GROUP&namespaceId=public&serviceName="},
		"a configuration": {full, api.V1.GetConfig(api.Config{DataID: "a"}), "dataId=a&group=DEFAULT_GROUP"},
	} {
		before := c.request.Query.Encode()

		g := NewWithT(t)
		g.Expect(c.form.Apply(c.request).Query.Encode()).To(Equal(c.query), name)
		g.Expect(c.request.Query.Encode()).To(Equal(before), "%s: the given request must not change", name)
	}
}

func TestAFormKeepsTheHeadersOfARequest(t *testing.T) {
	g := NewWithT(t)
	r := api.V1.Deregister(api.Instance{})
	g.Expect(api.BareForm.Apply(r).Header).To(BeEmpty())

	r.Header = map[string]string{"User-Agent": "own"}
	g.Expect(api.ClientForm.Apply(r).Header).To(Equal(map[string]string{
		"User-Agent": "own", "Request-Module": "Naming", "Content-Type": "application/x-www-form-urlencoded",
	}))
}

func TestAWayIsLeftOnlyForOneThatWorks(t *testing.T) {
	g := NewWithT(t)
	ways := api.Ways{Tried: []api.Way{
		{Task: api.Register, Name: "v1", Problem: "refused"}, {Task: api.Register, Name: "grpc"},
		{Task: api.Publish, Name: "v1", Problem: "refused"},
		{Task: api.CreateService, Name: "v1", Problem: "refused"}, {Task: api.CreateService, Name: api.Implicit},
	}}

	g.Expect(ways.Version(api.Register, api.V1)).To(BeIdenticalTo(api.GRPC))
	g.Expect(ways.Version(api.Register, api.V2)).To(BeIdenticalTo(api.V2), "it was not tried")
	g.Expect(ways.Version(api.Publish, api.V1)).To(BeIdenticalTo(api.V1), "no other way works")
	g.Expect(ways.Version(api.CreateService, api.V1)).To(BeNil())
}

func TestAFormKeepsItsJSON(t *testing.T) {
	for _, stored := range []string{`{}`, `{"form":"full"}`, `{"form":{"base":"client","adjustments":{"PUT":["also-in-form"],"PUT /a":null}}}`} {
		var ways api.Ways

		g := NewWithT(t)
		g.Expect(json.Unmarshal([]byte(stored), &ways)).To(Succeed())
		g.Expect(json.Marshal(ways)).To(MatchJSON(stored))
	}
}

func TestEachAdjustmentChangesARequestOnce(t *testing.T) {
	requests := []api.Request{
		api.V1.Register(api.Instance{Service: api.Service{Name: "a"}}), api.V1.Register(api.Instance{Service: api.Service{Group: "g", Name: "a"}}),
		api.V1.PublishConfig(api.Config{DataID: "a"}, "b"), api.V3.PublishConfig(api.Config{Namespace: "n", DataID: "a"}, "b"),
	}

	for _, a := range slices.Concat(api.Copies, api.Moves, api.Additions, api.Removals) {
		form := api.Form{Base: api.ClientForm.Base, Adjustments: map[string][]api.Adjustment{"POST": {a}}}

		g := NewWithT(t)
		g.Expect(slices.ContainsFunc(requests, func(r api.Request) bool { return a.Changes(api.ClientForm.Apply(r)) })).To(BeTrue(), "%s", a)
		for _, r := range requests {
			g.Expect(a.Changes(form.Apply(r))).To(BeFalse(), "%s of %s", a, r.Route())
		}
	}
}
