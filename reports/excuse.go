package reports

// Excuse says why a result that is no pass does not change the exit code.
type Excuse string

const (
	ExcuseKnownFailure       Excuse = "known-failure"         // the expectations or the defects of the release have it
	ExcuseNewCheck           Excuse = "new-check"             // the check is newer than the expectations file
	ExcuseNewlyDecided       Excuse = "newly-decided"         // the release that wrote the expectations file could not decide the check
	ExcuseKnownOutcome       Excuse = "known-outcome"         // the check has no verdict, and the expectations file has that outcome or its failure
	ExcuseUnconfirmed        Excuse = "unconfirmed"           // no run has confirmed what the check demands
	ExcuseFailedInBaseline   Excuse = "failed-in-baseline"    // the baseline has the same symptoms
	ExcuseDecidedByBaseline  Excuse = "decided-by-baseline"   // only the differences from the baseline count
	ExcuseNoResultInBaseline Excuse = "no-result-in-baseline" // there is nothing to compare with
	ExcuseCleared            Excuse = "cleared"               // the failure was not reproduced, or the old build has it too
)
