package restore

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/generic"
)

// Copy records what the restores from one cluster to another have made equal. A later restore can then tell on which side an item has
// changed. It has names and hashes, and values only of the settings that servers drop.
type Copy struct {
	file  string
	head  copyHead
	items map[snapshot.Key]copiedItem
	// moved has the persistent instances that only the target has, and that the user has kept.
	moved map[snapshot.Key]bool
	// settings outlast their items, and no catch-up reads them. See expiring.go.
	settings map[snapshot.Key]copiedSetting
	// isStored is false if no record is for these addresses. others then describes the records for other addresses.
	isStored bool
	others   []string
}

// copyHead is all of a Copy but its items.
type copyHead struct {
	// Source and Target have the addresses of the nodes. A seed that someone wrote has no Source.
	Source []string `json:"source"`
	Target []string `json:"target"`
	// Time is that of the newest snapshot.
	Time string `json:"time"`
	// RandomPasswords has the fingerprint of each password that a restore has made up, by user.
	RandomPasswords map[string]string `json:"randomPasswords"`
}

// copiedItem has the fingerprints that an item had on both sides when they were last equal. Each side shows some attributes differently.
type copiedItem struct {
	snapshot.Key
	Source string `json:"source"`
	Target string `json:"target"`
}

type copyFile struct {
	copyHead
	Items    []copiedItem    `json:"items"`
	Moved    []snapshot.Key  `json:"moved,omitempty"`
	Settings []copiedSetting `json:"settings,omitempty"`
}

func fingerprint(it snapshot.Item) string { return snapshot.Hash(client.ToJSON(it.Attributes)) }

// NewCopy returns an empty record that stays in memory.
func NewCopy() *Copy {
	return &Copy{
		head:  copyHead{RandomPasswords: map[string]string{}},
		items: map[snapshot.Key]copiedItem{}, moved: map[snapshot.Key]bool{}, settings: map[snapshot.Key]copiedSetting{},
	}
}

// CopiesDir returns the directory of the records, in the cache of the user.
func CopiesDir() (string, error) {
	cache, err := os.UserCacheDir()
	return filepath.Join(cache, "nacos-tck", "copies"), err
}

// FindCopy returns the record in a directory for the cluster of a snapshot and the nodes at some addresses, or an empty record. One
// common node on each side is enough.
func FindCopy(dir string, source snapshot.Snapshot, target []string) (*Copy, error) {
	const mostBytes = inputfile.GiB

	c := NewCopy()
	c.head.Source = source.Addresses()
	c.head.Target = target
	_, name, _ := strings.Cut(snapshot.Hash(fmt.Sprint(c.head.Source, target)), ":")
	c.file = filepath.Join(dir, name[:16]+".json")

	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) { // the first restore makes the directory
		return nil, fmt.Errorf("expected the records of earlier restores: %w: make that directory readable", err)
	}

	for _, entry := range entries {
		file := filepath.Join(dir, entry.Name())
		if filepath.Ext(file) != ".json" {
			continue
		}

		var stored copyFile
		text, err := inputfile.Read(file, mostBytes)
		if err == nil {
			err = json.Unmarshal(text, &stored)
		}
		if err != nil {
			return nil, fmt.Errorf("expected the record of an earlier restore in %s: %w: remove that file", file, err)
		}

		isOfSource := haveOneInCommon(stored.Source, c.head.Source) || len(stored.Source)+len(c.head.Source) == 0
		if isOfSource && haveOneInCommon(stored.Target, target) {
			c.adopt(file, stored)
			c.others = nil
			break
		}

		c.others = append(c.others, "from "+cmp.Or(strings.Join(stored.Source, ","), "a seed")+" to "+strings.Join(stored.Target, ","))
	}

	return c, nil
}

func haveOneInCommon(a, b []string) bool {
	return slices.ContainsFunc(a, func(address string) bool { return slices.Contains(b, address) })
}

func (c *Copy) adopt(file string, stored copyFile) {
	c.file = file
	c.isStored = true
	c.head.Source = generic.SortedSet(slices.Concat(stored.Source, c.head.Source))
	c.head.Target = generic.SortedSet(slices.Concat(stored.Target, c.head.Target))
	c.head.Time = stored.Time
	maps.Copy(c.head.RandomPasswords, stored.RandomPasswords)
	for _, each := range stored.Items {
		c.items[each.Key] = each
	}
	for _, key := range stored.Moved {
		c.moved[key] = true
	}
	c.adoptSettings(stored)
}

// CheckOrder refuses a snapshot with which a catch-up would undo the changes that an earlier restore has brought.
func (c *Copy) CheckOrder(s snapshot.Snapshot) error {
	if taken := s.About().Time; taken != "" && taken < c.head.Time {
		return fmt.Errorf("expected a snapshot that is not older than the last restored one (%s), found %s: take a new snapshot",
			c.head.Time, taken)
	}

	return nil
}

// IsStored reports whether a restore has left the record. If not, Others describes the records for other addresses.
func (c *Copy) IsStored() bool { return c.isStored }

// Others describes the records for other addresses: "from a:8848 to b:8848".
func (c *Copy) Others() []string { return c.others }

// RandomPasswords returns the fingerprint of each password that a restore has made up, by user. A fingerprint is empty if the server
// has not shown the hash.
func (c *Copy) RandomPasswords() map[string]string { return c.head.RandomPasswords }

// Record adds the result of a restore, and saves the record. The items of two sources never share a record, because a catch-up from the
// larger source would delete the items of the smaller source.
func (c *Copy) Record(r *Plan) error {
	latest := cmp.Or(r.left, r)
	switch err := c.checkSource(r); {
	case err == nil:
		c.recordItems(r, latest)
		c.recordMoved(r)
		c.recordSettings(r)
	case errors.Is(err, ErrOtherSource) && len(r.written) > 0:
		c.forgetOtherSource(r)
		c.recordItems(r, latest)
		c.recordSettings(r)
	}

	c.recordPasswords(r, latest.found)
	c.head.Time = max(c.head.Time, r.wanted.About().Time)

	return c.save()
}

// recordItems keeps the earlier entry of an item that still differs, or that was not read whole.
func (c *Copy) recordItems(r, latest *Plan) {
	differs := map[snapshot.Key]bool{}
	for _, change := range latest.Diff.Changes {
		differs[change.Key] = change.IsLoss()
	}
	for _, d := range latest.Diff.DisagreedAfter {
		differs[snapshot.KeyOfDisagreement(d)] = true
	}

	for key, was := range r.items {
		_, wasCopied := c.items[key]
		isInDoubt := wasCopied && (snapshot.IsInDoubt(r.wanted.About(), key) || snapshot.IsInDoubt(latest.found.About(), key))
		if is, isPresent := latest.present[key]; isPresent && !differs[key] && !isInDoubt && slices.Contains(copiedKinds, key.Kind) {
			c.items[key] = copiedItem{Key: key, Source: fingerprint(was), Target: fingerprint(is)}
		}
	}
	maps.DeleteFunc(c.items, func(key snapshot.Key, _ copiedItem) bool {
		isOnEitherSide := r.items[key].Count+latest.present[key].Count > 0
		return !isOnEitherSide && snapshot.WasRead(r.wanted.About(), key) && snapshot.WasRead(latest.found.About(), key)
	})
}

func (c *Copy) recordPasswords(r *Plan, found snapshot.Snapshot) {
	shown := map[string]string{}
	for _, u := range found.Users {
		shown[u.Name] = snapshot.FingerprintOf(u)
	}

	for _, u := range r.wanted.Users {
		if u.Password == "" && r.written[userKey(u.Name)] {
			c.head.RandomPasswords[u.Name] = shown[u.Name]
		}
	}
}

func (c *Copy) save() error {
	if c.file == "" {
		return nil
	}

	text, err := json.Marshal(copyFile{
		copyHead: c.head, Items: slices.Collect(maps.Values(c.items)), Moved: slices.Collect(maps.Keys(c.moved)),
		Settings: slices.Collect(maps.Values(c.settings)),
	})
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(c.file), 0o700); err != nil {
		return err
	}

	return atomicfile.WriteFile(c.file, text, 0o600)
}
