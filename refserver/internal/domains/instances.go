package domains

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"github.com/nacos-tck/nacos-tck/refserver/internal/failure"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/refserver/internal/paramcheck"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

// instance returns the step for an instance. It does not compare the health, which health checks and beats change.
func (d Domains) instance(path string, key naming.ServiceKey, ephemeral bool, in seed.Instance) applyStep {
	wanted := naming.Instance{
		IP: in.IP, Port: in.Port, Cluster: cmp.Or(in.Cluster, d.Registry.Behaviour().Registration.DefaultCluster),
		Weight: or(in.Weight, 1), Healthy: or(in.Healthy, true), Enabled: or(in.Enabled, true), App: or(in.App, d.defaultApp()), Metadata: in.Metadata, Nulls: in.Nulls,
	}
	var idError error
	if in.ID != nil {
		wanted.ID = *in.ID
	} else {
		wanted.ID, idError = d.generatedID(key, wanted)
	}
	return applyStep{path, func() bool {
		return slices.ContainsFunc(d.Registry.Published(naming.AddressID(in.IP, in.Port, ephemeral), key), func(found naming.Instance) bool {
			return sameInstance(found, wanted) && (in.ID == nil || *in.ID == found.ID)
		})
	}, func() error {
		if idError != nil {
			return idError
		}
		return d.register(key, ephemeral, wanted)
	}}
}

// defaultApp returns the default application, empty on lines without applications.
func (d Domains) defaultApp() string {
	if d.Registry.Behaviour().Registration.Apps {
		return "DEFAULT"
	}
	return ""
}

// generatedID returns the id of an instance that is registered over HTTP without id.
func (d Domains) generatedID(key naming.ServiceKey, in naming.Instance) (string, error) {
	if !d.Registry.Behaviour().Registration.IDOverV1 {
		return "", nil
	}
	return d.Registry.InstanceID(in, key.Grouped())
}

// register registers an instance as a client does over HTTP.
func (d Domains) register(key naming.ServiceKey, ephemeral bool, in naming.Instance) error {
	p := params(key)
	p.Cluster = in.Cluster
	p.IP = in.IP
	p.Port = new(int64(in.Port))
	p.Metadata = paramcheck.Length(in.Metadata)
	if err := d.check(p); err != nil {
		return err
	}
	if err := d.Registry.CheckWeight(in.Weight); err != nil {
		return err
	}
	return d.Registry.Register(key, in, ephemeral, naming.Attributes{IP: localhost})
}

func sameInstance(found, wanted naming.Instance) bool {
	sameWeight := found.Weight == wanted.Weight || math.IsNaN(found.Weight) && math.IsNaN(wanted.Weight)
	return found.Cluster == wanted.Cluster && sameWeight && found.Enabled == wanted.Enabled && found.App == wanted.App &&
		maps.Equal(found.Metadata, wanted.Metadata) && slices.Equal(found.Nulls, slices.Sorted(slices.Values(wanted.Nulls)))
}

// instanceMetadata returns the step for the settings of operators for an instance. It creates the service if necessary.
func (d Domains) instanceMetadata(path string, key naming.ServiceKey, ephemeral bool, m seed.InstanceMetadata) applyStep {
	cluster := cmp.Or(m.Cluster, d.Registry.Behaviour().Registration.DefaultCluster)
	wanted := naming.InstanceMetadata{Weight: or(m.Weight, 1), Enabled: or(m.Enabled, true), Metadata: m.Metadata}
	return applyStep{path, func() bool {
		found, known := d.Registry.InstanceMetadata(key, naming.MetadataID(m.IP, m.Port, cluster))
		return known && found.Weight == wanted.Weight && found.Enabled == wanted.Enabled && maps.Equal(found.Metadata, wanted.Metadata)
	}, func() error {
		if !d.Registry.Behaviour().Metadata.Operational {
			return failure.NewArgument("this line does not support instanceMetadata: set the values in the instances")
		}
		if _, exists := d.Registry.PersistedService(key); !exists {
			if err := d.Registry.EnsureService(key); err != nil {
				return err
			}
		}
		return d.Registry.Update(key, naming.Instance{
			IP: m.IP, Port: m.Port, Cluster: cluster, Weight: wanted.Weight, Enabled: wanted.Enabled, Metadata: m.Metadata,
		}, ephemeral)
	}}
}
