package main

import (
	"os"
	"strings"
	"testing"
)

func TestPlatformsAreCheckedWithTheirOwnFiles(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, text := range map[string]string{
		"go.mod":         "module example.com/m\n\ngo 1.26\n",
		"m.go":           "package m\n\nfunc Stop() int { return signal() }\n",
		"m_darwin.go":    "package m\n\nfunc signal() int { return 15 }\n",
		"m_freebsd.go":   "package m\n\nfunc signal() int { return \"TERM\" }\n",
		"m_linux_arm.go": "package m\n\nfunc signal() int { return 1 << 40 }\n",
	} {
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for _, c := range []struct {
		platform, want string
		code           int
	}{
		{"darwin/arm64", "darwin/arm64: ok", 0},
		{"windows/amd64", "undefined: signal", 1},
		{"freebsd/amd64", `cannot use "TERM"`, 1},
		{"linux/arm", "overflows", 1},
		{"windows", "expected a system and an architecture", 1},
		{"windos/amd64", "windos/amd64: ", 1},
	} {
		var out strings.Builder
		if code := run(t.Context(), []string{c.platform}, &out); code != c.code || !strings.Contains(out.String(), c.want) {
			t.Errorf("%s: expected the exit code %d and %q, found %d and %q", c.platform, c.code, c.want, code, out.String())
		}
	}
}
