package app

import (
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/app/springboot"
	"github.com/nacos-tck/nacos-tck/internal/spring"
)

// The settings of Spring Cloud Alibaba. Source: NacosDiscoveryProperties, NacosConfigProperties, NacosPropertySourceLocator,
// NacosConfigDataLocationResolver and NacosPropertiesPrefixer in that project.
const (
	commonPrefix    = "spring.cloud.nacos."
	discoveryPrefix = commonPrefix + "discovery."
	ConfigPrefix    = commonPrefix + "config."
)

// prefixes say where the settings of a client are. Some settings can also be below the prefix that both clients have in common.
type prefixes struct{ own, common, purpose string }

var (
	discoveryPrefixes = prefixes{own: discoveryPrefix, common: commonPrefix, purpose: "services"}
	configPrefixes    = prefixes{own: ConfigPrefix, common: commonPrefix, purpose: "configurations"}
	// bootPrefixes belong to the client for configurations in an application without Spring Cloud.
	bootPrefixes = prefixes{own: "spring.nacos.config.", common: "spring.nacos.", purpose: "configurations"}
)

// names returns both names of a setting, the one that wins first.
func (p prefixes) names(setting string) []string {
	return []string{p.own + setting, p.common + setting}
}

// peek returns the first of the properties that is not empty. Placeholders without a value stay in the text.
func peek(e *springboot.Environment, names ...string) string {
	for _, name := range names {
		if value, _ := e.Get(name); value != "" {
			return value
		}
	}
	return ""
}

// get is peek for a value that the examination needs, so that its placeholders are reported.
func (a *application) get(e *springboot.Environment, names ...string) string {
	value := strings.TrimSpace(peek(e, names...))
	a.isResolved(value)
	return value
}

// namedOrGet returns what the user has named, or else reads the properties.
func (a *application) namedOrGet(named string, e *springboot.Environment, names ...string) string {
	if named != "" {
		return named
	}
	return a.get(e, names...)
}

func (a *application) isSet(name string) bool { return peek(a.Main, name) != "" }

func (a *application) isOn(name string) bool { return strings.EqualFold(a.get(a.Main, name), "true") }

func (a *application) isOff(e *springboot.Environment, name string) bool {
	return strings.EqualFold(a.get(e, name), "false")
}

// hasSettings reports whether a file has a property below a prefix.
func hasSettings(e *springboot.Environment, prefix string) bool {
	return slices.ContainsFunc(e.Names(), func(name string) bool { return strings.HasPrefix(spring.Canonical(name), prefix) })
}
