package reports

import "time"

// Package decision imports this package, so the tests inside this package get its functions from decision_test.go.
var (
	Assemble  func(*Log) *Run
	Complete  func(*Log, time.Duration) End
	Apply     func([]Expectation, []CheckResult) []string
	Expecting func(string, []Symptom) []Expectation
	Unexcused func(CheckResult, []Expectation) []Symptom
)
