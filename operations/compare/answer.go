// Package compare turns answers into facts, and finds the differences between two sets of facts. The sweep, its baselines and explore
// choose which facts count. The package sends nothing, and knows no release of Nacos.
package compare

import (
	"archive/zip"
	"encoding/json"
	"io"
	"net/http"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Outcome is what has become of a request.
type Outcome string

const (
	Accepted   Outcome = "accepted"
	Refused    Outcome = "refused"
	Forbidden  Outcome = "forbidden"
	NoRoute    Outcome = "not served"
	Unanswered Outcome = "not answered"
)

// WholeBody is the name and the path of a body that is no JSON object.
const WholeBody = "data"

// successCodes are the codes of answers that are no errors. A heartbeat for an unknown instance is no error.
var successCodes = []float64{0, http.StatusOK, float64(api.V1.BeatAccepted), float64(api.V1.BeatUnknown)}

// OutcomeOf returns the outcome of an answer whose body Decode has read.
func OutcomeOf(a api.Answer, body map[string]any, isWrite bool) Outcome {
	code, _ := body["code"].(float64)
	// Some releases answer a failed write with status 200, and with false, the cause or nothing.
	isFailedWrite := isWrite && (body[WholeBody] == false || a.Body == "" || strings.HasPrefix(a.Body, "caused:"))

	switch {
	case a.IsMissing():
		return Unanswered
	case a.IsRefused():
		return Forbidden
	case a.LacksRoute() || (a.Type == "ErrorResponse" && body["errorCode"] == float64(wire.CodeNoHandler)):
		return NoRoute
	case a.Type != "" && a.Acknowledged():
		return Accepted
	case a.Status != http.StatusOK || !slices.Contains(successCodes, code) || isFailedWrite:
		return Refused
	}
	return Accepted
}

// Decode returns a JSON object as it is, and any other body as the property WholeBody.
func Decode(body string) map[string]any {
	var value any
	if json.Unmarshal([]byte(body), &value) != nil {
		value = body
	}
	if object, isObject := value.(map[string]any); isObject {
		return object
	}

	// A long poll lists configurations in any order.
	if list, isPolled := strings.CutSuffix(strings.TrimSpace(body), "%01"); isPolled {
		value = SortedList(list, "%01")
	}
	return map[string]any{WholeBody: value}
}

// SortedList sorts the parts of a text.
func SortedList(list, separator string) string {
	return strings.Join(slices.Sorted(strings.SplitSeq(list, separator)), separator)
}

// Unzip returns the files of an archive by their names, and false for any other body.
func Unzip(body string) (files map[string]string, isArchive bool) {
	const longestFile = 1 << 16
	if !strings.HasPrefix(body, "PK") {
		return nil, false
	}
	archive, err := zip.NewReader(strings.NewReader(body), int64(len(body)))
	if err != nil {
		return nil, false
	}

	files = map[string]string{}
	for _, f := range archive.File {
		file, err := f.Open()
		if err != nil {
			continue
		}
		content, _ := io.ReadAll(io.LimitReader(file, longestFile)) // a damaged file differs
		files[f.Name] = string(content)
	}
	return files, true
}
