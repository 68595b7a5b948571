package configapi

import (
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
)

// byParameter serves requests in which a parameter has a value.
type byParameter struct {
	name, value string
	serve       web.Serve[call]
}

// choose returns a handler that serves the first route whose parameter matches, or else the default.
func choose(fallback web.Serve[call], routes ...byParameter) web.Serve[call] {
	return func(c call) (any, error) {
		for _, r := range routes {
			if c.First(r.name) == r.value {
				return r.serve(c)
			}
		}
		return fallback(c)
	}
}

// The operations of the console that share the route /v1/cs/configs with those of clients.
var (
	v1Reads = []byParameter{
		{"show", "all", v1ConfigDetail}, {"search", "accurate", v1SearchAccurate}, {"search", "blur", v1SearchBlur}, {"beta", "true", v1Beta},
		{"export", "true", v1Export}, {"exportV2", "true", v1ExportV2},
	}
	v1Writes   = []byParameter{{"import", "true", v1Import}, {"clone", "true", v1Clone}}
	v1Removals = []byParameter{{"delType", "ids", v1RemoveByIDs}, {"beta", "true", v1StopBeta}}
)

func addV1(t routes, b behaviour.ConfigHTTP) {
	v1 := web.Route{Fail: failConfig, Bound: true}
	t.Add("/v1/cs", v1, checkConfigV1, handlers{
		"GET /configs": choose(v1Query, v1Reads...), "POST /configs": choose(v1Publish, v1Writes...), "DELETE /configs": choose(v1Remove, v1Removals...),

		"GET /configs/catalog": v1ConfigCatalog, "GET /configs/listener": v1Listeners, "GET /listener": v1Listening,
		"GET /history": choose(v1HistoryDetail, byParameter{"search", "accurate", v1HistoryList}), "GET /history/previous": v1HistoryPrevious,
		"GET /capacity": v1Capacity, "POST /capacity": v1SetCapacity,
		"GET /communication/configWatchers": v1Watchers, "GET /communication/watcherConfigs": v1Watched,
	})
	t.Add("/v1/cs", web.Route{Fail: failConfig}, checkPoll, handlers{"POST /configs/listener": v1Poll})
	if b.ListsNamespaces {
		t.Add("/v1/cs", v1, checkConfigV1, handlers{"GET /history/configs": v1NamespaceConfigs})
	}
	if b.HearsMembers {
		t.Add("/v1/cs", v1, checkConfigV1, handlers{"GET /communication/dataChange": v1DataChange})
	}
	if b.ShowsMetrics {
		t.Add("/v1/cs/metrics", v1, checkConfigV1, handlers{"GET /cluster": v1ConfigMetrics, "GET /current": v1ConfigMetrics})
	}
	t.Add("/v1/cs", web.Route{Fail: web.FailCore, Bound: true}, nil, handlers{
		"GET /health": configHealth, "PUT /ops/log": configLog, "POST /ops/localCache": dumped, "GET /ops/derby": derby,
		"POST /ops/data/removal": replaceDerby,
	})
}

func addV2(t routes) {
	t.Add("/v2/cs", web.V2, checkConfig, handlers{
		"GET /config": v2Config, "POST /config": v2PublishConfig, "DELETE /config": v2RemoveConfig,
		"GET /history": v2History, "GET /history/list": v2HistoryList, "GET /history/detail": v2HistoryPair,
		"GET /history/previous": v2PreviousHistory, "GET /history/configs": v2NamespaceConfigs,
	})
	t.Add("/v2/cs", web.V2, checkConfigSearch, handlers{"GET /config/searchDetail": v2SearchDetail})
}

// addV3 adds the v3 routes of the main port, for clients and for administrators.
func addV3(t routes, b behaviour.V3) {
	t.Add("/v3/client/cs", web.Route{Enveloped: true, Bound: true, Fail: web.FailPlain}, checkConfig, handlers{"GET /config": v3ClientConfig})

	t.Add("/v3/admin/cs", web.V2, checkConfig, handlers{
		"GET /config": v3Config, "POST /config": v3PublishConfig, "DELETE /config": v3RemoveConfig, "DELETE /config/batch": v3RemoveConfigs,
		"GET /config/beta": v3Beta, "DELETE /config/beta": v3StopBeta,
		"POST /config/import": v3Import, "GET /config/export": v3Export, "POST /config/clone": v3Clone,
		"GET /config/listener": v3ConfigListeners, "GET /listener": v3ListenedByIP,
		"GET /history": v3History, "GET /history/list": v3HistoryList, "GET /history/previous": v3PreviousHistory, "GET /history/configs": v3NamespaceConfigs,
		"GET /capacity": v3Capacity, "POST /capacity": v3SetCapacity,
		"GET /metrics/ip": v3ClientMetrics, "GET /metrics/cluster": v3ClusterMetrics, "POST /ops/derby/import": v3DerbyImport,
	})
	if b.UpdatesMetadata {
		t.Add("/v3/admin/cs", web.V2, checkConfig, handlers{"PUT /config/metadata": v3UpdateMetadata})
	}
	if b.ServesGrays {
		t.Add("/v3/admin/cs/config/gray", web.V2, checkConfig, handlers{"POST": v3PublishGray, "GET": v3Gray, "DELETE": v3StopGray})
	}
	t.Add("/v3/admin/cs", web.V2, checkConfigSearch, handlers{"GET /config/list": v3SearchConfigs})
	t.Add("/v3/admin/cs/ops", web.V2, nil, handlers{"PUT /log": v3ConfigLog, "POST /localCache": v3Dumped, "GET /derby": v3Derby})
}

// addV3Console adds the v3 routes of the console.
func addV3Console(t routes) {
	t.Add("/v3/console/cs", web.V2, checkConfig, handlers{
		"GET /config": consoleConfig, "POST /config": v3PublishConfig, "DELETE /config": v3RemoveConfig, "DELETE /config/batchDelete": consoleRemoveConfigs,
		"GET /config/beta": consoleBeta, "DELETE /config/beta": consoleStopBeta,
		"POST /config/import": consoleImport, "GET /config/export2": v3Export, "POST /config/clone": consoleClone,
		"GET /config/listener": v3ConfigListeners, "GET /config/listener/ip": consoleListenedByIP,
		"GET /history": v3History, "GET /history/list": v3HistoryList, "GET /history/previous": v3PreviousHistory,
		"GET /history/configs": consoleNamespaceConfigs,
	})
	t.Add("/v3/console/cs/config", web.V2, checkConfigSearch, handlers{"GET /list": consoleConfigs, "GET /searchDetail": v3SearchConfigs})
}
