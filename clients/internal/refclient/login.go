package refclient

import (
	"encoding/json"
	"net/http"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/session/javaclient"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// loginInterval is how often the client looks whether it needs a new token.
const loginInterval = javaclient.LoginCheckInterval

// login is the token of a client.
type login struct {
	mu    sync.Mutex
	token string
	// due is the time of the next login.
	due time.Time
}

func (l *login) set(token string, due time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.token = token
	l.due = due
}

func (l *login) get() (token string, due time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.token, l.due
}

// expire makes the next login due now.
func (l *login) expire() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.due = time.Time{}
}

// token returns the token for a request, "" if the client has none.
func (c *core) token(r api.Request) string {
	if c.defects.ListensWithoutToken && isListen(r) {
		return ""
	}
	if c.defects.LogsInForEachRequest {
		c.login.expire()
	}
	if c.settings.Username != "" && (c.habits.LogsInWithinCall || c.defects.LogsInForEachRequest) {
		c.logInIfDue()
	}
	token, _ := c.login.get()
	return token
}

// logInIfDue logs in at the first server that accepts the account. The old token stays in use until there is a new one.
func (c *core) logInIfDue() {
	old, due := c.login.get()
	if time.Now().Before(due) {
		return
	}
	if c.defects.DropsTokenDuringLogin {
		c.login.set("", due)
	}
	servers := c.servers.all()
	if c.defects.LogsInAtGivenServers {
		servers = c.settings.Servers
	}
	for _, server := range servers {
		if token, life := c.logInAt(server); token != "" {
			if c.defects.NeverRenewsToken {
				life = never
			}
			// The task must come by once more before the last tenth of the token's life.
			c.login.set(token, time.Now().Add(life-life/10-loginInterval))
			return
		}
		if c.defects.CrashesAtFailedLogin {
			c.crash()
		}
		if c.defects.LogsInAtOneServer {
			break
		}
	}
	if c.defects.GivesUpLogin {
		c.login.set(old, time.Now().Add(never))
	}
}

// logInAt returns a token and its life, or "" if the login fails.
func (c *core) logInAt(server string) (token string, life time.Duration) {
	for _, r := range api.Logins(c.settings.Username, c.settings.Password) {
		answer := api.HTTPAnswer(c.sendTo(c.ctx, server, r.HTTPRequest, requestTimeout))
		if answer.LacksRoute() {
			continue // releases have different routes
		}
		var body struct {
			AccessToken string
			TokenTTL    int
		}
		if answer.Status != http.StatusOK || json.Unmarshal([]byte(answer.Body), &body) != nil {
			break
		}
		return body.AccessToken, time.Duration(body.TokenTTL) * time.Second
	}
	return "", 0
}
