package snapshot

import (
	_ "embed"
	"fmt"
	"slices"
	"strings"
	"sync"

	"go.yaml.in/yaml/v4"
)

//go:embed stored.yaml
var storedYAML []byte

// storedFields is a row of stored.yaml, which explains the keys.
type storedFields struct {
	Of, Fields, Seed, Attributes []string
	Status, Name, Count, Note    string
	Since, Before                string
	Served, Tags                 bool
}

const statusUnreadable = "unreadable"

var stored = sync.OnceValue(func() (rows []storedFields) {
	if err := yaml.Load(storedYAML, &rows, yaml.WithKnownFields()); err != nil {
		panic(err) // the file is part of the program
	}
	return rows
})

// assumedRelease stands for a server that reports no version of Nacos.
const assumedRelease = "2.5.1"

// unreadableOn returns what no API of a release lists.
func unreadableOn(version string) []storedFields {
	if !IsNacos(version) {
		version = assumedRelease
	}
	return slices.DeleteFunc(slices.Clone(stored()), func(row storedFields) bool {
		isTooOld := row.Since != "" && IsBefore(version, row.Since)
		isTooNew := row.Before != "" && !IsBefore(version, row.Before)
		return row.Status != statusUnreadable || isTooOld || isTooNew
	})
}

// UnlistedKind is data that clients get, and that no API lists.
type UnlistedKind struct {
	// Rows is the part of an SQL statement after FROM.
	Name, Rows string
	// HasTags is true if the releases for a tag are among the rows.
	HasTags bool
}

// UnlistedKinds returns the kinds that the server of the snapshot can have. A server that shows no API for betas has no gray releases.
func (s Snapshot) UnlistedKinds() []UnlistedKind {
	if s.Lacks(PartBetas) {
		return nil
	}
	return UnlistedKindsOn(s.Version())
}

// UnlistedKindsOn returns the kinds that a release can have.
func UnlistedKindsOn(version string) (kinds []UnlistedKind) {
	for _, row := range unreadableOn(version) {
		if row.Served {
			kinds = append(kinds, UnlistedKind{Name: row.Name, Rows: row.Count, HasTags: row.Tags})
		}
	}

	return kinds
}

// Omissions is what a snapshot or a comparison leaves out although the servers have answered all requests.
type Omissions struct {
	// Omitted has the names: "tag variants".
	Omitted []string `json:"omitted,omitempty"`
	// CountingSQL counts what the database of the first server has of it. It is empty where nobody can run it.
	CountingSQL string `json:"countingSql,omitempty"`
}

// Omit adds a name, once.
func (o *Omissions) Omit(name string) {
	if !slices.Contains(o.Omitted, name) {
		o.Omitted = append(o.Omitted, name)
	}
}

// OmitUnreadable adds what no API of a release lists.
func (o *Omissions) OmitUnreadable(version string) {
	for _, row := range unreadableOn(version) {
		o.Omit(row.Name)
	}
}

// The values of seed.Snapshot.Storage.
const (
	EmbeddedStorage = "embedded"
	ExternalStorage = "external"
)

// CountingSQL returns the statement that counts what no API lists. It is empty for a server that is known to have no external database,
// and for a server that reports no version of Nacos, whose tables are not known.
func (s Snapshot) CountingSQL() string {
	if s.About().Storage == EmbeddedStorage || !IsNacos(s.Version()) {
		return ""
	}

	var counts []string
	for _, row := range unreadableOn(s.Version()) {
		if row.Count != "" {
			counts = append(counts, fmt.Sprintf("SELECT '%s', COUNT(*) FROM %s", row.Name, row.Count))
		}
	}

	return strings.Join(counts, " UNION ALL ") + ";"
}

// NotComparedLine names the omissions in one sentence, or is empty for none.
func (o Omissions) NotComparedLine() string { return o.sentence("Not compared") }

func (o Omissions) sentence(beginning string) string {
	if len(o.Omitted) == 0 {
		return ""
	}
	return beginning + ": " + strings.Join(o.Omitted, "; ") + "."
}

// Line returns the sentence for a terminal, or is empty for no omissions.
func (o Omissions) Line(beginning string) string {
	if len(o.Omitted) == 0 {
		return ""
	}
	return o.sentence(beginning) + "\n"
}

// Omissions returns what the server may have beside the items of the snapshot.
func (s Snapshot) Omissions() (o Omissions) {
	o.OmitUnreadable(s.Version())
	if s.WithoutAIRegistry(nil).About().AIRegistry > 0 {
		o.Omit(AIRegistry)
	}
	if s.IsOfFirstFormat() {
		o.Omit(UnsavedInFirstFormat)
	}
	return o
}

// CurrentFormat is the value of seed.Snapshot.Format. Files of the first format have none.
const CurrentFormat = 2

// UnsavedInFirstFormat is the omission of a file without a format.
const UnsavedInFirstFormat = `what an earlier nacos-tck did not save (configurations with the tenant "public", ` +
	"the switches masters, limitedUrlMap and pushVersion, descriptions of namespaces before 2.2)"

// IsOfFirstFormat reports whether the snapshot is a file without a format.
func (s Snapshot) IsOfFirstFormat() bool {
	return len(s.About().Nodes) > 0 && s.About().Format < CurrentFormat
}

// HiddenAttributes returns the attributes that a snapshot does not have whatever the server stores, and how the output calls them.
func (s Snapshot) HiddenAttributes() map[string]string {
	hidden := map[string]string{}
	if s.Seed.Snapshot == nil { // a seed that someone wrote has all that is meant
		return hidden
	}
	for _, row := range unreadableOn(s.Version()) {
		for _, attribute := range row.Attributes {
			hidden[attribute] = row.Name
		}
	}
	if s.IsOfFirstFormat() && IsBefore(s.Version(), FirstListingDescriptions) {
		hidden["description"] = UnsavedInFirstFormat
	}
	for _, u := range s.About().Unread {
		for _, attribute := range AttributesOfPart(u.Part) {
			hidden[attribute] = partNames[u.Part]
		}
	}
	if s.CheckPasswords == nil && !s.About().Contents {
		hidden[CheckPasswordAttribute] = "passwords of health checks, which need --contents"
	}
	return hidden
}
