package app

import (
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/app/project"
	"github.com/nacos-tck/nacos-tck/doctor/internal/libraries"
	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
)

// clientRange says which nacos-client the releases of a library bring, from first to last.
type clientRange struct{ first, last, client string }

var (
	// Source: the class paths that Maven resolves for these releases.
	clientsOfBootStarters = []clientRange{
		{"0.2.1", "0.2.1", "0.2.1"}, {"0.2.2", "0.2.2", "1.1.1"}, {"0.2.3", "0.2.3", "1.1.3"}, {"0.2.4", "0.2.4", "1.1.4"},
		{"0.2.7", "0.2.7", "1.2.0"}, {"0.2.8", "0.2.8", "1.4.2"}, {"0.2.9", "0.2.10", "2.0.2"}, {"0.2.11", "0.2.12", "2.1.0"},
		{"0.3.0", "0.3.0", "2.2.1"},
	}
	// Source: dubbo-dependencies-bom. Before 2.7.5, the client is an optional dependency.
	clientsOfDubbo = []clientRange{
		{"2.7.5", "2.7.7", "1.1.1"}, {"2.7.8", "2.7.10", "1.3.1"}, {"2.7.11", "2.7.11", "1.4.1"}, {"2.7.12", "2.7.23", "1.4.2"},
		{"3.0.0", "3.0.1", "2.0.0"}, {"3.0.2", "3.0.2.1", "2.0.2"}, {"3.0.3", "3.0.5", "2.0.3"}, {"3.0.6", "3.0.8", "2.0.4"},
		{"3.0.9", "3.1.1", "2.1.0"}, {"3.1.2", "3.2.0", "2.1.2"}, {"3.2.1", "3.2.2", "2.2.2"}, {"3.2.3", "3.2.3", "2.2.3"},
		{"3.2.4", "3.2.11", "2.2.4"}, {"3.2.13", "3.2.14", "2.3.2"}, {"3.2.15", "3.2.15", "2.4.0"}, {"3.2.16", "3.2.16", "2.4.1"},
		{"3.3.0", "3.3.0", "2.4.1"}, {"3.3.1", "3.3.1", "2.4.2"},
	}
)

// clientOfLibraries returns the version of nacos-client on which all libraries for Nacos in the build agree, or "".
func (a *application) clientOfLibraries() string {
	managesClient := func(d project.Artifact) bool {
		return d.Name == "nacos-client" || d.Name == "nacos-spring-context" || d.Name == "dubbo-dependencies-bom"
	}
	if a.release != "" || slices.ContainsFunc(a.build.Managed, managesClient) {
		return ""
	}

	var versions []string
	for _, d := range a.build.Dependencies {
		if strings.Contains(d.Name, "nacos") && !strings.HasSuffix(d.Name, "-spring-boot-actuator") {
			versions = lists.AppendNew(versions, a.clientOf(d.Name))
		}
	}

	if len(versions) != 1 {
		return ""
	}
	return versions[0]
}

// clientOf returns the version of nacos-client that a dependency brings, or "".
func (a *application) clientOf(artifact string) string {
	var ranges []clientRange
	var version string
	switch artifact {
	case model.BootConfigs.Artifact, model.BootDiscovery.Artifact:
		ranges, version = clientsOfBootStarters, a.versionOf(artifact)
	case "dubbo-registry-nacos", "dubbo-nacos-spring-boot-starter":
		ranges, version = clientsOfDubbo, a.versionOf(artifact, "dubbo-bom")
	}

	for _, r := range ranges {
		if libraries.IsBetween(version, r.first, r.last) {
			return r.client
		}
	}
	return ""
}

// doubtClientVersion weakens what follows from the client of a library, if something else in the build can replace that client.
func (a *application) doubtClientVersion(clients []model.Client) {
	others := slices.Concat(a.build.Unseen, a.build.UnseenBOMs)
	if a.options.Client != "" || a.clientOfLibraries() == "" || len(others) == 0 {
		return
	}
	d := model.Doubt{Reason: "Another nacos-client can come from " + lists.Enumerate(others) + ".", IDs: []string{"client-version"}}
	for i := range clients {
		clients[i].Doubts = append(clients[i].Doubts, d)
	}
}
