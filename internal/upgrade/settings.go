package upgrade

import (
	"cmp"
	"embed"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/internal/spring"
	"github.com/nacos-tck/nacos-tck/internal/yamlfile"
)

//go:embed settings.yaml
var settingsFile embed.FS

// Setting is a row of settings.yaml, which explains the fields.
type Setting struct {
	// Name ends with an asterisk if it stands for all names with that beginning. No such setting is local.
	Name string
	// Variables are the names in Images.
	Variables []string            `yaml:"-"`
	Images    map[string]Releases `yaml:"variables"`

	IsLocal  bool `yaml:"local"`
	IsSecret bool `yaml:"secret"`
	IsVital  bool `yaml:"vital"`

	IsSetByScript bool   `yaml:"script"`
	ReadFrom      Reader `yaml:"from"`

	Usual  Reading `yaml:",inline"`
	Except []Reading
	// ImageDefaults has ranges that do not overlap.
	ImageDefaults map[Releases]string `yaml:"image"`

	Renamed        NewName
	OverriddenBy   string `yaml:"overriddenBy"`
	Instead, Topic string
}

// Reading is how some releases read a setting.
type Reading struct {
	In             Releases
	Takes, Default string
	Values, If     []string
	Least          *int64
	Needs          string
	Invalid        Effect
}

// Reader says from which sources Nacos takes a setting.
type Reader string

// The readers. An option is -D on Java's command line.
const (
	ReadBySpring             Reader = ""
	ReadFromOption           Reader = "option"
	ReadFromOptionOrVariable Reader = "option or variable"
)

// Effect is the server's reaction to an invalid value.
type Effect string

// The effects of an invalid value.
const (
	StopsStart Effect = ""
	FailsLater Effect = "fails later"
	IsIgnored  Effect = "ignored"
)

// Releases are ranges of package release with spaces between them, or "all" or "none". The empty text means all.
type Releases string

// Contain reports whether a version is among the releases. A version that is not known counts as the nearest known release.
func (r Releases) Contain(version string) bool {
	if r == "" || r == "all" || r == "none" {
		return r != "none"
	}

	var ranges release.Ranges
	for text := range strings.FieldsSeq(string(r)) {
		ranges = append(ranges, release.MustRange(text))
	}

	return ranges.Contain(version)
}

// ImagesWithCustomProperties are the official images that also read CustomProperties. A value in the folder conf wins.
const ImagesWithCustomProperties Releases = "..1.4.4 2.0.0..2.1.0"

// CustomProperties is the file that the old examples for Compose mount.
const CustomProperties = "init.d/custom.properties"

// UsualVersion stands in for a release that is not known.
const UsualVersion = "2.5.1"

// KnownSettings names the releases from whose code the table has its facts. Other releases count as the nearest of them.
const KnownSettings = "1.4.1–2.5.1 and 3.0.0–3.2.2"

// KnowsSettings reports whether a version is among KnownSettings.
func KnowsSettings(version string) bool {
	return release.Between(version, "1.4.1", "2.5.2") || release.Between(version, "3.0.0", "3.2.3")
}

var settings = sync.OnceValue(func() (all []Setting) {
	if err := yamlfile.ReadEmbedded(settingsFile, "settings.yaml", &all); err != nil {
		panic(err) // the file is part of the program
	}

	for i, s := range all {
		all[i].Variables = slices.Sorted(maps.Keys(s.Images))
	}

	return all
})

// Settings returns the table. The old and the new name of a renamed setting each have a row.
func Settings() []Setting { return slices.Clone(settings()) }

// In returns how a version reads the setting, and whether it reads the setting at all.
func (s Setting) In(version string) (r Reading, isRead bool) {
	r = s.Usual
	for _, other := range s.Except {
		if !other.In.Contain(version) {
			continue
		}

		r.Takes = cmp.Or(other.Takes, r.Takes)
		r.Default = cmp.Or(other.Default, r.Default)
		r.Invalid = cmp.Or(other.Invalid, r.Invalid)
		r.Needs = cmp.Or(other.Needs, r.Needs)
		if other.If != nil {
			r.If = other.If
		}
	}

	return r, s.Name != "" && r.In.Contain(version)
}

// InImage is In for an official image, whose own properties override some defaults.
func (s Setting) InImage(version string) (r Reading, isRead bool) {
	r, isRead = s.In(version)
	for releases, text := range s.ImageDefaults {
		if releases.Contain(version) {
			r.Default = text
		}
	}

	return r, isRead
}

// HasImageDefault reports whether the properties in the image of a version override the default of the code.
func (s Setting) HasImageDefault(version string) bool {
	return slices.ContainsFunc(slices.Collect(maps.Keys(s.ImageDefaults)), func(r Releases) bool { return r.Contain(version) })
}

// VariableIn returns a variable that sets the setting in the image of a version, or "".
func (s Setting) VariableIn(version string) string {
	for _, name := range s.Variables {
		if s.Images[name].Contain(version) {
			return name
		}
	}
	return ""
}

// FindSetting returns the setting of a property, or of a variable of any image.
func FindSetting(name string) (Setting, bool) {
	if s, found := FindProperty(name); found {
		return s, true
	}

	return findSetting(func(s Setting) bool { return slices.Contains(s.Variables, name) })
}

// FindProperty returns the setting of a property, in each spelling that Nacos accepts.
func FindProperty(name string) (Setting, bool) {
	s, found := byName()[name]
	for _, prefix := range prefixes() {
		if !found && strings.HasPrefix(name, prefix) {
			s, found = byName()[prefix+"*"]
		}
	}
	if !found {
		s, found = byRelaxedName()[spring.Canonical(name)]
	}

	return s, found
}

var byName = sync.OnceValue(func() map[string]Setting {
	all := map[string]Setting{}
	for _, s := range settings() {
		all[s.Name] = s
	}
	return all
})

// prefixes are the beginnings for which a row with an asterisk stands.
var prefixes = sync.OnceValue(func() (all []string) {
	for _, s := range settings() {
		if prefix, isPrefix := strings.CutSuffix(s.Name, "*"); isPrefix {
			all = append(all, prefix)
		}
	}
	return all
})

// byRelaxedName leaves out the names that Nacos asks for with capitals, because Spring finds them only in that spelling.
var byRelaxedName = sync.OnceValue(func() map[string]Setting {
	all := map[string]Setting{}
	for _, s := range settings() {
		isBoundToBean := strings.HasPrefix(s.Name, "db.pool.")
		if isBoundToBean || s.Name == strings.ToLower(s.Name) {
			all[spring.Canonical(s.Name)] = s
		}
	}

	return all
})

// FindVariable returns the setting that a variable sets in the image of a version. Spring also takes A_B for the property a.b.
func FindVariable(name, version string) (Setting, bool) {
	s, found := findSetting(func(s Setting) bool {
		return s.Name == name || (s.Images[name] != "" && s.Images[name].Contain(version))
	})
	if found {
		return s, true
	}

	property := strings.ReplaceAll(strings.ToLower(name), "_", ".")
	if s, found = FindProperty(property); found {
		return s, true
	}

	dotted := func(r rune) bool { return r == '.' || r == '-' }
	return findSetting(func(s Setting) bool {
		return len(s.Name) == len(name) && strings.EqualFold(strings.Join(strings.FieldsFunc(s.Name, dotted), "_"), name)
	})
}

func findSetting(matches func(Setting) bool) (Setting, bool) {
	i := slices.IndexFunc(settings(), matches)
	if i < 0 {
		return Setting{}, false
	}

	return settings()[i], true
}
