package refclient

import (
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Defects make the client wrong. The zero value is the correct client, and a mutant sets one field. To read the correct client, take
// each field as false.
type Defects struct {
	// Setting up a connection.
	SkipsServerCheck     bool
	DoesWithoutAbilities bool // keeps a connection on which the announced abilities never come
	AssumesAbilities     bool // registers persistent instances over gRPC with any server
	IgnoresAbilities     bool // registers persistent instances over HTTP with any server

	// Addresses.
	KeepsScheme        bool // takes it for a part of the host name
	IgnoresContextPath bool

	// Requests of the server.
	IgnoresDetection               bool
	AcknowledgesWithoutID          bool
	IgnoresPushWithIPv6            bool // and does not acknowledge it
	StopsAtUnknownPush             bool
	IgnoresPushesAfterReconnecting bool
	StaysAfterReset                bool
	IgnoresRedirect                bool
	InsistsOnRedirect              bool // tries only the server that a reset has named

	// Noticing that a connection is lost.
	NeverChecksHealth          bool
	ReplacesIdleConnection     bool
	NeverReconnects            bool
	StaysAfterEndOfStream      bool // reconnects only if the stream ends with an error
	StaysOnSilentConnection    bool
	StaysOnForgottenConnection bool // takes error 301 as a successful health check
	StaysOnDroppedServer       bool // stays on a server that the address server no longer lists

	// Outages.
	NeedsAllNames             bool
	KnowsOneServer            bool
	GivesUpConnecting         bool
	ReconnectsWithoutPause    bool
	LeavesOldConnectionOpen   bool
	WaitsForConnectionForever bool
	HidesFailedWrite          bool
	RotatesWithoutRetry       bool // sends each HTTP request to the next server, and to no other one
	StaysOnFailingServer      bool // takes an HTTP status of 500 or more as the final answer
	ListsEmptyAddress         bool // takes the end of the list of the address server for a further server
	ForgetsServers            bool // while the address server is down

	// Redo.
	DoesNotRegisterAgain         bool
	DoesNotRedoAfterSilence      bool
	DoesNotRedoBatch             bool
	DoesNotSubscribeAgain        bool
	DoesNotListenAgain           bool
	DoesNotWatchAgain            bool
	RedoesWithoutMetadata        bool
	RedoesFirstRegistration      bool // of an instance that the application has changed
	RedoesWithoutPause           bool
	RedoesWithdrawn              bool
	RedoesPersistent             bool
	ForgetsFailedWithdrawal      bool // restores what the application has withdrawn during an outage
	AbandonsRedoAfterError       bool // after an ErrorResponse
	AbandonsRedoAfterFailedReply bool // after a failure in the response type of the request
	DeregistersWholeBatch        bool

	// HTTP and UDP.
	NeverBeats             bool
	BeatsRarely            bool
	BeatsForPersistent     bool
	IgnoresBeatInterval    bool
	IgnoresUnknownInstance bool // sends light beats, and does not register after code 20404
	StopsBeatsAfterError   bool
	StopsBeatsAfterLookUp  bool // when the name of a server is unknown
	BeatsInDefaultCluster  bool
	DoesNotAcknowledgeUDP  bool
	CannotReadGzip         bool
	PollsEmptyServices     bool // once a second, if it ignores empty lists
	NeverPolls             bool
	AbortsLongPoll         bool
	RepeatsRequestID       bool

	// Listeners of either kind.
	CallsRemovedListener          bool
	UnsubscribesWithFirstListener bool
	NeverUnsubscribes             bool
	DeadlocksInListener           bool // when a listener calls the client
	LocksListenersInListener      bool // a listener can read, but hangs when it adds a listener
	DropsListenerOfListener       bool // reports success when a listener adds a listener, and adds none
	LosesListenerAddedAgain       bool // just after the removal of the last listener
	StopsAfterPanic               bool

	// Lists of instances.
	OmitsServiceName           bool // in a registration over HTTP, and hides the answer of the server
	LosesWeight                bool // of an instance that it registers
	KeepsListFromFirstListener bool
	KeepsListFromLateListener  bool // does not give the present list to the second listener of a service
	ComparesOnlyAddresses      bool
	KeepsListAfterRead         bool // does not give the present list to the first listener of a service that was read
	RepeatsUnchangedList       bool
	DeliversOlderList          bool
	ReadsOlderList             bool // takes an older list for reads, without calling listeners
	IgnoresEmptyLists          bool
	DeliversEmptyLists         bool
	IgnoresClustersOfListeners bool
	ListensToDefaultCluster    bool // for a listener that names no cluster
	SelectsUnhealthy           bool
	SelectsDisabled            bool
	SelectsWeightless          bool
	PicksEvenly                bool
	DropsPushedLists           bool // acknowledges them
	ReadsWithoutCache          bool
	TrustsListFromDisk         bool
	KeepsFailoverList          bool // after the switch is turned off
	UsesFailoverListOnce       bool // until it looks for failover files again
	HasOtherDefaultNamespace   bool
	SendsEmptyNamespace        bool
	DropsIPv6                  bool

	// Configurations.
	IgnoresNotification            bool
	LosesNotificationDuringListen  bool
	TakesZeroAsEmpty               bool
	TrimsContent                   bool
	TakesErrorAsDeletion           bool
	NormalizesLineEnds             bool // before it computes a checksum
	KeepsOneListener               bool
	HidesDeletion                  bool
	GivesUpFailedRead              bool
	RetriesWithoutPause            bool
	NeverResyncs                   bool
	SavesOnlyReads                 bool // a change that a listener gets does not reach the snapshot
	DropsSnapshotAfterError        bool
	IgnoresSnapshot                bool
	PrefersSnapshot                bool
	KeepsSnapshotOfDeleted         bool
	IgnoresFailoverFile            bool
	HidesFailoverFileFromListeners bool
	TellsFailoverFileOnce          bool // and then gives listeners the content of the server again
	SharesFiles                    bool // with clients of other servers and namespaces

	// Authentication.
	ListensWithoutToken   bool
	PollsWithoutTenant    bool
	SendsPassword         bool
	LogsInForEachRequest  bool
	DropsTokenDuringLogin bool
	NeverRenewsToken      bool
	KeepsRefusedToken     bool
	HidesRefusal          bool // answers a read with its snapshot after error 403
	GivesUpLogin          bool
	CrashesAtFailedLogin  bool
	LogsInAtOneServer     bool
	LogsInAtGivenServers  bool // and at none that an address server lists

	// The process.
	SharesClient              bool // gives the application the first client of a kind again, whatever the settings
	SpinsWhenIdle             bool
	SpinsAfterError           bool
	FloodsAfterError          bool
	ChangesArguments          bool // puts the group before the service name in the object of the application
	IgnoresClose              bool
	KeepsReadingAddressServer bool // after it is closed
	CrashesAtConcurrentCloses bool
	FailsSecondClose          bool
	DeletesFilesOnClose       bool
	OutlivesClose             bool // keeps the process alive after the end of its program, although it is closed
	OutlivesProgram           bool // does that only if it is not closed
	CrashesAtExit             bool
}

// keepsOldIntent reports whether an intent, whose request has ended with err, does not replace the one before it.
func (d Defects) keepsOldIntent(in *intent, err error) bool {
	if in.withdraws {
		return d.RedoesWithdrawn || err != nil && d.ForgetsFailedWithdrawal
	}
	return d.RedoesFirstRegistration
}

// abandonsRedo reports whether a redo with this answer is not repeated.
func (d Defects) abandonsRedo(a api.Answer) bool {
	if a.Type == "ErrorResponse" {
		return d.AbandonsRedoAfterError
	}
	return d.AbandonsRedoAfterFailedReply && !a.IsMissing()
}

// losesListener reports whether a new listener is lost, because the last one was removed at a time.
func (d Defects) losesListener(removed time.Time) bool {
	return d.LosesListenerAddedAgain && time.Since(removed) < busyPause
}

// isListen reports whether a request listens to configurations.
func isListen(r api.Request) bool {
	_, overGRPC := r.Payload.(wire.ConfigBatchListenRequest)
	return overGRPC || strings.HasSuffix(r.Path, "/listener")
}

// withoutMetadata removes the metadata from a registration over gRPC.
func withoutMetadata(r api.Request) api.Request {
	if payload, isRegistration := r.Payload.(wire.InstanceRequest); isRegistration {
		instance := *payload.Instance
		instance.Metadata = map[string]wire.Text{}
		payload.Instance = &instance
		r.Payload = payload
	}
	return r
}

// withEmptyNamespace removes the name of the namespace from a registration over gRPC.
func withEmptyNamespace(r api.Request) api.Request {
	payload := r.Payload.(wire.InstanceRequest)
	payload.Namespace = new(wire.Text(""))
	r.Payload = payload
	return r
}
