package main

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestTheOfferedVaryingPropertyAllowsAnyValueOfItsType(t *testing.T) {
	testenv.Repetitive(t)
	t.Parallel()
	g := NewWithT(t)

	withHost := func(value string, exit int, flags ...string) string {
		build, _ := behaviour.ForLine("2.5")
		build.Mutation.Rewrites = []behaviour.Rewrite{{When: `server/state`, InResponse: true, Old: `"version"`, New: `"host":` + value + `,"version"`}}
		server, err := embedded.Start(embedded.Options{Line: "2.5", Options: []refserver.Option{refserver.WithBehaviour(build)}})
		g.Expect(err).To(Succeed())
		defer server.Close()

		args := []string{"conformance", "--target", server.Target().HTTP, "--grpc", server.Target().GRPC, "--select", "ops.sweep.get-state.v1"}
		r := run(t, append(args, flags...)...)
		g.Expect(r.code).To(Equal(exit), r.stdout+r.stderr)
		return r.stdout
	}

	base, out := t.TempDir(), t.TempDir()
	withHost(`"a"`, reports.ExitExpected, "--out", base)
	offer := regexp.MustCompile(`varying: .*`).FindString(withHost(`"b"`, reports.ExitFailed, "--baseline", base, "--out", out))
	g.Expect(os.ReadFile(filepath.Join(out, reports.HTMLFile))).To(ContainSubstring("varying: ["))
	g.Expect(os.ReadFile(filepath.Join(out, "summary.md"))).To(ContainSubstring("varying: ["))

	known := filepath.Join(out, "known.yaml")
	os.WriteFile(known, []byte(strings.Replace(offer, `""`, "another runner", 1)), 0o600)
	g.Expect(withHost(`"c"`, reports.ExitExpected, "--baseline", base, "--expectations", known)).To(ContainSubstring("another runner"))
	g.Expect(withHost(`7`, reports.ExitFailed, "--baseline", base, "--expectations", known)).NotTo(ContainSubstring("varying: ["))
}
