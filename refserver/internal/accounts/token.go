package accounts

import (
	"cmp"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/clock"
	"github.com/nacos-tck/nacos-tck/refserver/internal/failure"
)

// tokens creates and verifies the tokens of logins.
type tokens struct {
	// own is true on lines that verify tokens without a library.
	own    bool
	secret []byte
	life   time.Duration
	on     bool
	clock  *clock.Clock
	// library parses tokens like the library of older lines.
	library *jwt.Parser
	// revoked is the time, in seconds since 1970, up to which the expiry of a token means that it is revoked.
	revoked atomic.Int64
}

func newTokens(b behaviour.Auth, s Settings, c *clock.Clock) *tokens {
	t := &tokens{own: b.OwnTokens, secret: s.secret(), life: cmp.Or(s.TokenLife, defaultLife), on: s.On(), clock: c}
	methods := []string{}
	for _, m := range []*jwt.SigningMethodHMAC{jwt.SigningMethodHS256, jwt.SigningMethodHS384, jwt.SigningMethodHS512} {
		if len(t.secret) >= m.Hash.Size() {
			methods = append(methods, m.Alg())
		}
	}
	t.library = newJJWTParser(methods)
	return t
}

// disabledToken is the token of logins if authentication is off and there is no secret.
const disabledToken = "AUTH_DISABLED"

// create returns a token for a user.
func (t *tokens) create(user string) (string, error) {
	switch short := len(t.secret) < minSecretBytes; {
	case short && t.own && !t.on:
		return disabledToken, nil
	case short:
		return "", failure.NewUnexpected("The specified key byte array is %d bits which is not secure enough for any JWT HMAC-SHA algorithm.", 8*len(t.secret))
	}
	method := jwt.SigningMethodHS256
	if t.own && len(t.secret) >= 64 {
		method = jwt.SigningMethodHS512
	} else if t.own && len(t.secret) >= 48 {
		method = jwt.SigningMethodHS384
	}
	token := jwt.NewWithClaims(method, jwt.RegisteredClaims{Subject: user, ExpiresAt: jwt.NewNumericDate(t.nextExpiry())})
	delete(token.Header, "typ") // Nacos only writes and reads the algorithm
	signed, err := token.SignedString(t.secret)
	if err != nil {
		return "", fmt.Errorf("sign a token: %w", err)
	}
	return signed, nil
}

// verify returns the user of a token and its remaining seconds, noExpiry if it never expires. The error for an invalid token is
// a *Refusal.
func (t *tokens) verify(token string) (user string, left int64, err error) {
	if len(t.secret) < minSecretBytes {
		return "", 0, refuse(tokenInvalid)
	}
	now := t.clock.Now()
	if t.own {
		user, left, err = parseBuiltIn(token, t.secret, now.Unix())
	} else {
		user, left, err = t.parseWithJJWT(token, now)
	}
	if err == nil && left <= t.revoked.Load()-now.Unix() {
		return "", 0, refuse(tokenExpired)
	}
	return user, left, err
}

// nextExpiry returns the expiry of a new token. A token has only a user and an expiry in seconds, so one from the second of a
// revocation lives a second longer, to differ from the revoked ones.
func (t *tokens) nextExpiry() time.Time {
	return time.Unix(max(t.clock.Now().Add(t.life).Unix(), t.revoked.Load()+1), 0)
}

// RevokeTokens makes all tokens so far count as expired.
func (d *Directory) RevokeTokens() { d.tokens.revoked.Store(d.tokens.nextExpiry().Unix()) }

// Reasons to reject a token.
const (
	tokenInvalid = "token invalid!"
	tokenExpired = "token expired!"
)
