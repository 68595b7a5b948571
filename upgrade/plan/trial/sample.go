package trial

import (
	"cmp"
	"fmt"
	"net/netip"
	"slices"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

// sampleOf returns what there is to try of the data of a release: all names, and one of the instances that a server treats alike.
func sampleOf(data snapshot.Snapshot, release string) snapshot.Snapshot {
	sample := snapshot.Snapshot{Seed: data.Seed}
	sample.Seed.Snapshot = &seed.Snapshot{Format: snapshot.CurrentFormat, DataKeys: true, Nodes: []seed.Node{{Version: release}}}
	sample.Users = nil
	for _, u := range data.Users {
		sample.Users = append(sample.Users, seed.User{Name: u.Name})
	}
	sample.Configs = slices.Clone(data.Configs)
	for i := range sample.Configs {
		c := &sample.Configs[i]
		c.Content = cmp.Or(c.ContentHash, c.Content)
		c.EncryptedDataKey = cmp.Or(c.EncryptedDataKeyHash, c.EncryptedDataKey)
		c.ContentHash = ""
		c.EncryptedDataKeyHash = ""
		// The reference server has no encryption plugin, and drops the data key of a beta.
		c.Decrypted = false
		if c.Beta != "" {
			c.EncryptedDataKey = ""
		}
	}
	sample.Services = nil
	for _, s := range data.Services {
		if len(s.Instances) == 0 { // servers remove it anyway
			continue
		}
		// A restore registers only persistent instances. Servers have the same rules for the names and values of both kinds.
		s.Ephemeral = false
		s.Instances = differentInstances(s.Instances)
		s.EphemeralBeside = nil
		sample.Services = append(sample.Services, s)
	}
	return sample
}

// differentInstances leaves out the replicas of an instance: those that differ only in their address and in values of the same length.
func differentInstances(all []seed.Instance) (kept []seed.Instance) {
	seen := map[string]bool{}
	for _, i := range all {
		lengths := map[string]int{}
		for name, value := range i.Metadata {
			lengths[name] = len(value)
		}
		host := i.IP
		if address, err := netip.ParseAddr(host); err == nil {
			host = fmt.Sprint(address.BitLen())
		}
		weight := 1.0
		if i.Weight != nil {
			weight = *i.Weight
		}
		if shape := fmt.Sprint(i.Cluster, " ", host, " ", weight, lengths, i.Nulls); !seen[shape] {
			seen[shape] = true
			kept = append(kept, i)
		}
	}
	return kept
}
