package snapshot

import (
	"cmp"
	_ "embed"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/goccy/go-yaml"

	"github.com/nacos-tck/nacos-tck/internal/release"
)

//go:embed stored.yaml
var storedYAML []byte

// storedFields is a row of stored.yaml, which explains the keys.
type storedFields struct {
	Of, Fields, Seed, Attributes []string
	Status, Name, Count, Note    string
	Since, Before                string
}

const statusUnreadable = "unreadable"

var stored = sync.OnceValue(func() (rows []storedFields) {
	if err := yaml.UnmarshalWithOptions(storedYAML, &rows, yaml.Strict()); err != nil {
		panic(err) // the file is part of the program
	}
	return rows
})

// assumedRelease stands for a server that reports no version of Nacos.
const assumedRelease = "2.5.1"

// unreadableOn returns what no API of a release lists.
func unreadableOn(version string) []storedFields {
	if release.Compare(version, "1.0.0") < 0 {
		version = assumedRelease
	}
	return slices.DeleteFunc(slices.Clone(stored()), func(row storedFields) bool {
		isTooOld := row.Since != "" && isBefore(version, row.Since)
		isTooNew := row.Before != "" && !isBefore(version, row.Before)
		return row.Status != statusUnreadable || isTooOld || isTooNew
	})
}

// Omissions is what a snapshot or a comparison leaves out although the servers have answered all requests.
type Omissions struct {
	// Omitted has the names: "tag variants".
	Omitted []string `json:"omitted,omitempty"`
	// CountingSQL counts what the database of the first server has of it.
	CountingSQL string `json:"countingSql,omitempty"`
}

func (o *Omissions) omit(name string) {
	if !slices.Contains(o.Omitted, name) {
		o.Omitted = append(o.Omitted, name)
	}
}

// omitUnreadable adds what no API of a release lists.
func (o *Omissions) omitUnreadable(version string) {
	var counts []string
	for _, row := range unreadableOn(version) {
		o.omit(row.Name)
		if row.Count != "" {
			counts = append(counts, fmt.Sprintf("SELECT '%s', COUNT(*) FROM %s", row.Name, row.Count))
		}
	}
	o.CountingSQL = strings.Join(counts, " UNION ALL ") + ";"
}

// NotComparedLine names the omissions in one sentence, or is empty for none.
func (o Omissions) NotComparedLine() string { return o.sentence("Not compared") }

func (o Omissions) sentence(beginning string) string {
	if len(o.Omitted) == 0 {
		return ""
	}
	return beginning + ": " + strings.Join(o.Omitted, "; ") + "."
}

// lines returns the sentence and the statement for a terminal.
func (o Omissions) lines(beginning string) string {
	if len(o.Omitted) == 0 {
		return ""
	}
	return o.sentence(beginning) + "\nTo count them in the database: " + o.CountingSQL + "\n"
}

// Omissions returns what the server may have beside the items of the snapshot.
func (s Snapshot) Omissions() (o Omissions) {
	o.omitUnreadable(s.version())
	if s.withoutAIRegistry(nil).about().AIRegistry > 0 {
		o.omit(aiRegistry)
	}
	if s.isOfFirstFormat() {
		o.omit(unsavedInFirstFormat)
	}
	return o
}

// CurrentFormat is the value of seed.Snapshot.Format. Files of the first format have none.
const CurrentFormat = 2

const unsavedInFirstFormat = `what an earlier nacos-tck did not save (configurations with the tenant "public", ` +
	"the switches masters, limitedUrlMap and pushVersion, descriptions of namespaces before 2.2)"

func (s Snapshot) isOfFirstFormat() bool {
	return len(s.about().Nodes) > 0 && s.about().Format < CurrentFormat
}

// hiddenAttributes returns the attributes that a snapshot does not have whatever the server stores, and how the output calls them.
func (s Snapshot) hiddenAttributes() map[string]string {
	hidden := map[string]string{}
	if s.Seed.Snapshot == nil { // a seed that someone wrote has all that is meant
		return hidden
	}
	for _, row := range unreadableOn(s.version()) {
		for _, attribute := range row.Attributes {
			hidden[attribute] = row.Name
		}
	}
	if s.isOfFirstFormat() && isBefore(s.version(), firstListingDescriptions) {
		hidden["description"] = unsavedInFirstFormat
	}
	if s.checkPasswords == nil && !s.about().Contents {
		hidden[checkPassword] = "passwords of health checks, which need --contents"
	}
	return hidden
}

// omitHidden takes the attributes that either snapshot cannot have out of the items of both.
func (d *Diff) omitHidden(before, after Snapshot, old, now items) {
	d.omitUnreadable(cmp.Or(before.version(), after.version()))
	if before.about().AIRegistry > 0 {
		d.omit(aiRegistry)
	}
	if before.isOfFirstFormat() || after.isOfFirstFormat() {
		d.omit(unsavedInFirstFormat)
	}
	var names []string
	for _, s := range []Snapshot{before, after} {
		for attribute, name := range s.hiddenAttributes() {
			hadAny := old.deleteAttribute(attribute)
			hasAny := now.deleteAttribute(attribute)
			if hadAny || hasAny {
				names = append(names, name)
			}
		}
	}
	for _, name := range sortedSet(names) {
		d.omit(name)
	}
}

// deleteAttribute reports whether any item had the attribute.
func (all items) deleteAttribute(name string) (found bool) {
	for _, each := range all {
		if _, has := each.attributes[name]; has {
			found = true
			delete(each.attributes, name)
		}
	}
	return found
}
