package readback

import (
	"encoding/json"
	"maps"
	"net/url"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/reports"
)

// This file says in which ways an answer is wrong, in the words of reports.Signature.

func (p period) waysOfBeingWrong(expected, found entry) (ways []string) {
	switch {
	case lacksItem(found, expected):
		ways = []string{reports.WrongMissing}
	case lacksItem(expected, found):
		ways = []string{reports.WrongExtra}
	default:
		ways = waysOf(compare.Differences(found.Facts, expected.Facts))
	}

	// The expected answer is only the answer of one node, which can be the wrong node.
	if p.hasForeignContent(found) || p.hasForeignContent(expected) {
		ways = append(ways, reports.WrongForeign)
	}

	slices.Sort(ways)
	return slices.Compact(ways)
}

// lacksItem reports whether only the other answer has the item. Some routes answer "not found" with a success that has no data.
func lacksItem(one, other entry) bool {
	if one.Digest == refused || other.Digest == refused {
		return other.Digest != refused
	}
	if isEmptyList(one) || isEmptyList(other) {
		return !isEmptyList(other)
	}

	missing := 0
	for path := range other.Facts {
		if _, isThere := one.Facts[path]; !isThere && !strings.Contains(path, "[") {
			missing++
		}
	}
	return 2*missing > len(other.Facts)
}

// emptyList has the facts of any list without instances. They share no path with a full list of most routes.
func emptyList() compare.Facts { return compare.Facts{"hosts": ""} }

func isEmptyList(answer entry) bool { return maps.Equal(answer.Facts, emptyList()) }

// waysOf leaves out the properties that follow from a missing or an extra entry, such as the number of entries. Those are the
// properties of the objects around that entry. The properties of other entries count.
func waysOf(differences []compare.Difference) (ways []string) {
	followsFromEntry := func(property string) bool {
		owner := property[:strings.LastIndex(property, "]")+1]
		return slices.ContainsFunc(differences, func(d compare.Difference) bool {
			return d.Kind == compare.OtherEntries && strings.HasPrefix(d.Path, owner)
		})
	}

	for _, d := range differences {
		switch {
		case isMissingEntry(d):
			ways = append(ways, reports.WrongMissing)
		case d.Kind == compare.OtherEntries:
			ways = append(ways, reports.WrongExtra)
		case !followsFromEntry(d.Path):
			ways = append(ways, strings.NewReplacer(" ", "-", ",", "-").Replace(compare.PropertyOf(d.Path)))
		}
	}
	return ways
}

func isMissingEntry(d compare.Difference) bool {
	return d.Kind == compare.OtherEntries && d.Found < d.Expected
}

// hasForeignContent reports whether an answer has the content of a configuration that the item has never had.
func (p period) hasForeignContent(answer entry) bool {
	isPlainText := slices.Contains([]string{"get-config", "get-tagged"}, OperationOf(p.key))

	for path, value := range answer.Facts {
		isContent := strings.HasSuffix(strings.ToLower(path), "content") || (isPlainText && path == "data")
		if isContent && !p.hasHad(value) {
			return true
		}
	}
	return false
}

// hasHad reports whether a write of the item may have had some content. The recording lacks the bytes of an upload.
func (p period) hasHad(fact string) bool {
	if isText := strings.HasPrefix(fact, `"`); !isText {
		return true
	}

	content := fact
	_ = json.Unmarshal([]byte(fact), &content) // an abbreviated text stays as it is, and no write of the read-back is so long

	return slices.ContainsFunc(p.item.writes, func(w entry) bool {
		request := w.URL + w.RequestBody
		return OperationOf(w.Step) == "import-config" || strings.Contains(request, content) || strings.Contains(request, url.QueryEscape(content))
	})
}
