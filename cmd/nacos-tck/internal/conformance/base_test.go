package conformance

import (
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestOldDistributionKeepsItsJarsOnlyBesideAnother(t *testing.T) {
	for _, test := range []struct {
		tested target.Spec
		jars   int
	}{
		{target.Spec{Dist: "new.zip"}, 1},
		{target.Spec{Image: "nacos/nacos-server:v3.2.2"}, 0},
	} {
		f := conformanceFlags{tested: cli.TargetFlags{Spec: test.tested}, old: &cli.TargetFlags{Spec: target.Spec{Dist: "old.zip"}}}
		old := f.limited(fixtures.NewRemote(&fixtures.Target{Jars: []string{"nacos-server.jar"}}), target.Options{})

		if found := old.Target().Jars; len(found) != test.jars {
			t.Errorf("%s: expected %d jars, found %v", test.tested.Noun(), test.jars, found)
		}
	}
}

func TestOnlyABuildThatStartsEmptyIsTestedAgainAfterACrash(t *testing.T) {
	lost := &reports.Log{Stop: &reports.Stop{Cause: reports.CauseTargetLost}}
	empty := cli.TargetFlags{Spec: target.Spec{Process: "serve {port} {data}"}}
	c := &cobra.Command{}
	c.SetErr(io.Discard)

	for _, test := range []struct {
		spec      target.Spec
		isExcused bool
	}{
		{empty.Spec, true},
		{target.Spec{Dist: "nacos.zip"}, true},
		{target.Spec{Dist: "nacos.zip", Properties: []string{"db.url.0=jdbc:mysql://127.0.0.1/mine"}}, false},
		{target.Spec{Process: "serve {port}"}, false},
		{target.Spec{Process: "serve {port} {data} jdbc:mysql://127.0.0.1/mine"}, false},
		{target.Spec{Address: fixtures.Address{URL: "http://127.0.0.1:8848"}}, false},
	} {
		build := cli.TargetFlags{Spec: test.spec}
		ofOld := conformanceFlags{old: &build, tested: empty}
		ofNew := conformanceFlags{old: &empty, tested: build, crashes: crashes{Crashes: decision.Crashes{Old: []string{"panic"}}}}

		found := []bool{
			ofOld.excusesCrashOfOld(c, lost),
			ofOld.excusesCrashOfNew(c, conformance.Options{}, lost),
			ofNew.excusesCrashOfNew(c, conformance.Options{}, lost),
		}
		if slices.Contains(found, !test.isExcused) {
			t.Errorf("%+v: expected %t each time, found %v", test.spec, test.isExcused, found)
		}
	}
}

func TestTheBuildThatStartsLateIsCheckedFirst(t *testing.T) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	damaged := cli.TargetFlags{Spec: target.Spec{Dist: filepath.Join(t.TempDir(), "cut.zip")}}
	if err := os.WriteFile(damaged.Dist, []byte("PK"), 0o600); err != nil {
		t.Fatal(err)
	}

	noTables := cli.TargetFlags{Spec: target.Spec{Process: "serve {port} {db-url}", MySQL: target.StartMySQL, MySQLSchema: "missing.sql"}}
	for says, f := range map[string]*conformanceFlags{
		"--dist: ":    {tested: damaged, old: &cli.TargetFlags{}},
		"--base: ":    {old: &damaged, baseline: "stored"},
		"missing.sql": {tested: noTables, old: &cli.TargetFlags{}},
	} {
		err := f.checkLateBuild(t.Context())
		if exit.Code(err) != reports.ExitUsage || !strings.Contains(err.Error(), says) {
			t.Errorf("expected a usage error with %q, found %v", says, err)
		}
	}
}
