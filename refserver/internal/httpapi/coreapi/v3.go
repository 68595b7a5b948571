package coreapi

import (
	"cmp"
	"net/http"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/failure"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/jackson"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/wire"
)

func v3CoreLog(c call) (any, error) {
	return nil, c.logBody("com.alibaba.nacos.api.model.v2.Result<java.lang.Void> com.alibaba.nacos.core.controller.v3.CoreOpsControllerV3.updateLog")
}

// v3Raft receives a command for Raft groups. The response has no result.
func v3Raft(c call) (any, error) {
	var body struct {
		Command wire.Text `json:"command"`
		Value   wire.Text `json:"value"`
	}
	const method = "com.alibaba.nacos.api.model.v2.Result<java.lang.String> com.alibaba.nacos.core.controller.v3.CoreOpsControllerV3.raftOps"
	err := c.ReadBody(c.signature(method, raftShape), raftShape, &body)
	err = cmp.Or(err, c.needs("Raft command", body.Command), c.needs("Raft command value", body.Value))
	if err != nil {
		return nil, err
	}

	_ = c.raftRefusal(map[string]wire.Text{"command": body.Command, "value": body.Value}) // this route reports no refusal
	return nil, nil
}

// checksOperations reports whether the route checks the fields of its body.
func (c call) checksOperations() bool {
	return c.B.V3.ChecksOperations && strings.HasPrefix(c.Path, "/v3/")
}

// signature returns the Java method of an operation as error messages have it. A method that checks its body declares an exception.
func (c call) signature(method string, body jackson.Type) string {
	text := method + "(" + body.Class + ")"
	if c.checksOperations() {
		text += " throws com.alibaba.nacos.api.exception.api.NacosApiException"
	}
	return text
}

// needs returns the error for a blank field of a body, on lines that check this.
func (c call) needs(name string, value wire.Text) error {
	if !c.checksOperations() || !web.Blank(string(value)) {
		return nil
	}
	return failure.NewChecked(http.StatusBadRequest, failure.CodeParameterMissing, "%s is required.", name)
}

// v3Lookup sets how the members of the cluster are found. This has no effect on a standalone server.
func v3Lookup(c call) (any, error) {
	kind, ok := c.Params["type"]
	if !ok {
		return nil, missingParam("type")
	}
	if text := lookupError(kind); text != "" {
		return nil, naming.InvalidArgument("%s", text)
	}
	return true, nil
}

// withoutData drops the result of a route, as the loader routes of v3 do.
func withoutData(serve web.Serve[call]) web.Serve[call] {
	return func(c call) (any, error) {
		_, err := serve(c)
		return nil, err
	}
}

// v3Load is the load of the cluster.
type v3Load struct {
	Detail    []v3ServerLoad `json:"detail"`
	Members   int            `json:"memberCount"`
	Metrics   int            `json:"metricsCount"`
	Completed bool           `json:"completed"`
	Max       int            `json:"max"`
	Min       int            `json:"min"`
	Avg       int            `json:"avg"`
	// Threshold is a number as text.
	Threshold string `json:"threshold"`
	Total     int    `json:"total"`
}

type v3ServerLoad struct {
	Address string `json:"address"`
	SDK     int    `json:"sdkConCount"`
	All     int    `json:"conCount"`
	Load    string `json:"load"`
	CPU     string `json:"cpu"`
}

func v3LoaderCluster(c call) (any, error) {
	sum, members := c.load()
	l := v3Load{
		Members: sum.MemberCount, Metrics: sum.Metrics, Completed: sum.Completed, Max: sum.Max, Min: sum.Min, Avg: sum.Avg, Total: sum.Total,
		Threshold: string(web.Encode(sum.Threshold)),
	}
	for _, m := range members {
		l.Detail = append(l.Detail, v3ServerLoad{m.Address, m.SDK, m.All, "0.0", "0.0"})
	}
	return l, nil
}
