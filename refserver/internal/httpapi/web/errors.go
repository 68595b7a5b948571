package web

import (
	"cmp"
	"errors"
	"net/http"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/failure"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/spring"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/tomcat"
)

// Unexpected returns an unexpected error with the messages of its causes.
func Unexpected(text string, causes ...string) error {
	e := failure.NewUnexpected("%s", text)
	e.Causes = causes
	return e
}

// Unreadable rejects JSON that a controller cannot parse. Nacos sends its error code as the HTTP status.
type Unreadable struct {
	Status int
	// Class is the Java class of the JSON, or empty. Reason is the message of Jackson.
	Class, Reason string
}

func (u *Unreadable) Error() string {
	class := ""
	if u.Class != "" {
		class = "for class [" + u.Class + "] "
	}
	return failure.NewRuntime(u.Status, "Nacos deserialize %sfailed. ", class).Error()
}

// Causes joins the messages of a chain of exceptions, up to the first empty one.
func Causes(messages ...string) string {
	var b strings.Builder
	for _, m := range messages {
		if m == "" {
			break
		}
		b.WriteString("caused: " + m + ";")
	}
	return b.String()
}

// causesOf joins the messages of an error and its causes.
func (c *Call) causesOf(err error) string {
	messages := []string{err.Error()}
	var m *spring.Missing
	var u *Unreadable
	var b *spring.BodyError
	var e *failure.Error
	switch {
	case errors.As(err, &m):
		messages[0] = c.MissingText(m)
	case errors.As(err, &u):
		messages = append(messages, u.Reason)
	case errors.As(err, &b):
		messages = append(messages, b.Causes...)
	case errors.As(err, &e):
		messages = append(messages, e.Causes...)
	}
	return Causes(messages...)
}

// MissingText returns Spring's message for a missing parameter.
func (c *Call) MissingText(m *spring.Missing) string {
	if c.B.HTTP.NamesMethodParameters {
		return m.Error()
	}
	return "Required " + m.Kind + " parameter '" + m.Name + "' is not present"
}

// EscapeHTML escapes HTML on lines that do this.
func (c *Call) EscapeHTML(text string) string {
	if !c.B.HTTP.EscapesErrors {
		return text
	}
	return htmlEscapes.Replace(text)
}

var htmlEscapes = strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;", `"`, "&quot;", "'", "&#39;")

// CompatFilterError is the message with which the compatibility filter replaces those of unhandled errors.
const CompatFilterError = "Handle API Compatibility failed, please see log for detail."

// PublicMessage returns the message of an unhandled error, or CompatFilterError.
func (c *Call) PublicMessage(message string) string {
	filtered := strings.HasPrefix(c.Path, "/v2/") || strings.HasPrefix(c.Path, "/v1/") && !strings.HasPrefix(c.Path, "/v1/ns/")
	if filtered && c.B.API.HidesFailures {
		return CompatFilterError
	}
	return message
}

// SuppressesErrors reports whether the response to an unhandled error is status 200 without a body.
func (c *Call) SuppressesErrors() bool { return c.Access.Checked && c.B.Auth.SwallowsFailures }

// maxStatus is the highest status that net/http can send.
const maxStatus = 999

// ClampStatus replaces a status that net/http cannot send by 500. Real servers send some, such as 5031 to 5034 for capacity
// limits before 3.0, which Go clients reject.
func ClampStatus(status int) int {
	if status < 101 || status > maxStatus {
		return http.StatusInternalServerError
	}
	return status
}

// fail renders the error of a route.
func (c *Call) fail(err error) {
	if u := (*Unreadable)(nil); errors.As(err, &u) && c.B.HTTP.FailureStatus == 0 {
		c.StatusOnly(u.Status)
		return
	}
	unwritable := c.Route.V2Errors && c.Negotiate(false) == ""
	if r := (interface{ Reworded() error })(nil); errors.As(err, &r) && c.B.Framework.NamesArguments && !unwritable {
		err = r.Reworded()
	}
	switch {
	case unwritable:
		c.failUnwritable(err)
	case c.Route.Fail != nil:
		c.Route.Fail(c, err)
	case c.Route.V2Errors:
		c.failV2(err)
	default:
		c.failV1(err)
	}
}

// failV1 renders an error as the naming routes of v1 do.
func (c *Call) failV1(err error) {
	var m *spring.Missing
	var e *failure.Error
	switch {
	case errors.As(err, &m) && c.B.HTTP.MissingStatus == http.StatusBadRequest:
		c.Text(http.StatusBadRequest, "Parameter '"+m.Name+"' is missing")
	case errors.As(err, &m):
		c.Text(c.B.HTTP.MissingStatus, c.causesOf(err))
	case errors.As(err, &e) && e.Flavour != failure.Unexpected:
		text := e.Error()
		if c.B.HTTP.WrapsErrors {
			text = Causes(text)
		}
		status := cmp.Or(c.B.HTTP.FailureStatus, e.Status)
		if e.Flavour == failure.Argument {
			status = c.B.HTTP.RefusalStatus
		}
		c.Text(status, text)
	default:
		c.Text(http.StatusInternalServerError, c.causesOf(err))
	}
}

// failV2 renders an error in the envelope of v2. The message belongs to the code, the reason is the data.
func (c *Call) failV2(err error) {
	reject := func(status, code int, reason string) {
		c.JSON(status, Envelope{Code: code, Message: new(CodeText(code)), Data: reason})
	}
	var m *spring.Missing
	var b *spring.BodyError
	var e *failure.Error
	switch {
	case errors.As(err, &m):
		reject(http.StatusBadRequest, failure.CodeParameterMissing, m.Error())
	case errors.As(err, &b):
		reject(http.StatusBadRequest, b.Code, b.Reason)
	case errors.As(err, &e) && e.Status > maxStatus && c.B.Framework.PagesStatuses:
		c.ErrorPage(http.StatusInternalServerError, c.PublicMessage(e.Message))
	case errors.As(err, &e) && e.Flavour != failure.Unexpected && (e.Flavour != failure.Runtime || !c.B.HTTP.WrapsErrors):
		reject(ClampStatus(e.Status), e.Code, e.Error())
	default:
		c.JSON(http.StatusInternalServerError, Envelope{Code: failure.CodeServerError, Message: OrNull(err.Error())})
	}
}

// failUnwritable responds with Spring's error page when the client does not accept JSON.
func (c *Call) failUnwritable(err error) {
	var m *spring.Missing
	var e *failure.Error
	var form *spring.BindingError
	var param *spring.ConversionError
	switch {
	case c.B.Framework.ListsTypes && !c.readable && (errors.As(err, &form) || errors.As(err, &param)):
		c.StatusOnly(http.StatusInternalServerError)
	case errors.As(err, &form):
		c.ErrorPage(http.StatusBadRequest, "Validation failed for object='"+form.Form+"'. Error count: 1")
	case c.B.Framework.NamesArguments && errors.As(err, &param):
		c.ErrorPage(http.StatusBadRequest, param.Reworded().Error())
	case errors.As(err, &e) && len(e.Causes) > 0: // a value that could not be converted
		c.ErrorPage(http.StatusBadRequest, err.Error())
	case errors.As(err, &m) && !m.Form && c.B.Framework.NamesArguments:
		c.ErrorPage(http.StatusBadRequest, "Required parameter '"+m.Name+"' is not present.")
	case errors.As(err, &m) && !m.Form:
		c.ErrorPage(http.StatusBadRequest, err.Error())
	case errors.As(err, &e) && !c.readable:
		c.StatusOnly(e.Status)
	case m != nil && !c.readable:
		c.StatusOnly(http.StatusBadRequest)
	default:
		c.ErrorPage(http.StatusInternalServerError, c.PublicMessage(err.Error()))
	}
}

// FailPlain renders an error as text, as the routes of v3 for clients do.
func FailPlain(c *Call, err error) {
	status := http.StatusInternalServerError
	var m *spring.Missing
	var e *failure.Error
	switch {
	case errors.As(err, &m):
		status = http.StatusBadRequest
	case errors.As(err, &e):
		status = e.Status
	}
	c.Text(status, Causes(err.Error()))
}

// FailCore renders an error as routes without their own error handler do: as text or, over v2, in the older envelope.
// Source: nacos 2.5.1 console/src/main/java/com/alibaba/nacos/console/exception/ConsoleExceptionHandler.java:44-73; measured.
func FailCore(c *Call, err error) {
	e := (*failure.Error)(nil)
	text := c.causesOf(err)
	switch {
	case c.B.Framework.PagesErrors:
		FailPage(c, err)
	case errors.As(err, &e) && e.Flavour == failure.Argument:
		c.Text(http.StatusBadRequest, text)
	case strings.HasPrefix(c.Path, "/v2/"):
		c.JSON(http.StatusInternalServerError, RestResult{Code: http.StatusInternalServerError, Message: new(c.EscapeHTML(text))})
	default:
		c.Text(http.StatusInternalServerError, c.EscapeHTML(text))
	}
}

// FailPage renders an error that no controller handles, mostly with Spring's error page.
func FailPage(c *Call, err error) {
	var m *spring.Missing
	var u *spring.ConversionError
	var b *spring.BodyError
	switch {
	case errors.As(err, &b):
		c.ErrorPage(b.Status, b.Reason)
	case errors.As(err, &m):
		c.ErrorPage(http.StatusBadRequest, "Required parameter '"+m.Name+"' is not present.")
	case errors.As(err, &u):
		c.ErrorPage(http.StatusBadRequest, u.Reworded().Error())
	case c.SuppressesErrors():
		c.StatusOnly(http.StatusOK)
	default:
		c.ErrorPage(http.StatusInternalServerError, c.PublicMessage(err.Error()))
	}
}

// FailConsole renders an error as the oldest routes of the console do: always with status 500.
// Source: nacos 2.0.4 console/src/main/java/com/alibaba/nacos/console/exception/ConsoleExceptionHandler.java:55-65; measured 1.4.8, 2.5.1.
func FailConsole(c *Call, err error) {
	text := c.causesOf(err)
	if c.B.Namespaces.EscapesErrors {
		text = htmlEscapes.Replace(text)
	}
	c.Text(http.StatusInternalServerError, text)
}

// failMultipart responds to a multipart body that cannot be read.
func (c *Call) failMultipart(e *tomcat.MultipartError) {
	text := c.EscapeHTML(Causes(e.Causes(c.B.Framework.WrapsUploadErrors)...))
	switch pages := c.B.Framework.RefusesUploads; {
	case pages && e.TooLarge:
		c.StatusOnly(http.StatusRequestEntityTooLarge)
	case pages && strings.HasPrefix(c.Path, "/v1/"):
		c.tomcatPage(http.StatusInternalServerError)
	case pages:
		c.ErrorPage(http.StatusInternalServerError, e.Error())
	case strings.HasPrefix(c.Path, "/v2/"):
		c.JSON(http.StatusInternalServerError, RestResult{Code: http.StatusInternalServerError, Message: &text})
	default:
		c.Text(http.StatusInternalServerError, text)
	}
}
