package refclient

// Habits make the client unusual, but not wrong. With any of them, it must fail no check.
type Habits struct {
	// PollsOnly asks for no pushes over UDP.
	PollsOnly bool
	// LogsInWithinCall has no task for logins. It logs in before a request, if it has no token or that has expired.
	LogsInWithinCall bool
	// ReportsMissingAsError fails the read of a configuration that does not exist.
	ReportsMissingAsError bool
	// ComparesOften tells the server its checksums every 5 s over gRPC.
	ComparesOften bool
	// ChecksHealthFirst sends a health check on a new connection before the server check.
	ChecksHealthFirst bool
	// SendsForms puts the parameters of registrations and heartbeats into the body.
	SendsForms bool
	// FiltersAtServer asks over HTTP for the healthy instances of some clusters, each time that it selects or begins to pick.
	FiltersAtServer bool
	// PollsConfigurations reads its configurations every 3 s over HTTP, in place of long polls.
	PollsConfigurations bool
	// BeatsInFull sends only full heartbeats, whose JSON names no service.
	BeatsInFull bool
}
