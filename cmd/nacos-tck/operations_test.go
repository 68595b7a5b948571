package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestUnusableOperationsAreRefusedBeforeTheRunConnects(t *testing.T) {
	t.Parallel()
	right := filepath.Join(t.TempDir(), "right.yaml")
	wrong := filepath.Join(t.TempDir(), "wrong.yaml")
	os.WriteFile(right, []byte("operations:\n  - {name: acme-get, routes: {http: GET /acme}}\n"), 0o600)
	os.WriteFile(wrong, []byte("operations:\n  - {name: acme-get, routes: {http: /acme}}\n"), 0o600)

	for says, args := range map[string][]string{
		"found an empty name":             {""},
		"wrong.yaml:2: expected a method": {wrong},
		"add --base, --baseline or --out": {right},
		"a server that nacos-tck starts":  {right, "--destructive", "--target", "http://" + testenv.ClosedAddress(t)},
	} {
		run(t, append([]string{"conformance", "--operations"}, args...)...).check(t, reports.ExitUsage, says)
	}
}
