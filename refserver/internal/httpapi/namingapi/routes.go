package namingapi

import (
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
)

// Routes of v1 read their parameters themselves (plain), or Spring binds them (bound).
var (
	plain = web.Route{}
	bound = web.Route{Bound: true}
)

// operatorPaths are the two names of the routes for operators.
var operatorPaths = []string{"/operator", "/ops"}

// v1Instances adds the routes of instances below a path.
func v1Instances(t routes, path string) {
	t.Add(path, plain, checkDefault, handlers{
		"POST": register(call.v1Registration), "DELETE": v1Deregister, "PUT": v1Update, "PATCH": v1Patch, "GET": v1Detail, "GET /statuses": v1Statuses,
	})
	t.Add(path, plain, checkList, handlers{"GET /list": list(call.v1ListRequest)})
	t.Add(path, plain, checkBeat, handlers{"PUT /beat": beat(call.v1BeatRequest)})
	t.Add(path, plain, checkBatch, handlers{"PUT /metadata/batch": v1BatchUpdate, "DELETE /metadata/batch": v1BatchDelete})
}

func addV1(t routes, b behaviour.V1) {
	v1Instances(t, "/v1/ns/instance")
	t.Add("/v1/ns", bound, checkDefault, handlers{
		"POST /service": v1CreateService, "DELETE /service": v1DeleteService, "GET /service": v1Service, "GET /service/names": v1ServiceNames,
		"GET /catalog/service": v1CatalogService, "GET /catalog/instances": v1CatalogInstances, "GET /catalog/services": v1CatalogServices,
	})
	t.Add("/v1/ns", plain, checkDefault, handlers{
		"PUT /service": v1UpdateService, "GET /service/list": v1ServiceList, "GET /service/subscribers": v1Subscribers,
		"PUT /cluster": v1UpdateCluster, "PUT /health": v1SetHealth, "PUT /health/instance": v1SetHealth, "GET /health/server": v1HealthServer,
	})
	if b.SelectorTypes {
		t.Add("/v1/ns", plain, checkDefault, handlers{"GET /service/selector/types": v1SelectorTypes})
	}
	if b.Checkers {
		t.Add("/v1/ns", plain, checkDefault, handlers{"GET /health/checkers": v1Checkers})
	}
	for _, operator := range operatorPaths {
		t.Add("/v1/ns"+operator, bound, checkDefault, handlers{
			"GET /switches": v1Switches, "PUT /switches": v1SetSwitch, "GET /metrics": v1Metrics, "GET /push/state": v1PushState, "PUT /log": v1LogLevel,
		})
		if b.ClientMapper {
			t.Add("/v1/ns"+operator, bound, checkDefault, handlers{"GET /distro/client": v1DistroClient})
		}
	}
}

// addAPIRoutes adds the routes of the oldest clients, which call services domains, and the instance routes under another path.
func addAPIRoutes(t routes) {
	v1Instances(t, "/v1/ns/api")
	t.Add("/v1/ns/api", plain, checkDefault, handlers{"GET /allDomNames": v1AllNames})
	t.Add("/v1/ns/api", plain, checkList, handlers{"GET /srvIPXT": named(list(call.v1ListRequest))})
	t.Add("/v1/ns/api", plain, checkBeat, handlers{"GET /clientBeat": named(beat(call.v1BeatRequest))})
}

// addPeers adds the routes between servers of 1.x. A standalone server has no peers, and its first consensus protocol is
// stopped.
func addPeers(t routes) {
	t.Add("/v1/ns/raft", plain, nil, handlers{
		"POST /vote": raftStopped, "POST /beat": raftStopped, "GET /peer": raftStopped, "PUT /datum/reload": raftStopped, "POST /datum": raftStopped,
		"DELETE /datum": raftStopped, "GET /datum": raftStopped, "GET /state": raftStopped, "POST /datum/commit": raftStopped,
		"DELETE /datum/commit": raftStopped, "GET /leader": raftStopped, "GET /listeners": raftStopped,
	})
	t.Add("/v1/ns", plain, nil, handlers{
		"GET /distro/datums": distroDatums, "PUT /distro/datum": distroReceive, "GET /distro/datum": v1Datum, "PUT /distro/checksum": distroVerify,
		"POST /service/status": v1ServiceStatus, "PUT /service/checksum": serviceChecksum, "GET /catalog/rt/service": responseTimes,
	})
	for _, operator := range operatorPaths {
		t.Add("/v1/ns"+operator, plain, nil, handlers{
			"GET /distro/server": responsibleServer, "GET /cluster/state": raftState, "GET /server/status": serverStatusReport,
		})
	}
}

// addUpgrade adds the routes that show the progress of an upgrade from 1.x. Those for services and instances ignore the
// parameter ver: they show the data model of the server's mode, as the other routes do.
func addUpgrade(t routes) {
	t.Add("/v1/ns/upgrade/ops", plain, nil, handlers{
		"GET /metrics":   upgradeMetrics,
		"POST /instance": register(call.v1Registration), "DELETE /instance": v1Deregister, "PUT /instance": v1Update, "GET /instance": v1Detail, "GET /instance/list": list(call.v1ListRequest),
		"POST /service": upgradeCreateService, "DELETE /service": v1DeleteService, "PUT /service": v1UpdateService, "GET /service": v1Service,
		"GET /service/list": v1ServiceList, "GET /service/names": v1ServiceNames,
	})
}

// addV20 adds the v2 routes of 2.0, which differ from later ones: instances have grouped names and no envelope, services are
// named in the path and have the older envelope.
// Source: nacos 2.0.4 N/controllers/InstanceControllerV2.java, ServiceControllerV2.java; measured.
func addV20(t routes) {
	t.Add("/v2/ns", web.Route{Fail: web.FailCore, Bound: true}, nil, handlers{
		"POST /instance": register(call.earlyInstance), "DELETE /instance": deregister(call.earlyInstance), "PUT /instance": earlyUpdate, "PATCH /instance": earlyPatch,
		"GET /instance": earlyDetail, "GET /instance/list": list(call.earlyListRequest), "PUT /instance/beat": beat(call.earlyBeatRequest), "/instance/statuses/*": v2Statuses,
		"PUT /instance/metadata/batch": earlyBatch(setKeys), "DELETE /instance/metadata/batch": earlyBatch(removeKeys),
		"POST /service/*": earlyService(earlyCreate), "DELETE /service/*": earlyService(v2DeleteService), "PUT /service/*": earlyService(earlyChange),
		"GET /service/*": earlyService(v2Service), "GET /service/list": earlyServiceList,
	})
}

func addV2(t routes) {
	t.Add("/v2/ns", web.V2, checkDefault, handlers{
		"POST /instance": v2Register, "DELETE /instance": deregister(call.v2Instance), "PUT /instance": update(call.v2Instance), "PATCH /instance": v2Patch, "GET /instance": v2Detail,
		"/instance/statuses/*": v2Statuses,
		"POST /service":        v2CreateService, "DELETE /service": v2DeleteService, "PUT /service": v2UpdateService, "GET /service": v2Service,
		"GET /service/list": v2ServiceList, "PUT /health": v2SetHealth, "PUT /health/instance": v2SetHealth,
		"GET /client": v2Client, "GET /client/list": v2ClientList, "GET /client/publish/list": v2PublishList, "GET /client/subscribe/list": v2SubscribeList,
		"GET /client/service/publisher/list": v2PublisherList, "GET /client/service/subscriber/list": v2SubscriberList,
	})
	t.Add("/v2/ns/instance", web.V2, checkList, handlers{"GET /list": list(call.v2ListRequest)})
	t.Add("/v2/ns/instance", web.V2, checkBeat, handlers{"PUT /beat": beat(call.v2BeatRequest)})
	t.Add("/v2/ns/instance", web.V2, checkBatch, handlers{"PUT /metadata/batch": v2BatchUpdate, "DELETE /metadata/batch": v2BatchDelete})
	for _, operator := range operatorPaths {
		t.Add("/v2/ns"+operator, web.V2, checkDefault, handlers{"GET /switches": v1Switches, "PUT /switches": v2SetSwitch, "GET /metrics": v2Metrics})
	}
	// Results of the catalogue have the envelope of v2, errors are those of v1.
	t.Add("/v2/ns", web.Route{Enveloped: true, Bound: true}, checkDefault, handlers{"/catalog/instances": v2CatalogInstances})
}

// addV3 adds the v3 routes of the main port, for clients and for administrators.
func addV3(t routes) {
	t.Add("/v3/client/ns/instance", web.V2, checkDefault, handlers{"POST": v3ClientRegister, "DELETE": v3Deregister})
	t.Add("/v3/client/ns/instance", web.V2, checkList, handlers{"GET /list": v3ClientList})

	t.Add("/v3/admin/ns/instance", web.V2, checkDefault, handlers{
		"POST": register(call.v3Instance), "DELETE": v3Deregister, "PUT": update(call.v3Instance), "PUT /partial": v3Patch, "GET": v3Detail,
	})
	t.Add("/v3/admin/ns/instance", web.V2, checkList, handlers{"GET /list": v3List})
	t.Add("/v3/admin/ns/instance", web.V2, checkBatch, handlers{"PUT /metadata/batch": v2BatchUpdate, "DELETE /metadata/batch": v2BatchDelete})
	t.Add("/v3/admin/ns", web.V2, checkDefault, handlers{
		"POST /service": v2CreateService, "DELETE /service": v3DeleteService, "PUT /service": v2UpdateService, "GET /service": v3Service,
		"GET /service/list": v3ServiceList, "GET /service/subscribers": v3Subscribers, "GET /service/selector/types": v3SelectorTypes,
		"GET /client/list": v2ClientList, "GET /client": v3Client, "GET /client/publish/list": v3PublishList, "GET /client/subscribe/list": v3SubscribeList,
		"GET /client/service/publisher/list": v3PublisherList, "GET /client/service/subscriber/list": v3SubscriberList, "GET /client/distro": v1DistroClient,
		"PUT /cluster": v3UpdateCluster, "PUT /health/instance": v3SetHealth, "GET /health/checkers": v1Checkers,
		"GET /ops/switches": v1Switches, "PUT /ops/switches": v2SetSwitch, "GET /ops/metrics": v3Metrics, "PUT /ops/log": v3LogLevel,
	})
}

// addV3Console adds the v3 routes of the console.
func addV3Console(t routes, b behaviour.V3) {
	if b.ConsoleDeregisters {
		t.Add("/v3/console/ns", web.V2, checkDefault, handlers{"DELETE /instance": consoleDeregister})
	}
	t.Add("/v3/console/ns", web.V2, checkDefault, handlers{
		"POST /service": v2CreateService, "DELETE /service": v3DeleteService, "PUT /service": consoleUpdateService, "GET /service": consoleService,
		"GET /service/list": v3ServiceList, "GET /service/subscribers": v3Subscribers, "GET /service/selector/types": v3SelectorTypes,
		"PUT /service/cluster": v3UpdateCluster, "PUT /instance": update(call.consoleInstance), "/instance/list": consoleInstances,
	})
}
