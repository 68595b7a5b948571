package baseline

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// The kinds of errors besides the results of ServerError.
const (
	NoAnswer  = "no answer"
	LostWrite = "lost write"
	// WrongData is a value that no request has written, or that is stale or missing after the write was visible.
	WrongData = "wrong data"
	// OpenAccess is a forbidden request that the server has carried out.
	OpenAccess = "open access"
)

// MayBeTimeout reports whether an error can be a timeout within an overloaded server. With Derby, simultaneous inserts can
// fail with a lock timeout after only a second. Source: measured on 1.4.8 and 2.5.1.
func MayBeTimeout(took time.Duration, body string) bool {
	return took > 3*time.Second || strings.Contains(body, "A lock could not be obtained within the time requested")
}

// Error is one request that a server has failed, or has answered wrongly.
type Error struct {
	// Route is the method with the path, or the payload type.
	Route string `json:"route"`
	Kind  string `json:"kind"`
	// Place is a case of the sweep, or a step of a scenario. Check is a check that has sent the request.
	Place string `json:"place"`
	Check string `json:"check"`
	// Change is the cause of the change from the usual answer of the case, and Detail its values. Most server errors lack both.
	Change string `json:"change,omitempty"`
	Detail string `json:"detail,omitempty"`
	// IsIntermittent is true if the same request has worked in another attempt.
	IsIntermittent bool `json:"intermittent,omitempty"`
	// IsTimeout is the result of MayBeTimeout. A timeout never fails a run. In a baseline, it shows that its place can have errors.
	IsTimeout bool `json:"timeout,omitempty"`
	// IsAfterExpiry is true if the request came so late that its instance or lock may have expired. Such an error never fails a run.
	IsAfterExpiry bool `json:"afterExpiry,omitempty"`
	// IsNewPlace is true if no baseline of the run has answers for the place.
	IsNewPlace bool `json:"newPlace,omitempty"`
}

// MayComeFromSlowness reports whether a healthy server on an overloaded machine can have the error.
func (e Error) MayComeFromSlowness() bool { return e.IsTimeout || e.IsAfterExpiry }

func (e Error) isLike(other Error) bool { return e.Kind == other.Kind && e.Place == other.Place }

func (e Error) cause() string {
	switch e.Kind {
	case LostWrite:
		return e.Route + " loses some writes"
	case WrongData:
		return e.Route + " returns wrong data for some requests"
	case OpenAccess:
		return e.Route + " carries out some forbidden requests"
	}
	return e.Route + " fails some requests"
}

// aboutData matches what Nacos says about a missing account, and about a service with instances.
var aboutData = regexp.MustCompile(`(?i)\b(user|role) .*not found|is not empty|has instances`)

// ServerError returns the kind of a server error, such as "status 500", and "" for any other answer. Nacos also has the status 500 for
// data that does not exist, and for a service that still has instances. A late write explains both, so they are no errors.
func ServerError(a api.Answer) string {
	var body struct{ Code, ErrorCode int }
	_ = json.Unmarshal([]byte(a.Body), &body) // other bodies have no code
	code := max(body.Code, body.ErrorCode)

	var kind string
	switch {
	case a.Status >= http.StatusInternalServerError:
		kind = fmt.Sprint("status ", a.Status)
	case code/100 == 5:
		kind = fmt.Sprint("code ", code)
	default:
		return ""
	}

	if a.IsNotFound() || aboutData.MatchString(a.Body) {
		return ""
	}
	return kind
}

func (a Answer) errorKind() string {
	if a.Outcome == compare.Unanswered {
		return NoAnswer
	}

	body := string(a.Body)
	_ = json.Unmarshal(a.Body, &body) // only plain text is a string
	return ServerError(api.Answer{Status: a.Status, Type: a.Type, Body: body})
}

// HasError reports whether an answer is a server error, or is missing.
func (a Attempt) HasError() bool {
	return slices.ContainsFunc(a.answers(), func(answer Answer) bool { return answer.errorKind() != "" })
}

// Shows reports whether the route with an id has answered with a kind of error.
func (a Attempt) Shows(route, kind string) bool {
	return slices.ContainsFunc(a.answers(), func(answer Answer) bool { return answer.Route == route && answer.errorKind() == kind })
}

// IsComplete reports whether the set-up has worked, and each request has got an answer.
func (a Attempt) IsComplete() bool {
	return !a.IsBlocked && !slices.ContainsFunc(a.answers(), func(answer Answer) bool { return answer.Outcome == compare.Unanswered })
}

// NewErrors returns a difference for each route that has failed repeatedly in a run, at places where it has not failed on the old build.
// The errors of the checks in leftOut are neither new nor gone.
func (f *File) NewErrors(found, onOld []Error, tool reports.Tool, leftOut map[string]bool) (all []reports.Difference) {
	// Some requests always get an error. The baseline knows them only if it has kept its errors, and has sent the same requests.
	isKnowable := func(e Error) bool {
		verdict := f.Verdicts[e.Check]
		hasSameRequests := f.Errors != nil && f.Tool.Version == tool.Version && (verdict == reports.Pass || verdict == reports.Fail)
		return !e.MayComeFromSlowness() && !e.IsNewPlace && !leftOut[e.Check] && (e.IsIntermittent || hasSameRequests)
	}

	before, now := byCause(onOld), byCause(found)
	for _, cause := range slices.Sorted(maps.Keys(now)) {
		// An error of the old build belongs to its place if it comes each time. The others show how often the route fails by chance.
		var usual []Error
		var byChance int
		for _, e := range before[cause] {
			switch {
			case e.IsTimeout || (!e.IsIntermittent && slices.ContainsFunc(now[cause], e.isLike)):
				usual = append(usual, e)
			case !leftOut[e.Check]:
				byChance++
			}
		}

		added := slices.DeleteFunc(without(now[cause], usual), func(e Error) bool { return !isKnowable(e) })
		if isExcess(added, byChance) {
			all = append(all, differenceOf(added))
		}
	}
	return all
}

// HasByChance reports whether the baseline has an intermittent error with the same cause.
func (f *File) HasByChance(e Error) bool {
	return slices.ContainsFunc(f.Errors, func(own Error) bool { return own.IsIntermittent && own.cause() == e.cause() })
}

// isExcess reports whether errors with one cause are clearly more than the old build has. One open access is too many.
func isExcess(errors []Error, onOld int) bool {
	severity := decision.Ordinary
	if len(errors) > 0 && errors[0].Kind == OpenAccess {
		severity = decision.OpenAccess
	}
	return decision.IsMoreUnderLoad(severity, len(errors), onOld)
}

// ChecksWith returns the checks that have met the errors behind some results of NewErrors.
func ChecksWith(differences []reports.Difference, errors []Error) (checks []string) {
	causes := byCause(errors)
	for _, d := range differences {
		for _, e := range causes[d.Cause] {
			checks = append(checks, e.Check)
		}
	}
	return checks
}

func byCause(errors []Error) map[string][]Error {
	groups := map[string][]Error{}
	for _, e := range errors {
		groups[e.cause()] = append(groups[e.cause()], e)
	}
	return groups
}

func without(errors, others []Error) []Error {
	return slices.DeleteFunc(slices.Clone(errors), func(e Error) bool { return slices.ContainsFunc(others, e.isLike) })
}

// differenceOf describes errors with one cause. Its case is the route, because the places differ between runs.
func differenceOf(errors []Error) reports.Difference {
	const mostPlaces = 3
	kinds := map[string]bool{}
	places := map[string]bool{}
	for _, e := range errors {
		kinds[e.Kind] = true
		places[e.Place] = true
	}

	first := errors[0]
	value := strings.Join(slices.Sorted(maps.Keys(kinds)), ", ")
	return reports.Difference{
		Case: first.Route, Route: first.Route, Kind: reports.ChangedBehaviour, Cause: first.cause(),
		Value: value, Count: len(errors), Check: first.Check,
		IsLoss: first.Kind == LostWrite || first.Kind == WrongData, IsOpenAccess: first.Kind == OpenAccess,
		Detail: fmt.Sprintf("%d errors that the baseline does not have (%s), in: %s",
			len(errors), cmp.Or(first.Detail, value), plaintext.List(slices.Sorted(maps.Keys(places)), "; ", mostPlaces)),
	}
}
