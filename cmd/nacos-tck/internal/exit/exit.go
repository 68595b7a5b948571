// Package exit gives errors the exit code that the process ends with. The codes are those of package reports.
package exit

import (
	"errors"
	"fmt"

	"github.com/nacos-tck/nacos-tck/reports"
)

// Error is an error with an exit code. Without Err, only the code matters.
type Error struct {
	Code int
	Err  error
}

func (e *Error) Error() string {
	if e.Err == nil {
		return ""
	}
	return e.Err.Error()
}

func (e *Error) Unwrap() error { return e.Err }

// With returns an error with an exit code. err may be nil.
func With(code int, err error) error { return &Error{code, err} }

// Usage returns an error for wrong flags, arguments or files.
func Usage(format string, args ...any) error {
	return With(reports.ExitUsage, fmt.Errorf(format, args...))
}

// Default gives an error an exit code, unless it is nil or has one.
func Default(code int, err error) error {
	if _, coded := errors.AsType[*Error](err); coded || err == nil {
		return err
	}
	return With(code, err)
}

// Defect is Default with the code for a defect of the tool.
func Defect(err error) error { return Default(reports.ExitDefect, err) }

// Code returns the exit code of an error, 0 for nil.
func Code(err error) int {
	if e, coded := errors.AsType[*Error](Defect(err)); coded {
		return e.Code
	}
	return reports.ExitExpected
}
