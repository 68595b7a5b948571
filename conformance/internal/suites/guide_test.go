package suites_test

import (
	"os"
	"strings"
	"testing"
)

// TestGuideShowsTheCode compares the example in docs/writing-checks.md with the files that it shows.
func TestGuideShowsTheCode(t *testing.T) {
	guide := read(t, "../../../docs/writing-checks.md")
	if code := read(t, "heartbeat/v3_beat.go"); !strings.Contains(guide, "```go\n"+code+"```") {
		t.Error("expected conformance/internal/suites/heartbeat/v3_beat.go in docs/writing-checks.md, found something else")
	}
	_, after, _ := strings.Cut(guide, "```yaml\n")
	entry, _, _ := strings.Cut(after, "```")
	if !strings.Contains(read(t, "../../requirements/heartbeat.yaml"), entry) {
		t.Error("expected the requirement in docs/writing-checks.md to be in conformance/requirements/heartbeat.yaml")
	}
}

func read(t *testing.T, file string) string {
	t.Helper()
	b, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}
