package operation

import (
	"context"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/bench/internal/client"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// marker is a configuration, or one more instance in a service of the load, that only ReadBack writes. It holds a version.
type marker struct {
	name      string
	removable bool
	write     func(ctx context.Context, version int64) error
	read      func(ctx context.Context) (version int64, err error)
	close     func() // may be nil
}

const (
	// mostMarkers is the number of markers of a load, unless it has more kinds of data.
	mostMarkers = 4
	// removed is the version of a marker that is not there.
	removed = 0
	// unknown is a version that was never written.
	unknown = -1
	// staleMetadata is the version of an instance that has a newer weight than metadata.
	staleMetadata = -2
	// versionKey is the key of the version in the metadata of an instance.
	versionKey = "nacos-tck-version"
	// markerNetwork begins the addresses of ephemeral markers, which the checks of lists leave out.
	markerNetwork = "10.255.255."
	// cycle is the number of writes with which a marker is created, updated and removed. An update has a multiple as its version.
	cycle = 3
	// mostVersions keeps the weights of instances within the limit of Nacos.
	mostVersions = 999
)

// markerKind says how the data of some operations is read back. The operations that wait for a push need no marker.
type markerKind struct {
	name       string
	operations []string
	// data is the kind of the services or configurations.
	data  string
	build func(s *Session, ctx context.Context, data string, number int) (marker, error)
	// isSingle limits the kind to one marker. That marker avoids the last of three nodes, which a failover kills.
	isSingle bool
}

var markerKinds = []markerKind{
	{name: "instances/http", operations: []string{"register/http", "query/http"}, data: "http", build: (*Session).httpMarker},
	{name: "instances/http", operations: []string{"churn/http"}, data: churningHTTP, build: (*Session).httpMarker},
	{name: "instances/http", operations: []string{"deregister/http", "reregister/http"}, data: leavingHTTP, build: (*Session).httpMarker},
	{name: "persistent-instances/http", operations: []string{"churn-persistent/http"}, data: persistent, build: (*Session).httpMarker},
	{name: "instances/grpc", operations: []string{"register/grpc", "query/grpc"}, data: "grpc", build: (*Session).grpcMarker},
	{name: "instances/grpc", operations: []string{"churn/grpc"}, data: churningGRPC, build: (*Session).grpcMarker},
	{name: "instances/grpc", operations: []string{"deregister/grpc", "reregister/grpc"}, data: leavingGRPC, build: (*Session).grpcMarker},
	{name: "instances/grpc", operations: []string{"register/sdk"}, data: "sdk", build: (*Session).grpcMarker},
	{name: "batches/grpc", operations: []string{"register-batch/grpc"}, data: batch, build: (*Session).grpcMarker},
	{
		name: "instances/grpc", operations: []string{"deregister/" + NacosBench, "reregister/" + NacosBench, "query/" + NacosBench},
		data: NacosBench, build: (*Session).grpcMarker,
	},
	{
		name: "configurations/http", operations: []string{"publish-config/http", "get-config/http"},
		data: "read-back-http", build: (*Session).httpConfigMarker,
	},
	{
		name:       "configurations/grpc",
		operations: []string{"publish-config/grpc", "get-config/grpc", "publish-config/" + NacosBench, "get-config/" + NacosBench},
		data:       "read-back-grpc", build: (*Session).grpcConfigMarker,
	},
	{name: "gray-releases/http", operations: []string{"publish-gray/http"}, data: "read-back-gray", build: (*Session).grayMarker},
	{name: result.Heartbeats, operations: []string{"beat/http"}, data: "http", build: (*Session).heartbeatMarker, isSingle: true},
	{
		name: "instances/grpc", operations: []string{"join/grpc", "restart/grpc", "release/grpc", "probe/grpc"},
		data: "read-back", build: (*Session).separateMarker, isSingle: true,
	},
	{
		name: result.Subscriptions, operations: []string{"subscribe/grpc", "connect/grpc", "reconnect/grpc", "failover/grpc"},
		data: "read-back-pushes", build: (*Session).subscriptionMarker, isSingle: true,
	},
}

// prepareMarkers adds the markers for some operations. Each causes about two requests per second, so a low rate gets few.
func (s *Session) prepareMarkers(ctx context.Context, operations []string) error {
	const rateForOne = 25
	needed := slices.DeleteFunc(slices.Clone(markerKinds), func(k markerKind) bool {
		return !slices.ContainsFunc(k.operations, func(name string) bool { return slices.Contains(operations, name) })
	})
	all := mostMarkers
	if rate := s.population.Rate; rate > 0 {
		all = min(mostMarkers, rate/rateForOne)
	}
	for _, kind := range needed {
		count := max(1, all/len(needed))
		if kind.isSingle {
			count = 1
		}

		for number := range count {
			m, err := kind.build(s, ctx, kind.data, number)
			if err != nil {
				return fmt.Errorf("prepare to read %s back: %w", kind.name, err)
			}
			m.name = kind.name
			s.markers = append(s.markers, m)
		}
	}
	return nil
}

// markerInstance returns a marker with a version. Its service is one of the load, so that caches of the server are in use.
//
// The version is in both the weight and the metadata, because a server can lose the updates of either. The weight is the
// version + 1, so it is never the default.
func (s *Session) markerInstance(kind string, number int, version int64) api.Instance {
	i := s.instance(kind, number%s.population.Services)
	i.IP = markerNetwork + strconv.Itoa(1+number)
	if kind == persistent {
		i.IP = "127.255.255." + strconv.Itoa(1+number)
	}
	metadata := s.metadata(kind)
	metadata[versionKey] = strconv.FormatInt(metadataVersion(version), 10)
	return withMetadata(i, metadata).With("weight", strconv.FormatInt(version+1, 10))
}

// metadataVersion changes only with the update in each cycle, so an instance returns with the metadata that it had. Some servers
// remember the metadata of an address. That is a matter of conformance, and makes no load cheaper.
func metadataVersion(version int64) int64 { return version / cycle }

// httpMarker writes at one node and reads at the next.
func (s *Session) httpMarker(_ context.Context, kind string, number int) (marker, error) {
	writer := s.extraHTTP(number)
	reader := s.extraHTTP(number + 1)
	i := s.markerInstance(kind, number, removed)
	return marker{
		removable: true,
		write: func(ctx context.Context, version int64) error {
			if version == removed {
				return acknowledged(s.api)(s.askHTTP(ctx, writer, s.api.Deregister(i)))
			}
			return acknowledged(s.api)(s.askHTTP(ctx, writer, s.api.Register(s.markerInstance(kind, number, version))))
		},
		read: func(ctx context.Context) (int64, error) {
			answer, err := s.askHTTP(ctx, reader, s.api.ListInstances(i.Service))
			if err != nil {
				return 0, err
			}
			return versionInList(s.api, answer, i)
		},
	}, s.undoLater("deregister an instance of a load test", s.api.Deregister(i))
}

// grpcMarker writes on a connection of its own, because a connection has one instance in a service.
func (s *Session) grpcMarker(ctx context.Context, kind string, number int) (marker, error) {
	writer, err := s.connect(ctx, number, nil)
	if err != nil {
		return marker{}, err
	}
	writer.awaitModules(ctx)
	reader := writer
	if len(s.grpc) > 0 {
		reader = s.grpc[(number+1)%len(s.grpc)]
	}
	i := s.markerInstance(kind, number, removed)
	var owner *client.GRPC
	return marker{
		removable: true,
		write: func(ctx context.Context, version int64) error {
			owner, _ = writer.state()
			request := api.GRPC.Register(s.markerInstance(kind, number, version))
			if version == removed {
				request = api.GRPC.Deregister(i)
			} else if kind == batch {
				request = api.RegisterBatch(i.Service, s.markerInstance(kind, number, version))
			}
			return acknowledged(api.GRPC)(s.askGRPC(ctx, writer, request.Payload))
		},
		read: func(ctx context.Context) (int64, error) {
			answer, err := s.askGRPC(ctx, reader, api.GRPC.ListInstances(i.Service).Payload)
			if err != nil {
				return 0, err
			}
			select {
			case <-owner.Lost(): // the instance has rightly ended with it
				return 0, client.ErrLost
			default:
				return versionInList(api.GRPC, answer, i)
			}
		},
	}, nil
}

// separateMarker is a grpcMarker in a service that the load does not use. In the services of these loads, a marker would cause
// thousands of pushes, or would read ever longer lists.
func (s *Session) separateMarker(ctx context.Context, kind string, number int) (marker, error) {
	if err := s.deleteServiceLater(s.markerInstance(kind, number, removed).Service); err != nil {
		return marker{}, err
	}
	return s.grpcMarker(ctx, kind, number)
}

// findInList returns an error if the answer is no list of instances.
func findInList(v *api.Version, answer api.Answer, i api.Instance) (host api.Host, isListed bool, err error) {
	answer = answer.Parsed()
	if _, isList := answer.Hosts(); !isList && !answer.IsNotFound() {
		return api.Host{}, false, refused(v, answer)
	}

	host, isListed = answer.Host(i.Address())
	return host, isListed, nil
}

func versionInList(v *api.Version, answer api.Answer, i api.Instance) (int64, error) {
	host, isListed, err := findInList(v, answer, i)
	if !isListed {
		return removed, err
	}
	if host.Weight <= 1 { // the server has ignored the weight
		return unknown, nil
	}
	version := int64(math.Round(host.Weight)) - 1
	if parseVersion(host.Metadata[versionKey]) != metadataVersion(version) {
		return staleMetadata, nil
	}
	return version, nil
}

func parseVersion(text string) int64 {
	version, err := strconv.ParseInt(strings.TrimSpace(text), 10, 64)
	if err != nil {
		return unknown
	}
	return version
}

func (s *Session) httpConfigMarker(_ context.Context, kind string, number int) (marker, error) {
	c := s.config(kind, number)
	publish := func(content string) api.Request { return s.admin.PublishConfig(c, content) }
	return s.configMarker(number, publish, s.api.GetConfig(c)), s.deleteConfigLater(c)
}

func (s *Session) grayMarker(_ context.Context, kind string, number int) (marker, error) {
	c := s.config(kind, number)
	publish := func(content string) api.Request { return s.grayRelease(c, content) }
	return s.configMarker(number, publish, s.admin.GetBeta(c)), s.deleteGrayLater(c)
}

func (s *Session) configMarker(number int, publish func(content string) api.Request, get api.Request) marker {
	writer := s.extraHTTP(number)
	reader := s.extraHTTP(number + 1)
	return marker{
		write: func(ctx context.Context, version int64) error {
			return s.countHistory(acknowledged(s.admin)(s.askHTTP(ctx, writer, publish(s.content(version)))))
		},
		read: func(ctx context.Context) (int64, error) {
			answer, err := s.askHTTP(ctx, reader, get)
			if err != nil {
				return 0, err
			}
			return versionInConfig(s.api, answer)
		},
	}
}

func (s *Session) grpcConfigMarker(_ context.Context, kind string, number int) (marker, error) {
	c := s.config(kind, number)
	writer := s.grpc[number%len(s.grpc)]
	reader := s.grpc[(number+1)%len(s.grpc)]
	return marker{
		write: func(ctx context.Context, version int64) error {
			return s.countHistory(acknowledged(api.GRPC)(s.askGRPC(ctx, writer, publication(c, s.content(version)))))
		},
		read: func(ctx context.Context) (int64, error) {
			answer, err := s.askGRPC(ctx, reader, wire.ConfigQueryRequest{Request: wire.NewRequest(wire.ModuleConfig), ConfigRef: c.Ref()})
			if err != nil {
				return 0, err
			}
			return versionInConfig(api.GRPC, answer)
		},
	}, s.deleteConfigLater(c)
}

func versionInConfig(v *api.Version, answer api.Answer) (int64, error) {
	content, found := contentOf(answer)
	switch {
	case found:
		return parseVersion(content), nil
	case answer.IsNotFound():
		return removed, nil
	}
	return 0, refused(v, answer)
}
