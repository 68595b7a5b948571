package restore

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

// A server removes a service that stays empty, with its settings. In a move, that happens at the new cluster before the providers arrive,
// and at the old cluster after they have left. Both sides are then equal, and only the record knows that there were settings.
//
// So the record keeps those settings with their values. The earlier snapshot is no way back, because its restore would also create all
// that was deleted since. No catch-up reads this list: it would take the settings that the user has put back for copies that the
// source has deleted.

// copiedSetting has the settings of a service, or of one of its clusters, as the newest restored snapshot with that item had them.
type copiedSetting struct {
	snapshot.Key
	// Values has no instances. It is nil for an item in a record of 0.8.0 or earlier.
	Values *seed.Service `json:"values,omitempty"`
	// Time is the time of the snapshot.
	Time                   string `json:"time,omitempty"`
	HadPersistentInstances bool   `json:"hadPersistentInstances,omitempty"`
}

func isSetting(key snapshot.Key) bool {
	return key.Kind == snapshot.Settings || key.Kind == snapshot.Cluster
}

// adoptSettings also takes the names from the copied items, because earlier releases have recorded nothing else.
func (c *Copy) adoptSettings(stored copyFile) {
	for _, each := range stored.Items {
		if isSetting(each.Key) {
			c.settings[each.Key] = copiedSetting{Key: each.Key}
		}
	}
	for _, each := range stored.Settings {
		c.settings[each.Key] = each
	}
}

// recordSettings also keeps the settings that the restore could not write. It forgets a setting only when a catch-up has deleted that
// setting or its namespace, which the user has seen in the plan.
func (c *Copy) recordSettings(r *Plan) {
	taken := r.wanted.About().Time
	services := r.wanted.ServicesByKey()
	for key := range r.items {
		if !isSetting(key) || taken < c.settings[key].Time {
			continue
		}

		s := services[key.Owner()]
		c.settings[key] = copiedSetting{
			Key: key, Values: valuesOf(key, s), Time: taken, HadPersistentInstances: !s.Ephemeral && len(s.Instances) > 0,
		}
	}

	isDeleted := map[snapshot.Key]bool{}
	for _, s := range r.Steps {
		isDeleted[s.Key] = s.deletes && r.written[s.Key]
	}
	maps.DeleteFunc(c.settings, func(key snapshot.Key, _ copiedSetting) bool {
		return isDeleted[key] || isDeleted[snapshot.Key{Kind: snapshot.Namespace, Name: key.Namespace}]
	})
}

func valuesOf(key snapshot.Key, s seed.Service) *seed.Service {
	values := seed.Service{Namespace: s.Namespace, Group: s.Group, Name: s.Name, Ephemeral: s.Ephemeral}
	copySetting(key, &values, s)

	return &values
}

// copySetting gives a service the values that another service has for one item.
func copySetting(key snapshot.Key, to *seed.Service, from seed.Service) {
	if key.Kind == snapshot.Settings {
		to.ProtectThreshold = from.ProtectThreshold
		to.Metadata = from.Metadata
		to.Selector = from.Selector
		return
	}

	isChosen := func(c seed.Cluster) bool { return c.Name == key.Member }
	to.Clusters = slices.DeleteFunc(slices.Clone(to.Clusters), isChosen)
	if at := slices.IndexFunc(from.Clusters, isChosen); at >= 0 {
		to.Clusters = append(to.Clusters, from.Clusters[at])
	}
}

// ExpiredSetting is a copied setting of a service or a cluster that the source no longer has, nor any instance for it.
type ExpiredSetting struct {
	snapshot.Key
	// IsLost is true if the target lacks the setting too, or if IsOnEmptyService: then the target is about to drop it.
	IsLost, IsOnEmptyService bool
	// Fields names the attributes that had other values than their defaults. It is empty if the record has no values.
	Fields []string
}

// ExpiredSettings compares the record with both sides. It leaves out what either side has not shown.
func (c *Copy) ExpiredSettings(source, target snapshot.Snapshot) (all []ExpiredSetting) {
	atSource := source.Items()
	atTarget := target.Items()
	usedAtSource := settingsInUse(source)
	usedAtTarget := settingsInUse(target)
	services := target.ServicesByKey()
	for _, key := range slices.SortedFunc(maps.Keys(c.settings), snapshot.CompareKeys) {
		setting := c.settings[key]
		switch {
		case !snapshot.WasRead(source.About(), key) || !snapshot.WasRead(target.About(), key):
		case atSource[key].Count > 0 || usedAtSource[key]: // the source still says what clients should get
		case atTarget[key].Count > 0 && !atTarget[key].Expires:
			all = append(all, ExpiredSetting{Key: key})
		case key.Kind == snapshot.Cluster && (!usedAtTarget[key] || services[key.Owner()].Ephemeral): // there is no instance to check
		case setting.HadPersistentInstances && !usedAtTarget[key]: // such instances do not expire, so somebody has ended the service
		default:
			all = append(all, ExpiredSetting{Key: key, IsLost: true, IsOnEmptyService: atTarget[key].Expires, Fields: setting.fields()})
		}
	}

	return all
}

func (s copiedSetting) fields() []string {
	if s.Values == nil {
		return nil
	}

	attributes := snapshot.SettingsAttributes(*s.Values)
	if len(s.Values.Clusters) > 0 {
		attributes = snapshot.ClusterAttributes(s.Values.Clusters[0])
	}

	return slices.Sorted(maps.Keys(attributes))
}

// SaveLost writes the recorded values of some settings beside the record, and returns that file. The file is a backup, so its restore
// writes only those items, keeps later edits, and is not recorded as a copy.
func (c *Copy) SaveLost(keys []snapshot.Key, target snapshot.Snapshot) (file string, err error) {
	// The services of the target have the right kind, and the instances without which a cluster is no item.
	services := target.ServicesByKey()
	lost := replacements{}
	for _, key := range keys {
		values := c.settings[key].Values
		if values == nil {
			continue
		}

		service, exists := services[key.Owner()]
		if !exists {
			service = *values
		}
		copySetting(key, &service, *values)
		services[key.Owner()] = service
		lost[key] = seed.Replaced{Deleted: true}
	}

	target.Services = slices.SortedFunc(maps.Values(services), func(a, b seed.Service) int {
		return cmp.Or(strings.Compare(a.Namespace, b.Namespace), strings.Compare(a.Group, b.Group), strings.Compare(a.Name, b.Name))
	})
	file = strings.TrimSuffix(c.file, ".json") + "-lost.yaml"

	return file, lost.partOf(target).Save(file)
}
