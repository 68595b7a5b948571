package judge

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/operations/baseline"
)

func TestAnErrorIsATimeoutOnlyIfAllItsRequestsAre(t *testing.T) {
	e := baseline.Error{Route: "POST /v3/auth/user", Kind: baseline.NoAnswer, Place: "case"}
	at := func(place string, isSlow bool) FailedRequest {
		return FailedRequest{Route: e.Route, Kind: e.Kind, Place: place, IsTimeout: isSlow}
	}

	for name, test := range map[string]struct {
		failed   []FailedRequest
		expected bool
	}{
		"a slow set-up":        {[]FailedRequest{at("case", true), at("other", false)}, true},
		"a slow shared state":  {[]FailedRequest{at("the state twins", true)}, true},
		"a quick error too":    {[]FailedRequest{at("case", true), at("case", false)}, false},
		"a slow other case":    {[]FailedRequest{at("case", false), at("other", true)}, false},
		"another kind is slow": {[]FailedRequest{{Route: e.Route, Kind: "status 500", Place: "case", IsTimeout: true}}, false},
	} {
		if found := isTimeout(e, test.failed); found != test.expected {
			t.Errorf("%s: expected %v, found %v", name, test.expected, found)
		}
	}
}
