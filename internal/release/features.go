package release

import (
	"maps"
	"slices"
)

// features has the releases that serve a feature by default. The names are the constants of package fixtures.
var features = map[string]Range{
	"http":          MustRange("1.4.."),
	"http.admin":    MustRange("1.4.."),
	"http.v1":       MustRange("..3.0"),
	"http.v1.admin": MustRange("..2.5"),
	"http.v2":       MustRange("2.2.0..2.5"),
	"http.v3":       MustRange("3.0.."),
	"http.v3.admin": MustRange("3.0.."),
	"grpc":          MustRange("2.0.."),
	"grpc.batch":    MustRange("2.1.1.."),
}

// IsFeature reports whether the table knows the feature.
func IsFeature(name string) bool {
	_, known := features[name]
	return known
}

// Has reports whether the release serves a feature by default.
func (r Release) Has(feature string) bool { return IsFeature(feature) && features[feature].Contains(r) }

// LinesWith returns the lines that serve a feature by default, none for an unknown feature.
func LinesWith(feature string) []string {
	return slices.DeleteFunc(Lines(), func(line string) bool {
		r, _ := Find(line)
		return !r.Has(feature)
	})
}

// beyondLine returns the features that the release has and its line lacks, and the first later line that has them all.
func (r Release) beyondLine() (lacks []string, next string) {
	later := Lines()[slices.Index(Lines(), r.Line)+1:]
	for _, feature := range slices.Sorted(maps.Keys(features)) {
		with := LinesWith(feature)
		if r.Has(feature) && !slices.Contains(with, r.Line) {
			lacks = append(lacks, "feature "+feature)
			later = slices.DeleteFunc(later, func(line string) bool { return !slices.Contains(with, line) })
		}
	}

	if len(later) == 0 {
		return nil, ""
	}
	return lacks, later[0]
}
