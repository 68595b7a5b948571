package upgrade

import (
	"strings"
	"testing"
)

func TestAnUpgradeByHandEndsWhenEveryNodeWasAway(t *testing.T) {
	t.Parallel()
	asked := map[int]int{}
	err := ByHand(t.Context(), strings.NewReader(""), func(string) {}, 2, func(node int) bool { asked[node]++; return asked[node] != 1+2*node })
	if err != nil || asked[1] != 3 {
		t.Errorf("expected to wait for the restart of the second node, found %v after %v", err, asked)
	}
}
