package suites

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/onsi/gomega"
	"github.com/onsi/gomega/types"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/reports/checkid"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Check is a check of a scenario, made by Expect or NewCheck.
type Check struct {
	area                 string // empty for the area of the scenario
	requirement, variant string
	verify               func(g gomega.Gomega, h engine.History)
	versions             []*api.Version
	needsHTTP            bool
	isNamedByViolation   bool
	readsLastRecording   bool
}

// NewCheck returns a check of a requirement of the area. A requirement with several checks in one scenario gives each a
// variant after a dot, in which "*" stands for the version of the API: "instance-answer.light-*".
func NewCheck(name string, verify func(g gomega.Gomega, h engine.History)) Check {
	requirement, variant, found := strings.Cut(name, ".")
	if !found {
		variant = "*"
	}
	return Check{requirement: requirement, variant: variant, verify: verify}
}

// Expect returns a check that the recording fulfils all of the expectations. It is named as in NewCheck.
func Expect(name string, expectations ...types.GomegaMatcher) Check {
	return NewCheck(name, func(g gomega.Gomega, h engine.History) {
		for _, expectation := range expectations {
			g.Expect(h).To(expectation)
		}
	})
}

// Over limits the check to some versions of the API.
func (c Check) Over(versions []*api.Version) Check {
	c.versions = versions
	return c
}

// ListingOverHTTP is for a check about both transports in a scenario of client.Session.SetUp. The check is untestable if a step of that
// name has had to use gRPC.
func (c Check) ListingOverHTTP(step string) Check {
	verify := c.verify
	c.needsHTTP = true
	c.verify = func(g gomega.Gomega, h engine.History) {
		if e, isRecorded := h.Named(step).First(); isRecorded && match.Read(e).API == api.GRPC {
			h.Decide(reports.Untestable, "prerequisite", "a list of instances over HTTP is needed")
		}
		verify(g, h)
	}
	return c
}

// NamedByViolation gives a failure the headline of its requirement, also if a request was refused. It is for a check whose scenario has
// shown that the server accepts the same request in its ordinary form.
func (c Check) NamedByViolation() Check {
	c.isNamedByViolation = true
	return c
}

// ReadingLastRecording sets engine.Check.ReadsLastRecording.
func (c Check) ReadingLastRecording() Check {
	c.readsLastRecording = true
	return c
}

// diagnose finds the step at which the check went wrong.
func (c Check) diagnose(f engine.Failure) (engine.Diagnosis, bool) {
	if c.isNamedByViolation && f.Result.Verdict == reports.Fail && !cannotRead(f) {
		return engine.Diagnosis{}, false
	}
	return match.Diagnose(f)
}

// Of names the area of the requirement if the scenario belongs to another one.
func (c Check) Of(area string) Check {
	c.area = area
	return c
}

// over returns the check for one version of the API, false if it does not apply to that version. If the scenario runs over
// several versions, a variant with the name of one applies only to that one.
func (c Check) over(version *api.Version, area string, several bool) (check engine.Check, exists bool) {
	variant := strings.ReplaceAll(c.variant, "*", version.Name)
	switch {
	case c.versions != nil && !slices.Contains(c.versions, version):
		return check, false
	case several && !slices.Contains(strings.Split(variant, "-"), version.Name):
		return check, false
	}
	requirement := checkid.Prefix(cmp.Or(c.area, area)) + c.requirement
	return engine.Check{
		ID: requirement + "." + variant, Requirement: requirement, Verify: c.verify, Diagnose: c.diagnose, ReadsLastRecording: c.readsLastRecording,
	}, true
}

// DoneOverGRPC matches the answer of a gRPC request that succeeded.
func DoneOverGRPC(step, responseType string) *match.ResponseMatcher {
	return match.HaveResponse(step).WithType(responseType).WithProperty("resultCode", 200)
}

// ErrorOverGRPC matches the answer to a request that no handler has processed.
func ErrorOverGRPC(step string, code int, text string) *match.ResponseMatcher {
	return match.HaveResponse(step).WithType("ErrorResponse").
		WithProperty("resultCode", 500).WithProperty("errorCode", code).Containing(text)
}

// Refused matches an error with the status and the text that the requirement gives for the line, and with the code if the API
// has codes. Text describes the pairs.
func Refused(h engine.History, step string, code int, pairs ...string) *match.ResponseMatcher {
	return match.HaveResponse(step).WithStatus(Status(h)).RefusedAs(match.Refusal{Code: code, Text: Text(h, pairs...)})
}

// Status returns the HTTP status that the requirement gives for the line.
func Status(h engine.History) int { return Number(h, "status") }

// Number returns a value that the requirement gives for the line, which must be a number.
func Number(h engine.History, value string) int {
	n, err := strconv.Atoi(h.Value(value))
	if err != nil {
		panic(fmt.Sprintf("expected a number as the %s of the requirement in the catalogue: %v", value, err))
	}
	return n
}

// Text returns the text that the requirement gives for the line, with each "{name}" replaced by the value that follows it.
func Text(h engine.History, pairs ...string) string {
	return strings.NewReplacer(pairs...).Replace(h.Value("text"))
}

// LacksRoute reports whether a response is that for a path which the server does not have.
func LacksRoute(a api.Answer) bool {
	return a.Status == http.StatusNotImplemented || a.Status == http.StatusNotFound && a.Body == ""
}

// RequireRecorded ends a check if the recording is from a release of nacos-tck whose scenario did not have the step yet.
func RequireRecorded(h engine.History, step string) {
	if _, isRecorded := h.Named(step).First(); !isRecorded {
		h.ReportMissingStep(step)
	}
}

// cannotRead reports whether a failure is due to the route or the form of a read, and so says nothing about the write before it.
func cannotRead(f engine.Failure) bool {
	found, _ := match.Diagnose(f)
	d := found.Deviation
	return d.Kind == reports.MissingProperty || (d.Kind == reports.MissingRoute && strings.HasPrefix(d.Route, http.MethodGet+" "))
}
