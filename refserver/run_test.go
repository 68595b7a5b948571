package refserver_test

import (
	"os/exec"
	"slices"
	"strings"
	"testing"
)

// TestOnlyRaftImportsTesting: programs that embed the server should not link test code. Raft has test helpers in its main package.
func TestOnlyRaftImportsTesting(t *testing.T) {
	const importers = `{{range .Imports}}{{if eq . "testing"}}{{$.ImportPath}}{{end}}{{end}}`
	out, err := exec.CommandContext(t.Context(), "go", "list", "-deps", "-f", importers, ".").Output()
	if err != nil {
		t.Fatal(err)
	}
	if found := strings.Fields(string(out)); !slices.Equal(found, []string{"github.com/hashicorp/raft"}) {
		t.Errorf("expected only Raft to import package testing, found %v", found)
	}
}
