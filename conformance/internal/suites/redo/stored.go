package redo

import (
	"strconv"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// StoredData is the id of the scenario that needs a server with a data directory.
const StoredData = "redo.stored-data"

// settleTime is how long a restarted server that shows its instances may take for its other data.
const settleTime = 10 * time.Second

// storedData restarts a server that has what no client restores.
func storedData() scenario {
	return scenario{
		ID: StoredData,
		Description: "A service is created with three persistent instances, of which one deregisters. An operator updates an unhealthy one, and an " +
			"ephemeral instance. The server restarts, and the ephemeral instance registers again.",
		APIs:  suites.AnyHTTP,
		Class: engine.Exclusive,
		Run:   restartWithData,
		Checks: []suites.Check{
			check("persistent-survives.restart", func(g gomega.Gomega, h engine.History) {
				for _, list := range []string{"persistent-before", "persistent-after"} {
					g.Expect(h).To(match.HaveResponse(list).ShowingOnly(h, "kept", "persistent").ShowingWeight(h, "kept", 3).ShowingMetadata(h, "kept", "a=1"))
				}
			}).Of("lifecycle"),
			check("restart-keeps-health.restart", func(g gomega.Gomega, h engine.History) {
				for _, list := range []string{"health-before", "health-after"} {
					g.Expect(h).To(match.HaveResponse(list).ShowingAs(h, "kept", api.Healthy).ShowingAs(h, "persistent", api.Unhealthy))
				}
			}).Of("health"),
			updateSurvives("persistent"),
			updateSurvives("ephemeral"),
			expect("settings-survive.restart",
				match.HaveResponse("create").Succeeding(),
				match.HaveResponse("settings").WithStatus(200).WithContent("protectThreshold", 0.5).WithContent("metadata", map[string]string{"b": "1"}),
			).Of("service"),
		},
	}
}

func restartWithData(s *client.Session) {
	service := s.NewService("stored")
	s.TryPrepareService("create", service, map[string]string{"protectThreshold": "0.5", "metadata": `{"b":"1"}`})
	s.Send("unchecked", s.API.UpdateCluster(service, api.DefaultCluster, api.HealthChecks{Checker: `{"type":"NONE"}`}))
	register := func(name string, in api.Service, ephemeral string) api.Instance {
		i := s.NewInstanceAs(name, in).With("ephemeral", ephemeral).With("weight", "3").With("metadata", `{"a":"1"}`)
		s.Register("register-"+name, i.With("healthy", strconv.FormatBool(name != "persistent")))
		return i
	}
	kept := register("kept", service, "false")
	removed := register("removed", service, "false")
	persistent := register("persistent", service, "false")
	ephemeral := register("ephemeral", s.NewService("updated"), "true")
	s.AwaitVisible(until.Listed(s.List, kept, removed, persistent, ephemeral))
	s.Update("update-persistent", persistent.With("weight", "2").With("metadata", `{"a":"2"}`))
	s.Update("update-ephemeral", ephemeral.With("weight", "2").With("metadata", `{"a":"2"}`))
	s.Deregister("deregister", removed)
	s.WaitOutVisibilityLimit() // no read shows when the server has stored the changes
	s.List("persistent-before", service)
	s.List("ephemeral-before", ephemeral.Service)

	s.Send("health-before", s.API.ListAllInstances(service))
	s.RestartServer()
	s.Register("register-again", ephemeral)
	s.AwaitLoaded(func() bool {
		isLoaded := s.SampleList(service).State(kept.Address()).IsPresent()
		if !isLoaded {
			s.Register("register-while-loading", ephemeral) // or it would expire
		}
		return isLoaded
	})

	end := s.Now().Add(settleTime) // the first health checks come before it
	isUpdated := func(i api.Instance) bool {
		list := s.SampleList(i.Service)
		host, _ := list.Host(i.Address())
		return host.Weight == 2 && !list.State(removed.Address()).IsPresent()
	}
	s.WatchEvery(time.Second, settleTime, func() bool {
		hasSettings := s.Sample("service", s.API.GetService(service)).Content()["protectThreshold"] == 0.5
		return hasSettings && isUpdated(persistent) && isUpdated(ephemeral)
	})
	s.List("persistent-after", service)
	s.List("ephemeral-after", ephemeral.Service)
	s.Send("settings", s.API.GetService(service))
	s.Repeat(time.Second, max(0, end.Sub(s.Now())), func() { s.Sample("health-after", s.API.ListAllInstances(service)) })
}

// updateSurvives expects the values of the operator for the instance of the kind, before and after the restart.
func updateSurvives(kind string) suites.Check {
	return check("update-survives."+kind, func(g gomega.Gomega, h engine.History) {
		g.Expect(h).To(match.HaveResponse("update-" + kind).Succeeding())
		for _, list := range []string{kind + "-before", kind + "-after"} {
			g.Expect(h).To(match.HaveResponse(list).ShowingWeight(h, kind, 2).ShowingMetadata(h, kind, "a=2"))
		}
	}).Of("metadata")
}
