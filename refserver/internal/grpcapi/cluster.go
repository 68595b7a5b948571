package grpcapi

import (
	"errors"
	"net/http"
	"strconv"

	"github.com/nacos-tck/nacos-tck/wire"
)

// Requests that servers send to each other. This server has no peers: it returns its own data and stores none of theirs.

// missingIdentityText is the answer to a request without the identity header.
const missingIdentityText = "Invalid server identity key or value, Please make sure set `nacos.core.auth.server.identity.key` and " +
	"`nacos.core.auth.server.identity.value`, or open `nacos.core.auth.enable.userAgentAuthWhite`"

// betweenServers returns the handler of a type of Requests.BetweenServers.
func (s *Server) betweenServers(name string) handler {
	switch name {
	case "ServerLoaderInfoRequest":
		return clusterHandler(s, wire.ServerLoaderInfoResponse{}, s.loaderInfo)
	case "ServerReloadRequest":
		return clusterHandler(s, wire.ServerReloadResponse{}, s.reloadServer)
	case "DistroDataRequest":
		return clusterHandler(s, wire.DistroDataResponse{}, s.distroData)
	case "MemberReportRequest":
		return clusterHandler(s, wire.MemberReportResponse{}, s.memberReport)
	default:
		return clusterHandler(s, wire.ConfigChangeClusterSyncResponse{}, s.configSync)
	}
}

// clusterHandler returns a handler that checks the identity header on lines that do so.
func clusterHandler[T any, R request[T]](s *Server, typed any, run func(call, R) (any, *errorResponse)) handler {
	return serve(s, typed, func(c call, r R) (any, *errorResponse) {
		if s.asksIdentity() && !s.isServer(c.headers) {
			return nil, &errorResponse{code: http.StatusForbidden, message: new(wire.Text(missingIdentityText)), typed: typed}
		}
		return run(c, r)
	})
}

// loaderInfo returns the number of connected clients. It does not measure the load of the machine.
func (s *Server) loaderInfo(call, *wire.ServerLoaderInfoRequest) (any, *errorResponse) {
	metrics := map[string]string{
		"conCount": strconv.Itoa(s.count(anyClient)), "sdkConCount": strconv.Itoa(s.count(Meta.SDK)), "load": "0.0", "cpu": "0.0",
	}
	if rule := s.LimitRule(); rule != "" {
		metrics["limitRule"] = rule
	}
	return wire.ServerLoaderInfoResponse{Response: wire.OK(), LoaderMetrics: metrics}, nil
}

// minKept is the part of the SDK clients that stay connected, whatever a peer requests.
const minKept = 0.9

// reloadServer ejects SDK clients until a given number is left, but at most a tenth of them.
// Source: nacos 2.5.1 core/src/main/java/com/alibaba/nacos/core/remote/core/ServerReloaderRequestHandler.java:49-65,
// RemoteUtils.java:34.
func (s *Server) reloadServer(_ call, r *wire.ServerReloadRequest) (any, *errorResponse) {
	sdk := s.count(Meta.SDK)
	answer := wire.ServerReloadResponse{Response: wire.OK()}
	if sdk <= int(r.ReloadCount) {
		answer.Message = new(wire.Text("ignore"))
		return answer, nil
	}
	s.EjectClients(max(int(r.ReloadCount), int(float64(sdk)*minKept)), text(r.ReloadServer))
	answer.Message = new(wire.Text("ok"))
	return answer, nil
}

// distroData rejects the data of peers.
func (s *Server) distroData(call, *wire.DistroDataRequest) (any, *errorResponse) {
	answer := wire.DistroDataResponse{Response: wire.Response{
		ResultCode: wire.CodeFail, ErrorCode: wire.CodeFail, Message: new(wire.Text("handle distro request with exception")),
	}}
	if s.line.Requests.DistroFailureSucceeds {
		answer.ResultCode = wire.CodeSuccess
		answer.Success = true
	}
	return answer, nil
}

// memberReport rejects peers.
func (s *Server) memberReport(_ call, r *wire.MemberReportRequest) (any, *errorResponse) {
	switch {
	case r.Node == nil:
		return nil, nullPointer("the node")
	case text(r.Node.IP) == "" || r.Node.Port < 0:
		return wire.MemberReportResponse{Response: wire.Response{
			ResultCode: wire.CodeFail, ErrorCode: http.StatusBadRequest, Message: new(wire.Text("Node information is illegal")),
		}}, nil
	}
	return nil, domainErrorResponse(errors.New("this server runs standalone and accepts no members"))
}
