package reports

// Meaning explains the verdict in one line, for help texts, reports and the documentation.
func (v Verdict) Meaning() string { return verdictMeanings[v] }

var verdictMeanings = map[Verdict]string{
	Pass:         "the server meets the requirement",
	Fail:         "the server violates the requirement",
	Undeclared:   "the server lacks a feature of its release line, and the expectations file does not say so",
	Untestable:   "a step that the check depends on did not work on the server",
	Unsupported:  "the expectations file says that the server lacks the feature",
	Inapplicable: "the requirement does not apply to this release line of Nacos",
	Inconclusive: "the server or the test machine was too slow to prove a failure, or one could not reach the other",
	HarnessError: "internal error of nacos-tck",
	NotRun:       "left out by the selection, by the budget or to protect the server, or the run ended before",
}

// Meaning explains a verdict in a run of the kind.
func (k RunKind) Meaning(v Verdict) string {
	if meaning, differs := clientMeanings[v]; differs && k.info().testsClient {
		return meaning
	}
	return v.Meaning()
}

var clientMeanings = map[Verdict]string{
	Pass:         "the client meets the requirement",
	Fail:         "the client violates the requirement",
	Untestable:   "the adapter ended, hung or broke the protocol before the check could begin",
	Unsupported:  "the adapter does not declare a capability that the check needs",
	Inapplicable: "the client has made a permitted choice, or fails another check that this one builds on",
	Inconclusive: "the set-up of the scenario failed, or the test machine was too slow to prove a failure",
	NotRun:       "left out by the selection or the budget, not exercised by the application, or the run ended before",
}

// ExitCodes returns the exit codes of a run in ascending order.
func ExitCodes() []int { return sortedKeys(exitMeanings) }

// ExitMeaning explains an exit code in one line.
func ExitMeaning(code int) string { return exitMeanings[code] }

var exitMeanings = map[int]string{
	ExitExpected:     "at least one check ran, and each failure is known or accepted",
	ExitFailed:       "there is a new failure, or the clean-up failed",
	ExitInconclusive: "there is no new failure, but some checks could not be decided",
	ExitStale:        "a known failure is gone, or matches no check",
	ExitUsage:        "wrong usage, or no check could run",
	ExitTarget:       "the server cannot be reached, or stopped responding",
	ExitDefect:       "internal error, or the results could not be written",
	ExitInterrupted:  "interrupted: the report is valid but incomplete",
}
