//go:build realservers

package replay

import (
	"flag"
	"fmt"
	"slices"
	"testing"

	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/internal/test/distribution"
)

var distFlag = flag.String("dist", "", "the `folder` or archive of a distribution")

// TestRecordDistribution records all scenarios, with a new server for each profile.
func TestRecordDistribution(t *testing.T) {
	library, selection := open(t)
	r := distribution.Release(t, *distFlag)

	for _, group := range byProfile(Groups(r.Version, library.For(r.Version, selection))) {
		t.Run(group.String(), func(t *testing.T) {
			spec := target.Spec{Dist: *distFlag, Properties: profileProperties[group.Profile]}
			if group.Profile == Authenticated || group.Profile == AuthenticatedAsShipped {
				spec.User = "nacos"
				spec.Password = "nacos"
			}

			start := distribution.Start
			if group.Profile == AuthenticatedFresh {
				start = distribution.StartUndetected
			}

			server := start(t, spec)
			reached := reach(t, server)
			reached.Console = server.Console
			save(t, library, r.Version, RunAll(t.Context(), reached, group.Scenarios, r.Version, atOnce))
		})
	}
}

// byProfile joins the groups of different areas, because a real server takes long to start.
func byProfile(groups []Group) (joined []Group) {
	for _, g := range groups {
		i := slices.IndexFunc(joined, func(other Group) bool { return other.Profile == g.Profile })
		if i < 0 || g.Profile == OwnServer {
			g.Area = "all"
			joined = append(joined, g)
			continue
		}
		joined[i].Scenarios = append(joined[i].Scenarios, g.Scenarios...)
	}
	return joined
}

// TestDifferencesOfDistribution prints the scenarios in which a release differs from the recorded release before it.
func TestDifferencesOfDistribution(t *testing.T) {
	library, _ := open(t)
	version := distribution.Release(t, *distFlag).Version

	at := slices.Index(library.Versions(), version)
	if at < 1 {
		t.Fatalf("expected recordings of %s and of an earlier release, found those of %v", version, library.Versions())
	}
	fmt.Print(releaseChanges(t, library, library.Versions()[at-1], version))
}

var authentication = []string{
	"nacos.core.auth.admin.enabled=true",
	"nacos.core.auth.console.enabled=true",
	"nacos.core.auth.server.identity.key=serverIdentity",
	"nacos.core.auth.server.identity.value=tck",
	"nacos.core.auth.default.token.secret.key=VGhpc0lzTXlDdXN0b21TZWNyZXRLZXkwMTIzNDU2Nzg=",
	"nacos.core.auth.plugin.nacos.token.secret.key=VGhpc0lzTXlDdXN0b21TZWNyZXRLZXkwMTIzNDU2Nzg=",
}

// profileProperties are the properties with which a real server has a profile.
var profileProperties = map[string][]string{
	OlderRoutes: {
		"nacos.core.api.compatibility.client.enabled=true",
		"nacos.core.api.compatibility.admin.enabled=true",
		"nacos.core.api.compatibility.console.enabled=true",
	},
	Authenticated:          slices.Concat(authentication, []string{"nacos.core.auth.enabled=true"}),
	AuthenticatedFresh:     slices.Concat(authentication, []string{"nacos.core.auth.enabled=true"}),
	AuthenticatedAsShipped: slices.Concat(authentication, []string{"nacos.core.auth.enabled=false"}),
	ShortTimes: {
		"nacos.naming.expireInstance=false",
		"nacos.naming.client.expired.time=20000",
		"nacos.naming.clean.empty-service.interval=1000",
		"nacos.naming.clean.empty-service.expired-time=3000",
		"nacos.naming.clean.expired-metadata.interval=1000",
		"nacos.naming.clean.expired-metadata.expired-time=5000",
		"nacos.naming.push.pushTaskDelay=50",
	},
}
