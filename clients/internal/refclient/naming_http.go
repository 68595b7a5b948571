package refclient

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net"
	"net/netip"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/fixtures/session/javaclient"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const (
	// beatInterval holds until a server names another one.
	beatInterval = javaclient.BeatInterval
	// pollInterval is the time between two reads of a subscribed service. They renew the subscription and make up for lost pushes.
	pollInterval = javaclient.ListInterval
)

// httpNaming keeps instances alive with heartbeats. It gets lists by pushes over UDP, and by polling.
type httpNaming struct {
	*naming
	socket net.PacketConn

	loopsMu sync.Mutex
	// loops has the functions that end the beats of each instance, and the polls of each service.
	loops map[string]context.CancelFunc
}

func newHTTPNaming(n *naming) (*httpNaming, error) {
	socket, err := n.network.ListenPacket(netip.AddrPortFrom(netip.MustParseAddr(ownIP), 0))
	if err != nil {
		return nil, err
	}
	h := &httpNaming{naming: n, socket: socket, loops: map[string]context.CancelFunc{}}
	context.AfterFunc(n.ctx, func() { socket.Close() })
	n.tasks.Go(h.receivePushes)
	return h, nil
}

// replaceLoop ends the loop with a key, and starts another one unless that is nil.
func (h *httpNaming) replaceLoop(key string, loop func(context.Context)) {
	h.loopsMu.Lock()
	defer h.loopsMu.Unlock()
	if cancel := h.loops[key]; cancel != nil {
		cancel()
	}
	delete(h.loops, key)
	if loop != nil {
		ctx, cancel := context.WithCancel(h.ctx)
		h.loops[key] = cancel
		h.tasks.Go(func() { loop(ctx) })
	}
}

func beatsKey(s api.Service, instance adapter.Instance) string {
	return s.Grouped() + " " + instance.Address()
}

func (h *httpNaming) register(s api.Service, instance adapter.Instance) error {
	if h.defects.OmitsServiceName {
		_, err := h.sendHTTP(h.ctx, api.V1.Register(described(s, instance)).Without("serviceName"), requestTimeout)
		return fmt.Errorf("error code %d", codeOf(err))
	}

	if instance.Ephemeral && !h.defects.NeverBeats || h.defects.BeatsForPersistent {
		// The beats begin even if the registration fails: the answer to the first one then leads to a registration.
		h.replaceLoop(beatsKey(s, instance), func(ctx context.Context) { h.beat(ctx, s, instance) })
	}
	_, err := h.sendHTTP(h.ctx, api.V1.Register(described(s, instance)), requestTimeout)
	return err
}

func (h *httpNaming) deregister(s api.Service, instance adapter.Instance) error {
	if !h.defects.RedoesWithdrawn {
		h.replaceLoop(beatsKey(s, instance), nil)
	}
	_, err := h.sendHTTP(h.ctx, api.V1.Deregister(described(s, instance)), requestTimeout)
	return err
}

// beat sends the heartbeats of an instance until ctx ends. They are full beats until the server allows light ones.
func (h *httpNaming) beat(ctx context.Context, s api.Service, instance adapter.Instance) {
	var last struct {
		Code, ClientBeatInterval int
		LightBeatEnabled         bool
	}
	cluster := cmp.Or(instance.Cluster, api.DefaultCluster)
	if h.defects.BeatsInDefaultCluster {
		cluster = api.DefaultCluster
	}
	address := api.Instance{Service: s, IP: instance.IP, Port: instance.Port}.With("clusterName", cluster)
	interval := beatInterval
	if h.defects.BeatsRarely {
		interval *= 4
	}
	if h.defects.RedoesWithoutMetadata {
		instance.Metadata = map[string]string{}
	}
	for poll.Sleep(ctx, interval) {
		request := api.V1.FullBeat(address, map[string]any{"cluster": cluster, "weight": instance.Weight, "metadata": instance.Metadata})
		if h.habits.BeatsInFull {
			request = withoutServiceInBeat(request)
		} else if last.LightBeatEnabled || h.defects.IgnoresUnknownInstance {
			request = api.V1.Beat(address)
		}
		answer, err := h.sendHTTP(ctx, request, requestTimeout)
		if err != nil && h.defects.StopsBeatsAfterError {
			return
		}
		if err != nil && h.defects.StopsBeatsAfterLookUp && h.hasUnknownName() { // a failed beat has tried all servers
			return
		}
		if err != nil || json.Unmarshal([]byte(answer.Body), &last) != nil {
			continue
		}
		if last.ClientBeatInterval > 0 && !h.defects.IgnoresBeatInterval && !h.defects.BeatsRarely {
			interval = time.Duration(last.ClientBeatInterval) * time.Millisecond
		}
		if last.Code == api.V1.BeatUnknown && !h.defects.IgnoresUnknownInstance {
			_, _ = h.sendHTTP(ctx, api.V1.Register(described(s, instance)), requestTimeout) // if it fails, the next beat has the same answer
		}
	}
}

func withoutServiceInBeat(r api.Request) api.Request {
	var beat map[string]any
	_ = json.Unmarshal([]byte(r.Query.Get("beat")), &beat) // FullBeat has written it
	delete(beat, "serviceName")

	text, _ := json.Marshal(beat)
	return r.With("beat", string(text))
}

// healthy lets the server filter the instances of a service.
func (h *httpNaming) healthy(s api.Service, clusters []string) ([]adapter.Instance, error) {
	request := api.V1.ListInstances(s).With("healthyOnly", "true").With("clusters", strings.Join(clusters, ","))
	answer, err := h.sendHTTP(h.ctx, request, requestTimeout)
	return instancesOf(decode[wire.ServiceInfo](answer.Body)), err
}

func (h *httpNaming) subscribe(s api.Service) error {
	if !h.defects.NeverPolls {
		h.replaceLoop(s.Grouped(), func(ctx context.Context) {
			interval := pollInterval
			if h.defects.PollsEmptyServices && h.ignoresEmptyLists() {
				interval = time.Second
			}
			for poll.Sleep(ctx, interval) {
				_ = h.poll(ctx, s) // the view stays as it is
			}
		})
	}
	return h.poll(h.ctx, s)
}

// unsubscribe ends the polls. The server then forgets the subscription.
func (h *httpNaming) unsubscribe(s api.Service) error {
	h.replaceLoop(s.Grouped(), nil)
	return nil
}

// poll reads the list of a service, and asks for pushes.
func (h *httpNaming) poll(ctx context.Context, s api.Service) error {
	port := strconv.Itoa(h.socket.LocalAddr().(*net.UDPAddr).Port)
	if h.habits.PollsOnly {
		port = "0"
	}
	answer, err := h.sendHTTP(ctx, api.V1.ListInstances(s).With("udpPort", port).With("clientIP", ownIP), requestTimeout)
	if err == nil {
		h.update(s, decode[wire.ServiceInfo](answer.Body))
	}
	return err
}

func (h *httpNaming) query(s api.Service) (wire.ServiceInfo, error) {
	answer, err := h.sendHTTP(h.ctx, api.V1.ListInstances(s), requestTimeout)
	return decode[wire.ServiceInfo](answer.Body), err
}

// receivePushes reads and acknowledges datagrams until the socket is closed.
func (h *httpNaming) receivePushes() {
	buffer := make([]byte, wire.MaxDatagram)
	for {
		size, sender, err := h.socket.ReadFrom(buffer)
		if err != nil {
			return
		}
		datagram := wire.ReadDatagram(buffer[:size])
		var push struct{ Data string }
		if json.Unmarshal([]byte(datagram.Body), &push) != nil || datagram.Compressed && h.defects.CannotReadGzip {
			continue
		}
		info := decode[wire.ServiceInfo](push.Data)
		if group, name, isList := strings.Cut(text(info.Name), "@@"); isList {
			h.update(h.service(group, name), info)
		}
		if datagram.Ack != nil && !h.defects.DoesNotAcknowledgeUDP {
			_, _ = h.socket.WriteTo(datagram.Ack, sender) // the server repeats a push without an acknowledgement
		}
	}
}
