package sweep

import (
	"cmp"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/internal/compare"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// wording is how a server refuses a request or acknowledges a write. Only the strict tier compares more than the class of its status.
type wording struct {
	// Status is 0 over gRPC.
	Status int    `json:"status,omitempty"`
	Code   int    `json:"code,omitempty"`
	Text   string `json:"text,omitempty"`
}

// longNumber matches ids and times.
var longNumber = regexp.MustCompile(`\d{11,}`)

// wording returns the zero value for a successful read.
func (v viewer) wording(a api.Answer, result compare.Outcome) wording {
	if result == accepted && !v.route.IsWrite() {
		return wording{}
	}
	return wordingOf(a.Status, compare.Decode(v.names.Replace(a.Body)))
}

func wordingOf(status int, body map[string]any) wording {
	const longestText = 200
	code, _ := body["code"].(float64)
	errorCode, _ := body["errorCode"].(float64)

	text := fmt.Sprint(scalar(body["message"]), " ", scalar(body[compare.WholeBody]))
	text = longNumber.ReplaceAllString(strings.TrimSpace(text), "{number}")
	return wording{Status: status, Code: int(cmp.Or(code, errorCode)), Text: plaintext.Cut(text, longestText)}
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

// status returns the HTTP status, or the error code of gRPC.
func (w wording) status() int { return cmp.Or(w.Status, w.Code) }

func (w wording) isServerError() bool { return w.status()/100 == 5 }

// isClientError is false for a missing permission, because a server without authentication goes on with such a request.
func (w wording) isClientError() bool {
	return w.status()/100 == 4 && w.status() != http.StatusUnauthorized && w.status() != http.StatusForbidden
}

// isDeliberate reports whether Nacos itself has chosen the wording.
func (w wording) isDeliberate() bool {
	isCrash := w.Status >= http.StatusInternalServerError || w.Code == http.StatusInternalServerError
	isSwallowed := w == wording{Status: http.StatusOK} // the defect authentication-swallows-errors
	return w != wording{} && !isCrash && !isSwallowed && !isFromJava(w.Text)
}

// strictCopy returns the case that compares only the wording, or nil if the recorded answers set no standard for it.
func (c *testCase) strictCopy(recorded []observation) *testCase {
	if c.class == racing || c.class == byCaller || c.isExempt || c.route.Shows != nil {
		return nil
	}

	for _, o := range recorded {
		// The ordinary case already has the acknowledgement, and a server without authentication forbids nothing.
		isOfInterest := o.Answer.Outcome == refused || c.name == ordinaryCase
		if !isOfInterest || !o.Wording.isDeliberate() {
			return nil
		}
	}

	strict := *c
	strict.isStrict = true
	strict.reads = nil
	return &strict
}

func (c *testCase) wrongWording(found, nacos wording) *difference {
	switch {
	case found.Status != nacos.Status:
		return wrongData(c.route, "has another status", fmt.Sprintf("the status is %d, and on Nacos %d", found.Status, nacos.Status))
	case found.Code != nacos.Code:
		return wrongData(c.route, "has another code", fmt.Sprintf("the code is %d, and on Nacos %d", found.Code, nacos.Code))
	case found.Text != nacos.Text:
		return wrongData(c.route, "has another text", fmt.Sprintf("the text is %q, and on Nacos %q", found.Text, nacos.Text))
	}
	return nil
}
