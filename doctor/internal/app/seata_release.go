package app

import (
	"cmp"
	"path"
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/libraries"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Source of this file: applications with twelve releases of Seata from 1.2.0 to 2.5.0, and SpringBootConfigurationProvider,
// NacosRegistryServiceImpl and ConfigProcessor of Seata.

// seataOfAlibaba has the version of Seata that the releases of Spring Cloud Alibaba bring.
var seataOfAlibaba = []struct{ releases, seata string }{
	{"2.2.2..2.2.7 2020 2021.1", "1.3"},
	{"2021.0.1..2021.0.3", "1.4.2"},
	{"2.2.8..2.2.9 2021.0.4", "1.5"},
	{"2.2.10..2 2021.0.5..2021.0", "1.6"},
	{"2022..", "1.7"},
}

// seataVersion returns the version of Seata in the build, or "". A version that comes with Spring Cloud Alibaba is only as exact as
// doctor needs it: 1.7 stands for all later ones too.
func (a *application) seataVersion() string {
	if version := a.versionOf(model.SeataRegistry.Artifact, "seata-all"); version != "" {
		return version
	}

	if len(a.build.Unseen) > 0 { // projects often replace Seata in a module of their own
		return ""
	}
	if a.release == "2022.0.0.0-RC1" { // it has the numbers of the release after it
		return "1.6"
	}

	for _, row := range seataOfAlibaba {
		if libraries.IsAmong(string(a.release), row.releases) {
			return row.seata
		}
	}
	return ""
}

func (a *application) seataIsBefore(version ...int) bool {
	return a.seataVersion() != "" && !libraries.IsAtLeast(a.seataVersion(), version...)
}

// seataRegistryGroup returns the group in which Seata looks for its server.
func (a *application) seataRegistryGroup() (group string, isKnown bool) {
	written := strings.TrimSpace(peek(a.Main, model.SeataRegistry.Prefix+"group"))
	switch {
	case a.seataIsBefore(1, 3): // the setting did not exist
		return api.DefaultGroup, true
	case written != "":
		return written, true
	case a.usesSeataConf: // SEATA_GROUP is a default of the starter
		return api.DefaultGroup, true
	case libraries.IsAtLeast(a.seataVersion(), 1, 7): // although RegistryNacosProperties still says SEATA_GROUP
		return api.DefaultGroup, true
	}
	return seataGroup, a.seataVersion() != ""
}

func (a *application) seataFormatOf(dataID string) model.SeataFormat {
	kind := cmp.Or(peek(a.Main, "seata.config.data-type"), strings.TrimPrefix(path.Ext(dataID), "."))
	switch {
	case a.seataVersion() == "":
		return model.AnyFormat
	case a.seataIsBefore(1, 4, 2):
		return model.NotRead
	case !a.seataIsBefore(1, 5) && (kind == "yaml" || kind == "yml"):
		return model.AsYAML
	}
	return model.AsProperties
}

// mayHaveDefaultMapping reports whether Seata may know the cluster of a transaction group without any setting.
func (a *application) mayHaveDefaultMapping(group string) bool {
	switch group {
	case "my_test_tx_group":
		return !libraries.IsAtLeast(a.seataVersion(), 1, 5)
	case "default_tx_group":
		return !a.seataIsBefore(1, 6) && !libraries.IsAtLeast(a.seataVersion(), 1, 7)
	}
	return false
}
