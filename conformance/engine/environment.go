package engine

import (
	"context"
	"errors"
	"fmt"

	"github.com/nacos-tck/nacos-tck/reports"
)

// Environment gives scenarios their target. Its methods are safe for concurrent use.
type Environment[E any] interface {
	// Lease returns the target for a scenario of this class. Release is called once, after the scenario has ended. An error
	// made by Untestable means that a prerequisite is missing; any other error is a defect.
	Lease(ctx context.Context, timeline string, class Class) (env E, release func(), err error)
	// CanStartNew reports whether each exclusive and destructive scenario gets its own target, so that all can run at once.
	CanStartNew() bool
	// IsDisposable reports whether the tool started the target, so that destructive scenarios may damage it.
	IsDisposable() bool
	// Feature reports whether the target has a feature.
	Feature(name string) Support
	// FeatureAnswer returns what the target answered when it was asked about an unanswered feature, "" if that is unknown.
	FeatureAnswer(name string) string
	// Alive returns an error when the target does not answer. It returns when ctx ends.
	Alive(ctx context.Context) error
}

// Support is a target's answer for one feature.
type Support string

const (
	Answered            Support = "answered"             // it works
	DeclaredUnsupported Support = "declared-unsupported" // the expectations say that the target lacks it
	Unanswered          Support = "silent"               // it does not work, and the expectations do not say so
)

// Untestable returns the error of a scenario for which a prerequisite is missing.
func Untestable(format string, args ...any) error {
	return &untestableError{reports.OutcomeUntestable, "prerequisite", fmt.Errorf(format, args...)}
}

// bySetting is the reason code of NotApplicable.
const bySetting = "setting"

// NotApplicable returns the error of a scenario which has found a permitted setting that its requirements do not hold for.
func NotApplicable(format string, args ...any) error {
	err := &untestableError{outcome: reports.OutcomeUntestable, code: bySetting, error: fmt.Errorf(format, args...)}
	if errors.Is(err, ErrOpenAPI) {
		err.code = string(reports.ObstacleOpenAPI)
	}
	return err
}

// ErrOpenAPI is an argument of NotApplicable, for %w. A run with a baseline reports it as a change of access.
var ErrOpenAPI = errors.New("authentication is off")

// untestableError is an error with its outcome for the scenario.
type untestableError struct {
	outcome reports.Outcome
	code    string
	error
}

func (e *untestableError) Unwrap() error { return e.error }

// missing returns the features that the target lacks, each with the outcome for scenarios and checks that need it.
func missing[E any](env Environment[E], features []string) []reports.MissingFeature {
	var all []reports.MissingFeature
	for _, feature := range features {
		switch env.Feature(feature) {
		case DeclaredUnsupported:
			all = append(all, reports.MissingFeature{Feature: feature, Outcome: reports.OutcomeUnsupported, Code: "declared",
				Reason: fmt.Sprintf("the target declares that it lacks %s", feature)})
		case Unanswered:
			reason := feature + " is not available"
			if answer := env.FeatureAnswer(feature); answer != "" {
				reason += " (" + answer + ")"
			}
			all = append(all, reports.MissingFeature{Feature: feature, Outcome: reports.OutcomeUndeclared, Code: "silent",
				Reason: reason + "; if this is intended, declare it as unsupported in the file of --expectations"})
		}
	}
	return all
}
