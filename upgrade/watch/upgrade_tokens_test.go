package watch_test

import (
	"encoding/base64"
	"strings"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

// withTokens protects a server like protected, with other settings for its tokens.
func withTokens(change func(*refserver.Authentication)) refserver.Option {
	a := refserver.PasswordAuthentication(adminPassword)
	change(&a)
	return refserver.WithAuthentication(a)
}

func otherSecret(a *refserver.Authentication) {
	a.Secret = base64.StdEncoding.EncodeToString([]byte(strings.Repeat("b", 36)))
}

func shortLife(a *refserver.Authentication) { a.TokenLife = 30 * time.Second }

func TestAnotherTokenSecretFails(t *testing.T) {
	expectFailures(t, []upgradeCase{
		{
			name: "read-only", login: true, from: "2.2", script: func(s *site) { s.upgrade("2.5", withTokens(otherSecret)) },
			invariant: "tokens", code: "other-secret", says: "its secret nacos.core.auth.plugin.nacos.token.secret.key differs",
		},
		{
			name: "the name in 2.0", login: true, from: "2.0", to: "2.0.4", script: func(s *site) { s.upgrade("2.0", withTokens(otherSecret)) },
			invariant: "tokens", code: "other-secret", says: "nacos.core.auth.default.token.secret.key",
		},
		{
			name: "a release without v1", login: true, from: "2.5", unsupported: []string{"http.v1"},
			script:    func(s *site) { s.upgrade("3.2", withTokens(otherSecret)) },
			invariant: "tokens", code: "other-secret", says: "refuses a token from before the upgrade",
		},
		{
			name: "one node of three", login: true, from: "2.2", nodes: 3, script: lastNodeOf25Has(withTokens(otherSecret)),
			invariant: "tokens", code: "other-secret", says: "127.0.0.3:8848 refuses a token",
		},
	})
}

func TestTokensThatShowNoOtherSecret(t *testing.T) {
	for _, c := range []struct {
		upgradeCase
		verdict reports.Verdict
		code    string
	}{
		{upgradeCase{name: "the same secret", login: true, from: "2.2", script: upgradeAnd()}, reports.Pass, ""},
		{upgradeCase{name: "no login", script: upgradeAnd()}, reports.Inapplicable, "no-data"},
		{
			upgradeCase{name: "expired", login: true, from: "2.2", servers: []refserver.Option{withTokens(shortLife)}, script: upgradeAnd()},
			reports.Inapplicable, "no-data",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			run := c.run(t)
			expectVerdict(t, run, "tokens", c.verdict, c.code)
			if run.Exit != reports.ExitExpected {
				t.Errorf("expected the exit code 0, found:\n%s", console(run))
			}
		})
	}
}
