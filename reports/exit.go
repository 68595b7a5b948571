package reports

// Exit codes of a run; see ExitMeaning.
const (
	ExitExpected     = 0
	ExitFailed       = 1
	ExitInconclusive = 2
	ExitStale        = 3
	ExitUsage        = 64
	ExitTarget       = 69
	ExitDefect       = 70
	ExitInterrupted  = 130
)
