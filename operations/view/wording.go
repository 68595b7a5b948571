package view

import (
	"cmp"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Wording is how a server refuses a request or acknowledges a write. Only the strict tier compares more than the class of its status.
type Wording struct {
	// Status is 0 over gRPC.
	Status int    `json:"status,omitempty"`
	Code   int    `json:"code,omitempty"`
	Text   string `json:"text,omitempty"`
}

// longNumber matches ids and times.
var longNumber = regexp.MustCompile(`\d{11,}`)

// Wording returns the zero value for a successful read.
func (v Reader) Wording(a api.Answer, result compare.Outcome) Wording {
	if result == compare.Accepted && !v.Route.IsWrite() {
		return Wording{}
	}
	return WordingOf(a.Status, compare.Decode(v.Names.Replace(a.Body)))
}

// WordingOf returns the wording of a decoded body.
func WordingOf(status int, body map[string]any) Wording {
	const longestText = 200
	code, _ := body["code"].(float64)
	errorCode, _ := body["errorCode"].(float64)

	text := fmt.Sprint(scalar(body["message"]), " ", scalar(body[compare.WholeBody]))
	text = longNumber.ReplaceAllString(strings.TrimSpace(text), "{number}")
	return Wording{Status: status, Code: int(cmp.Or(code, errorCode)), Text: plaintext.Cut(text, longestText)}
}

// scalar returns "" for all values but texts and booleans.
func scalar(value any) any {
	switch value.(type) {
	case string, bool:
		return value
	}
	return ""
}

// javaPhrases are in lower case. A regular expression for them would take a third of the time to load the cases.
var javaPhrases = []string{
	"exception", "java.", "com.alibaba", "org.spring", "sql", "json", "<html", "<!doctype",
	"for input string", "empty string", "failed to convert", "near index", "fromindex", "toindex",
}

// isFromJava reports whether the JVM, a framework or a database has written a text, which then changes with their versions.
func isFromJava(answer string) bool {
	lower := strings.ToLower(answer)
	return slices.ContainsFunc(javaPhrases, func(phrase string) bool { return strings.Contains(lower, phrase) })
}

// StatusOrCode returns the HTTP status, or the error code of gRPC.
func (w Wording) StatusOrCode() int { return cmp.Or(w.Status, w.Code) }

// IsServerError reports whether the status or the code is from 500 to 599.
func (w Wording) IsServerError() bool { return w.StatusOrCode()/100 == 5 }

// IsClientError is false for a missing permission, because a server without authentication goes on with such a request.
func (w Wording) IsClientError() bool {
	return w.StatusOrCode()/100 == 4 && w.StatusOrCode() != http.StatusUnauthorized && w.StatusOrCode() != http.StatusForbidden
}

// IsDeliberate reports whether Nacos itself has chosen the wording.
func (w Wording) IsDeliberate() bool {
	isCrash := w.Status >= http.StatusInternalServerError || w.Code == http.StatusInternalServerError
	isSwallowed := w == Wording{Status: http.StatusOK} // the defect authentication-swallows-errors
	return w != Wording{} && !isCrash && !isSwallowed && !isFromJava(w.Text)
}
