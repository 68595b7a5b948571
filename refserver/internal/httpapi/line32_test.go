package httpapi_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/internal/apitest"
)

// TestLine32 has the answers of Nacos 3.2.2 that older releases do not give.
func TestLine32(t *testing.T) {
	const (
		admin   = "/nacos/v3/admin"
		client  = "/nacos/v3/client/ns/instance"
		config  = admin + "/cs/config"
		gray    = config + "/gray?dataId=d&groupName=g"
		console = "/v3/console/ns/instance"
		other   = "&ip=10.0.0.1&port=80&clusterName=other&ephemeral=false"
	)
	type request struct {
		request, body string
		status        int
		part          string
	}
	apitest.Story(t, func(h *apitest.Handler) {
		for _, r := range []request{
			{"GET " + client + "/list?serviceName=s&namespaceId=a%20b", "", 400, `"code":20002`},
			{"POST " + admin + "/ns/instance?serviceName=s" + other, "", 200, `"ok"`},
			{"GET " + client + "/list?serviceName=s", "", 200, `"clusterName":"other"`},
			{"GET " + admin + "/ns/instance/list?serviceName=s", "", 200, `"clusterName":"other"`},
			{"GET " + admin + "/ns/instance/list?serviceName=s&clusterName=x", "", 404, `"code":30000`},

			{"PUT " + admin + "/ns/health/instance?serviceName=s&healthy=false" + other, "", 400, "still working"},
			{"PUT " + admin + "/ns/cluster?serviceName=s&clusterName=other&checkPort=80&useInstancePort4Check=true&healthChecker=%7B%22type%22%3A%22NONE%22%7D", "", 200, "ok"},
			{"PUT " + admin + "/ns/health/instance?serviceName=s&healthy=false" + other, "", 200, "ok"},
			{"GET " + admin + "/ns/instance/list?serviceName=s", "", 200, `"healthy":false`},
			{"PUT " + admin + "/ns/health/instance?serviceName=s&healthy=true" + other, "", 200, "ok"},
			{"GET " + admin + "/ns/instance/list?serviceName=s", "", 200, `"healthy":true`},

			{"console GET " + console + "/list?serviceName=s&pageNo=0", "", 400, `"code":20002`},
			{"console GET " + console + "/list?serviceName=s", "", 200, `"totalCount":1`},
			{"console DELETE " + console + "?serviceName=s&ip=10.0.0.1&port=80&ephemeral=true", "", 400, `"code":20002`},
			{"console DELETE " + console + "?serviceName=s&port=80", "", 400, `"code":10000`},
			{"console DELETE " + console + "?serviceName=s" + other, "", 200, "ok"},
			{"GET " + client + "/list?serviceName=s", "", 200, `"data":[]`},

			{"POST " + gray + "&content=c&grayRuleExp=region%3Dhz&grayVersion=1.0.0", "", 400, `'grayName'`},
			{"POST " + gray + "&content=c&grayName=v&grayVersion=1.0.0", "", 400, `'grayRuleExp'`},
			{"POST " + gray + "&content=c&grayName=..&grayRuleExp=region%3Dhz&grayVersion=1.0.0", "", 400, `"code":20002`},
			{"POST " + gray + "&content=c&grayName=v&grayRuleExp=region&grayVersion=1.0.0", "", 400, `"code":20011`},
			{"POST " + gray + "&content=c&grayName=v&grayRuleExp=region%3Dhz&grayVersion=2", "", 400, `"code":20012`},
			{"POST " + gray + "&content=c&grayName=v&grayRuleExp=region%3Dhz&grayVersion=1.0.0", "", 200, `"data":true`},
			{"GET " + gray + "&grayName=v", "", 200, `\"type\":\"tagv2\"`},
			{"GET " + gray + "&grayName=w", "", 404, `"code":20004`},
			{"DELETE " + gray + "&grayName=v", "", 500, `"code":30000`}, // the variant is removed all the same
			{"GET " + gray + "&grayName=v", "", 404, `"code":20004`},

			{"POST " + config + "?dataId=d&groupName=g&content=c&desc=old&configTags=a", "", 200, "true"},
			{"GET " + config + "/list?configTags=a", "", 200, `"md5":"4a8a08f09d37b73795649038408b5f33"`},
			{"PUT " + config + "/metadata?dataId=d&groupName=g&configTags=b,c", "", 200, "true"},
			{"GET " + config + "?dataId=d&groupName=g", "", 200, `"desc":"old"`},
			{"GET " + config + "?dataId=d&groupName=g", "", 200, `"configTags":"b,c"`},
			{"POST " + config + "?dataId=d&groupName=g&content=c2", "", 200, "true"},
			{"GET " + config + "?dataId=d&groupName=g", "", 200, `"desc":"old"`},
			{"POST " + config + "?dataId=" + strings.Repeat("d", 256) + "&groupName=g&content=c", "", 410, `"code":30000`},

			{"GET " + admin + "/cs/metrics/cluster?ip=127.0.0.1&dataId=d&groupName=g", "", 200, `"data":{},"complete":true}`},
			{"POST " + admin + "/core/ops/raft", `{"command":"doSnapshot"}`, 400, `"code":10000`},
			{"PUT " + admin + "/core/ops/log", `{"logName":"core"}`, 400, `"code":10000`},
			{"PUT " + admin + "/core/ops/log", `{"logName":"core","logLevel":"INFO"}`, 200, `"code":0`},
		} {
			line, onConsole := strings.CutPrefix(r.request, "console ")
			method, target, _ := strings.Cut(line, " ")
			var handler http.Handler = h
			if onConsole {
				handler = h.Console()
			}
			w := apitest.SendBody(handler, method, target, r.body)
			if w.Code != r.status || !strings.Contains(w.Body.String(), r.part) {
				t.Errorf("%s %s:\nexpected %d with %s\nfound    %d %s", r.request, r.body, r.status, r.part, w.Code, w.Body)
			}
			time.Sleep(time.Second) // until what was written is visible
		}
	}, apitest.On(behaviour.Line32))
}
