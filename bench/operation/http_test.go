package operation

import (
	"bytes"
	"math/rand/v2"
	"testing"
)

func TestCountInstancesAgreesWithAPlainSearch(t *testing.T) {
	parts := []string{`"ip":`, `"ip":"10.0.0.1"`, `"ip":"` + markerNetwork + `1"`, `"zip":`, `"ip"`, `p`, `"i`, `p":`, `"`, `,`}
	random := rand.New(rand.NewPCG(1, 2))
	for range 2000 {
		var list []byte
		for range random.IntN(12) {
			list = append(list, parts[random.IntN(len(parts))]...)
		}
		expected := bytes.Count(list, []byte(`"ip":`)) - bytes.Count(list, []byte(`"ip":"`+markerNetwork))
		if found := countInstances(list); found != expected {
			t.Fatalf("%s: expected %d, found %d", list, expected, found)
		}
	}
}
