package process

import (
	"slices"
	"strings"
	"testing"
)

func TestCrashesAreFoundWithTheirMessage(t *testing.T) {
	const rust = "thread 'main' panicked at src/raft.rs:7:3:\r\nindex out of bounds\r\n"
	output := "INFO started without a panic\n" + rust + rust + "WARN java.io.IOException: reset\nException in thread \"main\" Boom\n"

	expected := []string{"thread 'main' panicked at src/raft.rs:7:3: index out of bounds", `Exception in thread "main" Boom`}
	if found := findCrashes(strings.NewReader(output)); !slices.Equal(found, expected) {
		t.Errorf("expected %q, found %q", expected, found)
	}
}
