package reports

import "github.com/nacos-tck/nacos-tck/internal/gate"

// The types of the gate that logs and reports store. docs/schema/report.schema.json describes their fields.
type (
	// Replacement is a header or a property with its old and its new value.
	Replacement = gate.Replacement
	// Difference is what a server does differently than the baseline.
	Difference = gate.Difference
	// DifferenceKind says whether a difference can break clients.
	DifferenceKind = gate.DifferenceKind
	// AnswerChange has the facts of a changed answer.
	AnswerChange = gate.AnswerChange
	// AnswerSide is what one of two runs has answered.
	AnswerSide = gate.AnswerSide
	// AnswerPart is the part of an answer that has changed.
	AnswerPart = gate.AnswerPart
	// AnswerClass says whether a request has worked, and why not.
	AnswerClass = gate.AnswerClass
	// Attempts says how the attempts at a case show a difference.
	Attempts = gate.Attempts
	// Frequency says in how many of some attempts something has shown.
	Frequency = gate.Frequency
	// Acceptance names a difference that does not fail a run.
	Acceptance = gate.Acceptance
)

// The values of DifferenceKind.
const (
	ChangedBehaviour = gate.ChangedBehaviour
	NewProperty      = gate.NewProperty
	NewWording       = gate.NewWording
	NewRoute         = gate.NewRoute
	TowardsNacos     = gate.TowardsNacos
	FailureGone      = gate.FailureGone
)

// The values of AnswerPart.
const (
	PartStatus   = gate.PartStatus
	PartWording  = gate.PartWording
	PartProperty = gate.PartProperty
	PartEntries  = gate.PartEntries
	PartOrder    = gate.PartOrder
)

// The values of AnswerClass.
const (
	AnswerSuccess     = gate.AnswerSuccess
	AnswerForbidden   = gate.AnswerForbidden
	AnswerNotFound    = gate.AnswerNotFound
	AnswerNoRoute     = gate.AnswerNoRoute
	AnswerRefusal     = gate.AnswerRefusal
	AnswerServerError = gate.AnswerServerError
)
