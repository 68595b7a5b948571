package web

import (
	"errors"
	"net/http"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/failure"
	"github.com/nacos-tck/nacos-tck/refserver/internal/paramcheck"
)

// PassParameterCheck rejects illegal names, addresses and metadata. It returns false when it has responded.
func (c *Call) PassParameterCheck() bool {
	if c.Route == nil || c.Route.Check == nil || !c.B.HTTP.ChecksParameters || c.Method == http.MethodHead || c.Route.Method == "" && c.Method != http.MethodGet {
		return true
	}
	all, err := c.Route.Check(c)
	switch {
	case err != nil && c.SuppressesErrors() && !strings.HasPrefix(c.Path, "/v1/ns/"): // there another filter renders the error first
		c.StatusOnly(http.StatusOK)
		return false
	case err != nil:
		c.ErrorPage(http.StatusInternalServerError, c.PublicMessage(c.checkFailure(err)))
		return false
	}
	for _, p := range all {
		p.MaxMetadata = c.B.Metadata.MaxLength
		p.MaxPort = c.B.Registration.MaxPort
		if text := paramcheck.Check(p); text != "" {
			c.ForbidCaching()
			if c.B.V3.EnvelopesChecks {
				c.Refuse(http.StatusBadRequest, failure.CodeParameterInvalid, text)
				return false
			}
			c.keepContentType()
			c.Writer.WriteHeader(http.StatusBadRequest)
			_, _ = c.Writer.Write([]byte(text + "\r\n"))
			return false
		}
	}
	return true
}

// Refuse responds with an error in the envelope of v3, as filters do: whatever the client accepts.
func (c *Call) Refuse(status, code int, reason string) {
	c.Send(status, "application/json;charset=UTF-8", Encode(Envelope{Code: code, Message: new(CodeText(code)), Data: reason}))
}

// checkFailure returns the message for parameters that the check cannot read.
func (c *Call) checkFailure(err error) string {
	var e *failure.Error
	switch {
	case !errors.As(err, &e):
		return err.Error()
	case strings.HasPrefix(c.Path, "/v1/ns/"), c.InNamingV3() && c.B.V3.NamingListsCauses:
		return "Server failed, " + Causes(append([]string{e.Message}, e.Causes...)...)
	case c.Access.Checked:
		return c.B.Auth.FailurePrefix + e.Message
	}
	return e.Message
}
