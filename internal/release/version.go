package release

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Version is a version as servers report it, such as 2.5.1, 2.4.0.1 or 3.2.0-BETA.
type Version struct {
	Major, Minor, Patch int
	// Suffix is what follows the three numbers: ".1", "-BETA".
	Suffix string
}

// versionPattern has the numbers at the start of a version, and the rest.
var versionPattern = regexp.MustCompile(`^[vV]?(\d{1,6}(?:\.\d{1,6})*)([-+._].*)?$`)

// Numbers returns the numbers with which the version of any product begins: 2, 2 and 6 for "2.2.6.RELEASE". It returns nil for a
// text that is no version.
func Numbers(text string) (numbers []int) {
	numbers, _ = split(text)
	return numbers
}

// split is the one parser of versions.
func split(text string) (numbers []int, rest string) {
	parts := versionPattern.FindStringSubmatch(text)
	if parts == nil {
		return nil, ""
	}
	for digits := range strings.SplitSeq(parts[1], ".") {
		number, _ := strconv.Atoi(digits) // the pattern allows only a few digits
		numbers = append(numbers, number)
	}
	return numbers, parts[2]
}

// Parse reads a version of Nacos, which has at least two numbers. A missing third number is 0.
func Parse(text string) (v Version, valid bool) {
	numbers, rest := split(text)
	if len(numbers) < 2 {
		return Version{}, false
	}
	v = Version{Major: numbers[0], Minor: numbers[1]}
	if len(numbers) > 2 {
		v.Patch = numbers[2]
		for _, number := range numbers[3:] {
			v.Suffix += "." + strconv.Itoa(number)
		}
	}
	v.Suffix += rest
	return v, true
}

// Is1x reports whether a version or a release line is one of Nacos 1.x.
func Is1x(version string) bool { return reported(version).Major == 1 }

// Name returns the name under which a version was released: without a leading "v", and 2.0.4 for what that release reports.
func Name(version string) string {
	if i := slices.IndexFunc(table, func(r Release) bool { return r.Reports != "" && r.Reports == version }); i >= 0 {
		return table[i].Version
	}
	return strings.TrimPrefix(version, "v")
}

// Matches reports whether a version is the wanted one, or begins with it: 2.5.1 is 2.5, and 2.3.2-OEM is 2.3.2.
func Matches(version, wanted string) bool {
	rest, begins := strings.CutPrefix(Name(version), Name(wanted))
	return begins && (rest == "" || strings.ContainsRune(".-+_", rune(rest[0])))
}

// Between reports whether a version is the release since or a later one, and older than the release before.
func Between(version, since, before string) bool {
	return Compare(version, since) >= 0 && Compare(version, before) < 0
}

// Compare returns -1 if v is older than other, 1 if it is newer, and 0 if their three numbers are the same.
func (v Version) Compare(other Version) int {
	return slices.Compare([]int{v.Major, v.Minor, v.Patch}, []int{other.Major, other.Minor, other.Patch})
}

// officialSuffix matches the suffixes of the tags and snapshots of Nacos.
var officialSuffix = regexp.MustCompile(`(?i)^(\.\d+)?(-(alpha|beta|rc|snapshot|bugfix)(\.?\d+)?)?$`)

// IsOfficial reports whether Nacos itself could have the version. Forks have other suffixes, as in 2.3.2-OEM.
func (v Version) IsOfficial() bool { return v.Major > 0 && officialSuffix.MatchString(v.Suffix) }

// Compare compares two versions as servers report them; see Version.Compare. A text that is no version is older than all others.
func Compare(a, b string) int { return reported(a).Compare(reported(b)) }

// reported is Parse that knows the releases which report another version than their own.
func reported(text string) Version {
	v, _ := Parse(Name(text))
	return v
}

// Find returns the release that a name stands for: a line such as "2.5", or a version as a server reports it. For a version that
// is not in the table it returns the nearest release: the last one before it with the same major version, or else the next one.
// It returns false for texts that are no version, and for versions below 1, which belong to other implementations.
func Find(name string) (r Release, found bool) {
	if r, found = byName[name]; found {
		return r, true
	}
	return search(name)
}

// byName has the results of search for the lines and versions of the table, which callers look up in nested loops.
var byName = func() map[string]Release {
	all := map[string]Release{}
	for _, r := range table {
		all[r.Line], _ = search(r.Line)
		all[r.Version], _ = search(r.Version)
	}
	return all
}()

func search(name string) (r Release, found bool) {
	for _, r := range table {
		// A preview has the numbers of its release, so only its whole name finds it.
		if r.StandsForLine && r.Line == name || r.Preview && r.Version == Name(name) {
			return r, true
		}
	}
	v := reported(name)
	if v.Major == 0 {
		return Release{}, false
	}
	next := slices.IndexFunc(versions, func(known Version) bool { return known.Compare(v) > 0 })
	switch {
	case next < 0:
		return table[len(table)-1], true
	case next == 0 || versions[next-1].Major != v.Major:
		return table[next], true
	}
	return table[next-1], true
}

// versions are those of the table.
var versions = func() (all []Version) {
	for _, r := range table {
		v, _ := Parse(r.Version)
		all = append(all, v)
	}
	return all
}()

// Is reports whether a reported version is this release, and not only near it.
func (r Release) Is(version string) bool { return Compare(r.Version, version) == 0 }

// IsBuildOfOther reports whether a server with a version may differ on purpose from the release that it is tested as: it is a SNAPSHOT
// or another build before a release, or a later release that is not known. The suffix of a fork means no such build.
func IsBuildOfOther(version, testedAs string) bool {
	v := reported(version)
	nearest, _ := Find(version)
	return nearest.Version == testedAs && (v.IsPreview() || !nearest.Is(version))
}

// previewSuffix matches the suffixes of the builds before a release.
var previewSuffix = regexp.MustCompile(`(?i)-(alpha|beta|rc|snapshot)`)

// IsPreview reports whether the version is that of a build before a release, such as 2.5.2-SNAPSHOT.
func (v Version) IsPreview() bool { return previewSuffix.MatchString(v.Suffix) }

// Before returns the last release before a build that is no release, such as 2.5.1 for 2.5.2-SNAPSHOT. It returns false for a release, and
// for a build that is known itself.
func Before(version string) (r Release, found bool) {
	nearest, _ := Find(version)
	at := slices.Index(table, nearest)
	if !reported(version).IsPreview() || nearest.Preview || !nearest.Is(version) || at < 1 {
		return Release{}, false
	}
	return table[at-1], true
}

// Select is Find for the value of --line. It accepts a line, or a version with three numbers.
func Select(name string) (Release, error) {
	r, found := Find(name)
	if found && (r.Line == name || strings.Count(name, ".") >= 2) {
		return r, nil
	}
	return Release{}, fmt.Errorf("expected a release line of Nacos (%s) or a release such as 2.2.3, found %q%s",
		strings.Join(Lines(), ", "), name, Hint(name))
}

// Hint ends an error about a name that is no line with the line that it belongs to, if its first two numbers are known. If that line
// lacks features of the release, it also names the next line that has them.
func Hint(name string) string {
	r, found := Find(name)
	if v, known := reported(name), reported(r.Version); !found || v.Major != known.Major || v.Minor != known.Minor {
		return ""
	}

	hint := fmt.Sprintf(": Nacos %s belongs to line %s", name, r.Line)
	if lacks, next := r.beyondLine(); len(lacks) > 0 {
		hint += fmt.Sprintf(", which lacks its %s; for that, use line %s", strings.Join(lacks, " and "), next)
	}
	return hint
}
