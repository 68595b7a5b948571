package operations

import (
	"maps"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestEachWriteOfAnItemIsAWayOfItsType(t *testing.T) {
	g := NewWithT(t)

	var inWays []string
	for _, area := range Load().Areas {
		for _, item := range area.ItemTypes {
			if item.IsOnlyForGate {
				continue
			}

			ways := slices.Concat(slices.Collect(maps.Values(item.Creations)), slices.Collect(maps.Values(item.Changes)), slices.Collect(maps.Values(item.Deletions)))
			for _, step := range slices.Concat(ways...) {
				name, _, _ := strings.Cut(step, " ")
				g.Expect(Find(name)).NotTo(BeEmpty(), "%s: %s", item.Name, step)
				inWays = append(inWays, Find(name)[0].Name)
			}
		}
	}

	leftOut := []string{
		"create-user", "set-password", "delete-user", // hundreds of users would cost a server too many hashes
		"set-capacity", "set-group-capacity", // no request deletes a quota
		"set-health",     // Nacos 2 refuses it for each instance
		"lock", "unlock", // the search has its own kinds for locks, which also expire
	}

	var missing []string
	for name, op := range Load().Operations {
		if op.IsWrite() && !op.ChangesServer && !slices.Contains(leftOut, name) && !slices.Contains(inWays, name) {
			missing = append(missing, name)
		}
	}
	g.Expect(missing).To(BeEmpty(), "add these writes to the itemTypes of their areas, so that the search for leaks sends them")
}

// TestTypesOfItemsNameWhatExists matters because a release line leaves out the steps that it does not know.
func TestTypesOfItemsNameWhatExists(t *testing.T) {
	g := NewWithT(t)

	for _, area := range slices.Concat(Load().Areas, LoadUnrecorded()) {
		steps := slices.Clone(area.Lists)
		var variables []string

		for _, item := range area.ItemTypes {
			steps = slices.Concat(steps, item.Reads, []string{item.Update})
			for _, ways := range []map[string][]string{item.Creations, item.Changes, item.Deletions} {
				steps = slices.Concat(steps, slices.Concat(slices.Collect(maps.Values(ways))...))
			}

			variables = slices.Concat(variables, item.Key, strings.Fields(item.With), strings.Fields(item.Other))
			if item.Given != "" {
				g.Expect(area.States).To(HaveKey(item.Given))
			}
		}

		for _, step := range slices.DeleteFunc(steps, func(step string) bool { return step == "" }) {
			name, with, _ := strings.Cut(step, " ")
			g.Expect(area.RouteOfStep(name) != nil || len(Find(name)) > 0).To(BeTrue(), step)
			if area.RouteOfStep(name) != nil && area.Name != NamespaceArea { // its items contain those of other areas
				variables = append(variables, strings.Fields(with)...)
			}
		}

		for _, variable := range variables {
			key, _, _ := strings.Cut(variable, "=")
			g.Expect(area.Parameters).To(HaveKey(key))
		}
	}
}
