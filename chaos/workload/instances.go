package workload

import (
	"context"
	"encoding/json"
	"fmt"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// host is an instance in a list.
type host struct {
	IP                 string
	Port               int
	Weight             float64
	Healthy, Ephemeral bool
	Metadata           map[string]string
}

func (h host) address() string { return fmt.Sprintf("%s:%d", h.IP, h.Port) }

// value is what the history keeps of an instance. The health of persistent instances has a subject of its own.
func (h host) value() string {
	if h.Ephemeral && !h.Healthy {
		return history.Unhealthy
	}
	return strings.TrimSpace(strconv.FormatFloat(h.Weight, 'g', -1, 64) + " " + h.Metadata["zone"])
}

// valueOf returns the value with which an instance should be listed.
func valueOf(i api.Instance) string {
	p := i.Payload()
	return host{Weight: float64(p.Weight), Metadata: map[string]string{"zone": string(p.Metadata["zone"])}}.value()
}

// instancesIn returns the instances in a list of v1 or v3, or in a message over gRPC. It returns nil for anything else.
func instancesIn(body string) items { return hostsIn(body, host.value) }

// hostsIn is instancesIn with other values.
func hostsIn(body string, value func(host) string) items {
	hosts := hostsOf(body)
	if hosts == nil {
		return nil
	}

	found := items{}
	for _, h := range hosts {
		// A client that has moved to another node can be listed twice.
		if address := h.address(); found[address] == history.Absent || found[address] == history.Unhealthy {
			found[address] = value(h)
		}
	}
	return found
}

// hostsOf returns nil if the body is no list of instances.
func hostsOf(body string) []host {
	var list struct {
		Hosts       []host
		Data        listOfHosts
		ServiceInfo struct{ Hosts []host }
	}
	if json.Unmarshal([]byte(body), &list) != nil {
		return nil
	}

	for _, hosts := range [][]host{list.Hosts, list.Data, list.ServiceInfo.Hosts} {
		if hosts != nil {
			return hosts
		}
	}
	return nil
}

// listOfHosts is an array as over v3, or an object with that array as over v2. Some servers answer over v3 as over v2.
type listOfHosts []host

func (l *listOfHosts) UnmarshalJSON(data []byte) error {
	if data[0] == '{' {
		return json.Unmarshal(data, &struct{ Hosts *[]host }{(*[]host)(l)})
	}
	return json.Unmarshal(data, (*[]host)(l))
}

// inV1AndV3 returns the variants of a request.
func inV1AndV3(request func(*api.Version) api.Request) variants {
	return variants{request(api.V1), request(api.V3)}
}

func register(i api.Instance) variants {
	return inV1AndV3(func(v *api.Version) api.Request { return v.Register(i) })
}

func deregister(i api.Instance) variants {
	return inV1AndV3(func(v *api.Version) api.Request { return v.Deregister(i) })
}

func update(i api.Instance) variants {
	return inV1AndV3(func(v *api.Version) api.Request { return v.Update(i) })
}

func deleteService(s api.Service) variants {
	return inV1AndV3(func(v *api.Version) api.Request { return v.DeleteService(s) })
}

// reading returns a reader that sends a request. parse returns nil if it does not understand the response.
func reading(request variants, parse func(body string) items) reader {
	return func(ctx context.Context, n *node) (found items, a answer) {
		switch a = n.send(ctx, n.readTime, request); {
		case a.isUnknown():
			a.outcome = history.OK
		case a.outcome == history.OK:
			if found = parse(a.Body); found == nil {
				a.outcome = history.Failed
			}
		}
		return found, a
	}
}
