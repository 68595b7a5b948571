package match

import (
	"cmp"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// symptom describes a failure without a known cause in words that other checks can share.
func (d diagnosis) symptom() (reports.Deviation, bool) {
	kind, text := d.describe()
	isVague := kind == reports.WrongContent && text == ""
	if isVague {
		text = d.describeVaguely()
	}

	// What somebody can do without the right to it is too important to be summed up.
	isAboutAccess := strings.HasPrefix(d.History.Requirement(), "auth.") && kind != reports.WrongError
	if text == "" || isAboutAccess {
		return reports.Deviation{}, false
	}
	found := deviation(kind, d.examined, "", text)
	found.Blocks = kind == reports.MissingEntry && d.isPrecondition()
	found.IsVague = isVague
	found.Found = d.failingValue()
	if d.misspelledCluster() == "" { // the spelling is one cause, whichever request has registered the instance
		found.AfterWrite = d.lastWrite()
	}
	return found, true
}

// misspelledCluster returns the server's name for the default cluster if that differs only in the case of letters, and the check has
// failed for that cluster. Otherwise it returns "". Checks ask for the cluster last, so that its spelling hides no other wrong property.
func (d diagnosis) misspelledCluster() string {
	if d.verdict.code != WrongBody || !strings.Contains(d.verdict.expected, api.DefaultCluster) {
		return ""
	}

	hosts, _ := d.examined.Hosts()
	for _, host := range hosts {
		if host.Cluster != api.DefaultCluster && strings.EqualFold(host.Cluster, api.DefaultCluster) {
			return host.Cluster
		}
	}
	return ""
}

// wrongOfInstances returns the property of the listed instances that is wrong, or "". The value is nil if it is not known.
func (d diagnosis) wrongOfInstances() (name string, value any) {
	if spelling := d.misspelledCluster(); spelling != "" {
		return "clusterName", spelling
	}

	name = onlyProperty(d.examined, d.verdict.expected)
	return name, commonValue(d.examined, name)
}

// consequenceOf returns the symptom of a failure whose cause is an earlier step, or nil.
func (d diagnosis) consequenceOf(cause Answer) *reports.Consequence {
	if d.isExamined(cause) || d.Result.Verdict != reports.Fail {
		return nil
	}

	s, isFound := d.symptom()
	if !isFound {
		return nil
	}
	return &reports.Consequence{Kind: s.Kind, Route: s.Route, Text: s.Text, AfterWrite: s.AfterWrite}
}

// lastWrite returns the route of the last acknowledged write to the examined data, or "".
func (d diagnosis) lastWrite() string {
	step, _ := d.lastWritingStep()
	return step.request.routeWithUse()
}

func (d diagnosis) lastWritingStep() (_ Answer, exists bool) {
	for _, step := range slices.Backward(d.steps) {
		isEarlier := step.Event.Timeline == d.examined.Event.Timeline && step.Event.Seq <= d.examined.Event.Seq
		if isEarlier && step.isWrite() && !step.isError() && step.request.storesData() && d.concernsExamined(step) {
			return step, true
		}
	}
	return Answer{}, false
}

// trigger returns the step whose effect the check has looked for, or nil. A scenario marks the moment before a change that it measures,
// so the step of a mark comes after it.
func (d diagnosis) trigger() *reports.EventRef {
	examined := d.examined.Event

	// A check that names a write has measured from it. The last write of its scenario can be for another instance or another check.
	if slices.ContainsFunc(d.steps, d.isWriteInEvidence) {
		return nil
	}

	step, exists := d.lastWritingStep()
	if examined.Kind == reports.KindMark && examined.Name != WaitExpired {
		step, exists = d.firstChangeFrom(examined)
	}

	if !exists {
		return nil
	}
	return new(step.Event.Ref())
}

func (d diagnosis) isWriteInEvidence(step Answer) bool {
	return step.isWrite() && step.request.storesData() && slices.Contains(d.Result.Evidence, step.Event.Ref())
}

// firstChangeFrom returns the first step from an event on that writes data or closes a connection.
func (d diagnosis) firstChangeFrom(e reports.Event) (_ Answer, exists bool) {
	for _, step := range d.steps {
		isLater := step.Event.Timeline == e.Timeline && step.Event.Seq >= e.Seq
		if isLater && (step.closes() || (step.isWrite() && step.request.storesData())) {
			return step, true
		}
	}
	return Answer{}, false
}

func (a Answer) closes() bool {
	return a.Event.Kind == reports.KindMark && strings.HasSuffix(a.Event.Name, ".closed")
}

// failingValue returns the wrong property of the examined answer as JSON, or "".
func (d diagnosis) failingValue() string {
	const longest = 60

	name, value := d.verdict.differing, d.verdict.value
	if name == "" && d.verdict.code == WrongBody {
		name, value = d.wrongOfInstances()
	}
	if value == nil {
		return ""
	}

	encoded, _ := json.Marshal(value) // it was read from JSON
	text := uniqueName.ReplaceAllString(string(encoded), "…")
	return strconv.Quote(name) + ":" + plaintext.Cut(text, longest)
}

// commonValue returns the value that all listed instances have for a property, or nil. Otherwise it is not known which one is wrong.
func commonValue(x Answer, name string) any {
	hosts, _ := x.Hosts()
	differs := func(h Host) bool { return !reflect.DeepEqual(h.Raw[name], hosts[0].Raw[name]) }

	if len(hosts) == 0 || slices.ContainsFunc(hosts, differs) {
		return nil
	}
	return hosts[0].Raw[name]
}

// describe returns WrongContent without a text if it cannot say what is wrong with the content.
func (d diagnosis) describe() (reports.DeviationKind, string) {
	x := d.examined
	v := d.verdict
	requests := x.request.operation().name
	switch {
	case v.code == TooEarly:
		return reports.WrongTime, "Changes come too early"
	case v.code == TooLate:
		return reports.WrongTime, "Changes come too late"
	case d.awaitsMessage() && !d.readsSeries():
		return reports.MissingMessage, d.missingMessages()
	case x.request.route() == "" || v.code == "":
		return "", ""
	case d.isProvoked(x):
		return d.describeError()
	case v.state == api.Absent:
		return reports.MissingEntry, requests + " do not show what was registered or created"
	case v.state == api.Listed && v.expected == "":
		return reports.WrongContent, ""
	case v.state != "":
		return reports.WrongContent, wrongState(v)
	case !x.isExchange():
		return reports.WrongContent, ""
	}
	if v.differing != "" {
		return reports.WrongContent, requests + " are answered with a wrong value of " + quote(v.differing)
	}
	if name, _ := d.wrongOfInstances(); name != "" {
		return reports.WrongContent, "Instances are listed with a wrong value of " + quote(name)
	}
	return reports.WrongContent, ""
}

func (d diagnosis) describeVaguely() string {
	requests := d.examined.request.operation().name
	switch {
	case d.verdict.state == api.Listed:
		return requests + " show entries that should not be there"
	case !d.examined.isExchange():
		return "Messages of the server differ from those of Nacos"
	}
	return requests + " get other data than from Nacos"
}

// onlyProperty returns the property of the listed instances that an expectation is about, or "" if it is about none or several.
func onlyProperty(x Answer, expected string) string {
	var names []string
	for _, p := range instanceProperties {
		if p.words.MatchString(expected) {
			names = append(names, p.name)
		}
	}
	if hosts, _ := x.Hosts(); len(hosts) == 0 || len(names) != 1 {
		return ""
	}
	return names[0]
}

// readsSeries reports whether the awaited event is the answer to a read.
func (d diagnosis) readsSeries() bool {
	return d.examined.isExchange() && d.examined.Event.Name == d.verdict.message
}

func (d diagnosis) describeError() (reports.DeviationKind, string) {
	x := d.examined
	switch want := d.response.status; {
	case x.IsMissing():
		return "", ""
	case !x.isError():
		return reports.Accepted, "Requests are accepted that Nacos rejects"
	case want != 0 && want != x.Status:
		return reports.WrongError, fmt.Sprintf("Errors have HTTP status %d instead of %d", x.Status, want)
	}
	return reports.WrongError, "Errors have other texts or codes than those of Nacos"
}

// missingMessages describes that the awaited messages did not come, whichever client has waited for them.
func (d diagnosis) missingMessages() string {
	name := d.verdict.message
	kind := name[strings.LastIndex(name, ".")+1:]
	switch kind {
	case "push":
		return d.missingPushes()
	case "poll-answer", "ConfigChangeNotifyRequest":
		return "Listeners do not get the notifications that they should"
	case "request", "connection":
		return "Health checks do not reach instances"
	}
	return fmt.Sprintf("The message %q does not come", kind)
}

// wrongState describes the state of an instance or service over time.
func wrongState(v verdict) string {
	want := cmp.Or(v.goal, api.State(v.expected))
	if want == api.Absent {
		return "Instances or services stay listed when they should disappear"
	}
	return fmt.Sprintf("Instances are %s when they should be %s", v.state, want)
}

// isPrecondition reports whether the failed assertion is about the state before a write, and the check goes on after it.
func (d diagnosis) isPrecondition() bool {
	isLaterWrite := func(step Answer) bool { return step.Event.Seq > d.examined.Event.Seq && step.isWrite() }
	return !d.Assertion.IsLast && d.response.step != "" && slices.ContainsFunc(d.steps, isLaterWrite)
}
