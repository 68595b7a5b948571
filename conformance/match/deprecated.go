package match

import (
	"github.com/onsi/gomega/types"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
)

// Answering is the former name of ResponseMatcher.
//
// Deprecated: use ResponseMatcher.
type Answering = ResponseMatcher

// Arriving is the former name of MessageMatcher.
//
// Deprecated: use MessageMatcher.
type Arriving = MessageMatcher

// Lasting is the former name of StateMatcher.
//
// Deprecated: use StateMatcher.
type Lasting = StateMatcher

// Transition is the former name of TransitionMatcher.
//
// Deprecated: use TransitionMatcher.
type Transition = TransitionMatcher

// Answers is the former name of HaveResponse.
//
// Deprecated: use HaveResponse.
func Answers(step string) *Answering { return HaveResponse(step) }

// AnswersCode matches if the JSON body of the response has the code.
//
// Deprecated: use HaveResponse and WithCode.
func AnswersCode(step string, code int) *Answering {
	return HaveResponse(step).WithProperty("code", code)
}

// Arrives is the former name of ReceiveMessage.
//
// Deprecated: use ReceiveMessage.
func Arrives(name string) *Arriving { return ReceiveMessage(name) }

// StaysSilent is the former name of ReceiveNoMessage.
//
// Deprecated: use ReceiveNoMessage.
func StaysSilent(name, since string, until ...string) types.GomegaMatcher {
	return ReceiveNoMessage(name, since, until...)
}

// Appears is the former name of Appear.
//
// Deprecated: use Appear.
func Appears(fact ...string) *Transition { return Appear(fact...) }

// Disappears is the former name of Disappear.
//
// Deprecated: use Disappear.
func Disappears(fact ...string) *Transition { return Disappear(fact...) }

// TurnsHealthy is the former name of TurnHealthy.
//
// Deprecated: use TurnHealthy.
func TurnsHealthy(fact ...string) *Transition { return TurnHealthy(fact...) }

// TurnsUnhealthy is the former name of TurnUnhealthy.
//
// Deprecated: use TurnUnhealthy.
func TurnsUnhealthy(fact ...string) *Transition { return TurnUnhealthy(fact...) }

// IsAbsent is StayAbsent for the whole recording.
//
// Deprecated: use StayAbsent and Throughout.
func IsAbsent(fact ...string) *Lasting { return StayAbsent(fact...).Throughout() }

// IsHealthy is StayHealthy for the whole recording.
//
// Deprecated: use StayHealthy and Throughout.
func IsHealthy(fact ...string) *Lasting { return StayHealthy(fact...).Throughout() }

// IsListed is StayListed for the whole recording.
//
// Deprecated: use StayListed and Throughout.
func IsListed(fact ...string) *Lasting { return StayListed(fact...).Throughout() }

// IsNotUnhealthy is NotTurnUnhealthy for the whole recording.
//
// Deprecated: use NotTurnUnhealthy and Throughout.
func IsNotUnhealthy(fact ...string) *Lasting { return NotTurnUnhealthy(fact...).Throughout() }

// IsUnhealthy is StayUnhealthy for the whole recording.
//
// Deprecated: use StayUnhealthy and Throughout.
func IsUnhealthy(fact ...string) *Lasting { return StayUnhealthy(fact...).Throughout() }

// During sets the period after the step.
//
// Deprecated: use From and Until.
func (l *StateMatcher) During(w engine.Window) *StateMatcher { return l.From(w.After).Until(w.Until) }

// Answered reports whether there is a response.
//
// Deprecated: use Status and Type.
func (a Answer) Answered() bool { return a.Status != 0 || a.Type != "" }

// Names is the former name of ServiceNames.
//
// Deprecated: use ServiceNames.
func (a Answer) Names() ([]string, bool) { return a.ServiceNames() }
