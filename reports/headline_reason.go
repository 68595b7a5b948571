package reports

import (
	"regexp"
	"slices"
	"strings"
)

// The reasons of checks of responses begin with the step and what it got.
var (
	wrongErrorStatus = regexp.MustCompile(`^"[^"]*" got HTTP ([45]\d\d) .*, expected status ([45]\d\d)$`)
	wasRejected      = regexp.MustCompile(`^"[^"]*" got (HTTP [45]\d\d |ErrorResponse |\w+Response .*"resultCode":500.*, expected )`)
	expectedSuccess  = regexp.MustCompile(`, expected (status 200|success|the success of|a view|the property resultCode = 200)`)
	wasAccepted      = regexp.MustCompile(`, expected (an error|a refusal)`)
	noMessageCame    = regexp.MustCompile(`^0 "[^"]*" came |^"[^"]*" came 0 times `)
)

// otherErrorStatus reports whether the server has rejected a request as required, but with another status. That says little about
// the requirement, and usually has one cause for many of them.
func (c CheckResult) otherErrorStatus() (got, want string, is bool) {
	found := wrongErrorStatus.FindStringSubmatch(c.found())
	if found == nil {
		return "", "", false
	}
	return found[1], found[2], true
}

// failedStep says what went wrong if that is not what the demand is about, and is empty otherwise. A server that refuses a subscription
// fails the check that it must not push the changes of other services, but it has not pushed any.
func (c CheckResult) failedStep(d demand) string {
	reason := c.found()
	forbidsMessages := d.forbids && slices.Contains([]string{"push", "notify", "repeat", "send"}, d.verb)
	switch {
	case wasRejected.MatchString(reason) && d.forbids && !d.isAboutErrors(),
		wasRejected.MatchString(reason) && !d.forbids && d.isAboutErrors() && expectedSuccess.MatchString(reason):
		return "A request gets an unexpected error"
	case d.forbids && strings.Contains(d.subject, "rejected") && wasAccepted.MatchString(reason):
		return "An invalid request is accepted"
	case d.forbids && noMessageCame.MatchString(reason), forbidsMessages && strings.Contains(reason, " did not come "):
		return "An expected message is missing"
	}
	return ""
}
