package reports

import "github.com/nacos-tck/nacos-tck/reports/changes"

// The types of the gate that logs and reports store. docs/schema/report.schema.json describes their fields.
type (
	// Replacement is a header or a property with its old and its new value.
	Replacement = changes.Replacement
	// Difference is what a server does differently than the baseline.
	Difference = changes.Difference
	// DifferenceKind says whether a difference can break clients.
	DifferenceKind = changes.DifferenceKind
	// AnswerChange has the facts of a changed answer.
	AnswerChange = changes.AnswerChange
	// AnswerSide is what one of two runs has answered.
	AnswerSide = changes.AnswerSide
	// AnswerPart is the part of an answer that has changed.
	AnswerPart = changes.AnswerPart
	// AnswerClass says whether a request has worked, and why not.
	AnswerClass = changes.AnswerClass
	// Attempts says how the attempts at a case show a difference.
	Attempts = changes.Attempts
	// Frequency says in how many of some attempts something has shown.
	Frequency = changes.Frequency
	// Acceptance names a difference that does not fail a run.
	Acceptance = changes.Acceptance
)

// The values of DifferenceKind.
const (
	ChangedBehaviour = changes.ChangedBehaviour
	NewProperty      = changes.NewProperty
	NewWording       = changes.NewWording
	NewRoute         = changes.NewRoute
	TowardsNacos     = changes.TowardsNacos
	FailureGone      = changes.FailureGone
)

// The values of AnswerPart.
const (
	PartStatus   = changes.PartStatus
	PartWording  = changes.PartWording
	PartProperty = changes.PartProperty
	PartEntries  = changes.PartEntries
	PartOrder    = changes.PartOrder
)

// The values of AnswerClass.
const (
	AnswerSuccess     = changes.AnswerSuccess
	AnswerForbidden   = changes.AnswerForbidden
	AnswerNotFound    = changes.AnswerNotFound
	AnswerNoRoute     = changes.AnswerNoRoute
	AnswerRefusal     = changes.AnswerRefusal
	AnswerServerError = changes.AnswerServerError
)
