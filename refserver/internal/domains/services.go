package domains

import (
	"cmp"
	"fmt"
	"maps"

	"github.com/nacos-tck/nacos-tck/refserver/internal/failure"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/refserver/internal/paramcheck"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

// key returns the key of a service, with the default namespace and group if it has none.
func (d Domains) key(s seed.Service) naming.ServiceKey {
	r := d.Registry.Behaviour().Registration
	return naming.ServiceKey{Namespace: cmp.Or(s.Namespace, r.DefaultNamespace), Group: cmp.Or(s.Group, r.DefaultGroup), Name: s.Name}
}

// isDescribed reports whether a service has more than names and instances, and so must be created like by an operator.
func isDescribed(s seed.Service) bool {
	return s.Metadata != nil || s.ProtectThreshold != 0 || s.Selector != nil || len(s.Clusters) > 0 || len(s.Instances)+len(s.InstanceMetadata) == 0
}

// service returns the steps for a service: itself, its clusters, its instances and their metadata.
func (d Domains) service(path string, s seed.Service) (steps []applyStep) {
	key := d.key(s)
	if isDescribed(s) {
		steps = append(steps, d.settings(path, key, s))
	}
	for i, c := range s.Clusters {
		steps = append(steps, d.cluster(fmt.Sprintf("%s.clusters[%d]", path, i), key, c))
	}
	for i, in := range s.Instances {
		steps = append(steps, d.instance(fmt.Sprintf("%s.instances[%d]", path, i), key, s.Ephemeral, in))
	}
	for i, m := range s.InstanceMetadata {
		steps = append(steps, d.instanceMetadata(fmt.Sprintf("%s.instanceMetadata[%d]", path, i), key, s.Ephemeral, m))
	}
	return steps
}

// check checks names and addresses, on lines that do so.
func (d Domains) check(p paramcheck.Params) error {
	b := d.Registry.Behaviour()
	p.MaxPort = b.Registration.MaxPort
	p.MaxMetadata = b.Metadata.MaxLength
	if text := paramcheck.Check(p); text != "" && b.HTTP.ChecksParameters {
		return failure.NewArgument("%s", text)
	}
	return nil
}

func params(key naming.ServiceKey) paramcheck.Params {
	return paramcheck.Params{Namespace: key.Namespace, Group: key.Group, Service: key.Name}
}

// settings returns the step for the settings of a service, without its clusters.
func (d Domains) settings(path string, key naming.ServiceKey, s seed.Service) applyStep {
	m := naming.NoMetadata()
	m.ProtectThreshold = s.ProtectThreshold
	maps.Copy(m.Metadata, s.Metadata)
	readable := true
	if s.Selector != nil && s.Selector.Type == "label" {
		var labels []string
		labels, readable = naming.ParseLabels(s.Selector.Expression)
		m.Selector = naming.Selector{Type: s.Selector.Type, Expression: s.Selector.Expression, Labels: labels}
	}
	put := func() error {
		if !readable {
			return failure.NewArgument("the expression of the selector: expected terms such as CONSUMER.label.x = PROVIDER.label.x with & between them, found %q", s.Selector.Expression)
		}
		p := params(key)
		p.Metadata = paramcheck.Length(m.Metadata)
		if err := d.check(p); err != nil {
			return err
		}
		if _, exists := d.Registry.PersistedService(key); exists {
			return d.Registry.UpdateService(key, m)
		}
		return d.Registry.CreateService(key, s.Ephemeral, m)
	}
	return applyStep{path, func() bool {
		k, exists := d.Registry.PersistedService(key)
		return exists && k.Metadata != nil && k.Metadata.ProtectThreshold == m.ProtectThreshold && maps.Equal(k.Metadata.Metadata, m.Metadata) &&
			k.Metadata.Selector.Type == m.Selector.Type && k.Metadata.Selector.Expression == m.Selector.Expression
	}, put}
}
