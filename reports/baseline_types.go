package reports

import "github.com/nacos-tck/nacos-tck/internal/release/gate"

// The types of the gate that logs and reports store. docs/schema/report.schema.json describes their fields.
type (
	Replacement    = gate.Replacement
	Difference     = gate.Difference
	DifferenceKind = gate.DifferenceKind
	AnswerChange   = gate.AnswerChange
	AnswerSide     = gate.AnswerSide
	AnswerPart     = gate.AnswerPart
	AnswerClass    = gate.AnswerClass
	Attempts       = gate.Attempts
	Frequency      = gate.Frequency
	Acceptance     = gate.Acceptance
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
