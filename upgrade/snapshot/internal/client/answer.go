package client

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// HidesFailedInsert reports whether the database has refused a new configuration. Nacos 1.x then tries an update, which finds no row.
func HidesFailedInsert(a api.Answer) bool {
	return a.Status == http.StatusInternalServerError && strings.Contains(a.Body, `because "oldConfigInfo" is null`)
}

// AnswerError is an answer that is not the expected one.
type AnswerError struct{ api.Answer }

func (e AnswerError) Error() string {
	switch {
	case e.Err != "":
		return plaintext.Line(e.Err)
	case e.Type != "":
		return "over gRPC: " + plaintext.Cut(plaintext.Line(api.GRPC.Result(e.Answer).Text), 200)
	case e.Status == http.StatusOK && strings.ContainsAny(e.Body, "{["): // it can have contents
		return "status 200 with unexpected JSON"
	case e.LacksRoute() && strings.TrimSpace(e.Body) == "":
		return fmt.Sprintf("status %d, because the server does not have this API", e.Status)
	case HidesFailedInsert(e.Answer):
		return "status 500, because the database has refused a value: one may be too long, or have an emoji in a table that is not utf8mb4"
	}
	return fmt.Sprintf("status %d %s", e.Status, plaintext.Cut(plaintext.Line(strings.TrimSpace(e.Body)), 200))
}

// Cause returns the cause for seed.Unread.
func (e AnswerError) Cause() string {
	switch {
	case e.IsForbidden():
		return snapshot.Forbidden
	case e.LacksRoute():
		return snapshot.Unsupported
	}
	return snapshot.Failed
}

// unexpectedError is an answer with status 200 that has another form. Its text leaves out the body, which can be a content.
type unexpectedError struct{ answer AnswerError }

func (e unexpectedError) Error() string { return "status 200 with an answer of another form" }

func (e unexpectedError) Unwrap() error { return e.answer }

// AnswerIn returns the answer in an error, if there is one.
func AnswerIn(err error) AnswerError {
	e, _ := errors.AsType[AnswerError](err)
	return e
}

// IsAbsent reports whether the server itself says that it lacks what a request names. The error of a proxy or a busy node does not.
func IsAbsent(a api.Answer) bool {
	isOfServer := a.Status == http.StatusNotFound || a.Status == http.StatusBadRequest || a.Status == http.StatusInternalServerError
	isOfDatabase := strings.Contains(a.Body, "SQL grammar") // "Table/View 'CONFIG_INFO' does not exist"

	return isOfServer && a.Err == "" && a.IsNotFound() && !isOfDatabase
}

// SaysAbsent sends a read, and returns IsAbsent for its answer.
func (c *Client) SaysAbsent(ctx context.Context, r api.Request) bool { return IsAbsent(c.Send(ctx, r)) }
