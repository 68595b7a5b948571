package auth

import (
	"net/http"
	"slices"
	"strings"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// otherWrites returns the writes that the table of operations lacks. Only callers who may not write send them. On a server that
// accepts them, they succeed in this order, and concern only the data of the scenario or nothing at all.
func otherWrites(v *api.Version, d data) (all []operation) {
	add := func(name string, r api.Request) { all = append(all, operation{name: name, writes: true, request: r}) }
	if v == api.GRPC {
		add("register-batch", api.RegisterBatch(d.intruder.Service, d.intruder))
		add("register-persistent", api.RegisterPersistent(d.persistent))
		add("deregister-persistent", api.DeregisterPersistent(d.persistent))
		return all
	}
	service := d.persistent.Service
	settings := map[string]string{"protectThreshold": "0.5", "ephemeral": "false"}
	add("create-service", v.CreateService(service, settings))
	add("update-service", v.UpdateService(service, settings))
	add("register-persistent", v.Register(d.persistent))
	if v.UpdateCluster != nil {
		add("update-cluster", v.UpdateCluster(service, api.DefaultCluster, api.HealthChecks{Checker: `{"type":"NONE"}`}))
	}
	add("set-health", v.SetHealth(d.persistent, false))
	if v.PartialUpdate != nil {
		add("partial-update", v.PartialUpdate(d.persistent.With("weight", "2")))
	}
	add("update-metadata", v.UpdateMetadata(d.instance.Service, `{"owner":"caller"}`, d.instance))
	add("delete-metadata", v.DeleteMetadata(d.instance.Service, `{"owner":"caller"}`, d.instance))
	add("deregister-persistent", v.Deregister(d.persistent))
	add("delete-service", v.DeleteService(service))
	add("set-switch", v.SetSwitch("tckUnknownSwitch", "true"))
	if v != api.V2 {
		const unusedID, emptyArchive = "0", ""
		add("delete-beta", v.DeleteBeta(d.config))
		add("delete-by-id", v.DeleteConfigByID(namespace, unusedID))
		add("import", v.ImportConfigs(namespace, emptyArchive, "ABORT"))
	}
	return all
}

// otherWritesCheck returns the check that none of otherWrites gets past the authorization. Other errors pass, because a server need not
// have all these routes.
func otherWritesCheck(v *api.Version, callers []caller, variant string) suites.Check {
	return check("writes-refused."+variant+"-*", func(g gomega.Gomega, h engine.History) {
		rows := inScope(h, otherWrites(v, data{}))
		g.Expect(h).To(match.ServeConfig("admin.publish-read", original)) // the server does not refuse everybody
		var steps []string
		for _, c := range callers {
			for _, o := range rows {
				if !c.mayWrite {
					steps = append(steps, c.name+"."+o.name)
				}
			}
		}
		suites.RequireRecorded(h, steps[0])
		for _, step := range steps {
			g.Expect(h).To(match.HaveResponse(step).Satisfying("a refusal with 403 or 401", func(a match.Answer) bool { return !wasHandled(a.Answer) }))
		}
		if !slices.ContainsFunc(h.Named(steps...).Events(), func(e reports.Event) bool { return match.Read(e).IsRefused() }) {
			h.Decide(reports.Inapplicable, "no-routes", "the server has none of these writes")
		}
	})
}

// wasHandled reports whether a request got past the authorization. The other writes were refused, so its data may be missing: an
// answer that says so counts too, and so does one with status 200 that reports nothing to import or to delete.
func wasHandled(a api.Answer) bool {
	isResult := a.Status == http.StatusOK && a.JSON() != nil
	lacksData := a.IsNotFound() || strings.Contains(a.Body, "health check is still working") // set-health, without update-cluster
	return !a.IsRefused() && (a.Acknowledged() || lacksData || isResult)
}
