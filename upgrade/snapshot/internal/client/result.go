package client

import (
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Result is the outcome of a read: found, definitely absent, or unknown. Only Get returns the value, and its caller must say what
// becomes of an unknown.
type Result[T any] struct {
	value   T
	isFound bool
	// unknown is nil for a value that is found or absent.
	unknown error
}

// Found returns the result for a value that the server has shown.
func Found[T any](value T) Result[T] { return Result[T]{value: value, isFound: true} }

// Absent returns the result for a value that the server definitely lacks.
func Absent[T any]() Result[T] { return Result[T]{} }

// Unknown returns the result of a read that has failed for a cause, which is not nil.
func Unknown[T any](cause error) Result[T] { return Result[T]{unknown: cause} }

// AbsentIf names the answers with which a route says that there is no value. Every other failure stays unknown.
func (r Result[T]) AbsentIf(saysAbsent func(api.Answer) bool) Result[T] {
	if r.unknown != nil && saysAbsent(AnswerIn(r.unknown).Answer) {
		return Absent[T]()
	}

	return r
}

// Get returns the value if it was found, and otherwise the zero value. For an unknown, it first calls onUnknown with the cause.
func (r Result[T]) Get(onUnknown func(cause error)) (value T, isFound bool) {
	if r.unknown != nil {
		onUnknown(r.unknown)
	}

	return r.value, r.isFound
}

// Into returns an argument for Get that passes an unknown on as an error.
func Into(err *error) func(error) { return func(cause error) { *err = cause } }
