package namingapi

import (
	"cmp"
	"encoding/json"
	"net/http"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/jackson"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/wire"
)

// beatInfo is the instance in a full beat.
type beatInfo struct {
	IP          *wire.Text           `json:"ip"`
	Port        wire.Int             `json:"port"`
	Weight      *wire.Double         `json:"weight"`
	ServiceName *wire.Text           `json:"serviceName"`
	Cluster     *wire.Text           `json:"cluster"`
	Metadata    map[string]wire.Text `json:"metadata"`
	Ephemeral   *wire.Bool           `json:"ephemeral"`
}

// beatClass is the Java class of a full beat.
const beatClass = "com.alibaba.nacos.naming.healthcheck.RsInfo"

// parseBeat reads the JSON of a full beat. It returns nil for null.
func parseBeat(text string) (b *beatInfo, err error) {
	err = json.NewDecoder(strings.NewReader(text)).Decode(&b)
	return b, err
}

func (b *beatInfo) ip() string      { return textOf(b.IP) }
func (b *beatInfo) cluster() string { return textOf(b.Cluster) }

// readBeatRequest reads the heartbeat in a request.
type readBeatRequest = func(call) (beatRequest, error)

func beat(read readBeatRequest) web.Serve[call] {
	return func(c call) (any, error) {
		b, err := read(c)
		if err != nil {
			return nil, err
		}
		return c.beat(b)
	}
}

func (c call) v1BeatRequest() (beatRequest, error) {
	b, beatErr := c.readBeat(c.Params.Optional("clusterName", c.B.Registration.DefaultCluster), c.Params.Optional("ip", ""))
	port, portErr := web.Number(c.Params.Optional("port", "0"))
	_, grouped, nameErr := c.groupedService()
	if b.full == nil {
		b.port = port
	}

	b.namespace = c.namespace()
	b.grouped = grouped
	return b, cmp.Or(beatErr, portErr, nameErr)
}

// beatRequest holds the parameters of a heartbeat.
type beatRequest struct {
	namespace, grouped string
	ip, cluster        string
	port               int
	full               *beatInfo
}

// readBeat reads the JSON of a full beat, whose address and cluster override the given ones.
func (c call) readBeat(cluster, ip string) (beatRequest, error) {
	b := beatRequest{ip: ip, cluster: cluster}
	text := c.Params.Optional("beat", "")
	if text == "" {
		return b, nil
	}
	full, err := parseBeat(text)
	switch {
	case err != nil && c.B.Heartbeat.RefusesMalformed:
		return b, &web.Unreadable{Status: http.StatusSwitchingProtocols, Class: beatClass, Reason: cmp.Or(jackson.Type{Class: beatClass}.Explain(text), err.Error())}
	case err == nil && full == nil && c.B.Heartbeat.NullBeatFails:
		return b, web.Unexpected("")
	case err != nil, full == nil:
		return b, nil
	}
	b.full = full
	if !web.Blank(full.cluster()) && c.B.Heartbeat.FullBeatClusterWins {
		b.cluster = full.cluster()
	}
	b.ip = full.ip()
	b.port = int(full.Port)
	return b, nil
}

func (c call) beat(b beatRequest) (any, error) {
	k := c.key(b.namespace, b.grouped)
	beat := naming.Beat{IP: b.ip, Port: b.port, Cluster: b.cluster, Attributes: c.attributes()}
	if b.full != nil {
		full, err := c.fullBeat(b)
		if err != nil {
			return nil, err
		}
		beat.Full = full
	}
	code, err := c.registry.Beat(k, beat)
	if err != nil {
		return nil, err
	}
	terse := b.full != nil && !c.B.Heartbeat.FullAnswer
	interval := c.registry.BeatInterval(k, b.ip, b.port, b.cluster)
	if terse {
		interval = c.B.Heartbeat.DefaultInterval.Milliseconds()
	}
	answer := struct {
		Interval int64 `json:"clientBeatInterval"`
		Code     int   `json:"code"`
		Light    *bool `json:"lightBeatEnabled,omitempty"`
	}{Interval: interval, Code: code}
	if c.B.Heartbeat.LightBeatFlag && !terse && (code == c.B.Heartbeat.CodeOK || c.B.Heartbeat.LightBeatFlagOnUnknown) {
		answer.Light = new(c.registry.Switches().LightBeatEnabled || !c.B.Heartbeat.ObeysLightBeatSwitch)
	}
	return web.NoEnvelope{Value: answer}, nil
}

func (c call) fullBeat(b beatRequest) (*naming.FullBeat, error) {
	in := naming.Instance{
		IP: b.ip, Port: b.port, Cluster: b.cluster, Weight: c.B.Heartbeat.FullBeatWeight,
		Healthy: true, Enabled: true, Metadata: map[string]string{}, NoIP: b.full.IP == nil && c.B.Heartbeat.FullBeatNeedsAddress,
		NoMetadata: b.full.Metadata == nil && c.B.Heartbeat.FullBeatNullMetadata,
	}
	if c.B.Heartbeat.FullBeatCarriesData {
		if b.full.Weight != nil {
			in.Weight = float64(*b.full.Weight)
		}
		for k, v := range b.full.Metadata {
			in.Metadata[k] = string(v)
		}
	}
	if err := c.setID(&in, b.grouped); err != nil {
		return nil, err
	}
	full := &naming.FullBeat{Instance: in, Ephemeral: b.full.Ephemeral == nil || bool(*b.full.Ephemeral)}
	if b.full.ServiceName != nil {
		full.Service = c.key(b.namespace, string(*b.full.ServiceName))
	}
	return full, nil
}
