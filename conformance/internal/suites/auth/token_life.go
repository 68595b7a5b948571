package auth

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// tokenEnd is the name under which the claim exp is recorded, because recordings hide the token.
const tokenEnd = "exp"

// tokenLife does not ask whether authentication is on: clients with a user name log in either way.
func tokenLife(v *api.Version) scenario {
	return scenario{
		ID:          "auth.token-life",
		Description: "The user of the run logs in, whether authentication is on or off.",
		Run: func(s *client.Session) {
			own := sendLogin(s, "login", loginOfClients(v, userOfRun(s))).AccessToken
			if end, isJWT := endOf(own); isJWT {
				s.RecordValue(tokenEnd, strconv.FormatInt(end, 10))
			}
		},
		Checks: []suites.Check{
			expect("login-in-any-mode", loggedInAsClientsExpect("login")),
			check("token-life", verifyTokenLife),
			expect("token-life-is-duration", loggedIn("login"),
				match.HaveResponse("login").Satisfying("a tokenTtl that is not the time at which the token ends", hasDurationAsLife)),
		},
	}
}

// endOf returns the claim exp of a JWT, in seconds since 1970.
func endOf(t client.Token) (seconds int64, found bool) {
	parts := strings.Split(string(t), ".")
	if len(parts) != 3 {
		return 0, false
	}
	text, err := base64.RawURLEncoding.DecodeString(strings.TrimRight(parts[1], "="))
	var claims struct{ Exp float64 }
	if err != nil || json.Unmarshal(text, &claims) != nil {
		return 0, false
	}
	return int64(claims.Exp), claims.Exp > 0
}

// verifyTokenLife measures from the header Date, because the clock of the server can differ from ours.
func verifyTokenLife(g gomega.Gomega, h engine.History) {
	const rounding = 2 * time.Second // both times are whole seconds
	g.Expect(h).To(loggedIn("login"))
	login, _ := h.Named("login").First()
	date, err := http.ParseTime(match.Read(login).Header["Date"])
	if _, isJWT := h.Named(tokenEnd).First(); !isJWT || err != nil {
		h.Decide(reports.Inapplicable, "opaque-token", "the token does not show its end, or the response has no date")
	}
	end, _ := strconv.ParseInt(match.Fact(h, tokenEnd), 10, 64) // the scenario has written it
	life := time.Unix(end, 0).Sub(date)
	g.Expect(h).To(match.HaveResponse("login").Satisfying(fmt.Sprintf("a tokenTtl of about %.0f, as in the token", life.Seconds()),
		func(a match.Answer) bool {
			renewal := time.Duration(a.Grant().TokenTTL) * time.Second * 9 / 10
			return renewal <= life+rounding+login.Received-login.Sent
		}))
}

// hasDurationAsLife is false if tokenTtl, read as seconds since 1970, is within the next year. Operators do choose very long lives,
// so a large number alone proves nothing.
func hasDurationAsLife(a match.Answer) bool {
	now, err := http.ParseTime(a.Header["Date"])
	if err != nil {
		return true
	}
	end := time.Unix(a.Grant().TokenTTL, 0)
	return end.Before(now) || end.After(now.AddDate(1, 0, 0))
}
