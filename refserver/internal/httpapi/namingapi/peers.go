package namingapi

import (
	"encoding/json"
	"io"
	"net/http"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/jackson"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/tomcat"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/wire"
)

// Requests between servers of 1.x, as a standalone server responds to them.

// v1ServiceStatus receives the checksums of another server, which must be a member of the cluster.
func v1ServiceStatus(c call) (any, error) {
	body, err := io.ReadAll(io.LimitReader(c.Body, tomcat.MaxForm))
	if err != nil {
		return nil, web.Unexpected(err.Error())
	}
	var report struct {
		Statuses *string `json:"statuses"`
		Client   *string `json:"clientIP"`
	}
	if err := json.Unmarshal([]byte(web.Unescape(string(body))), &report); len(body) > 0 && err != nil {
		return nil, deserializeError("com.fasterxml.jackson.databind.JsonNode", err.Error())
	}
	if report.Statuses == nil || report.Client == nil {
		return nil, missingMember()
	}
	if *report.Client != c.Self() {
		return nil, &naming.Error{Flavour: naming.Checked, Status: http.StatusBadRequest, Message: "ip: " + *report.Client + " is not in serverlist"}
	}
	if strings.TrimSpace(*report.Statuses) == "null" {
		return web.TextBody("fail"), nil
	}
	return web.TextBody("ok"), nil
}

// datum holds the instances of a service in the Distro protocol.
type datum struct {
	Key   string `json:"key"`
	Value struct {
		List []classicInstance `json:"instanceList"`
	} `json:"value"`
	Timestamp int64 `json:"timestamp"`
}

// datumPrefix is the prefix of the keys of ephemeral instances.
const datumPrefix = "com.alibaba.nacos.naming.iplist.ephemeral."

// v1Datums returns the ephemeral instances of all services.
func v1Datums(c call) (any, error) {
	all := map[string]datum{}
	for _, s := range c.registry.ServiceStates() {
		c.addDatum(all, s.Key)
	}
	return web.Bytes(web.Encode(all)), nil
}

// v1Datum returns the ephemeral instances for the keys in the body.
func v1Datum(c call) (any, error) {
	body, err := io.ReadAll(io.LimitReader(c.Body, tomcat.MaxForm))
	if err != nil || len(body) == 0 {
		return nil, web.Unexpected("Required request body is missing: public " + distroMethod + "get(java.lang.String) throws java.lang.Exception")
	}
	if !json.Valid(body) {
		return nil, &web.Unreadable{Status: http.StatusSwitchingProtocols, Reason: jackson.ExplainSyntax(string(body))}
	}
	var wanted struct {
		Keys *wire.Text `json:"keys"`
	}
	if wire.Unmarshal(body, &wanted) != nil || wanted.Keys == nil { // or the JSON is not an object
		return nil, missingMember()
	}
	all := map[string]datum{}
	for name := range strings.SplitSeq(string(*wanted.Keys), ",") {
		if rest, ok := strings.CutPrefix(name, datumPrefix); ok {
			namespace, grouped, _ := strings.Cut(rest, "##")
			c.addDatum(all, c.key(namespace, grouped))
		}
	}
	return web.Bytes(web.Encode(all)), nil
}

// addDatum adds the ephemeral instances of a service, if it has any.
func (c call) addDatum(all map[string]datum, k naming.ServiceKey) {
	instances := slices.DeleteFunc(c.classicInstances(k, ""), func(in classicInstance) bool { return !in.Ephemeral })
	if len(instances) == 0 {
		return
	}
	d := datum{Key: datumPrefix + k.Namespace + "##" + k.Grouped(), Timestamp: 1}
	d.Value.List = instances
	all[d.Key] = d
}

// v1AllNames returns the service names by namespace. Old DNS clients get a list of those in the default namespace.
func v1AllNames(c call) (any, error) {
	all := c.registry.NamesByNamespace()
	count := 0
	if rest, ok := strings.CutPrefix(c.Agent(), "Nacos-DNS:v"); ok && compareVersions(rest, "1.0.1") <= 0 {
		names := append([]string{}, all[c.B.Registration.DefaultNamespace]...)
		return map[string]any{"count": len(names), "doms": names}, nil
	}
	for _, names := range all {
		count += len(names)
	}
	return map[string]any{"count": count, "doms": all}, nil
}

// named reads the service from the parameter dom, by default in the default group.
func named(serve func(call) (any, error)) func(call) (any, error) {
	return func(c call) (any, error) {
		dom, err := c.Params.Required("dom")
		if err != nil {
			return nil, err
		}
		if !strings.Contains(dom, "@@") {
			dom = c.B.Registration.DefaultGroup + "@@" + dom
		}
		c.Params["serviceName"] = dom
		return serve(c)
	}
}
