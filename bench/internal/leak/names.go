package leak

import (
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/bench/internal/leak/traffic"
	"github.com/nacos-tck/nacos-tck/internal/lists"
)

// nameKinds lists the items of some of all kinds. It adds their ways, unless an item has all of its kinds.
func nameKinds(kinds, all []traffic.Kind) string {
	if len(kinds) == len(all) && len(all) > 1 {
		return "all kinds"
	}

	var items, names []string
	for _, k := range kinds {
		if !slices.Contains(items, k.Item) {
			items = append(items, k.Item)
		}
	}

	for _, item := range items {
		isOfItem := func(k traffic.Kind) bool { return k.Item == item }
		chosen := lists.Filter(kinds, isOfItem)
		others := lists.Filter(all, func(k traffic.Kind) bool { return isOfItem(k) && !slices.Contains(kinds, k) })

		if len(others) > 0 {
			item = fmt.Sprintf("%s (%s)", item, strings.Join(nameWays(chosen, others), "; "))
		}
		names = append(names, item)
	}
	return strings.Join(names, ", ")
}

// nameWays names some kinds of one item. An instance has over fifty kinds, so one way such as "updated" stands for several kinds
// if no other kind has that way.
func nameWays(chosen, others []traffic.Kind) (names []string) {
	for len(chosen) > 0 {
		name := chosen[0].Way()
		rest := chosen[1:]

		for _, way := range chosen[0].Ways() {
			hasWay := func(k traffic.Kind) bool { return slices.Contains(k.Ways(), way) }
			without := slices.DeleteFunc(slices.Clone(chosen), hasWay)
			if len(without) < len(rest) && !slices.ContainsFunc(others, hasWay) {
				name = way
				rest = without
			}
		}

		names = append(names, name)
		chosen = rest
	}
	return names
}
