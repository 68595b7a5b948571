package trace

import (
	"fmt"
	"maps"
	"slices"
	"strconv"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
)

// Property is a property of an instance besides its address, or a key of its metadata.
type Property struct {
	Name       string
	IsMetadata bool
}

// The properties that each instance has.
var (
	Cluster   = Property{Name: "cluster"}
	Weight    = Property{Name: "weight"}
	Enabled   = Property{Name: "enabled"}
	Healthy   = Property{Name: "healthy"}
	Ephemeral = Property{Name: "ephemeral"}
)

// PropertiesOf returns the properties of an instance, with its keys of metadata last.
func PropertiesOf(i adapter.Instance) []Property {
	all := []Property{Cluster, Weight, Enabled, Healthy, Ephemeral}
	for _, key := range slices.Sorted(maps.Keys(i.Metadata)) {
		all = append(all, Property{Name: key, IsMetadata: true})
	}
	return all
}

// In returns the value of the property, "" for a key that the metadata lacks.
func (p Property) In(i adapter.Instance) string {
	switch p {
	case Cluster:
		return i.Cluster
	case Weight:
		return strconv.FormatFloat(i.Weight, 'g', -1, 64)
	case Enabled:
		return strconv.FormatBool(i.Enabled)
	case Healthy:
		return strconv.FormatBool(i.Healthy)
	case Ephemeral:
		return strconv.FormatBool(i.Ephemeral)
	}
	return i.Metadata[p.Name]
}

// Difference is a property that has another value than it should.
type Difference struct {
	Property        Property
	Expected, Found string
}

// String returns words that follow "with": "the weight 1 in place of 2.5".
func (d Difference) String() string {
	switch {
	case d.Property.IsMetadata:
		return fmt.Sprintf("the metadata %s = %.100q in place of %.100q", d.Property.Name, d.Found, d.Expected)
	case d.Property == Cluster:
		return fmt.Sprintf("the cluster %q in place of %q", d.Found, d.Expected)
	case d.Property == Weight:
		return fmt.Sprintf("the weight %s in place of %s", d.Found, d.Expected)
	}
	return fmt.Sprintf("%s = %s", d.Property.Name, d.Found)
}

// Differences compares two instances. A library may add metadata of its own, so further keys are no difference.
func Differences(expected, found adapter.Instance) (all []Difference) {
	for _, p := range PropertiesOf(expected) {
		if p.In(expected) != p.In(found) {
			all = append(all, Difference{Property: p, Expected: p.In(expected), Found: p.In(found)})
		}
	}
	return all
}
