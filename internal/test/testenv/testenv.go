// Package testenv handles what tests need beyond Go. A test that lacks something is skipped with the reason. In CI it fails,
// because CI installs everything.
package testenv

import (
	"os"
	"os/exec"
	"strings"
	"testing"
)

// Required is the environment variable that turns skips into failures. The script .ci/run sets it.
const Required = "NACOS_TCK_NO_SKIP"

// Missing ends a test that lacks a prerequisite, such as "network namespaces".
func Missing(t testing.TB, prerequisite string) {
	t.Helper()
	if os.Getenv(Required) != "" {
		t.Fatalf("this test needs %s, and %s forbids skipping it", prerequisite, Required)
	}
	t.Skipf("needs %s", prerequisite) //nolint:forbidigo // the only place that skips tests
}

// Program returns the path of the first of the programs that is on the PATH. Without one, it ends the test.
func Program(t testing.TB, names ...string) string {
	t.Helper()
	for _, name := range names {
		if path, err := exec.LookPath(name); err == nil {
			return path
		}
	}
	Missing(t, strings.Join(names, " or ")+" on the PATH")
	return ""
}
