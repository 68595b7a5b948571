//go:build unix

package main

import (
	"path/filepath"
	"strconv"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestReleasedEventLogsKeepTheirVerdicts(t *testing.T) {
	testenv.Repetitive(t)
	t.Parallel()
	for _, kind := range []string{"conformance", "chaos", "upgrade"} {
		someReleased(t, kind, 1, func(t *testing.T, dir string) {
			g := NewWithT(t)
			old, err := reports.ReadRun(dir, decision.Assemble)
			g.Expect(err).To(Succeed())
			g.Expect(passedChecks(old)).NotTo(BeEmpty())

			again := t.TempDir()
			run(t, "report", "judge", dir, "--out", again).check(t, reports.ExitExpected)
			judged, err := reports.ReadRun(again, decision.Assemble)
			g.Expect(err).To(Succeed())

			// Earlier releases passed dead-instances also if the scenario had ended before its limit.
			kept := passedChecks(judged)
			for _, c := range judged.Checks {
				if c.Requirement == "chaos.dead-instances" && c.Code == reports.NotExercised {
					kept = append(kept, c.ID)
				}
			}
			g.Expect(kept).To(ContainElements(passedChecks(old)))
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

func TestReleasedExpectationsExcuseTheirFailures(t *testing.T) {
	testenv.Repetitive(t)
	t.Parallel()
	eachReleased(t, "known.yaml", func(t *testing.T, file string) {
		args := []string{"conformance", "--line", "2.5", "--defects", "--select", "naming.compat.operations.servers"}
		run(t, append(args, "--expectations", file)...).check(t, reports.ExitExpected)
		NewWithT(t).Expect(run(t, args...).code).To(Equal(reports.ExitFailed))
	})
}

func TestReleasedSequencesRunAgain(t *testing.T) {
	t.Parallel()
	eachReleased(t, "sequences", func(t *testing.T, dir string) {
		explored := run(t, "conformance", "explore", "--line", "2.5", "--against", "1.4", filepath.Join(dir, "get-instance.v1.weight.yaml"))
		NewWithT(t).Expect(explored.code).To(Equal(reports.ExitFailed), explored.stderr)
		NewWithT(t).Expect(explored.stdout).To(ContainSubstring("differs in weight"))
	})
}

func TestReleasedLoadTestsOpen(t *testing.T) {
	t.Parallel()
	eachReleased(t, "bench", func(t *testing.T, result string) {
		g := NewWithT(t)
		g.Expect(run(t, "bench", "report", result, "--markdown").stdout).To(ContainSubstring("query"))
		g.Expect(run(t, "bench", "compare", result, result).stdout).To(ContainSubstring("Verdict"))
	})
	eachReleased(t, "capacity", func(t *testing.T, result string) {
		NewWithT(t).Expect(run(t, "bench", "report", result, "--markdown").stdout).To(ContainSubstring("applications"))
	})
	eachReleased(t, "history", func(t *testing.T, history string) {
		NewWithT(t).Expect(run(t, "bench", "history", history).stdout).To(ContainSubstring("has results"))
	})
}

func TestReleasedDataDirectoriesOpen(t *testing.T) {
	t.Parallel()
	for name, nodes := range map[string]int{"data": 1, "cluster": 3} {
		eachReleased(t, name, func(t *testing.T, dir string) {
			s := startServing(t, "--port", "0", "--nodes", strconv.Itoa(nodes), "--data", dir)
			NewWithT(t).Expect(s.addresses).To(HaveLen(nodes))
			for _, address := range s.addresses {
				awaitReleasedData(t, address)
			}
		})
	}
}

// awaitReleasedData waits until a server shows the data that all releases were given.
func awaitReleasedData(t *testing.T, address string) {
	for path, has := range map[string]string{
		"cs/configs?dataId=kept&group=G":      "kept",
		"ns/instance/list?serviceName=orders": "127.0.0.9",
		"console/namespaces":                  "shop",
	} {
		NewWithT(t).Eventually(func() string { return get(t, "http://"+address+"/nacos/v1/"+path) }, "1m").Should(ContainSubstring(has))
	}
}

func TestReleasedSnapshotWithContentsIsRestored(t *testing.T) {
	testenv.Repetitive(t)
	t.Parallel()
	eachReleased(t, "snapshots", func(t *testing.T, dir string) {
		g := NewWithT(t)
		contents := filepath.Join(dir, "contents.yaml")
		server := refserver.RunT(t)
		g.Expect(run(t, "snapshot", "diff", contents, server.Addr()).code).To(Equal(reports.ExitFailed))

		run(t, "snapshot", "restore", contents, "--target", server.Addr(), "--apply").check(t, reports.ExitExpected)
		awaitReleasedData(t, server.Addr())
		g.Expect(server.GrayConfigs()).To(HaveExactElements(HaveField("Content", "for the beta")))
		g.Expect(server.Permissions()).To(ContainElement(And(HaveField("Resource", "shop:*:*"), HaveField("Action", "r"))))
		for _, file := range []string{contents, filepath.Join(dir, "hashes.yaml")} {
			run(t, "snapshot", "diff", file, server.Addr()).check(t, reports.ExitExpected)
		}
	})
}

func TestReleasedSnapshotWithHashesRestoresAllButContents(t *testing.T) {
	testenv.Repetitive(t)
	t.Parallel()
	eachReleased(t, "snapshots", func(t *testing.T, dir string) {
		g := NewWithT(t)
		hashes := filepath.Join(dir, "hashes.yaml")
		run(t, "snapshot", "diff", hashes, filepath.Join(dir, "contents.yaml")).check(t, reports.ExitExpected)

		server := refserver.RunT(t)
		restored := run(t, "snapshot", "restore", hashes, "--target", server.Addr(), "--apply")
		g.Expect(restored.code).To(Equal(reports.ExitFailed))
		g.Expect(restored.stdout).To(ContainSubstring("--contents"))
		g.Expect(server.Instances(server.Key("orders"))).To(HaveLen(1))
		g.Expect(server.Configs()).To(BeEmpty())
	})
}
