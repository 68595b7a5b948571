package namingapi

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
)

// classicUpdate registers the instance. For a Java client that knows groups, the instance must exist.
func (c call) classicUpdate(k naming.ServiceKey, in naming.Instance, ephemeral bool) (any, error) {
	if err := checkJava(c.Agent()); err != nil {
		return nil, err
	}
	if modernJava(c.Agent()) {
		return c.OK(), c.registry.Modify(k, in, ephemeral, c.attributes())
	}
	return c.OK(), c.registry.Register(k, in, ephemeral, c.attributes())
}

// classicDeregister checks the address before the service.
func (c call) classicDeregister() (any, error) {
	in, ephemeral, addressErr := c.v1Address()
	k, _, nameErr := c.groupedService()
	if err := cmp.Or(addressErr, nameErr); err != nil {
		return nil, err
	}
	return c.OK(), c.registry.Deregister(k, in.IP, in.Port, in.Cluster, ephemeral)
}

// classicPatch looks for the instance first. It applies the changes before the first invalid one.
func (c call) classicPatch(k naming.ServiceKey, cluster, ip string, port int) (any, error) {
	if !c.registry.Has(k, cluster, ip, port) {
		return nil, naming.InvalidArgument("%s", c.B.Texts.PatchUnknown)
	}
	var p naming.Patch
	if text := c.Params.Optional("metadata", ""); text != "" {
		m, err := c.parseMetadata(text)
		if err != nil {
			return nil, err
		}
		p.Metadata = m.values
		p.NoMetadata = m.absent
	}
	p.App = c.Params.Optional("app", "")
	if text := c.Params.Optional("weight", ""); text != "" {
		weight, err := web.Decimal(text)
		if p.Weight = &weight; err != nil {
			p.Weight = nil
			p.Refusal = err
			return nil, c.registry.Patch(k, cluster, ip, port, p)
		}
	}
	if text := c.Params.Optional("healthy", ""); text != "" {
		p.Healthy = new(naming.ParseLenientBool(text))
	}
	if text := c.Params.Optional("enabled", ""); text != "" {
		p.Enabled = new(naming.ParseLenientBool(text))
	}
	return c.OK(), c.registry.Patch(k, cluster, ip, port, p)
}

// classicBatch edits the metadata of the instances in the request, or of all instances of one kind. It ignores instances that
// it cannot read or find.
func (c call) classicBatch(grouped string, how edit) (any, error) {
	targets, targetsErr := c.targets("com.alibaba.nacos.naming.core.Instance")
	m, metadataErr := c.parseMetadata(c.Params["metadata"])
	if err := cmp.Or(targetsErr, metadataErr); err != nil {
		return nil, err
	}
	updated := []string{}
	scope, ok := map[string]naming.Scope{
		"": naming.Listed, "ephemeral": naming.AllEphemeral, "persist": naming.AllPersistent,
	}[c.Params.Optional("consistencyType", "")]
	if !ok || checkGrouped(grouped) != nil {
		return map[string][]string{"updated": updated}, nil
	}
	found, err := c.registry.EditInstances(c.key(c.namespace(), grouped), scope, targets, func(all map[string]string) {
		how.apply(all, m.values)
	})
	for _, t := range found {
		updated = append(updated, datumKey(t))
	}
	return map[string][]string{"updated": updated}, err
}

func datumKey(t naming.Target) string {
	address, kind := t.IP, "ephemeral"
	if t.Port > 0 {
		address += ":" + strconv.Itoa(t.Port)
	}
	if !t.Ephemeral {
		kind = "persist"
	}
	return strings.Join([]string{address, "unknown", t.Cluster, kind}, ":")
}
