package plan

import (
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/release"
)

// Version is the major and minor number of a version as major*100 + minor. A Release also has the patch number.
type Version int

// ParseVersion is ParseRelease without the patch number.
func ParseVersion(text string) (Version, error) {
	r, err := ParseRelease(text)
	return r.line(), err
}

func (v Version) String() string { return fmt.Sprintf("%d.%d", v/100, v%100) }

func (v Version) newest() Release { return Release{[4]int{int(v) / 100, int(v) % 100, newestPatch}} }

// Release is a version of Nacos with up to four numbers: 2.2.0.1. Rules need the fourth, which release.Version ignores.
type Release struct{ numbers [4]int }

const newestPatch = 1000

// newestMajor is the last generation of Nacos that the rules know.
const newestMajor = 3

// ParseRelease reads "v2.5.1", "2.2.0.1" or "2.3.2-OEM". "2.5" stands for the newest release of that line.
func ParseRelease(text string) (r Release, err error) {
	numbers := release.Numbers(release.Name(text))
	if len(numbers) < 2 || numbers[0] > newestMajor || numbers[1] >= 100 || slices.Max(numbers) >= newestPatch {
		return r, fmt.Errorf("expected a version of Nacos up to 3.x, such as 3.0.3, found %q", text)
	}
	copy(r.numbers[:], numbers)
	if len(numbers) == 2 {
		r.numbers[2] = newestPatch
	}
	return r, nil
}

func (r Release) String() string {
	if r.numbers[2] == newestPatch {
		return r.line().String()
	}
	return strings.TrimSuffix(fmt.Sprintf("%s.%d.%d", r.line(), r.numbers[2], r.numbers[3]), ".0")
}

// MarshalText writes what String returns.
func (r Release) MarshalText() ([]byte, error) { return []byte(r.String()), nil }

// UnmarshalText reads what ParseRelease does.
func (r *Release) UnmarshalText(text []byte) (err error) {
	*r, err = ParseRelease(string(text))
	return err
}

// inTable returns the version for the table of settings. For "2.1" that is a version after all releases 2.1.x.
func (r Release) inTable() string { return fmt.Sprintf("%s.%d", r.line(), r.numbers[2]) }

func (r Release) line() Version { return Version(100*r.numbers[0] + r.numbers[1]) }

func (r Release) before(other Release) bool {
	return slices.Compare(r.numbers[:], other.numbers[:]) < 0
}

// versionRange has the releases from Since up to, but without, Before. Either can be left out.
type versionRange struct{ Since, Before *Release }

func (v versionRange) has(r Release) bool {
	return (v.Since == nil || !r.before(*v.Since)) && (v.Before == nil || r.before(*v.Before))
}
