package model

import (
	"cmp"

	"github.com/nacos-tck/nacos-tck/internal/spring"
)

// MappingInNacos begins the name of the setting with the cluster of a transaction group.
const MappingInNacos = "service.vgroupMapping."

// SeataMapping leads from the transaction group of an application to the only cluster in which Seata looks for its server.
type SeataMapping struct {
	// Group and Cluster are empty if they are unknown.
	Group, Cluster string
	// WhyMissing is a sentence if the group is known to have no cluster.
	WhyMissing string
	// Format is how Seata reads the configuration with all settings.
	Format SeataFormat
}

// SeataFormat says how Seata reads the configuration with all its settings.
type SeataFormat int

// The formats of Seata.
const (
	AnyFormat SeataFormat = iota // the release is not known
	NotRead
	AsProperties
	AsYAML
)

// ValueIn returns a setting of a configuration, or "". A text that is not valid in the format has no settings.
func (f SeataFormat) ValueIn(content, name string) string {
	switch f {
	case AnyFormat:
		return cmp.Or(AsYAML.ValueIn(content, name), AsProperties.ValueIn(content, name))
	case AsYAML:
		if documents, _ := spring.ParseYAML("", content); len(documents) > 0 {
			return documents[0][name]
		}
	case AsProperties:
		settings, _ := spring.ParseProperties("", content)
		return settings[name]
	case NotRead:
	}
	return ""
}
