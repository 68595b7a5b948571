package send

// Pace says how long an attempt waits for a write to show.
type Pace int

const (
	BriefWaits Pace = iota
	LongWaits       // for a repetition: as long as the catalogue allows a write to take
)

// visibility says when reads show the writes of an attempt.
type visibility int

const (
	afterPause visibility = iota
	atOnce
	afterConfigCache // see config_cache.go
)

// effect says what has become of the write of an attempt.
type effect int

const (
	notLost effect = iota
	lost           // the write was acknowledged, and no read has shown it for as long as a write may take
)

// DiscardReason says why a difference in an attempt proves nothing.
type DiscardReason string

const (
	Usable           DiscardReason = ""
	lateAnswer       DiscardReason = "late-answer"
	unseenWrites     DiscardReason = "unseen-writes" // the server has not caught up with the earlier writes
	failedConnection DiscardReason = "failed-connection"
	fullQueue        DiscardReason = "full-queue"
	slowSetup        DiscardReason = "slow-setup"
	expiredData      DiscardReason = "expired-data" // instances, locks or empty services
	lostConnection   DiscardReason = "lost-connection"
)
