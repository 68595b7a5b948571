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
