package main

import (
	"strings"
	"testing"
)

func TestUpgradeCheckPrintsItsPlanAsJSON(t *testing.T) {
	r := run(t, "upgrade", "check", "--from", "v1.4.8", "--to", "2.5.1", "--json")
	for _, says := range []string{`"from": "v1.4.8"`, `"id": "path"`, `"source"`, `"to": "2.0.4"`, `"rehearsed": true`, `"notExamined"`} {
		if r.code != 1 || !strings.Contains(r.stdout, says) {
			t.Errorf("expected exit code 1 and %s, found %+v", says, r)
		}
	}
}
