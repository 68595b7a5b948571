package reports_test

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/reports"
)

// TestHeadlines: a headline is the violation only if that is what has happened.
func TestHeadlines(t *testing.T) {
	const requirement, violation = "The server must not push it.", "The server pushes it."
	const inCheck = ` in the check of "The server must not push it"`
	for want, c := range map[string]reports.CheckResult{
		"The server pushes it":                                          {},
		"Too late: The server must not push it":                         {Code: "too-late"},
		"Too early: The server must not push it":                        {Code: "too-early"},
		"Rejected, but with another error: The server must not push it": {Deviation: &reports.Deviation{Kind: reports.WrongError}},
		"An expected message is missing" + inCheck:                      {Deviation: &reports.Deviation{Kind: reports.MissingMessage}},
		`The step "before" went wrong` + inCheck:                        {Deviation: &reports.Deviation{Kind: reports.MissingEntry, Step: "before", Blocks: true}},
		"The server lacks GET /list":                                    {Deviation: &reports.Deviation{Kind: reports.MissingRoute, Route: "GET /list"}},
		"Subscriptions get no answer" + inCheck: {
			Deviation: &reports.Deviation{Kind: reports.Refused, Subject: "Subscriptions", Text: "get no answer", Blocks: true},
		},
	} {
		c.Sentence = requirement
		c.Violation = violation
		if found := c.Headline(); found != want {
			t.Errorf("expected %q, found %q", want, found)
		}
	}
}

func TestHeadlineOfAnOldLogQuotesTheRequirement(t *testing.T) {
	const want = "Not met: It must stay"
	if found := (reports.CheckResult{Sentence: "It must stay."}).Headline(); found != want {
		t.Errorf("expected %q, found %q", want, found)
	}
}
