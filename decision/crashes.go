package decision

// Crashes has the reasons of the runs in which each build has crashed or hung. A crash is severe, so no run without a crash clears it.
// Only a crash of the old build does, one for each crash of the tested build. If both builds crash in one run of three, about
// 5 % of the gates still end with a crash.
type Crashes struct{ New, Old []string }

// mostCrashes is the number of crashes after which a build is not tested again.
const mostCrashes = 4

// MayTestOldAgain reports whether the run that makes a baseline may begin again.
func (c Crashes) MayTestOldAgain() bool { return len(c.Old) < mostCrashes }

// NeedsControl reports whether a further crash of the old build would make the crashes of the tested build known.
func (c Crashes) NeedsControl() bool { return len(c.New) < mostCrashes && len(c.Old) < len(c.New) }

// AreKnown reports whether the old build explains the crashes of the tested build, whose run may then begin again.
func (c Crashes) AreKnown() bool { return len(c.New) < mostCrashes && len(c.Old) >= len(c.New) }
