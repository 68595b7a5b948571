package sequence

import (
	"cmp"
	"encoding/json"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

var (
	aService  = []string{namespace, group, service, spelling}
	anAddress = []string{namespace, group, service, spelling, cluster, address}
	itsData   = []string{weight, metadata, enabled}
)

const registerBatch = "register-batch"

// operatorWrites change an instance for all clients that have registered it.
var operatorWrites = []string{"update", "update-partly", "update-metadata", "delete-metadata"}

var instanceWrites = []*Operation{
	write("register", 30, func(v *api.Version, c Call) api.Request {
		return v.Register(c.instance())
	}).creating().of(anAddress, itsData).with(lifetime, healthy, timeout, interval, Connection),
	write("deregister", 10, func(v *api.Version, c Call) api.Request {
		return v.Deregister(c.address())
	}).sending("deregister", "deregister-own").of(anAddress).with(lifetime, Connection),
	write(registerBatch, 4, func(_ *api.Version, c Call) api.Request {
		return api.RegisterBatch(c.service(), append(c.neighbours(), c.instance())...)
	}).creating().of(anAddress, itsData).with(others, Connection),
	write("register-persistent", 2, func(_ *api.Version, c Call) api.Request {
		return api.RegisterPersistent(c.instance())
	}).creating().of(anAddress, itsData).with(Connection),
	write("deregister-persistent", 2, func(_ *api.Version, c Call) api.Request {
		return api.DeregisterPersistent(c.address())
	}).of(anAddress).with(Connection),
	write("update", 10, func(v *api.Version, c Call) api.Request {
		return v.Update(c.instance())
	}).of(anAddress, itsData).with(lifetime, timeout, interval),
	write("update-partly", 4, func(v *api.Version, c Call) api.Request {
		return v.PartialUpdate(c.instance())
	}).sending("update-partly.v1", "update-partly.v3").of(anAddress, itsData).with(lifetime),
	write("update-metadata", 3, func(v *api.Version, c Call) api.Request {
		return v.UpdateMetadata(c.service(), cmp.Or(c.metadata(nil), `{"version":"4"}`), c.batch()...)
	}).of(aService).with(metadata, scope),
	write("delete-metadata", 2, func(v *api.Version, c Call) api.Request {
		return v.DeleteMetadata(c.service(), `{"version":""}`, c.batch()...)
	}).of(aService).with(scope),
	write("beat", 5, func(v *api.Version, c Call) api.Request {
		return v.Beat(c.address())
	}).sending("beat", "renew").of(anAddress),
	write("full-beat", 4, func(v *api.Version, c Call) api.Request {
		data := map[string]any{"cluster": c.cluster(), "metadata": c.pairs(c.timeouts()), "weight": nil}
		if c.With[weight] != "" {
			data["weight"] = json.Number(c.With[weight])
		}
		r := v.FullBeat(c.address(), data)
		if c.With[metadata] == "malformed" {
			return r.With("beat", malformedJSON)
		}
		return r
	}).sending("beat").creating().of(anAddress).with(weight, metadata, timeout, interval),
	write("set-health", 3, func(v *api.Version, c Call) api.Request {
		return v.SetHealth(c.address(), c.With[healthy] == "")
	}).of(anAddress).with(healthy),
}

var serviceWrites = []*Operation{
	write("create-service", 7, func(v *api.Version, c Call) api.Request {
		return v.CreateService(c.service(), c.settings())
	}).creating().of(aService).with(lifetime, threshold, metadata, selector),
	write("update-service", 6, func(v *api.Version, c Call) api.Request {
		return v.UpdateService(c.service(), c.settings())
	}).of(aService).with(threshold, metadata, selector),
	write("delete-service", 5, func(v *api.Version, c Call) api.Request {
		return v.DeleteService(c.service())
	}).of(aService),
	// Any other checker would change the health of persistent instances at a random moment.
	write("update-cluster", 2, func(v *api.Version, c Call) api.Request {
		return v.UpdateCluster(c.service(), c.cluster(), api.HealthChecks{Checker: `{"type":"NONE"}`})
	}).of(aService).with(cluster),
	write(Subscribe, 12, func(_ *api.Version, c Call) api.Request {
		return api.Subscribe(c.service(), true, c.clusters()...)
	}).creating().of(aService).with(clusters, Connection),
	write("unsubscribe", 3, func(_ *api.Version, c Call) api.Request {
		return api.Subscribe(c.service(), false, c.clusters()...)
	}).of(aService).with(clusters, Connection),
	write(Close, 3, nil).undescribed(api.GRPC).with(Connection),
}

var namingReads = []*Operation{
	read("list-instances", func(v *api.Version, c Call) api.Request {
		r := v.ListInstances(c.service(), c.clusters()...)
		switch c.With[healthyOnly] {
		case "true":
			return r.With(healthyOnly, "true")
		case "absent":
			return r.Without(healthyOnly)
		}
		return r
	}).often(8).of(aService).with(clusters, healthyOnly),
	read("list-statuses", func(v *api.Version, c Call) api.Request {
		return v.ListAllInstances(c.service())
	}).sending("list-statuses", "list-instances.v3").of(aService),
	read("list-cluster", func(v *api.Version, c Call) api.Request {
		return v.ListCluster(c.service(), c.cluster())
	}).sending("list-cluster", "list-instances.v3").of(aService).with(cluster),
	read("get-instance", func(v *api.Version, c Call) api.Request {
		return v.GetInstance(c.address())
	}).of(anAddress),
	read("get-service", func(v *api.Version, c Call) api.Request {
		return v.GetService(c.service())
	}).of(aService),
	read("list-services", func(v *api.Version, c Call) api.Request {
		if c.With[page] != "" {
			return v.ListServices(c.ownGroup()).With("pageNo", c.With[page])
		}
		return v.ListServices(c.ownGroup())
	}).sending("list-services", "summarize-services.v3").often(3).with(namespace, page),
	read("summarize-services", func(v *api.Version, c Call) api.Request {
		return v.SummarizeServices(c.ownGroup())
	}).sending("summarize-services.v1").with(namespace),
	read("list-selector-types", func(v *api.Version, _ Call) api.Request {
		return v.ListSelectorTypes()
	}).onlyAfter("create-service"),
	read("list-subscribers", func(v *api.Version, c Call) api.Request {
		return v.ListSubscribers(c.service())
	}).of(aService).onlyAfter(Subscribe),
	read("list-publishers", func(v *api.Version, c Call) api.Request {
		return v.ListPublishers(c.address())
	}).of(anAddress).onlyAfter("register"),
	read(Pushes, nil).undescribed(api.GRPC).often(0).onlyAfter(Subscribe),
}

// batch returns the instances that a change of metadata names, none for all of the service.
func (c Call) batch() []api.Instance {
	if c.With[scope] == "" {
		return nil
	}
	return []api.Instance{c.address()}
}

func (c Call) settings() map[string]string {
	settings := map[string]string{"protectThreshold": cmp.Or(c.With[threshold], "0")}
	if text := c.metadata(nil); text != "" {
		settings[metadata] = text
	}
	if c.With[selector] != "" {
		settings[selector] = selectors[c.With[selector]]
	}
	if ephemeral, isGiven := c.address().Params["ephemeral"]; isGiven {
		settings["ephemeral"] = ephemeral
	}
	return settings
}
