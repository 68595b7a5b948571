package refserver

import (
	"net/http"

	"github.com/nacos-tck/nacos-tck/refserver/internal/cluster"
	"github.com/nacos-tck/nacos-tck/refserver/internal/statuspage"
)

// StatusPath is the path of the page of WithStatusPage on the HTTP port. It is not below the context path.
const StatusPath = statuspage.Path

// WithStatusPage adds a page for browsers at StatusPath, with services, instances, subscribers, configurations and members. If any
// authentication is on, it needs the name and password of a user, and shows what that user may read.
func WithStatusPage() Option { return func(o *options) { o.statusPage = true } }

// withStatusPage puts the page before the routes of the main port, if the server has one.
func (s *Server) withStatusPage(st state, routes http.Handler) http.Handler {
	if !s.options.statusPage {
		return routes
	}
	page := statuspage.Page{Registry: st.registry, Configs: st.configs, Accounts: st.accounts}
	if st.member != nil {
		page.Members = func() ([]cluster.Member, string) { return st.member.Members().All(), st.replica.Status().Leader }
	}
	return page.Before(routes)
}
