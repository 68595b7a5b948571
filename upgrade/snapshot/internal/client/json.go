package client

import (
	"encoding/json"

	jsonv2 "github.com/go-json-experiment/json"
	jsonv1 "github.com/go-json-experiment/json/v1"
)

// likeStandardLibrary accepts what encoding/json accepts. It stops at the first error, and so needs no pass that validates the text.
var likeStandardLibrary = jsonv2.JoinOptions(jsonv1.DefaultOptionsV1(), jsonv1.ReportErrorsWithLegacySemantics(false))

// Unmarshal decodes an answer of the server. It takes the place of encoding/json, which is most of the work of a large snapshot.
func Unmarshal(body []byte, into any) error { return jsonv2.Unmarshal(body, into, likeStandardLibrary) }

// ToJSON encodes strings, numbers, and lists and maps of them.
func ToJSON(value any) string {
	text, _ := json.Marshal(value) // strings and numbers always encode
	return string(text)
}
