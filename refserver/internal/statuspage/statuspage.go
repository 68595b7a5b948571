// Package statuspage shows the state of a server in a browser. It only reads, and its path is outside of the context path, where real
// servers have no routes.
package statuspage

import (
	_ "embed"
	"fmt"
	"html/template"
	"net/http"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/page"
	"github.com/nacos-tck/nacos-tck/refserver/internal/accounts"
	"github.com/nacos-tck/nacos-tck/refserver/internal/cluster"
	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
)

// Path is the path of the page.
const Path = "/status"

//go:embed status.html
var source string

var content = template.Must(template.New("status").Parse(source))

// Page is the status page of a server.
type Page struct {
	Registry *naming.Registry
	Configs  *config.Store
	Accounts *accounts.Directory
	// Members returns the members of the cluster and the address of their leader. It is nil for a single server.
	Members func() (all []cluster.Member, leader string)
}

// Before returns a handler that serves the page, leads browsers from the root to it, and leaves all other requests to next.
func (p Page) Before(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case r.Method != http.MethodGet && r.Method != http.MethodHead:
			next.ServeHTTP(w, r)
		case r.URL.Path == Path:
			p.serve(w, r)
		case r.URL.Path == "/" && isOfBrowser(r):
			http.Redirect(w, r, Path, http.StatusFound)
		default:
			next.ServeHTTP(w, r)
		}
	})
}

// isOfBrowser is false for Java's HttpURLConnection, which also asks for HTML first. Testcontainers probes the root of the console
// with it, and must not be led to a page that needs a login.
func isOfBrowser(r *http.Request) bool {
	accepted := r.Header.Get("Accept")
	return strings.HasPrefix(accepted, "text/html") && !strings.HasPrefix(accepted, "text/html, image/gif")
}

func (p Page) serve(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Cache-Control", "no-store")
	v := visitor{search: strings.TrimSpace(r.URL.Query().Get("q"))}
	if p.Accounts.Settings().On() {
		user, password, _ := r.BasicAuth()
		if _, err := p.Accounts.Authenticate(accounts.Credentials{User: user, Password: password}); err != nil {
			w.Header().Set("WWW-Authenticate", `Basic realm="Nacos", charset="UTF-8"`)
			http.Error(w, "Authentication is on: log in with the name and password of a Nacos user.", http.StatusUnauthorized)
			return
		}
		if !p.Accounts.IsAdministrator(user) {
			v.user = user
			v.accounts = p.Accounts
		}
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	data := p.collect(v)
	data.Title = fmt.Sprintf("Nacos %s reference server", p.Registry.Behaviour().Server.Version)
	_ = page.Page{Title: data.Title, Content: content, Data: data}.Write(w) // fails if the client has gone
}

// visitor is who asks for the page, and for what.
type visitor struct {
	search string
	// user and accounts are set if the visitor may read only a part.
	user     string
	accounts *accounts.Directory
}

func (v visitor) mayRead(kind, namespace, group, name string) bool {
	resource := accounts.Resource{Kind: kind, Namespace: namespace, Group: group, Name: name}
	return v.accounts == nil || v.accounts.Authorize(v.user, resource, "r") == nil
}

// finds reports whether each word of the search is in one of the texts, in any case.
func (v visitor) finds(texts ...string) bool {
	if v.search == "" {
		return true
	}
	all := strings.ToLower(strings.Join(texts, "\n"))
	for word := range strings.FieldsSeq(strings.ToLower(v.search)) {
		if !strings.Contains(all, word) {
			return false
		}
	}
	return true
}
