package requirements

import (
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/release"
)

// apis maps the parts of variants that stand for an API to the feature of that API.
var apis = map[string]string{"v1": fixtures.HTTPv1, "v2": fixtures.HTTPv2, "v3": fixtures.HTTPv3, "grpc": fixtures.GRPC, "udp": fixtures.HTTPv1}

// groups are the parts of variants that stand for several APIs: "light-legacy" means light-v1 and light-v2.
var groups = map[string][]string{
	"legacy": {"v1", "v2"}, // which Nacos 3.2 removes
	"http":   {"v1", "v2", "v3"},
}

// expand replaces the groups in the names of variants.
func expand(variants []string) []string {
	var all []string
	for _, variant := range variants {
		parts := strings.Split(variant, "-")
		i := slices.IndexFunc(parts, func(part string) bool { return groups[part] != nil })
		if i < 0 {
			all = append(all, variant)
			continue
		}
		for _, api := range groups[parts[i]] {
			parts[i] = api
			all = append(all, strings.Join(parts, "-"))
		}
	}
	return all
}

// featureOf returns the feature that a variant needs, empty when its name contains no API.
func featureOf(variant string) string {
	for part := range strings.SplitSeq(variant, "-") {
		if feature := apis[part]; feature != "" {
			return feature
		}
	}
	return ""
}

func featuresOf(variants []string) (features []string) {
	for _, variant := range variants {
		features = append(features, featureOf(variant))
	}
	return features
}

// missingAPI returns the first of the features if the release serves none of them, otherwise nothing.
func missingAPI(features []string, r release.Release) string {
	missing := ""
	for _, feature := range features {
		if feature == "" || r.Has(feature) {
			return ""
		}
		if missing == "" {
			missing = feature
		}
	}
	return missing
}
