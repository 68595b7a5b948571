package client

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"

	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Read reads JSON, which v3 has in an envelope. Nearly any JSON decodes into an empty value, so check must confirm that the value is a
// whole answer of its route.
func Read[T any](ctx context.Context, c *Client, r api.Request, check func(T) error) Result[T] {
	return readJSON(ctx, c, r, c.unmarshal, check)
}

// ReadData is Read for a route that has an envelope in each version.
func ReadData[T any](ctx context.Context, c *Client, r api.Request, check func(T) error) Result[T] {
	return readJSON(ctx, c, r, unmarshalData, check)
}

func readJSON[T any](ctx context.Context, c *Client, r api.Request, unmarshal func(api.Answer, any) bool, check func(T) error) Result[T] {
	return Decode(ctx, c, r, func(a api.Answer, _ map[string]string) (value T, err error) {
		isUnderstood := unmarshal(a, &value)
		if !isUnderstood {
			return value, unexpectedError{AnswerError{Answer: a}}
		}

		return value, cmp.Or(check(value), checkProperties(r, c.Version, a.Body))
	})
}

// Decode reads an answer with status 200 and its headers. It repeats the request after a failure that may pass.
func Decode[T any](ctx context.Context, c *Client, r api.Request, decode func(api.Answer, map[string]string) (T, error)) (result Result[T]) {
	poll.Until(ctx, RetryTime, RetryPause, func() bool {
		a, header := c.Ask(ctx, r)
		if a.Status != http.StatusOK || a.Err != "" {
			result = Unknown[T](AnswerError{Answer: a})
			return !MayPass(a)
		}

		value, err := decode(a, header)
		if err != nil {
			result = Unknown[T](err)
			return !IsShort(err)
		}

		result = Found(value)
		return true
	})

	return result
}

// MayPass reports whether an answer is a failure of the server or the network, which says nothing about the request.
func MayPass(a api.Answer) bool {
	return a.IsMissing() || a.Status == http.StatusTooManyRequests || a.Status > http.StatusNotImplemented ||
		(a.Status == http.StatusInternalServerError && !a.IsNotFound())
}

// Require returns the error for an answer that lacks a property, or nil if the answer has it.
func Require(hasProperty bool, property string) error {
	if hasProperty {
		return nil
	}

	return AnswerError{Answer: api.Answer{Status: http.StatusOK, Body: "without " + property}}
}

type shortError struct{ listed, counted int }

func (e shortError) Error() string {
	return fmt.Sprintf("the server counts %d, but lists %d", e.counted, e.listed)
}

// CheckCount returns an error if a list has fewer rows than the server counts.
func CheckCount(listed, counted int) error {
	if listed < counted {
		return shortError{listed: listed, counted: counted}
	}

	return nil
}

// IsShort reports whether an error comes from CheckCount.
func IsShort(err error) bool { return errors.As(err, &shortError{}) }
