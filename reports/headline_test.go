package reports_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestHeadlines(t *testing.T) {
	for _, c := range []struct{ sentence, code, reason, want string }{
		{sentence: "Persistent instances must stay registered when their client stops.",
			want: "Persistent instances do not stay registered when their client stops"},
		{sentence: "The list of namespaces should contain the default one, because consoles show it.",
			want: "The list of namespaces does not contain the default one"},
		{sentence: "The pages of a list must be complete.", want: "The pages of a list are not complete"},
		{sentence: "The server must not push an older list.", want: "The server pushes an older list"},
		{sentence: "Updating instances should not apply to others.", want: "Updating instances applies to others"},
		{sentence: "After a restart, all nodes must list it.", want: "After a restart, not all nodes list it"},
		{sentence: "A deleted service must be neither listed nor readable.", want: "A deleted service is listed or readable"},
		{sentence: "The server must reject it, and change nothing.", want: "The server does not reject it, or changes something"},
		{sentence: "A deregistration must succeed and not remove it.", want: "A deregistration does not succeed, or removes it"},
		{sentence: "A list must contain the weight and name.", want: "A list does not contain the weight and name"},
		{sentence: "The server must remove it.", code: "too-late", want: "The server removes it, but too late"},
		{sentence: "The server must reject it, and change nothing.", reason: `"port" got HTTP 400 "no", expected the body "illegal"`,
			want: "The server rejects it, but with the wrong error"},
		{sentence: "The server must reject it.", reason: `"port" got HTTP 200 "ok", expected status 400`, want: "The server does not reject it"},
		{sentence: "The server must reject it.", reason: `"port" got HTTP 500 "no", expected status 400`,
			want: "Errors have HTTP status 500 instead of 400"},
		{sentence: "The server must reject it.", reason: `"a" got InstanceResponse {"resultCode":500}, expected the type ErrorResponse`,
			want: "The server rejects it, but with the wrong error"},
		{sentence: "The server must reject it.", reason: `"valid" got HTTP 404 "", expected a view with hosts`,
			want: `A request gets an unexpected error in the check of "The server must reject it"`},
		{sentence: "The server must not reject it.", reason: `"a" got HTTP 400 "", expected status 200`, want: "The server rejects it"},
		{sentence: "Reading must not create it.", reason: `"a" got QueryServiceResponse {"resultCode":500}, expected a view with hosts`,
			want: `A request gets an unexpected error in the check of "Reading must not create it"`},
		{sentence: "Reading must not create it.", reason: `"a" got HTTP 200 "ok", expected status 404`, want: "Reading creates it"},
		{sentence: "It must stay registered.", reason: `"a" got HTTP 404 "", expected a view with hosts`, want: "It does not stay registered"},
		{sentence: "A rejected request must not create it.", reason: `"a" got HTTP 200 "ok", expected an error`,
			want: `An invalid request is accepted in the check of "A rejected request must not create it"`},
		{sentence: "The server must not push an older list.", reason: `"a.push" came 0 times with one version, expected several`,
			want: `An expected message is missing in the check of "The server must not push an older list"`},
		{sentence: "The server must not notify others.", reason: `"a.push" did not come after "change", expected within 2 s`,
			want: `An expected message is missing in the check of "The server must not notify others"`},
		{sentence: "Unsubscribing must not end others.", reason: `"a.push" did not come after "change", expected within 2 s`,
			want: "Unsubscribing ends others"},
		{sentence: "Only one node should check it.", want: "Not met: Only one node should check it"},
		{sentence: "With NONE, it must not connect, and the health must stay.", want: "Not met: With NONE, it must not connect, and the health must stay"},
		{sentence: "The server may ignore it.", want: "Differs from Nacos: The server may ignore it"},
		{sentence: "Every node keeps the namespaces.", want: "Not every node keeps the namespaces"},
		{sentence: "No node keeps a dead instance.", want: "A node keeps a dead instance"},
		{sentence: "A live instance never leaves a list, not even for a moment.", want: "A live instance leaves a list"},
		{sentence: "Subscribers know the instances.", want: "Subscribers do not know the instances"},
		{sentence: "A Raft group has at most one leader in a term.", want: "A Raft group has more than one leader in a term"},
	} {
		if found := (reports.CheckResult{Sentence: c.sentence, Code: c.code, Reason: c.reason}).Headline(); found != c.want {
			t.Errorf("%s\nexpected %s\nfound    %s", c.sentence, c.want, found)
		}
	}
}

// TestHeadlinesOfTheCatalogue: no headline reads as if the requirement were met, and most are more than a quotation.
func TestHeadlinesOfTheCatalogue(t *testing.T) {
	areas, err := requirements.Load()
	if err != nil {
		t.Fatal(err)
	}
	modal := regexp.MustCompile(`\b(must|should|may)\b`)
	all, quoted := 0, 0
	for _, area := range areas {
		for _, r := range area.Requirements {
			all++
			switch headline := (reports.CheckResult{Sentence: r.Description}).Headline(); {
			case strings.HasPrefix(headline, "Not met: "):
				quoted++
			case !strings.HasPrefix(headline, "Differs from Nacos: ") && modal.MatchString(headline):
				t.Errorf("%s: expected a headline that states a fact, found %q", r.ID, headline)
			}
		}
	}
	if quoted > all/5 {
		t.Errorf("expected few descriptions that are not of the form \"X must Y\", found %d of %d", quoted, all)
	}
}
