package api

import (
	"cmp"
	"net/http"
	"net/url"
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

// GetConfig reads the content of a configuration, as clients do.
func (v *Version) GetConfig(c Config) Request {
	return v.client(http.MethodGet, v.routes.clientConfig, v.configQuery(c))
}

// PublishConfig creates a configuration or replaces its content.
func (v *Version) PublishConfig(c Config, content string) Request {
	return v.admin(http.MethodPost, v.routes.config, v.configQuery(c)).With("content", content).InForm()
}

// DeleteConfig deletes a configuration. Its history stays.
func (v *Version) DeleteConfig(c Config) Request {
	return v.admin(http.MethodDelete, v.routes.config, v.configQuery(c))
}

// GetBeta reads the beta release of a configuration, in v1 and v3.
func (v *Version) GetBeta(c Config) Request {
	return v.admin(http.MethodGet, v.routes.beta, v.configQuery(c)).With("beta", "true")
}

// DeleteBeta ends the beta release of a configuration, in v1 and v3.
func (v *Version) DeleteBeta(c Config) Request {
	return v.admin(http.MethodDelete, v.routes.beta, v.configQuery(c)).With("beta", "true")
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
