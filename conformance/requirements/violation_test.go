package requirements

import (
	"strings"
	"testing"
)

func TestEveryTestedRequirementHasItsOwnViolation(t *testing.T) {
	const longest = 100
	areas, err := Load()
	if err != nil {
		t.Fatal(err)
	}
	owners := map[string]string{}
	for _, area := range areas {
		for _, r := range area.Requirements {
			switch sentence := r.Violation; {
			case len(r.Checks) == 0:
			case sentence == "":
				t.Errorf("%s: expected a violation, the sentence that says what is wrong with a server that fails", r.ID)
			case owners[sentence] != "":
				t.Errorf("%s: expected a violation of its own, found that of %s", r.ID, owners[sentence])
			case len(verbsOfLevels(sentence)) > 0 || strings.HasSuffix(sentence, ".") || len(sentence) > longest:
				t.Errorf("%s: expected a fact of at most %d characters without a full stop, found %q", r.ID, longest, sentence)
			}
			owners[r.Violation] = r.ID
		}
	}
}
