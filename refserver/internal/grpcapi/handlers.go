package grpcapi

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"reflect"
	"slices"

	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/grpcpb"
)

// newHandlers returns the handlers of the line by request type.
func (s *Server) newHandlers() map[string]handler {
	table := map[string]handler{
		"HealthCheckRequest":       serve(s, nil, s.healthCheck),
		"InstanceRequest":          serve(s, wire.InstanceResponse{}, s.instance),
		"ServiceQueryRequest":      serve(s, wire.QueryServiceResponse{}, s.query),
		"ServiceListRequest":       serve(s, wire.ServiceListResponse{}, s.list),
		"SubscribeServiceRequest":  serve(s, wire.SubscribeServiceResponse{}, s.subscribe),
		"ConfigQueryRequest":       serve(s, wire.ConfigQueryResponse{}, s.configQuery),
		"ConfigPublishRequest":     serve(s, wire.ConfigPublishResponse{}, s.configPublish),
		"ConfigRemoveRequest":      serve(s, wire.ConfigRemoveResponse{}, s.configRemove),
		"ConfigBatchListenRequest": serve(s, wire.ConfigChangeBatchListenResponse{ChangedConfigs: []wire.ConfigRef{}}, s.configListen),
	}
	if s.line.Config.Watched {
		table["ConfigFuzzyWatchRequest"] = serve(s, wire.ConfigFuzzyWatchResponse{}, s.configWatch)
	}
	if s.line.Requests.Batches {
		table["BatchInstanceRequest"] = serve(s, wire.BatchInstanceResponse{}, s.batch)
	}
	if s.line.Requests.Persistent {
		table["PersistentInstanceRequest"] = serve(s, wire.InstanceResponse{}, s.persistent)
	}
	if s.line.Watch.Served {
		table["NamingFuzzyWatchRequest"] = serve(s, wire.NamingFuzzyWatchResponse{}, s.watch)
	}
	if s.line.Locks.Served {
		table["LockOperationRequest"] = serve(s, nil, s.lock)
	}
	if s.ownedLocks != nil {
		table["LockOperationRequest"] = serve(s, nil, s.ownedLock)
	}
	if s.line.Requests.ConditionalQueries {
		table["ConfigQueryRequest"] = serve(s, wire.ConfigQueryResponse{}, s.conditionalQuery)
	}
	if s.line.Requests.MCP {
		maps.Copy(table, s.mcpHandlers())
	}
	if s.line.Requests.Agents {
		maps.Copy(table, s.agentHandlers())
	}
	for _, name := range s.line.Requests.BetweenServers {
		table[name] = s.betweenServers(name)
	}
	return table
}

// call is the connection and the headers of a request.
type call struct {
	*connection
	headers map[string]string
}

// request is a pointer to a payload type.
type request[T any] interface {
	*T
	Common() *wire.Request
}

// serve returns a handler: it decodes the body, refreshes the connection, checks permissions and parameters, and calls run. If a
// check fails, the response has the type of typed, or is an ErrorResponse if that is nil.
func serve[T any, R request[T]](s *Server, typed any, run func(call, R) (any, *errorResponse)) handler {
	return func(c *connection, p *grpcpb.Payload) (any, *errorResponse) {
		r := R(new(T))
		if err := s.parse(p, r, r.Common()); err != nil {
			return nil, err
		}
		if s.b.HealthCheckRefreshes {
			c.touch()
		}
		if r.Common().Headers == nil && slices.Contains(s.line.Requests.HeaderApps, c.client().App) {
			return nil, nullPointer("the map of headers")
		}
		if refusal := s.authorize(p, r, r.Common().Headers); refusal != nil { // before the check: measured 2.5.1, 3.0.3
			refusal.typed = typed
			return nil, refusal
		}
		if s.naming.InOldMode() && isNaming(r) {
			return nil, &errorResponse{code: wire.CodeFail, message: new(oldModeText), typed: typed}
		}
		if s.b.ChecksParameters {
			if text := s.checkParams(r); text != "" {
				return nil, &errorResponse{code: wire.CodeInvalidParam, message: new(wire.Text("Param check invalid:" + text)), typed: typed}
			}
		}
		return run(call{c, p.GetMetadata().GetHeaders()}, r)
	}
}

// oldModeText is the refusal of naming requests in 1.x mode. Source: nacos 2.0.4 N/remote/rpc/filter/GrpcRequestFilter.java:45.
const oldModeText wire.Text = "Nacos cluster is running with 1.X mode, can't accept gRPC request temporarily. " +
	"Please check the server status or close Double write to force open 2.0 mode. Detail https://nacos.io/en-us/docs/2.0.0-upgrading.html."

// isNaming reports whether a request is one of the naming requests of line 2.0.
func isNaming(r any) bool {
	switch r.(type) {
	case *wire.InstanceRequest, *wire.ServiceQueryRequest, *wire.ServiceListRequest, *wire.SubscribeServiceRequest:
		return true
	}
	return false
}

func (s *Server) parse(p *grpcpb.Payload, r any, common *wire.Request) *errorResponse {
	withHeaders := len(p.GetMetadata().GetHeaders()) > 0
	common.Headers = noHeaders
	switch err := wire.Decode(p, r); {
	case errors.Is(err, wire.ErrNull):
		return newErrorResponse(s.b.UnparsableCode, "Invalid request")
	case err != nil:
		s.log.Debug("malformed body", "type", p.GetMetadata().GetType(), "error", err)
		return s.unparsable(p)
	case overflowsInt32(r) || !s.validEnums(r) || s.line.Requests.RejectsUnknownProperties && hasUnknownProperty(p, r):
		return s.unparsable(p)
	case withHeaders && common.Headers == nil:
		return newErrorResponse(s.b.UnparsableCode, `Cannot invoke "java.util.Map.putAll(java.util.Map)" because "this.headers" is null`)
	}
	return nil
}

// hasUnknownProperty reports whether the body has a property that the type of r does not have.
func hasUnknownProperty(p *grpcpb.Payload, r any) bool {
	d := json.NewDecoder(bytes.NewReader(p.GetBody().GetValue()))
	d.DisallowUnknownFields()
	return d.Decode(reflect.New(reflect.TypeOf(r).Elem()).Interface()) != nil
}

// noHeaders is the default of the headers in a body.
var noHeaders = map[string]string{}

// unparsable returns the response to a body that cannot be decoded.
func (s *Server) unparsable(p *grpcpb.Payload) *errorResponse {
	class := ""
	if s.line.Requests.NamesClass {
		class = "for class [" + javaClass(p.GetMetadata().GetType()) + "] "
	}
	return newErrorResponse(s.b.UnparsableCode, "errCode: 101, errMsg: Nacos deserialize "+class+"failed.  ")
}

// overflowsInt32 reports whether a number of a request does not fit 32 bits.
func overflowsInt32(r any) bool {
	beyond := func(n wire.Int) bool { return n != wire.Int(int32(n)) }
	ofInstance := func(in *wire.Instance) bool { return in != nil && beyond(in.Port) }
	switch r := r.(type) {
	case *wire.InstanceRequest:
		return ofInstance(r.Instance)
	case *wire.PersistentInstanceRequest:
		return ofInstance(r.Instance)
	case *wire.BatchInstanceRequest:
		return slices.ContainsFunc(r.Instances, ofInstance)
	case *wire.ServiceQueryRequest:
		return beyond(r.UDPPort)
	case *wire.ServiceListRequest:
		return beyond(r.PageNo) || beyond(r.PageSize)
	}
	return false
}

// validEnums reports whether the enum values of a request exist.
func (s *Server) validEnums(r any) bool {
	l, ok := r.(*wire.LockOperationRequest)
	if !ok || l.LockOperationEnum == nil {
		return true
	}
	_, known := s.lockOperation(*l.LockOperationEnum)
	return known
}

func (s *Server) healthCheck(call, *wire.HealthCheckRequest) (any, *errorResponse) {
	answer := wire.HealthCheckResponse{Response: wire.OK()}
	answer.ResultCode = wire.Int(s.b.HealthCheckCode)
	return answer, nil
}

// keyOf returns the service in a request. It does not change the names.
func (s *Server) keyOf(r wire.ServiceRef) naming.ServiceKey {
	key := naming.ServiceKey{Namespace: text(r.Namespace), Group: text(r.GroupName), Name: text(r.ServiceName)}
	if key.Namespace == "" && s.b.DefaultsNamespace {
		key.Namespace = s.line.Registration.DefaultNamespace
	}
	return key
}

func text(t *wire.Text) string {
	if t == nil {
		return ""
	}
	return string(*t)
}

// requireNames rejects blank names in writes, on lines that check them.
func (s *Server) requireNames(r wire.ServiceRef) *errorResponse {
	if !s.line.Requests.ChecksNames {
		return nil
	}
	return refuseBlankNames(r, s.b.BlankNameCode)
}

func refuseBlankNames(r wire.ServiceRef, code int) *errorResponse {
	for _, n := range [...]struct{ name, value string }{{"serviceName", text(r.ServiceName)}, {"groupName", text(r.GroupName)}} {
		if java.IsBlank(n.value) {
			return thrownResponse(code, fmt.Sprintf("Param '%s' is illegal, %s is blank", n.name, n.name))
		}
	}
	return nil
}

// requireOperation rejects unknown verbs.
func requireOperation(verb *wire.Text, known ...string) *errorResponse {
	if verb == nil {
		return nullPointer("the type")
	}
	if !slices.Contains(known, string(*verb)) {
		return thrownResponse(http.StatusBadRequest, "Unsupported request type "+string(*verb))
	}
	return nil
}

// outcome returns the response to a write. On some lines, writes of connections that are not naming clients succeed without
// effect.
func (s *Server) outcome(err error, answer any) (any, *errorResponse) {
	if err == nil {
		return answer, nil
	}
	var e *naming.Error
	if errors.As(err, &e) && e.Status == naming.CodeClientDisconnected && !s.b.RefusesStrangers {
		return answer, nil
	}
	return nil, domainErrorResponse(err)
}

// echoOperation returns the verb for the response, nil on lines that do not repeat it.
func (s *Server) echoOperation(verb *wire.Text) *wire.Text {
	if !s.b.EchoesVerb {
		return nil
	}
	return verb
}
