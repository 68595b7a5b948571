package authapi

import (
	"errors"
	"net/http"

	"github.com/nacos-tck/nacos-tck/refserver/internal/accounts"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/spring"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
)

// pageError is an error that is rendered as an error page.
type pageError struct {
	status  int
	message string
}

func (e *pageError) Error() string { return e.message }

// failAccount renders the errors of logins, users, roles and permissions. On lines with a separate console, the main port has no
// handler for them, so they reach the filters and the framework.
func failAccount(c *web.Call, err error) {
	var p *pageError
	var refusal *accounts.Refusal
	var e *naming.Error
	unhandled := c.B.Framework.PagesErrors && !c.Port.Console
	switch {
	case errors.As(err, &p):
		c.ErrorPage(p.status, p.message)
	case errors.As(err, &refusal) && c.B.Auth.RefusesLoginsWithText:
		c.Text(http.StatusForbidden, refusal.Reason)
	case unhandled:
		failUnhandled(c, err)
	case errors.As(err, &refusal):
		c.Text(http.StatusForbidden, refusal.Reason)
	case errors.As(err, &e) && e.Flavour == naming.Argument:
		c.Text(http.StatusBadRequest, web.Causes(e.Error()))
	default:
		web.FailConsole(c, err)
	}
}

func failUnhandled(c *web.Call, err error) {
	var m *spring.Missing
	var u *spring.ConversionError
	var refusal *accounts.Refusal
	var unknown *accounts.UnknownUser
	switch {
	case errors.As(err, &m), errors.As(err, &u):
		web.FailPage(c, err)
	case c.SuppressesErrors():
		c.StatusOnly(http.StatusOK)
	case errors.As(err, &refusal):
		c.ErrorPage(http.StatusInternalServerError, c.PublicMessage(web.NoMessageText))
	case errors.As(err, &unknown) && c.PublicMessage("") == "":
		c.ErrorPage(http.StatusForbidden, c.B.Auth.UnknownUserPageText) // the framework treats it as its own login failure
	default:
		web.FailPage(c, err)
	}
}
