package wire

import (
	"net/http"
	"strings"
	"time"
)

// Credentials authenticate requests. The headers and parameters that they add are not recorded.
type Credentials interface {
	// SignHTTP adds headers or parameters to a request with the body.
	SignHTTP(r *http.Request, body string)
	// SignGRPC returns the headers for a request.
	SignGRPC(payloadType string, body []byte) map[string]string
}

// Renewer is implemented by credentials that expire.
type Renewer interface {
	// Renew replaces the credentials after the server refused a request that was sent at that time. It reports whether the
	// request is worth repeating.
	Renew(sent time.Time) bool
}

// renewed reports whether a refused request can be repeated with new credentials.
func renewed(c Credentials, sent time.Time) bool {
	r, expires := c.(Renewer)
	return expires && r.Renew(sent)
}

// hideToken masks the token of a request in a text of its answer, because gateways quote the header that they refuse.
func hideToken(text, token string) string {
	const shortestToken = 8 // a shorter one could be a part of other text
	if len(token) < shortestToken {
		return text
	}
	return strings.ReplaceAll(text, token, "***")
}

// Token is the access token from a login.
type Token string

// SignHTTP implements Credentials.
func (t Token) SignHTTP(r *http.Request, _ string) {
	r.Header.Set("Authorization", "Bearer "+string(t))
}

// SignGRPC implements Credentials.
func (t Token) SignGRPC(string, []byte) map[string]string {
	return map[string]string{"accessToken": string(t)}
}
