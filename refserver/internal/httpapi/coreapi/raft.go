package coreapi

import (
	"bytes"
	"encoding/json"
	"net"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/internal/cluster"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/jackson"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/wire"
)

func v1Raft(c call) (any, error) { return c.raft("CoreOpsController") }
func v2Raft(c call) (any, error) { return c.raft("v2.CoreOpsV2Controller") }

// raft runs a command for one Raft group or for all.
func (c call) raft(controller string) (any, error) {
	var command map[string]wire.Text
	method := coreMethod(controller + ".raftOps(java.util.Map<java.lang.String, java.lang.String>)")
	if err := c.ReadBody(method, jackson.TextMap, &command); err != nil {
		return nil, err
	}
	if refusal := c.raftRefusal(command); refusal != "" {
		return c.RestOf(http.StatusInternalServerError, refusal, nil), nil
	}
	return c.Rest(nil), nil
}

// raftRefusal returns why a command fails, empty if it succeeds. Only doSnapshot has an effect.
// Source: nacos 2.5.1 core/src/main/java/com/alibaba/nacos/core/distributed/raft/utils/JRaftOps.java:38-160; measured.
func (c call) raftRefusal(command map[string]wire.Text) string {
	known := c.raftGroupNames()
	if name, ok := command["groupId"]; ok && !slices.Contains(known, string(name)) {
		return "not this raft group : " + string(name)
	}
	if len(known) == 0 {
		return ""
	}
	text, given := command["value"]
	value := string(text)
	itself := value == c.selfMember().raftAddress()
	name := "null"
	if text, ok := command["command"]; ok {
		name = string(text)
	}
	if name == "resetPeers" && !c.B.Operations.ResetsPeers {
		return "Not support command : " + name
	}
	switch name {
	case "transferLeader", "doSnapshot":
		switch {
		case !isPeerAddress(value):
			return "Null peer"
		case itself && name == "doSnapshot":
			return c.snapshot()
		case itself:
			return ""
		case name == "doSnapshot":
			return c.snapshotAt(value)
		}
		return "Not in current configuration"
	case "removePeer":
		return ""
	case "restRaftCluster":
		if !itself {
			return "handleRequest internal error"
		}
		return ""
	case "removePeers", "changePeers", "resetPeers":
		switch {
		case !given:
			return `Cannot invoke "String.split(String)" because "peers" is null`
		case name != "removePeers" && !isPeerAddress(value):
			return `Cannot invoke "com.alipay.sofa.jraft.entity.PeerId.toString()" because "peer" is null`
		}
		return ""
	default:
		return "Not support command : " + name
	}
}

// snapshot returns why no snapshot was written, or "".
func (c call) snapshot() string {
	if c.Snapshot != nil {
		if err := c.Snapshot(); err != nil {
			return err.Error()
		}
	}
	return ""
}

// snapshotAt makes another member write a snapshot. It returns why that member has not, or "".
func (c call) snapshotAt(peer string) string {
	const answerTime = 5 * time.Second
	unreachable := "Fail to init channel to " + peer
	all := c.allMembers()
	at := slices.IndexFunc(all, func(m cluster.Member) bool {
		host, _, port := raftAddress(m.Address)
		return net.JoinHostPort(host, port) == peer
	})
	if c.Cluster == nil || at < 0 {
		return unreachable
	}

	command, _ := json.Marshal(map[string]string{"command": "doSnapshot", "value": peer}) // strings always encode
	request, err := http.NewRequestWithContext(c.Context(), http.MethodPost, "http://"+all[at].Address+c.URL.RequestURI(), bytes.NewReader(command))
	if err != nil {
		return unreachable
	}
	request.RequestURI = c.RequestURI
	request.Header = c.Request.Header.Clone() // with the login

	response, err := c.Cluster.Peers().Forward(all[at].Address, request, answerTime)
	if err != nil || response.Status != http.StatusOK {
		return unreachable
	}

	var result struct{ Message string }
	_ = json.Unmarshal(response.Body, &result) // a success has no message
	return result.Message
}

// isPeerAddress reports whether a text is the address of a Raft member.
func isPeerAddress(text string) bool {
	host, port, ok := strings.Cut(text, ":")
	_, err := web.Number(port)
	return ok && host != "" && err == nil
}
