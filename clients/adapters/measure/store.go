package main

import (
	"cmp"
	"os"
	"reflect"
	"slices"

	"github.com/nacos-tck/nacos-tck/wire/tolerated"
)

// store puts the results of one version into the file.
func store(name string, results tolerated.SDK) error {
	file, err := os.ReadFile(name)
	if err != nil {
		return err
	}
	all, err := tolerated.Read(file)
	if err != nil {
		return err
	}

	file, err = tolerated.Write(merge(all, results))
	if err != nil {
		return err
	}
	return os.WriteFile(name, file, 0o644)
}

// merge replaces the results of a version. Versions with the same results share an entry.
func merge(all []tolerated.SDK, added tolerated.SDK) (merged []tolerated.SDK) {
	version := added.Versions[0]

	for _, s := range all {
		if s.Language == added.Language {
			s.Versions = slices.DeleteFunc(s.Versions, func(v string) bool { return v == version })
		}

		switch {
		case len(s.Versions) == 0:
		case s.Language == added.Language && reflect.DeepEqual(s.Messages, added.Messages):
			added.Versions = slices.Sorted(slices.Values(slices.Concat(s.Versions, added.Versions)))
		default:
			merged = append(merged, s)
		}
	}

	merged = append(merged, added)
	slices.SortFunc(merged, func(a, b tolerated.SDK) int {
		return cmp.Or(cmp.Compare(a.Language, b.Language), slices.Compare(a.Versions, b.Versions))
	})
	return merged
}
