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

// seataVersion returns the version of Seata in the build, or "". A version that comes with Spring Cloud Alibaba is only as exact as
// doctor needs it: 1.7 stands for all later ones too.
func (a *application) seataVersion() string {
	if version := a.versionOf(model.SeataRegistry.Artifact, "seata-all"); version != "" {
		return version
	}

	switch r := a.release; {
	case len(a.build.Unseen) > 0: // projects often replace Seata in a module of their own
		return ""
	case r.since(2022) && r != "2022.0.0.0-RC1":
		return "1.7"
	case r.since(2021, 0, 5), r.since(2, 2, 10) && r.before(2020):
		return "1.6"
	case r.since(2021, 0, 4), r.since(2, 2, 8) && r.before(2020):
		return "1.5"
	case r.since(2021, 0, 1):
		return "1.4.2"
	case r.since(2, 2, 2):
		return "1.3"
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
