package api

import (
	"encoding/json"
	"net/http"

	"github.com/nacos-tck/nacos-tck/wire"
)

func (v *Version) get(path string) Request { return v.admin(http.MethodGet, path, nil) }

// GetState reads the version and the modes of the server, in v1 and v3.
func (v *Version) GetState() Request { return v.get(v.routes.state) }

// GetLiveness asks whether the server runs.
func (v *Version) GetLiveness() Request { return v.get(v.routes.liveness) }

// GetReadiness asks whether the server has loaded its data.
func (v *Version) GetReadiness() Request { return v.get(v.routes.readiness) }

// GetMetrics reads the status of naming and, with onlyStatus=false, its counters.
func (v *Version) GetMetrics() Request { return v.get(v.routes.metrics) }

// GetResponsible reads which node is responsible for the address in the parameters ip and port, in v1 and v3.
func (v *Version) GetResponsible() Request { return v.get(v.routes.responsible) }

// InspectClients reads a route below that of naming clients, such as "/list", in v2 and v3.
func (v *Version) InspectClients(route string) Request { return v.get(v.routes.clients + route) }

// GetPushState reads the counters of pushes. Only v1 has them.
func GetPushState() Request { return V1.get("/v1/ns/operator/push/state") }

// GetConsoleState is GetState at the console of 3.x.
func GetConsoleState() Request { return V3.get("/v3/console/server/state") }

// GetUpgradeMetrics reads whether a node of 2.0 or 2.1 has left the mode of 1.x: the property upgraded.
func GetUpgradeMetrics() Request { return V1.get("/v1/ns/upgrade/ops/metrics").With("json", "true") }

// ListServicesByNamespace reads the names of all services over v1, also in namespaces that were never created. The parameter expr
// selects names by a regular expression.
func ListServicesByNamespace() Request {
	return Request{HTTPRequest: wire.HTTPRequest{Method: http.MethodGet, Path: "/v1/ns/service/names"}}
}

// ServicesByNamespace returns the names in the answer to ListServicesByNamespace, nil for any other answer.
func (a Answer) ServicesByNamespace() map[string][]string {
	var names struct {
		Services map[string][]string
		Renamed  map[string][]string `json:"META-INF/services"` // the same property in other releases
	}
	if json.Unmarshal([]byte(a.Body), &names) != nil {
		return nil
	}
	if names.Renamed != nil {
		return names.Renamed
	}
	return names.Services
}

// WriteRaftSnapshot makes the member write a snapshot of each Raft group.
func (v *Version) WriteRaftSnapshot(m Member) Request {
	return v.raftCommand(map[string]string{"command": "doSnapshot", "value": m.RaftAddress})
}

// WriteRaftSnapshotOf makes the member write a snapshot of one Raft group. Any node passes the command on to that member, and answers
// when the snapshot is complete. V3 answers with success also if the snapshot has failed.
// Source: nacos 3.0.3 core/src/main/java/com/alibaba/nacos/core/controller/v3/CoreOpsControllerV3.java:79.
func (v *Version) WriteRaftSnapshotOf(m Member, group string) Request {
	return v.raftCommand(map[string]string{"command": "doSnapshot", "groupId": group, "value": m.RaftAddress})
}

func (v *Version) raftCommand(fields map[string]string) Request {
	command, _ := json.Marshal(fields) // strings always encode
	r := v.admin(http.MethodPost, v.routes.raft, nil)
	r.Body = string(command)
	r.Header = map[string]string{"Content-Type": "application/json"}
	return r
}
