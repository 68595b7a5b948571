package naming

import "github.com/nacos-tck/nacos-tck/wire"

// simple is the id generator that is reported for instances without one.
var simple = wire.Text("simple")

// noMetadata is shared by all instances without metadata. Readers must not change it.
var noMetadata = map[string]wire.Text{}

// renderer returns a function that converts up to n instances of a service for readers, with few allocations.
func (r *Registry) renderer(key ServiceKey, n int) func(in *record, ephemeral bool) wire.Instance {
	service := new(wire.Text(key.Grouped()))
	texts := make([]wire.Text, 0, 3*n)
	text := func(s string) *wire.Text {
		texts = append(texts, wire.Text(s))
		return &texts[len(texts)-1]
	}
	return func(in *record, ephemeral bool) wire.Instance { return r.host(in, service, ephemeral, text) }
}

// host returns an instance as readers see it; text allocates its texts.
func (r *Registry) host(in *record, service *wire.Text, ephemeral bool, text func(string) *wire.Text) wire.Instance {
	host := wire.Instance{
		IP: text(in.ip), Port: wire.Int(in.port), Weight: wire.Double(in.weight),
		Healthy: wire.Bool(in.healthy), Enabled: wire.Bool(in.enabled), Ephemeral: wire.Bool(ephemeral),
		ClusterName: text(in.cluster), ServiceName: service,
		Metadata:                  noMetadata,
		InstanceHeartBeatInterval: wire.Int(in.metadata.millis(KeyBeatInterval, assumedInterval)),
		InstanceHeartBeatTimeOut:  wire.Int(in.metadata.millis(KeyBeatTimeout, assumedTimeout)),
		IPDeleteTimeout:           wire.Int(in.metadata.millis(KeyDeleteTimeout, assumedDeleteTimeout)),
	}
	if r.b.View.KindOfInstance {
		host.Ephemeral = wire.Bool(in.ephemeral)
	}
	if r.b.View.ZeroWeightIsDefault && in.weight == 0 {
		host.Weight = wire.Double(r.b.Registration.DefaultWeight)
	}
	if in.noIP {
		host.IP = nil
	}
	if len(in.metadata) > 0 {
		host.Metadata = make(map[string]wire.Text, len(in.metadata))
	}
	for _, p := range in.metadata {
		if p.key == null {
			host.Metadata = nil
		} else if p.value == null {
			host.Nulls = append(host.Nulls, p.key)
		} else {
			host.Metadata[p.key] = wire.Text(p.value)
		}
	}
	if !r.b.View.ShowsFlags {
		host.Enabled = false
		host.Ephemeral = false
	}
	if !r.b.View.ShowsEmptyMetadata && len(host.Metadata) == 0 {
		host.Metadata = nil
	}
	if in.id != "" {
		host.InstanceID = text(in.id)
	}
	if generator, ok := in.metadata.get(KeyIDGenerator); ok {
		host.InstanceIDGenerator = new(wire.Text(generator))
	} else if len(in.metadata) == 0 {
		host.InstanceIDGenerator = &simple
	}
	return host
}
