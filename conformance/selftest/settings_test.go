package selftest

import (
	"regexp"
	"testing"
	"testing/synctest"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/accounts"
	"github.com/nacos-tck/nacos-tck/reports"
)

const adminPassword = "the-password-of-the-run"

// recordWithLogin runs checks against a server of a user, who has named an account.
func recordWithLogin(t *testing.T, on string, a refserver.Authentication, user string, o engine.Options) (log *reports.Log) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	synctest.Test(t, func(t *testing.T) {
		g := gomega.NewWithT(t)
		server, err := embedded.StartInMemory(embedded.Options{Line: on, Options: []refserver.Option{refserver.WithAuthentication(a)}})
		g.Expect(err).To(gomega.Succeed())
		defer server.Close()
		g.Expect(server.Server().PutUser("developer", adminPassword, "developers")).To(gomega.Succeed())
		g.Expect(server.Server().PutPermission(accounts.Permission{Role: "developers", Resource: "*:*:*", Action: "rw"})).To(gomega.Succeed())
		users, roles, permissions := server.Server().Users(), server.Server().Roles(), server.Server().Permissions()
		target := *server.Target()
		target.Undo = undo.NewLog("server")
		if user != "" {
			target.User, target.Password = user, adminPassword
			g.Expect(target.LogIn(t.Context())).To(gomega.Succeed())
		}
		log = record(t, conformance.Options{Source: fixtures.NewRemote(&target), Options: o})
		g.Expect(log.End.Cleanup.Failures()).To(gomega.BeEmpty())
		g.Expect(server.Server().Users()).To(gomega.Equal(users))
		g.Expect(server.Server().Roles()).To(gomega.Equal(roles))
		g.Expect(server.Server().Permissions()).To(gomega.Equal(permissions))
	})
	return log
}

func withSwitches(open, admin bool) refserver.Authentication {
	a := refserver.PasswordAuthentication(adminPassword)
	a.Open = open
	a.Admin = admin
	a.Console = admin
	return a
}

// TestNewAreasFollowTheSettings proves that valid settings fail no check, that what they leave untested does not pass, and that the
// run leaves no account on the server and no secret in its log.
func TestNewAreasFollowTheSettings(t *testing.T) {
	const table, account = "auth.no-token.config-v1", "auth.read-only.config-v1"
	for _, test := range []struct {
		name, line, user string
		settings         refserver.Authentication
		passes, isLeft   string
	}{
		{name: "on", line: "2.5", user: "nacos", settings: withSwitches(true, true), passes: account},
		{name: "on in 1.4", line: "1.4", user: "nacos", settings: withSwitches(true, true), passes: account},
		{name: "off", line: "2.5", user: "nacos", settings: withSwitches(false, false), isLeft: table},
		{name: "no login", line: "2.5", settings: withSwitches(false, false), isLeft: table},
		{name: "no administrator", line: "2.5", user: "developer", settings: withSwitches(true, true), passes: table, isLeft: account},
		{
			name: "clients are open", line: "3.3", user: "nacos", settings: withSwitches(false, true),
			passes: "auth.read-only.management-v3", isLeft: "auth.no-token.config-grpc",
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			g, log := gomega.NewWithT(t), recordWithLogin(t, test.line, test.settings, test.user, engine.Options{Select: []string{"auth"}})
			checkAllPass(t, log)
			for check, want := range map[string]reports.Verdict{test.passes: reports.Pass, test.isLeft: reports.Inapplicable} {
				if check != "" {
					g.Expect(log.Results).To(gomega.ContainElement(gomega.And(gomega.HaveField("Check", check), gomega.HaveField("Verdict", want))))
				}
			}
			if test.isLeft != "" {
				g.Expect(conformance.NotTested(decision.Assemble(log))).To(gomega.ContainElement(gomega.HaveField("Topic", "not-tested")))
			}
			for _, e := range log.Events {
				if secret := secrets.Find(e.Data); secret != nil {
					t.Errorf("%s of %s has %s", e.Name, e.Timeline, secret)
				}
			}
		})
	}
}

// TestAdministratorsNeedALogin tests Nacos 3 as it is shipped, without an account.
func TestAdministratorsNeedALogin(t *testing.T) {
	const ofAdministrators, ofClients = "naming.lifecycle.service-create.v3", "naming.lifecycle.metadata-syntax-refused.v3"
	verdicts := func(t *testing.T, isRelease bool, o engine.Options) (log *reports.Log) {
		synctest.Test(t, func(t *testing.T) {
			shipped := refserver.WithAuthentication(withSwitches(false, true))
			server, err := embedded.StartInMemory(embedded.Options{Line: lineWithV3, Options: []refserver.Option{shipped}})
			gomega.NewWithT(t).Expect(err).To(gomega.Succeed())
			defer server.Close()
			target := *server.Target()
			target.IsRelease, target.Settings.NeedsLogin = isRelease, true
			log = record(t, conformance.Options{Source: fixtures.NewRemote(&target), Options: o})
		})
		return log
	}
	result := func(check string, v reports.Verdict, reason string) gomega.OmegaMatcher {
		return gomega.ContainElement(gomega.And(
			gomega.HaveField("Check", check), gomega.HaveField("Verdict", v), gomega.HaveField("Reason", gomega.ContainSubstring(reason))))
	}
	t.Run("official release", func(t *testing.T) {
		g, log := gomega.NewWithT(t), verdicts(t, true, engine.Options{All: true})
		checkAllPass(t, log)
		g.Expect(log.Header.Statements).To(gomega.ContainElement(gomega.HaveField("Topic", "login")))
		g.Expect(log.Results).To(result(ofClients, reports.Pass, ""))
		g.Expect(log.Results).To(result(ofAdministrators, reports.Inapplicable, "--user"))
		g.Expect(conformance.NotTested(decision.Assemble(log))).To(gomega.ConsistOf(gomega.HaveField("Topic", "areas-not-tested"),
			gomega.HaveField("Details", gomega.ContainElement(gomega.HavePrefix("the server protects its API for administrators")))))
	})
	t.Run("only selected checks count as not tested", func(t *testing.T) {
		log := verdicts(t, true, engine.Options{Select: []string{ofClients, ofAdministrators}})
		gomega.NewWithT(t).Expect(conformance.NotTested(decision.Assemble(log))).To(gomega.ConsistOf(
			gomega.HaveField("Details", gomega.ConsistOf(gomega.HaveSuffix("--user (1)")))))
	})
	t.Run("other implementation", func(t *testing.T) {
		log := verdicts(t, false, engine.Options{Select: []string{ofAdministrators}})
		gomega.NewWithT(t).Expect(log.Results).To(result(ofAdministrators, reports.Undeclared, "name an administrator with --user"))
	})
}

// secrets matches the password, tokens, and the names of other users.
var secrets = regexp.MustCompile(adminPassword + `|eyJ\w+\.|\\"username\\":\\"developer\\",\\"password`)

func TestNewAreasLeaveLittleHistory(t *testing.T) {
	rows := func(o engine.Options) (count int) {
		if cleanup := recordWithLogin(t, line, withSwitches(true, true), "nacos", o).End.Cleanup; cleanup != nil {
			for _, left := range cleanup.Expiring {
				if left.Description == string(undo.ConfigHistory) {
					count = left.Count
				}
			}
		}
		return count
	}
	g, areas := gomega.NewWithT(t), []string{"config", "namespace", "auth", "ops"}
	g.Expect(rows(engine.Options{Select: areas})).To(gomega.BeNumerically("~", 500, 499))
	g.Expect(rows(engine.Options{Select: areas, Labels: "!" + suites.LabelHistory})).To(gomega.BeZero())
}
