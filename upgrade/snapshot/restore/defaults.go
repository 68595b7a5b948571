package restore

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

// A setting with its default is no item, so the step that overwrites a default looks like a creation. A backup has a row with the
// default for such a step, and the restore of the backup writes that row like any other row.

const noEmptySwitch = "it is empty now, and no request makes it empty again"

func hasDefault(key snapshot.Key) bool {
	return key.Kind == snapshot.Switch || key.Kind == snapshot.Settings || key.Kind == snapshot.Cluster
}

// isEmptyByDefault is true for masters and limitedUrlMap. SwitchManager.update clears neither switch for an empty value.
func isEmptyByDefault(key snapshot.Key) bool {
	return key.Kind == snapshot.Switch && snapshot.DefaultOfSwitch(key) == ""
}

func defaultCluster(name string) seed.Cluster {
	return seed.Cluster{Name: name, Checker: seed.Checker{Type: "TCP"}}
}

// settingsInUse returns the keys for the settings of the services and clusters that have instances.
func settingsInUse(s snapshot.Snapshot) map[snapshot.Key]bool {
	inUse := map[snapshot.Key]bool{}
	for _, service := range s.Services {
		for _, i := range service.Instances {
			inUse[snapshot.ServiceKey(snapshot.Settings, service, "")] = true
			inUse[snapshot.ClusterKey(service, i)] = true
		}
	}

	return inUse
}

// overwrittenDefaults returns the switches, and the settings of existing services and clusters, that the steps create.
func (r *Plan) overwrittenDefaults() map[snapshot.Key]bool {
	inUse := settingsInUse(r.found)
	keys := map[snapshot.Key]bool{}
	for _, s := range r.Steps {
		exists := s.Kind == snapshot.Switch || inUse[s.Key] || (s.Kind == snapshot.Settings && r.present[s.Owner()].Count > 0)
		if exists && s.Obstacle == "" && !s.overwrites() {
			keys[s.Key] = true
		}
	}

	return keys
}

// addDefaultSwitch adds the row of a saved switch that the server has not listed.
func addDefaultSwitch(rows []seed.Switch, key snapshot.Key) []seed.Switch {
	if key.Kind != snapshot.Switch || slices.ContainsFunc(rows, func(w seed.Switch) bool { return snapshot.SwitchKey(w) == key }) {
		return rows
	}

	return append(rows, seed.Switch{Entry: key.Name, Value: snapshot.DefaultOfSwitch(key)})
}

// clustersOf returns the clusters of a service, with a row for each saved cluster that the server has not listed.
func (all replacements) clustersOf(s seed.Service) []seed.Cluster {
	rows := slices.Clone(s.Clusters)
	for _, i := range s.Instances {
		key := snapshot.ClusterKey(s, i)
		if all.has(key) && !slices.ContainsFunc(rows, func(c seed.Cluster) bool { return c.Name == key.Member }) {
			rows = append(rows, defaultCluster(key.Member))
		}
	}

	return rows
}
