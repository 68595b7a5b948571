package api_test

import (
	"net/http"
	"testing"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

func TestOnlyAnIntervalWithoutACodeAcceptsABeat(t *testing.T) {
	for body, expected := range map[string]bool{
		`{"clientBeatInterval":5000}` + "\n":       true,
		`{"clientBeatInterval":5000,"code":20404}`: false,
		`{"error":"clientBeatInterval"}`:           false,
		`{}`:                                       false,
	} {
		if found := (api.Answer{Status: http.StatusOK, Body: body}).AcceptsBeatWithoutCode(); found != expected {
			t.Errorf("%s: expected %t, found %t", body, expected, found)
		}
	}
}
