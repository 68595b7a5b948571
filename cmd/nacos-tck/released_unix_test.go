//go:build unix

package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/internal/launch/archive"
	"github.com/nacos-tck/nacos-tck/reports"
)

// released has what the binary of commit 360dfed printed and wrote. Never renew these files.
const released = "testdata/360dfed"

func releasedLines(t *testing.T, name string) []string {
	text, err := os.ReadFile(filepath.Join(released, name))
	NewWithT(t).Expect(err).To(Succeed())
	return strings.Split(strings.TrimSpace(string(text)), "\n")
}

// releasedFiles returns a copy of one directory that the release wrote.
func releasedFiles(t *testing.T, name string) string {
	dir := t.TempDir()
	NewWithT(t).Expect(archive.Extract(t.Context(), filepath.Join(released, "files.tar.gz"), dir)).To(Succeed())
	return filepath.Join(dir, name)
}

func TestReleasedCommandsAndFlagsStay(t *testing.T) {
	for _, line := range releasedLines(t, "flags.txt") {
		path, _, _ := strings.Cut(line, " -")
		command, _, err := newRoot().Find(strings.Fields(path)[1:])
		if err != nil || command.CommandPath() != path {
			t.Errorf("the command %q was released and is missing", path)
			continue
		}
		command.InitDefaultVersionFlag()
		var flags []string
		add := func(f *pflag.Flag) { flags = append(flags, "--"+f.Name, "-"+f.Shorthand) }
		command.LocalFlags().VisitAll(add)
		command.InheritedFlags().VisitAll(add)
		for flag := range strings.FieldsSeq(strings.TrimPrefix(line, path)) {
			if !slices.Contains(flags, flag) {
				t.Errorf("%s %s was released and is missing", path, flag)
			}
		}
	}
}

func TestReleasedIDsStay(t *testing.T) {
	areas, err := requirements.Load()
	NewWithT(t).Expect(err).To(Succeed())
	exists := map[string]bool{}
	for _, area := range areas {
		for _, r := range area.Requirements {
			exists[r.ID] = true
			for _, check := range r.Checks {
				exists[check] = true
			}
		}
	}
	for _, line := range releasedLines(t, "ids.txt") {
		requirement, variants, _ := strings.Cut(line, " ")
		ids := []string{requirement}
		for variant := range strings.FieldsSeq(variants) {
			ids = append(ids, requirement+"."+variant)
		}
		for _, id := range ids {
			if !exists[id] {
				t.Errorf("%s was released and is missing", id)
			}
		}
	}
}

func TestReleasedEventLogsKeepTheirVerdicts(t *testing.T) {
	t.Parallel()
	for _, kind := range []string{"conformance", "chaos"} {
		t.Run(kind, func(t *testing.T) {
			g, dir, again := NewWithT(t), releasedFiles(t, kind), t.TempDir()
			old, err := reports.ReadRun(dir)
			g.Expect(err).To(Succeed())
			run(t, "report", "judge", dir, "--out", again).check(t, reports.ExitExpected)
			judged, err := reports.ReadRun(again)
			g.Expect(err).To(Succeed())
			g.Expect(passedChecks(old)).NotTo(BeEmpty())
			g.Expect(passedChecks(judged)).To(ContainElements(passedChecks(old)))
			run(t, "report", "merge", dir, again).check(t, reports.ExitExpected)
		})
	}
}

func passedChecks(r *reports.Run) (ids []string) {
	for _, result := range r.Checks {
		if result.Verdict == reports.Pass {
			ids = append(ids, result.ID)
		}
	}
	return ids
}

func TestReleasedLoadTestsOpen(t *testing.T) {
	t.Parallel()
	g, result := NewWithT(t), releasedFiles(t, "bench")
	g.Expect(run(t, "bench", "report", result, "--markdown").stdout).To(ContainSubstring("query"))
	g.Expect(run(t, "bench", "compare", result, result).stdout).To(ContainSubstring("Verdict"))
	g.Expect(run(t, "bench", "history", releasedFiles(t, "history")).stdout).To(ContainSubstring("has results"))
}

func TestReleasedClusterDirectoryOpens(t *testing.T) {
	t.Parallel()
	g := NewWithT(t)
	s := startServing(t, "--port", "0", "--nodes", "3", "--data", releasedFiles(t, "cluster"))
	g.Expect(s.addresses).To(HaveLen(3))
	for _, address := range s.addresses {
		for path, has := range map[string]string{
			"cs/configs?dataId=kept&group=G":      "kept",
			"ns/instance/list?serviceName=orders": "127.0.0.9",
			"console/namespaces":                  "shop",
		} {
			g.Eventually(func() string { return get(t, "http://"+address+"/nacos/v1/"+path) }, "1m").Should(ContainSubstring(has))
		}
	}
}

func TestReleasedChaosJournalIsUndone(t *testing.T) {
	g, work := NewWithT(t), t.TempDir()
	t.Setenv("HOME", work)
	t.Setenv("XDG_CACHE_HOME", work)
	cache, err := os.UserCacheDir()
	g.Expect(err).To(Succeed())
	const step = `{"number":%d,"change":{"description":"resume a node","action":"run","object":%q,"place":%q,"env":["KUBECONFIG=staging"]}}` + "\n"
	content := fmt.Sprintf(step+step+`{"number":2}`+"\n", 1, "echo $KUBECONFIG >> log", work, 2, "echo undone before >> log", work)
	journal := filepath.Join(cache, "nacos-tck", "chaos", "0123456789abcdef@1.ndjson")
	g.Expect(os.MkdirAll(filepath.Dir(journal), 0o700)).To(Succeed())
	g.Expect(os.WriteFile(journal, []byte(content), 0o600)).To(Succeed())

	run(t, "chaos", "undo").check(t, reports.ExitExpected)
	g.Expect(os.ReadFile(filepath.Join(work, "log"))).To(BeEquivalentTo("staging\n"))
	g.Expect(journal).NotTo(BeAnExistingFile())
}
