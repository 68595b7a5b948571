package coreapi

import (
	"net/http"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/cluster"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/spring"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
	"github.com/nacos-tck/nacos-tck/wire"
)

func v1Self(c call) (any, error)     { return c.Rest(c.own()), nil }
func v1Nodes(c call) (any, error)    { return c.Rest(c.oldMembers(c.Params["keyword"], "")), nil }
func v1OwnState(c call) (any, error) { return c.Rest(memberUp), nil }
func v2OwnState(call) (any, error)   { return memberUp, nil }

func v1Addresses(c call) (any, error) {
	var all []string
	for _, m := range c.allMembers() {
		all = append(all, m.Address)
	}
	return c.Rest(all), nil
}

// reported is a server in a report to this one.
type reported struct {
	IP      wire.Text `json:"ip"`
	Port    *wire.Int `json:"port"`
	Address wire.Text `json:"address"`
}

// v1Report receives the report of another server and ignores it.
func v1Report(c call) (any, error) {
	var r reported
	err := c.ReadBody(coreMethod("NacosClusterController.report("+memberClass+")"), memberShape, &r)
	switch {
	case err != nil:
		return nil, err
	case java.IsBlank(string(r.IP)) || java.IsBlank(string(r.Address)) || r.Port == nil || *r.Port == -1:
		return c.RestOf(http.StatusBadRequest, "Node information is illegal", nil), nil
	case c.B.Operations.ReportsSelf:
		return c.Rest(string(web.Encode(c.own()))), nil
	case slices.ContainsFunc(c.allMembers(), func(m cluster.Member) bool { return m.Address == string(r.Address) }):
		return c.Rest("true"), nil
	}
	return c.Rest("false"), nil
}

// coreMethod returns a method of a core controller as Spring's messages name it.
func coreMethod(method string) string {
	return "com.alibaba.nacos.common.model.RestResult<java.lang.String> com.alibaba.nacos.core.controller." + method
}

// lookupError returns the error message for a type of member lookup, empty if it is valid.
func lookupError(kind string) string {
	if kind == "file" || kind == "address-server" {
		return ""
	}
	return "The addressing mode exists : " + kind + ", just support : [[file, address-server]]"
}

func v1Lookup(c call) (any, error) {
	kind, err := c.Params.Present("type")
	if err != nil {
		return nil, err
	}
	return c.chooseLookup(kind), nil
}

// chooseLookup sets how the members of the cluster are found. This has no effect on a standalone server.
func (c call) chooseLookup(kind string) any {
	if text := lookupError(kind); text != "" {
		return c.RestOf(http.StatusInternalServerError, text, nil)
	}
	return c.Rest(nil)
}

func v1Leave(c call) (any, error) {
	b := c.B.Operations
	parameters := "java.util.Collection<java.lang.String>"
	if b.RemovesQuietly {
		parameters += ",java.lang.Boolean"
	}
	var leaving []wire.Text
	method := coreMethod("NacosClusterController.leave(" + parameters + ") throws java.lang.Exception")
	if err := c.ReadBody(method, namesShape, &leaving); err != nil {
		return nil, err
	}
	if b.RemovesQuietly {
		if _, err := spring.BoxedBoolean.Read(c.Params, "notifyOtherMembers", true); err != nil {
			return nil, err
		}
	}
	if !b.RemovesMembers {
		return c.RestOf(http.StatusMethodNotAllowed, "/v1/core/cluster/server/leave API not allow to use temporarily.", nil), nil
	}
	return c.Rest("ok"), nil
}

// membersMethod is the start of a controller's method in Spring's messages.
const membersMethod = "com.alibaba.nacos.api.model.v2.Result<java.lang.Boolean> com.alibaba.nacos.core.controller."

// v2UpdateMembers receives a list of other servers and ignores it.
func v2UpdateMembers(c call) (any, error) {
	controller := "v2.NacosClusterControllerV2"
	if strings.HasPrefix(c.Path, "/v3/") {
		controller = "v3.NacosClusterControllerV3"
	}
	var nodes []reported
	method := membersMethod + controller + ".updateNodes(java.util.List<" + memberClass + ">) throws com.alibaba.nacos.api.exception.api.NacosApiException"
	if err := c.ReadBody(method, membersShape, &nodes); err != nil {
		return nil, err
	}
	if len(nodes) == 0 {
		return nil, missingParam("nodes")
	}
	return true, nil
}

func v2Remove(c call) (any, error) {
	if _, ok := c.Params["addresses"]; !ok {
		return nil, &spring.Missing{Name: "addresses", Kind: "List"}
	}
	return web.NoEnvelope{Value: c.RestOf(http.StatusMethodNotAllowed, "DELETE /v2/core/cluster/nodes API not allow to use temporarily.", nil)}, nil
}

func v1DistroStatus(c call) (any, error) {
	if c.Params.Or("action", "view") != "view" {
		return struct{}{}, nil
	}
	return map[string][]peerMember{"status": c.peers()}, nil
}

func peerServers(c call) (any, error) {
	healthy, err := spring.Boolean.ReadStrict(c.Params, "healthy", false)
	all := slices.DeleteFunc(c.peers(), func(m peerMember) bool { return healthy && m.State != memberUp })
	return map[string][]peerMember{"servers": all}, err
}
