package config

import (
	"cmp"
	"strings"
)

// Policy decides what an import does if a configuration exists already.
type Policy string

// The policies of imports.
const (
	// Abort ends the import. Configurations before the conflict stay imported.
	Abort Policy = "ABORT"
	// Skip keeps the existing configuration.
	Skip Policy = "SKIP"
	// Overwrite replaces the existing configuration.
	Overwrite Policy = "OVERWRITE"
)

// Imported is the result of an import.
type Imported struct {
	// Succeeded is the number of written configurations. Some lines also count conflicts.
	Succeeded int
	// Failed is the conflict that ended the import. Skipped are those after it, or those skipped by policy.
	Failed, Skipped []Key
	// SkipCount is the number of skipped configurations. Some lines do not count those after Failed.
	SkipCount int
}

// importRules are the differences between the imports of the APIs.
type importRules struct {
	checks, infersTypes, succeedsOverConflicts, countsAborted bool
}

// Import publishes formal configurations in order, as v1 does. It ends at the first that is rejected; those before it stay.
func (c *Store) Import(all []Publication, policy Policy) (Imported, error) {
	return c.importAll(all, policy, importRules{
		checks: c.b.ChecksImports, infersTypes: c.b.GuessesTypes,
		succeedsOverConflicts: c.b.ImportsOverConflicts, countsAborted: c.b.CountsAborted,
	})
}

// ImportV3 is Import with the rules of v3. Source: measured 3.0.3.
func (c *Store) ImportV3(all []Publication, policy Policy) (Imported, error) {
	return c.importAll(all, policy, importRules{checks: true, infersTypes: true, countsAborted: true})
}

func (c *Store) importAll(all []Publication, policy Policy, rules importRules) (done Imported, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	defer c.writes.LockKey(importKey{})()
	written := importWriter{store: c, keys: map[Key]bool{}}
	defer func() { err = cmp.Or(written.flush(), err) }()
	for i, p := range all {
		p.Key = c.stored(p.Key)
		if err := c.checkImported(p, rules.checks); err != nil {
			return done, err
		}
		if p.Type == "" && rules.infersTypes {
			p.Type = extensionType(p.DataID)
		}
		conflict, err := written.add(p, policy)
		switch {
		case err != nil:
			return done, err
		case !conflict || policy == Overwrite || rules.succeedsOverConflicts:
			done.Succeeded++
		case policy == Skip:
			done.Skipped = append(done.Skipped, p.Key)
			done.SkipCount++
		default:
			done.Failed = []Key{p.Key}
			for _, rest := range all[i+1:] {
				done.Skipped = append(done.Skipped, rest.Key)
			}
			if rules.countsAborted {
				done.SkipCount += len(done.Skipped)
			}
			return done, nil
		}
	}
	return done, nil
}

// importBatch is the number of configurations that an import writes to disk at once.
const importBatch = 256

// importWriter collects configurations of an import to write them together.
type importWriter struct {
	store   *Store
	keys    map[Key]bool
	ends    []func()
	changes []Change
}

// add queues a configuration for the next flush, unless one exists and the policy is not Overwrite.
func (w *importWriter) add(p Publication, policy Policy) (conflict bool, err error) {
	c := w.store
	if w.keys[p.Key] || len(w.ends) >= importBatch || c.limits() {
		if err := w.flush(); err != nil {
			return false, err
		}
	}
	w.keys[p.Key] = true
	w.ends = append(w.ends, c.lock(p.Key))
	if conflict = c.row(p.Key) != nil; conflict && policy != Overwrite {
		return true, nil
	}
	if c.limits() {
		return conflict, c.publishFormal(p)
	}
	changes, err := c.formalChanges(p)
	w.changes = append(w.changes, changes...)
	return conflict, err
}

// flush writes the queued configurations and unlocks their keys.
func (w *importWriter) flush() error {
	err := w.store.commit(w.changes...)
	for _, end := range w.ends {
		end()
	}
	clear(w.keys)
	w.ends = nil
	w.changes = nil
	return err
}

// checkImported checks names and content, or else the descriptive fields.
func (c *Store) checkImported(p Publication, namesAndContent bool) error {
	if !namesAndContent {
		return c.checkAdvanced(p)
	}
	if err := c.CheckNames(&p.DataID, &p.Group); err != nil {
		return err
	}
	return c.CheckContent(&p.Content)
}

// extensionTypes maps extensions of data ids to types.
// Source: nacos 2.5.1 config/src/main/java/com/alibaba/nacos/config/server/enums/FileTypeEnum.java.
var extensionTypes = map[string]string{
	"yml": "yaml", "yaml": "yaml", "txt": "text", "text": "text", "json": "json", "xml": "xml", "htm": "html", "html": "html",
	"properties": "properties",
}

func extensionType(dataID string) string {
	extension := strings.ToLower(dataID[strings.LastIndexByte(dataID, '.')+1:])
	if known, ok := extensionTypes[extension]; ok && strings.Contains(dataID, ".") {
		return known
	}
	return "text"
}
