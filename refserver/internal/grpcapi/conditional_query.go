package grpcapi

import "github.com/nacos-tck/nacos-tck/wire"

// conditionalQuery is configQuery without the content if the client has it already.
// Source: ConfigQueryRequest and ConfigQueryResponse of nacos-client 3.3.0; not measured.
func (s *Server) conditionalQuery(c call, r *wire.ConfigQueryRequest) (any, *errorResponse) {
	answer, refusal := s.configQuery(c, r)
	found, ok := answer.(wire.ConfigQueryResponse)
	if !ok || found.MD5 == nil || text(found.MD5) != text(r.LocalMD5) {
		return answer, refusal
	}
	return wire.ConfigQueryResponse{
		Response: failed(wire.CodeConfigNotModified, ""),
		MD5:      found.MD5, ContentType: found.ContentType, LastModified: found.LastModified,
	}, nil
}
