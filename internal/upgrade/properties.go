package upgrade

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/release"
)

// Rename is a property that a release reads under a new name.
type Rename struct {
	Old, New string
	// Since is the first release with the new name.
	Since string
	// OldNameHarms is true if the old name must be removed, because the new release gives it another meaning.
	OldNameHarms bool
}

// tokenSecret is the first name of the secret that signs tokens.
const tokenSecret = "nacos.core.auth.default.token.secret.key"

// NewName is the name that a setting has since a release.
type NewName struct {
	Since, To string
	Old       OldName
}

// OldName says what a release does with the old name of a setting.
type OldName string

// What becomes of an old name.
const (
	OldIsIgnored    OldName = ""
	OldIsRead       OldName = "read"       // unless the new name is set, even to nothing
	OldIsOverridden OldName = "overridden" // read, but the shipped file sets the new name
	OldIsReused     OldName = "reused"     // the console takes it too
	OldIsFatal      OldName = "fatal"      // the console takes it too, and then does not start
)

// IsBetween reports whether the new name comes after the release from, up to the release to.
func (n NewName) IsBetween(from, to string) bool {
	return n.To != "" && release.Compare(from, n.Since) < 0 && release.Compare(to, n.Since) >= 0
}

// Renames returns the properties that get a new name after the release from, up to the release to. Apply them in their order, because
// a property can be renamed twice. An empty from is older than all releases.
func Renames(from, to string) (between []Rename) {
	for _, s := range settings() {
		if n := s.Renamed; n.IsBetween(from, to) {
			between = append(between, Rename{Old: s.Name, New: n.To, Since: n.Since, OldNameHarms: n.Old == OldIsReused || n.Old == OldIsFatal})
		}
	}

	slices.SortStableFunc(between, func(a, b Rename) int { return release.Compare(a.Since, b.Since) })

	return between
}

// TokenSecretProperty returns the name under which a release reads the secret that signs tokens.
func TokenSecretProperty(version string) string {
	name := tokenSecret
	for _, r := range Renames("", version) {
		if r.Old == name {
			name = r.New
		}
	}
	return name
}
