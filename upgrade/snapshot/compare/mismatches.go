package compare

import (
	"maps"
	"slices"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/generic"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// onlyForClients is how an item differs that is stored as before. A Change calls it changed.
const onlyForClients snapshot.How = "for clients"

// withDifferencesForClients adds the items that clients get differently, although the server stores them as before. Mismatches that the
// first snapshot already has are no differences.
func (c *comparison) withDifferencesForClients(unserved map[snapshot.Key]string) []difference {
	details := maps.Clone(unserved)
	for _, key := range outdatedEverywhere(c.before, c.after) {
		details[key] = "clients got another content than the stored one, and now get the stored one"
	}
	for _, d := range c.differences {
		delete(details, d.Key)
	}

	all := slices.Clone(c.differences)
	for key, detail := range details {
		all = append(all, difference{Key: key, how: onlyForClients, detail: detail, count: 1})
	}

	return all
}

// newMismatches describes the first new mismatch of each item that both snapshots have.
func newMismatches(before, after snapshot.Snapshot) map[snapshot.Key]string {
	type effect struct {
		snapshot.Key
		version, symptom, contentHash string
	}
	known := map[effect]bool{}
	for _, m := range before.About().Mismatches {
		known[effect{snapshot.KeyOfMismatch(m), m.Version, m.Symptom, m.ContentHash}] = true
	}
	existed := map[snapshot.Key]bool{}
	for _, c := range before.Configs {
		existed[snapshot.KeyOf(c)] = true
	}
	for _, s := range before.Services {
		existed[snapshot.ServiceKey(snapshot.Service, s, "")] = true
	}
	details := map[snapshot.Key]string{}
	for _, m := range after.About().Mismatches {
		key := snapshot.KeyOfMismatch(m)
		earlier := effect{key, m.Version, m.Symptom, m.ContentHash}
		if !before.Serves(m.Version) {
			if m.Version == api.V3.Name { // no client has used it
				continue
			}
			earlier.version = api.V1.Name // clients of gRPC will follow those of 1.x
		}
		if existed[key] && !known[earlier] && details[key] == "" {
			details[key] = snapshot.DescribeMismatch(m)
		}
	}
	return details
}

// outdatedEverywhere returns the configurations of which all nodes served another content than the stored one, and no longer do.
// That happens after a change of the database by hand, which takes effect at the next start.
func outdatedEverywhere(before, after snapshot.Snapshot) (keys []snapshot.Key) {
	if !slices.ContainsFunc(after.About().ClientAPIs, func(a seed.ClientAPI) bool { return a.Problem == "" }) {
		return nil
	}
	nodes := map[snapshot.Key][]string{}
	for _, m := range before.About().Mismatches {
		if m.Symptom == snapshot.GetsContent {
			nodes[snapshot.KeyOfMismatch(m)] = append(nodes[snapshot.KeyOfMismatch(m)], m.Node)
		}
	}
	for _, m := range after.About().Mismatches {
		delete(nodes, snapshot.KeyOfMismatch(m))
	}
	for key, addresses := range nodes {
		if len(generic.SortedSet(addresses)) == len(before.About().Nodes) && snapshot.WasRead(after.About(), key) {
			keys = append(keys, key)
		}
	}
	return keys
}
