package baseline

import (
	"fmt"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/operations/compare"
)

func TestPagesWithoutAnOrderMustShowTheSameList(t *testing.T) {
	// Each word is a page of a list with three entries.
	attemptOf := func(words string) Attempt {
		var pages []Answer
		for word := range strings.FieldsSeq(words) {
			body := fmt.Appendf(nil, `{"data":{"totalCount":3,"pageItems":%s}}`, encode(strings.Split(word, "")))
			pages = append(pages, Answer{Route: "search-configs.v3", Outcome: compare.Accepted, Status: 200, IsPage: true, Body: body})
		}
		return Attempt{Answer: pages[0], Reads: pages[1:]}
	}

	for _, row := range []struct {
		old, now string
		isChange bool
	}{
		{"ab", "ca", false}, {"ab", "a", true},
		{"abc", "cab", false}, {"abc", "abx", true},
		{"ab c", "ca b", false}, {"ab c", "ab b", true}, {"ab c", "a bc", true},
	} {
		if New().Agree(attemptOf(row.old), attemptOf(row.now)) == row.isChange {
			t.Errorf("expected %+v, found the opposite", row)
		}
	}
}
