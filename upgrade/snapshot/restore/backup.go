package restore

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/generic"
)

// No rule foresees every wrong deletion. So a restore first saves the items that it overwrites or deletes, as the plan saw them. The
// guard of each step makes sure that the item is still like that. undo.go puts the items back.

// ErrNoBackup is the cause of the error of Apply if Options.SaveBackup has failed.
var ErrNoBackup = errors.New("nothing was written, because the backup of the items to overwrite or delete could not be saved")

// BackupsDir returns the directory of the backups, in the cache of the user.
func BackupsDir() (string, error) {
	cache, err := os.UserCacheDir()
	return filepath.Join(cache, "nacos-tck", "backups"), err
}

// SaveBackup writes a backup to a new file in a directory, whose name begins with a prefix. It returns the absolute path of that file
// once it has read it again.
func SaveBackup(dir, prefix string, backup snapshot.Snapshot) (file string, err error) {
	if file, err = newPrivateFile(dir, prefix, ".yaml"); err != nil {
		return "", err
	}
	if err := backup.Save(file); err != nil {
		return "", err
	}

	syncDirectory(dir)
	if _, err := snapshot.Read(file); err != nil {
		return "", errors.Join(err, os.Remove(file))
	}

	return file, nil
}

// newPrivateFile makes a directory that only its owner can read, unless it exists, and returns an absolute path for a new file there.
func newPrivateFile(dir, prefix, extension string) (string, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return "", err
	}

	name := prefix + "-" + time.Now().UTC().Format("20060102-150405") + "-" + strings.ToLower(rand.Text()[:10]) + extension
	return filepath.Abs(filepath.Join(dir, name))
}

// syncDirectory lets the name of a new file outlast a power failure. Windows and some file systems cannot sync a directory.
func syncDirectory(dir string) {
	if d, err := os.Open(dir); err == nil {
		_ = d.Sync()
		_ = d.Close()
	}
}

func (s Step) overwrites() bool { return s.Obstacle == "" && (s.deletes || s.Fields != nil) }

// replacements says for each saved item what a restore leaves in its place.
type replacements map[snapshot.Key]seed.Replaced

func (all replacements) has(key snapshot.Key) bool {
	_, has := all[key]
	return has
}

// planBackup finds what Apply saves, and which of those items cannot be put back whole.
func (r *Plan) planBackup(ctx context.Context, p planner) {
	r.irreversible = map[snapshot.Key]string{}
	defaults := r.overwrittenDefaults()
	for key := range defaults {
		if isEmptyByDefault(key) {
			r.irreversible[key] = noEmptySwitch
			delete(defaults, key)
		}
	}

	r.replaced = r.findReplaced(defaults)
	if len(r.replaced) == 0 {
		return
	}

	r.backup = r.replaced.partOf(r.found)
	maps.Copy(r.irreversible, r.obstaclesOfUndo(ctx, p))
	for key := range r.replaced {
		if limit := p.limitOfBackup(key); limit != "" {
			r.irreversible[key] = cmp.Or(r.irreversible[key], limit)
		}
	}
}

func (r *Plan) findReplaced(defaults map[snapshot.Key]bool) replacements {
	wanted := withEphemeralSettings(r.wanted)
	all := replacements{}
	for _, s := range r.Steps {
		if !s.overwrites() && !defaults[s.Key] {
			continue
		}

		written := snapshot.Attributes{}
		maps.Copy(written, wanted[s.Key].Attributes)
		if wanted[s.Key].IsUnhealthy {
			written[snapshot.HealthyAttribute] = "false"
		}

		getsDefault := hasDefault(s.Key) && wanted[s.Key].Count == 0
		all[s.Key] = seed.Replaced{Deleted: s.deletes || getsDefault, Written: written}
	}

	for _, service := range r.found.Services {
		all.addSideEffects(service, r.present)
	}

	return all
}

// addSideEffects adds the items of a service that the server changes by itself after the writes.
func (all replacements) addSideEffects(s seed.Service, present snapshot.Items) {
	if s.Ephemeral {
		return
	}

	keepsInstance := map[snapshot.Key]bool{}
	for _, i := range s.Instances {
		key := snapshot.InstanceKey(s, i)
		cluster := snapshot.ClusterKey(s, i)
		for _, setting := range []snapshot.Key{cluster, snapshot.ServiceKey(snapshot.Settings, s, "")} {
			keepsInstance[setting] = keepsInstance[setting] || !all[key].Deleted
		}

		// A new health check overwrites a health that was set by hand.
		getsCheck := all.has(cluster) && isUnchecked(present[cluster].Attributes) && !isUnchecked(all[cluster].Written)
		if getsCheck && !all.has(key) {
			all[key] = seed.Replaced{Written: present[key].Attributes}
		}
	}

	// Settings go with their last instance.
	for setting, stays := range keepsInstance {
		if !stays && present[setting].Count > 0 {
			all[setting] = seed.Replaced{Deleted: true, Written: all[setting].Written}
		}
	}
}

// partOf returns the backup of the items.
func (all replacements) partOf(found snapshot.Snapshot) (backup snapshot.Snapshot) {
	about := found.About()
	backup.Seed.Snapshot = &seed.Snapshot{
		Time: about.Time, Format: about.Format, Contents: about.Contents, DataKeys: about.DataKeys, Nodes: about.Nodes,
		Anonymous: about.Anonymous,
	}

	backup.Switches = savedRows(all, found.Switches, snapshot.SwitchKey)
	for _, key := range slices.SortedFunc(maps.Keys(all), snapshot.CompareKeys) {
		row := seed.Replaced{Kind: string(key.Kind), Namespace: key.Namespace, Name: key.Name, Member: key.Member, Deleted: all[key].Deleted}
		if len(all[key].Written) > 0 {
			row.Written = all[key].Written
		}
		backup.Seed.Snapshot.Replaced = append(backup.Seed.Snapshot.Replaced, row)
		backup.Switches = addDefaultSwitch(backup.Switches, key)
	}

	backup.Namespaces = savedRows(all, found.Namespaces, func(n seed.Namespace) snapshot.Key {
		return snapshot.Key{Kind: snapshot.Namespace, Name: n.ID}
	})
	backup.Configs = savedRows(all, found.Configs, snapshot.KeyOf)
	backup.Users = savedRows(all, found.Users, func(u seed.User) snapshot.Key { return userKey(u.Name) })
	backup.Roles = savedRows(all, found.Roles, snapshot.RoleKey)
	backup.Permissions = savedRows(all, found.Permissions, snapshot.PermissionKey)
	for _, service := range found.Services {
		if part, isSaved := all.partOfService(service); isSaved {
			backup.Services = append(backup.Services, part)
		}
	}

	return backup
}

func savedRows[T any](all replacements, rows []T, keyOf func(T) snapshot.Key) []T {
	return slices.DeleteFunc(slices.Clone(rows), func(row T) bool { return !all.has(keyOf(row)) })
}

// partOfService keeps the clusters, which say what the health of an instance means. It also keeps the instances of a saved cluster,
// because a cluster without instances is no item.
func (all replacements) partOfService(s seed.Service) (part seed.Service, isSaved bool) {
	isUnneeded := func(i seed.Instance) bool {
		key := snapshot.InstanceKey(s, i)
		return !all.has(key) && !all.has(snapshot.ClusterKey(s, i)) && !all.has(snapshot.ServiceKey(snapshot.EphemeralSettings, s, key.Member))
	}

	part = s
	part.Clusters = all.clustersOf(s)
	part.Instances = slices.DeleteFunc(slices.Clone(s.Instances), isUnneeded)
	part.EphemeralBeside = slices.DeleteFunc(slices.Clone(s.EphemeralBeside), isUnneeded)
	part.EphemeralInstances = 0

	return part, len(part.Instances)+len(part.EphemeralBeside) > 0 || all.has(snapshot.ServiceKey(snapshot.Settings, s, ""))
}

// obstaclesOfUndo plans the creation of all saved items on the same server, and returns the obstacles of those steps.
func (r *Plan) obstaclesOfUndo(ctx context.Context, p planner) map[snapshot.Key]string {
	trial := planner{
		Client: p.Client, is1x: p.is1x, hasV2: p.hasV2, hasBasicConfigs: p.hasBasicConfigs, found: p.found,
		wanted: r.backup.Items(), missing: map[snapshot.Key]bool{},
	}
	for key := range r.replaced {
		trial.missing[key] = true
	}
	trial.plan(r.backup)
	r.blockHarmfulSteps(ctx, trial.steps)

	obstacles := map[snapshot.Key]string{}
	for _, s := range trial.steps {
		if s.Obstacle != "" {
			obstacles[s.Key] = s.Obstacle
		}
	}

	return obstacles
}

// limitOfBackup says what the server does not show of an item, or would not take back. It is empty for most items.
func (p *planner) limitOfBackup(key snapshot.Key) string {
	switch key.Kind {
	case snapshot.User:
		if p.found.About().Storage == snapshot.EmbeddedStorage {
			return "it would come back with a random password, because no API sets a hash"
		}
		if slices.ContainsFunc(p.found.Users, func(u seed.User) bool { return u.Name == key.Name && u.PasswordHash != "" }) {
			return "it would come back with a random password, and with the SQL that sets its old hash"
		}
		return "it would come back with a random password, because the server does not show its hash"

	case snapshot.Role:
		if p.present[userKey(key.Name)].Count == 0 {
			return "its user does not exist, so the server would refuse it"
		}

	case snapshot.Permission:
		if !slices.ContainsFunc(p.found.Roles, func(r seed.Role) bool { return r.Role == key.Name }) {
			return "its role has no user, so the server would refuse it"
		}

	case snapshot.Instance:
		if p.disputed[key] != nil {
			return "the nodes disagree on it, and only the values of the first node are saved"
		}
	}

	return ""
}

// unsavedFields says which fields the backup lacks of all its configurations, "" for none. The limit is of the server, and a line for each
// configuration would bury the items that have a limit of their own.
func (r *Plan) unsavedFields() string {
	hidden := r.found.HiddenAttributes()
	fields := slices.Concat(snapshot.AttributesOfPart(snapshot.PartConfigDetails), snapshot.AttributesOfPart(snapshot.PartConfigTypes))
	fields = slices.DeleteFunc(generic.SortedSet(fields), func(name string) bool { return hidden[name] == "" })
	configs := slices.DeleteFunc(slices.Collect(maps.Keys(r.replaced)), func(key snapshot.Key) bool { return key.Kind != snapshot.Config })
	if len(fields) == 0 || len(configs) == 0 {
		return ""
	}

	return "the backup has the content of " + snapshot.Config.Count(len(configs)) +
		", but not the fields that the server does not show: " + strings.Join(fields, ", ")
}

func userKey(name string) snapshot.Key { return snapshot.Key{Kind: snapshot.User, Name: name} }
