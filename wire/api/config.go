package api

import (
	"cmp"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/wire"
)

// Config identifies a configuration. An empty group or namespace is the default one.
type Config struct {
	Namespace, Group, DataID string
}

func (c Config) group() string { return cmp.Or(c.Group, DefaultGroup) }

// Ref returns the configuration as gRPC requests name it.
func (c Config) Ref() wire.ConfigRef {
	return wire.ConfigRef{DataID: new(wire.Text(c.DataID)), Group: new(wire.Text(c.group())), Tenant: new(wire.Text(c.Namespace))}
}

func (v *Version) configQuery(c Config) url.Values {
	q := url.Values{"dataId": {c.DataID}, v.routes.configGroup: {c.group()}}
	if c.Namespace != "" {
		q.Set(v.routes.configNamespace, c.Namespace)
	}
	return q
}

// GetConfig reads the content of a configuration, as clients do. Like PublishConfig and DeleteConfig, it also works over gRPC.
func (v *Version) GetConfig(c Config) Request {
	if v == GRPC {
		return payload(wire.ConfigQueryRequest{Request: wire.NewRequest(wire.ModuleConfig), ConfigRef: c.Ref()})
	}
	return v.client(http.MethodGet, v.routes.clientConfig, v.configQuery(c))
}

// GetTaggedConfig reads the gray release for a tag. v3 cannot.
func (v *Version) GetTaggedConfig(c Config, tag string) Request {
	if v == GRPC {
		return payload(wire.ConfigQueryRequest{Request: wire.NewRequest(wire.ModuleConfig), ConfigRef: c.Ref(), Tag: new(wire.Text(tag))})
	}
	return v.GetConfig(c).With("tag", tag)
}

// Publication is the content of a configuration with what else a publication can say. Empty parts are left out.
type Publication struct {
	Content string
	// Type is the format of the content, such as yaml. Tags are separated by commas.
	Type, Description, Tags, App string
	// CASMD5 is the checksum that the current content must have.
	CASMD5 string
	// BetaIPs and GrayTag make it a gray release: for the clients at these addresses, separated by commas, or with this tag.
	BetaIPs, GrayTag string
}

// PublishConfig creates a configuration or replaces its content.
func (v *Version) PublishConfig(c Config, content string) Request {
	return v.Publish(c, Publication{Content: content})
}

// Publish is PublishConfig with further settings.
func (v *Version) Publish(c Config, p Publication) Request {
	tags := "config_tags"
	if v.HasCodes {
		tags = "configTags"
	}
	settings := withoutEmpty(map[string]string{"type": p.Type, "desc": p.Description, tags: p.Tags, "appName": p.App, "tag": p.GrayTag})
	if v == GRPC {
		return publishPayload(c, p, settings)
	}
	r := v.writeConfig(http.MethodPost, c).With("content", p.Content)
	for name, value := range settings {
		r = r.With(name, value)
	}
	if header := withoutEmpty(map[string]string{"casMd5": p.CASMD5, "betaIps": p.BetaIPs}); len(header) > 0 {
		r.Header = header
	}
	return r.InForm()
}

func publishPayload(c Config, p Publication, settings map[string]string) Request {
	r := wire.ConfigPublishRequest{
		Request: wire.NewRequest(wire.ModuleConfig), ConfigRef: c.Ref(), Content: new(wire.Text(p.Content)), AdditionMap: map[string]wire.Text{},
	}
	for name, value := range settings {
		r.AdditionMap[name] = wire.Text(value)
	}
	if p.BetaIPs != "" {
		r.AdditionMap["betaIps"] = wire.Text(p.BetaIPs)
	}
	if p.CASMD5 != "" {
		r.CASMD5 = new(wire.Text(p.CASMD5))
	}
	return payload(r)
}

func withoutEmpty(values map[string]string) map[string]string {
	maps.DeleteFunc(values, func(_, value string) bool { return value == "" })
	return values
}

// writeConfig returns a request that clients send over v1, and administrators over later versions.
func (v *Version) writeConfig(method string, c Config) Request {
	if v == V1 {
		return v.client(method, v.routes.config, v.configQuery(c))
	}
	return v.admin(method, v.routes.config, v.configQuery(c))
}

// DeleteConfig deletes a configuration. Its history stays.
func (v *Version) DeleteConfig(c Config) Request {
	if v == GRPC {
		return payload(wire.ConfigRemoveRequest{Request: wire.NewRequest(wire.ModuleConfig), ConfigRef: c.Ref()})
	}
	return v.writeConfig(http.MethodDelete, c).of(ConfigItem)
}

// GetBeta reads the beta release of a configuration, in v1 and v3.
func (v *Version) GetBeta(c Config) Request {
	return v.admin(http.MethodGet, v.routes.beta, v.configQuery(c)).With("beta", "true")
}

// DeleteBeta ends the beta release of a configuration, in v1 and v3.
func (v *Version) DeleteBeta(c Config) Request {
	return v.admin(http.MethodDelete, v.routes.beta, v.configQuery(c)).With("beta", "true").of(BetaItem)
}

// ListHistory reads the first page of the changes of a configuration.
func (v *Version) ListHistory(c Config) Request {
	return v.admin(http.MethodGet, v.routes.history, firstPage(v.configQuery(c))).With("search", "accurate")
}

// KnownConfig is a configuration with the checksum of the content that a client has.
type KnownConfig struct {
	Config
	MD5 string
}

// LongPoll is answered when one of the configurations has another checksum, or after the hold time. Only v1 has it.
func LongPoll(hold time.Duration, known ...KnownConfig) Request {
	var list strings.Builder
	for _, c := range known {
		fields := []string{c.DataID, c.group(), c.MD5}
		if c.Namespace != "" {
			fields = append(fields, c.Namespace)
		}
		list.WriteString(strings.Join(fields, "\x02") + "\x01")
	}
	r := V1.client(http.MethodPost, routesV1.config+"/listener", url.Values{"Listening-Configs": {list.String()}}).InForm()
	r.Header = map[string]string{"Long-Pulling-Timeout": strconv.FormatInt(hold.Milliseconds(), 10)}
	return r
}

// Listen starts or stops listening to configurations over gRPC. The response names those that have another checksum.
func Listen(listen bool, known ...KnownConfig) Request {
	r := wire.ConfigBatchListenRequest{Request: wire.NewRequest(wire.ModuleConfig), Listen: wire.Bool(listen)}
	for _, c := range known {
		r.ConfigListenContexts = append(r.ConfigListenContexts, wire.ConfigListenContext{ConfigRef: c.Ref(), MD5: new(wire.Text(c.MD5))})
	}
	return payload(r)
}

// WithoutChecksums leaves the MD5s out of a request of Listen, as some clients do for configurations whose content they lack.
func (r Request) WithoutChecksums() Request {
	payload, isListen := r.Payload.(wire.ConfigBatchListenRequest)
	if !isListen {
		return r
	}
	payload.ConfigListenContexts = slices.Clone(payload.ConfigListenContexts)
	for i := range payload.ConfigListenContexts {
		payload.ConfigListenContexts[i].MD5 = nil
	}
	r.Payload = payload
	return r
}
